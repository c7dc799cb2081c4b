// Goal: a consumer whose address switches to another cluster never applies its old offsets there.
// Method: in virtual time, a broker with a new data directory replaces the first at its address.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import type { ConsumerOptions, Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { imitationOptions, withMaxVersions } from "@naru/harness/simulation/imitated-brokers";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";

const first = { topic: "t", partition: 0 };
const config = { "offsets.topic.num.partitions": 1, "log.retention.ms": -1 };

/** Older brokers take commits by topic name, so they cannot reject those of another topic. */
const commitsByName = withMaxVersions({ OffsetCommit: 9 });

async function send(kafka: Kafka, values: readonly string[]): Promise<void> {
  await kafka.producer().send(values.map((value) => ({ ...first, value })));
}

/** Reads three records, and switches to a cluster that has "x", "y" and "z" from offset 1. */
async function switchCluster(options: ConsumerOptions, mirroredOffset?: number) {
  const sim = simulatedRuntime({ seed: 1 });
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
  const consumer = clientOn(sim.node("reader"), logger).consumer({ groupId: "g", ...options });
  const poll = async () =>
    (await consumer.poll({ timeoutMs: 30_000 })).map(({ value }) => String(value));
  const operator = clientOn(sim.node("operator"));

  await sim.run(async () => {
    const old = await startBrokerOn(sim.node(BROKER), config);
    await using writer = clientOn(sim.node("writer"));
    await writer.admin().createTopic({ name: "t" });
    if (options.topics === undefined) await consumer.assign([first]);
    await consumer.poll({ timeoutMs: 10_000 });
    await send(writer, ["a", "b", "c"]);
    assert.deepEqual(await poll(), ["a", "b", "c"]);

    sim.links.partition(["reader"], [BROKER]);
    await old.close();
    const address = { host: BROKER, port: 9092, insecureListen: true };
    await startBroker({
      ...address,
      ...imitationOptions(commitsByName),
      runtime: sim.node(BROKER),
      dataDir: "/mirror",
      config,
    });
    await send(operator, ["deleted", "x", "y", "z"]);
    const admin = operator.admin();
    await admin.deleteRecords([{ ...first, beforeOffset: 1 }]);
    if (mirroredOffset !== undefined)
      await admin.alterConsumerGroupOffsets("g", [{ ...first, offset: mirroredOffset }]);
    sim.links.heal();
  });

  const committed = async () =>
    (await operator.admin().listConsumerGroupOffsets("g")).map(({ offset }) => offset);
  return { sim, consumer, warnings, poll, committed };
}

const readers = {
  "a manual assignment": {},
  "a classic group": { topics: ["t"] },
  "the consumer protocol": { topics: ["t"], groupProtocol: "consumer" },
} as const;

for (const [kind, options] of sample(Object.entries(readers))) {
  for (const [start, mirroredOffset, values] of [
    ["its mirrored offset", 2, ["y", "z"]],
    ["the log start", undefined, ["x", "y", "z"]],
  ] as const) {
    test(`a consumer with ${kind} resumes on another cluster at ${start}`, async () => {
      const { sim, warnings, poll, committed } = await switchCluster(options, mirroredOffset);

      assert.deepEqual(await sim.run(poll()), values);
      await sim.run(sim.clock.after(15_000));
      assert.deepEqual(await sim.run(committed()), [mirroredOffset ?? 1]);
      assert.match(warnings.join("\n"), /t-0: the topic was recreated or mirrored on another/);
    });
  }
}

test("autoOffsetReset does not apply on another cluster", async () => {
  const { sim, poll } = await switchCluster({ autoOffsetReset: "by_duration:PT0S" });
  assert.deepEqual(await sim.run(poll()), ["x", "y", "z"]);
});

test("a commit of the old cluster's offset does not replace the mirrored offset", async () => {
  const { sim, consumer, committed } = await switchCluster({ enableAutoCommit: false }, 2);

  await assert.rejects(sim.run(consumer.commit()), /the topic was replaced/);
  assert.deepEqual(await sim.run(committed()), [2]);
});
