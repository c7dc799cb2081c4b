import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka, Producer } from "@naru/client";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import { simulatedRuntime } from "@naru/runtime/simulated";

const EXPIRED = "INVALID_PRODUCER_ID_MAPPING";
const record = { topic: "t", value: "v" };
const options = { transactionalId: "billing" };

function expiryTest(
  name: string,
  run: (kafka: Kafka, expire: () => Promise<void>) => Promise<void>,
) {
  test(`after its transactional id has expired, ${name}`, () => {
    const sim = simulatedRuntime({ seed: 1 });
    return sim.run(async () => {
      await startBrokerOn(sim.node(BROKER), {
        "transactional.id.expiration.ms": 10_000,
        "transaction.remove.expired.transaction.cleanup.interval.ms": 1_000,
        "transaction.state.log.num.partitions": 1,
        "offsets.topic.num.partitions": 1,
      });
      const kafka = clientOn(sim.node("app"));
      await kafka.producer().send(record);
      await run(kafka, async () => {
        await sim.clock.after(20_000);
        assert.deepEqual(await kafka.admin().listTransactions(), []);
      });
    });
  });
}

const commit = (producer: Producer) => producer.transaction((tx) => tx.send(record));

expiryTest("a fenced producer never commits again, but a new one does", async (kafka, expire) => {
  const fenced = kafka.producer(options);
  await commit(fenced);
  await commit(kafka.producer(options));
  await expire();

  await assert.rejects(commit(fenced));
  await assert.rejects(commit(fenced), { code: EXPIRED, fatal: true, message: /Create a new one/ });
  await commit(kafka.producer(options));
});

expiryTest("a producer with recoverExpiredTransactionalId continues", async (kafka, expire) => {
  const producer = kafka.producer({ ...options, recoverExpiredTransactionalId: true });
  await commit(producer);
  await expire();

  await assert.rejects(commit(producer), { code: EXPIRED });
  await commit(producer);
});

expiryTest("a group member's batch is redelivered and committed", async (kafka, expire) => {
  const producer = kafka.producer(options);
  await commit(producer);
  await expire();

  const consumer = kafka.consumer({
    groupId: "g",
    topics: ["t"],
    enableAutoCommit: false,
    autoOffsetReset: "earliest",
  });
  const outcomes: boolean[] = [];
  for await (const batch of consumer.batches()) {
    if (outcomes.push(await producer.transaction(batch, (tx) => tx.send(record))) === 2) break;
  }
  assert.deepEqual(outcomes, [false, true]);
});

expiryTest("a transactional listener continues", async (kafka, expire) => {
  const listeners = new KafkaListeners(kafka);
  listeners.listen("t", { groupId: "g", transactional: true }, () => {});
  await listeners.start();
  await expire();

  await kafka.producer().send(record);
  await kafka.runtime.clock.after(5_000);
  assert.partialDeepStrictEqual(await kafka.admin().listConsumerGroupOffsets("g"), [{ offset: 2 }]);
});

expiryTest(
  "a template replaces its idle producers before it runs a callback",
  async (kafka, expire) => {
    const template = new KafkaTemplate(kafka);
    let callCount = 0;
    const send = () => template.inTransaction((tx) => tx.send("t", (callCount += 1)));
    await Promise.all([send(), send()]);
    await expire();
    await kafka.runtime.clock.after(40_000);

    await Promise.all([send(), send()]);
    assert.equal(callCount, 4);
  },
);
