import assert from "node:assert/strict";
import { test } from "node:test";
import type { StreamsBuilder } from "../dsl/streams-builder.ts";
import { MemoryStorage } from "../state/storage.ts";
import type { TaskLayout } from "../topics/topic-layout.ts";
import { AssignedTask, type AssignedTaskOptions } from "./assigned-task.ts";
import { a, ScriptedTasks } from "./scripted-tasks.fixture.ts";

const RESET_MS = 4_000;
const SLOT_MS = 9_000;
const define = (builder: StreamsBuilder) => void builder.stream(a).groupByKey().count();

for (const [stage, afterMs, queuedCount] of [
  ["resets its offset", 1_000, 0],
  ["waits for a restore slot", RESET_MS + 1_000, 1],
] as const) {
  test(`a task that is suspended while it ${stage} stops at once, and reads nothing`, (t) =>
    ScriptedTasks.run({ define }, async ({ clock, parts }) => {
      const createConsumer = t.mock.fn();
      const listOffsets = async ([query]: { spec: string }[]) => [
        { offset: query!.spec === "earliest" ? 2 : 7 },
      ];
      const options = {
        ...parts,
        kafka: {
          [Symbol.for("naru.client.cluster")]: { crossCheck: { confirmBefore: async () => {} } },
          runtime: { clock },
          admin: () => ({ listOffsets }),
          consumer: createConsumer,
        },
        layout: { topic: () => ({ topicId: "id", partitions: [{}] }) },
        stateDirectory: { open: async () => new MemoryStorage() },
        restorations: new Set(),
        consumer: {
          pause() {},
          committed: async () => [],
          beginningOffsets: (_: unknown, { signal }: { signal: AbortSignal }) =>
            clock.after(RESET_MS, signal).then(() => [{ offset: 3 }]),
        },
        withRestoreSlot: (read: () => Promise<void>) => clock.after(SLOT_MS).then(read),
        onRestored() {},
      };
      const subTopology = parts.host.plan.subTopologies()[0]!;
      const layout: TaskLayout = {
        id: "0_0",
        subTopology,
        partition: 0,
        partitions: [{ topic: "a", partition: 0 }],
      };
      const task = new AssignedTask(layout, options as unknown as AssignedTaskOptions);

      task.advance();
      await clock.after(afterMs);
      assert.equal(options.restorations.size, queuedCount);

      const suspendedMs = clock.monotonicMs();
      await task.suspend();
      assert.equal(clock.monotonicMs(), suspendedMs);
      assert.equal(options.restorations.size, 0);
      await clock.after(RESET_MS + SLOT_MS);
      assert.equal(createConsumer.mock.callCount(), 0);
    }));
}
