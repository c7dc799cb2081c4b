import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka } from "@naru/client";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";
import { ProtocolError } from "@naru/protocol";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { awaitStartOffsets } from "../src/share/await-start-offsets.ts";

const group = { groupId: "g", topics: ["t"] };

test("only a new share group gets the defaults of a consumer", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const record = { topic: "t", partition: 0 };
    const transaction = await kafka.producer({ transactionalId: "p" }).beginTransaction();
    await transaction.send({ ...record, value: "aborted" });
    await transaction.abort();
    await kafka.producer().send({ ...record, value: "queued" });
    await kafka.admin().alterShareGroupOffsets("old", [{ ...record, startOffset: 0 }]);
    const set = { "share.auto.offset.reset": "latest" };
    await kafka.admin().incrementalAlterConfigs([{ type: "group", name: "configured", set }]);

    const jobs = { new: [] as string[], old: [] as string[], configured: [] as string[] };
    await using listeners = new KafkaListeners(kafka);
    for (const [groupId, values] of Object.entries(jobs))
      listeners.listen("t", { groupId, groupType: "share" }, (job) => void values.push(job));
    await listeners.start();
    await sim.clock.after(10_000);

    assert.deepEqual(jobs, { new: ["queued"], old: ["aborted", "queued"], configured: [] });
  }));

interface Wait {
  /** The start offsets of the partitions, from 5 s on. Until then, the group does not exist. */
  readonly starts: number[];
  readonly partitionCount?: number;
  readonly abortMs?: number;
  readonly seconds: number;
  readonly warns?: true;
}

const waits: Record<string, Wait> = {
  "ends when each partition has one": { starts: [0, 7], seconds: 5 },
  "includes the creation of the group": { starts: [7], partitionCount: 1, seconds: 5 },
  "warns of an unknown one": { starts: [7, -1], seconds: 5, warns: true },
  "warns after a minute": { starts: [7], seconds: 60, warns: true },
  "can be aborted during a request": { starts: [], abortMs: 1_000, seconds: 1 },
  "can be aborted between requests": { starts: [], abortMs: 8_000, seconds: 8 },
};

for (const [name, { starts, partitionCount = 2, abortMs = 99_000, ...expected }] of Object.entries(
  waits,
)) {
  test(`the wait for start offsets ${name}`, async () => {
    const runtime = simulatedRuntime({ seed: 1 });
    const { clock } = runtime;
    const beganMs = clock.monotonicMs();
    const admin = {
      async describeTopic(_: string, { signal }: { signal: AbortSignal }) {
        await clock.after(2_000, signal);
        return { partitions: Array.from({ length: partitionCount }) };
      },
      async listShareGroupOffsets(groupId: string) {
        assert.equal(groupId, "g");
        if (clock.monotonicMs() - beganMs < 5_000)
          throw new ProtocolError("GROUP_ID_NOT_FOUND", "");
        return starts.map((startOffset) => ({ topic: "t", startOffset }));
      },
    };
    const warnings: string[] = [];
    const kafka = {
      runtime,
      admin: () => admin,
      logger: { warn: (line: string) => warnings.push(line) },
    };
    const stop = new AbortController();
    clock.schedule(abortMs, () => stop.abort());

    await runtime.run(awaitStartOffsets(kafka as unknown as Kafka, group, stop.signal));
    assert.equal(Math.round((clock.monotonicMs() - beganMs) / 1_000), expected.seconds);
    assert.match(warnings.join(), expected.warns ? /has not stored one/ : /^$/);
  });
}

test("a group that a listener created still starts after autoOffsetReset is changed", (context) =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const warn = context.mock.method(kafka.logger, "warn");
    for (const consumer of [{}, { autoOffsetReset: "latest" }]) {
      await using listeners = new KafkaListeners(kafka);
      await listeners.listen("t", { groupId: "g", groupType: "share", consumer }, () => {}).start();
    }
    assert.match(
      warn.mock.calls[0]!.arguments[0],
      /The group has share.auto.offset.reset=earliest/,
    );
  }));

test("a new group without AlterConfigs keeps its backlog through an outage, and logs it", (context) => {
  let [isRestricted, isDown] = [false, false];
  const imitation: Imitation = (request) => {
    if (isRestricted && request.api === "IncrementalAlterConfigs")
      return request.fail("GROUP_AUTHORIZATION_FAILED");
    if (isDown && request.api === "AlterShareGroupOffsets")
      return request.fail("COORDINATOR_LOAD_IN_PROGRESS");
    return request.handle();
  };

  return withSimulatedBroker(
    1,
    async (sim, kafka) => {
      const info = context.mock.method(kafka.logger, "info");
      const set = { "share.isolation.level": "read_committed" };
      await kafka.admin().incrementalAlterConfigs([{ type: "group", name: "g", set }]);
      await kafka.producer().send({ topic: "t", value: "queued" });

      [isRestricted, isDown] = [true, true];
      sim.clock.schedule(90_000, () => (isDown = false));
      const seen: string[] = [];
      await new KafkaListeners(kafka)
        .listen("t", { groupId: "g", groupType: "share" }, (job) => seen.push(job))
        .start();
      await sim.clock.after(5_000);

      assert.deepEqual(seen, ["queued"]);
      assert.match(
        info.mock.calls.map((call) => call.arguments[0]).join(),
        /reading the existing records of topic t/,
      );
    },
    {
      config: {
        "offsets.topic.num.partitions": 1,
        "share.coordinator.state.topic.num.partitions": 1,
      },
      imitation,
    },
  );
});
