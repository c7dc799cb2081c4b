import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type OffsetToCommit } from "@naru/client";
import type { StreamsBuilder } from "../index.ts";
import { TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import { StageContext } from "../task/stage-context.ts";
import { a, b, out, ScriptedTasks, START_OFFSET, text } from "./scripted-tasks.fixture.ts";

const define = (builder: StreamsBuilder): void => builder.stream([a, b]).to(out);
const neverIdle = { maxTaskIdleMs: -1 };
const offsetsOf = (offsets: readonly OffsetToCommit[]): string[] =>
  offsets.map((each) => `${each.topic}-${each.partition}@${each.offset}`);

test("a task starts fetching at its restored offsets, and needs a first commit", () =>
  ScriptedTasks.run({ define }, async ({ tasks: [task], consumer }) => {
    assert.deepEqual(Object.fromEntries(consumer.positions), { a: START_OFFSET, b: START_OFFSET });
    assert.deepEqual([...consumer.fetching], ["a", "b"]);
    assert.deepEqual([task!.needsCommit, task!.process()], [true, false]);
  }));

test("a commit covers the processed records and skipped offsets, but no queued record", () =>
  ScriptedTasks.run({ define }, async (script) => {
    const task = script.tasks[0]!;
    const commit = (): string[] => {
      assert.equal(task.needsCommit, true);
      task.markCommitted(task.offsets());
      assert.equal(task.needsCommit, false);
      return offsetsOf(task.committedOffsets);
    };
    commit();
    script.consumer.lags.set("b", 5);
    await script.process("a", ["1", "2", "3"]);
    assert.equal(task.needsCommit, false);
    await script.process("b", ["4"]);
    assert.deepEqual(commit(), ["a-0@11", "b-0@11"]);
    assert.deepEqual(
      [...new TaskOffsetMetadata(task.offsets()).partitionTimes.values()],
      [1_000, 1_000],
    );
    script.consumer.positions.set("b", 15);
    assert.deepEqual(commit(), ["a-0@11", "b-0@15"]);
    script.consumer.positions.delete("b");
    assert.throws(() => task.offsets(), { code: "ILLEGAL_GENERATION" });
  }));

test("a wall-clock punctuation sets needsCommit, and committing clears its commit request", () =>
  ScriptedTasks.run({ define }, async ({ tasks: [running], clock, parts }) => {
    const { task } = running!;
    new StageContext(parts.host, task, task.pipeline.last).schedule(
      "node",
      50,
      "wallClockTime",
      () => task.requestCommit(),
    );
    for (const isDue of [false, true, false]) {
      running!.markCommitted(running!.offsets());
      await clock.after(30);
      running!.process();
      assert.deepEqual([running!.needsCommit, task.isCommitRequested], [isDue, isDue]);
    }
  }));

test("the backlog of a task is its queued records plus the consumer's lag", () =>
  ScriptedTasks.run({ define, options: neverIdle }, async (script) => {
    const task = script.tasks[0]!;
    const state = () => [task.hasQueued, task.hasBacklog, task.lags().map(({ lag }) => lag)];
    script.consumer.lags.set("b", undefined);
    assert.deepEqual(state(), [false, false, [0]]);
    await script.poll("a", ["1", "2"]);
    assert.deepEqual(state(), [true, true, [2]]);
    script.consumer.lags.set("a", 1);
    assert.deepEqual(task.lags(), [{ topic: "a", partition: 0, lag: 3 }]);
    assert.equal(task.process(), true);
    assert.deepEqual(state(), [false, true, [1]]);
  }));

test("a partition is paused while it has more than bufferedRecordsPerPartition records queued", () =>
  ScriptedTasks.run({ define, options: { bufferedRecordsPerPartition: 2 } }, async (script) => {
    const isFetching = (): boolean => script.consumer.fetching.has("a");
    script.consumer.lags.set("b", 5);
    await script.process("a", ["1", "2"]);
    assert.equal(isFetching(), true);
    await script.process("a", ["3", "4"]);
    assert.equal(isFetching(), false);
    await script.process("b", ["5"]);
    assert.deepEqual([script.tasks[0]!.lags()[0]!.lag, isFetching()], [3, false]);
    await script.process("b", ["6"]);
    assert.deepEqual([script.tasks[0]!.lags()[0]!.lag, isFetching()], [2, true]);
  }));

test("a task waits for an empty partition that has unfetched records, unless maxTaskIdleMs is -1", async () => {
  for (const [maxTaskIdleMs, lag, isProcessed] of [
    [0, 0, true],
    [0, 1, false],
    [0, undefined, false],
    [-1, 1, true],
  ] as const) {
    await ScriptedTasks.run({ define, options: { maxTaskIdleMs } }, async (script) => {
      script.consumer.lags.set("a", 7).set("b", lag);
      await script.poll("a", ["1", "2"]);
      assert.equal(script.tasks[0]!.process(), isProcessed);
      assert.equal(script.takeEvents().length, isProcessed ? 2 : 0);
      assert.equal(script.tasks[0]!.process(), false);
    });
  }
});

test("the maxTaskIdleMs wait restarts each time the empty partition receives a record", () =>
  ScriptedTasks.run({ define, options: { maxTaskIdleMs: 100 } }, async (script) => {
    const sentAfter = async (ms: number): Promise<string[]> => {
      await script.clock.after(ms);
      script.tasks[0]!.process();
      return script.takeEvents();
    };
    await sentAfter(0);
    await script.clock.after(500);
    await script.process("a", ["1", "2", "3"]);
    assert.deepEqual(await sentAfter(99), []);
    await script.process("b", ["4"]);
    assert.deepEqual(script.takeEvents(), ["send out 1", "send out 4"]);
    assert.deepEqual(await sentAfter(99), []);
    assert.deepEqual(await sentAfter(1), ["send out 2", "send out 3"]);
  }));

test("one process() call handles the records of all partitions, in timestamp order", () =>
  ScriptedTasks.run({ define }, async (script) => {
    await script.poll("a", ["1"]);
    script.consumer.positions.set("b", 20);
    await script.poll("b", ["2"]);
    script.tasks[0]!.process();
    assert.deepEqual(script.takeEvents(), ["send out 1", "send out 2"]);
  }));

test("a task's cache is dirty if any of its stores has unflushed writes", () => {
  const join = (builder: StreamsBuilder) => builder.table(a).join(builder.table(b), String);
  return ScriptedTasks.run({ define: join }, async (script) => {
    assert.equal(script.tasks[0]!.hasDirtyCache, false);
    await script.process("a", ["1"]);
    assert.equal(script.tasks[0]!.hasDirtyCache, true);
  });
});

test("processing stops at the end of the time slice", () =>
  ScriptedTasks.run({ define }, async (script) => {
    await script.poll("a", ["1", "2"]);
    while (!script.parts.timeSlicer.isSpent());
    assert.equal(script.tasks[0]!.process(), true);
    assert.deepEqual(script.takeEvents(), ["send out 1"]);
  }));

test("records are fetched again after a serde outage, and each outage gets its own timeout", () => {
  const value = {
    ...text.value,
    async: true,
    deserialize: async (bytes: Buffer) => {
      if (String(bytes) === "down") throw Object.assign(new Error("503"), { retriable: true });
      return "v";
    },
  } as const;
  const copy = (builder: StreamsBuilder) => builder.stream(topic("a", { ...text, value })).to(out);
  return ScriptedTasks.run({ define: copy, options: { taskTimeoutMs: 1_000 } }, async (script) => {
    for (const offset of [10, 11]) {
      await script.process("a", ["1", "2"], "down");
      assert.equal(script.consumer.positions.get("a"), offset);
      assert.match(script.takeEvents().join(), /^streams: .*503/);
      await script.process("a", ["1"]);
      assert.deepEqual(script.takeEvents(), ["streams: recovered.", "send out 1"]);
      await script.clock.after(2_000);
    }
  });
});

test("a checkpoint records each store's position, and skips unchanged stores", () => {
  const tables = (builder: StreamsBuilder): void => {
    const changes = builder
      .table(b, { store: "source" })
      .filter(() => true, { store: "logged" })
      .filter(() => true, { store: { name: "unlogged", logging: false } })
      .toStream();
    builder.stream(a).merge(changes);
  };
  const options = { topologyOptimization: "all", statestoreCacheMaxBytes: 0 };
  return ScriptedTasks.run({ define: tables, options }, async (script) => {
    const task = script.tasks[0]!;
    const checkpoint = async (isDue: boolean): Promise<string[]> => {
      script.takeEvents();
      await task.checkpoint({ isDue });
      return script.takeEvents();
    };
    await script.process("b", ["1", "2"]);
    task.markCommitted(task.offsets());
    task.task.store("logged").nextOffset = 77;
    assert.deepEqual(await checkpoint(false), ["checkpoint unlogged at @0"]);
    assert.deepEqual(await checkpoint(true), [
      "checkpoint source at b@12",
      "checkpoint logged at app-logged-changelog@77",
    ]);
    assert.deepEqual(await checkpoint(true), []);
  });
});
