// Goal: a send that times out without a connection names the address and the last error.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type Producer, type ProducerOptions } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";

const record = { topic: "t", value: "x".repeat(10_000) };

interface Scenario {
  readonly options?: ProducerOptions;
  /** Whether the producer has delivered a record before the outage. */
  readonly isWarm: boolean;
  readonly send: (producer: Producer) => Promise<unknown>;
  readonly start: RegExp;
}

const scenarios: Readonly<Record<string, Scenario>> = {
  "maxBlockMs for metadata": {
    options: { maxBlockMs: 3_000 },
    isWarm: false,
    send: (producer) => producer.send(record),
    start: /^topic t: no metadata was received within 3000 ms \(max\.block\.ms\)\. /,
  },
  "maxBlockMs for buffer space": {
    options: { maxBlockMs: 3_000, bufferMemory: 20_000 },
    isWarm: true,
    send: (producer) => Promise.all([1, 2, 3].map(() => producer.send(record))),
    start: /^topic t: the producer's buffer stayed full for 3000 ms/,
  },
  "timeoutMs before a batch": {
    isWarm: false,
    send: (producer) => producer.send(record, { timeoutMs: 3_000 }),
    start: /^send timed out after 3000 ms \(timeoutMs\)\. The record was not sent\. /,
  },
  "timeoutMs in a batch": {
    isWarm: true,
    send: (producer) => producer.send(record, { timeoutMs: 3_000 }),
    start: /^send timed out after 3000 ms \(timeoutMs\)\. The records may still be written\. /,
  },
  "the timeout of close": {
    isWarm: false,
    send: (producer) => Promise.all([producer.send(record), producer.close({ timeoutMs: 3_000 })]),
    start: /^the producer was closed, and this record was not delivered within 3000 ms\. /,
  },
};

/** Returns the error of a send after `outage`, and the address of the broker. */
async function failureOf(
  { options, isWarm, send }: Omit<Scenario, "start">,
  outage: (cluster: Cluster, kafka: Kafka) => unknown,
): Promise<{ error: Error; address: string }> {
  await using cluster = await startCluster({ brokers: 1, time: "virtual" });
  await cluster.createTopic("t");
  const { bootstrapServers } = cluster;

  return await cluster.run(async () => {
    const runtime = cluster.runtime("app");
    const kafka = new Kafka({ bootstrapServers, runtime, logger: silentLogger });
    const producer = kafka.producer(options);
    if (isWarm) await producer.send(record);
    await outage(cluster, kafka);

    const error = await send(producer).then(
      () => assert.fail("the send succeeded"),
      (cause: Error) => cause,
    );
    await kafka.close({ timeoutMs: 0 });
    return { error, address: bootstrapServers };
  });
}

for (const [name, scenario] of Object.entries(scenarios)) {
  test(`a send that exceeds ${name} names the refused connection`, async () => {
    const { error, address } = await failureOf(scenario, (cluster) => cluster.brokers[0]!.kill());

    assert.match(error.message, scenario.start);
    assert.ok(error.message.includes(`cannot connect to ${address}`), error.message);
  });
}

test("a send that times out during the first connection attempt names the address", async () => {
  const { error, address } = await failureOf(scenarios["maxBlockMs for metadata"]!, (cluster) =>
    cluster.brokers[0]!.pause(),
  );

  assert.ok(error.message.endsWith(`still connecting to ${address}.`), error.message);
});

test("a batch that expires without a producer id names the refused connection", async () => {
  const scenario = {
    options: { deliveryTimeoutMs: 3_000, requestTimeoutMs: 1_000 },
    isWarm: false,
    send: (producer: Producer) => producer.send(record),
  };

  const { error, address } = await failureOf(scenario, async (cluster, kafka) => {
    await kafka.producer().send(record);
    await cluster.brokers[0]!.kill();
  });

  assert.ok(error.message.includes(`cannot connect to ${address}`), error.message);
  assert.equal((error.cause as { code: string }).code, "CONNECTION_FAILED");
});

test("a timeout after an outage has ended blames no connection", async () => {
  const scenario = {
    options: { lingerMs: 10_000 },
    isWarm: false,
    send: (producer: Producer) => producer.send(record, { timeoutMs: 3_000 }),
  };

  const { error } = await failureOf(scenario, async (cluster, kafka) => {
    await cluster.brokers[0]!.kill();
    await assert.rejects(kafka.producer().send(record, { timeoutMs: 1_000 }), /cannot connect/);
    await cluster.brokers[0]!.start();
    await kafka.producer().send(record);
  });

  assert.match(error.message, /The records may still be written\.$/);
});
