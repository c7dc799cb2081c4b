import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { withShortenedTimers } from "@naru/harness/short-hours";
import {
  eventually,
  partitionsOf,
  QUICK_CONSUMER,
  pollValues,
  VALUES,
  type Scenario,
  type ScenarioContext,
} from "./scenario.ts";

/** Scenarios of the producer and the consumers. */
export const clientScenarios: readonly Scenario[] = [
  { feature: "all compression codecs", since: "2.1", run: compression },
  { feature: "idempotence", since: "2.1", run: idempotence },
  { feature: "transactions", since: "2.1", run: transactions },
  { feature: "renewal of an idle transactional id", since: "2.1", run: idRenewal },
  { feature: "classic consumer groups", since: "2.1", run: classicGroup },
  { feature: "pattern subscriptions", since: "2.1", run: patternSubscription },
  { feature: "seeking by time", since: "2.1", run: seekByTime },
  { feature: "static membership", since: "2.3", run: staticMembership },
  { feature: "a group member's offsets in a transaction", since: "2.5", run: transactionalOffsets },
  { feature: "continuing after a transaction with a rejected batch", since: "2.5", run: epochBump },
  { feature: "`group.protocol=consumer`", since: "4.0", run: consumerProtocol },
  { feature: "share consumers", since: "4.2", run: shareGroup },
];

async function compression(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic();
  const codecs = ["gzip", "lz4", "none", "snappy", "zstd"] as const;
  for (const compressionType of codecs) {
    await using producer = context.kafka.producer({ compressionType });
    await producer.send({ topic, value: compressionType.repeat(500) });
  }

  const expected = codecs.map((codec) => codec.repeat(500));
  assert.deepEqual(await context.read(topic, codecs.length), expected);
}

async function idempotence(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic();
  const producer = context.kafka.producer({ enableIdempotence: true, batchSize: 100 });
  const offsets = Array.from({ length: 50 }, (_, offset) => offset);

  const sends = offsets.map((offset) => producer.send({ topic, partition: 0, value: `${offset}` }));
  assert.deepEqual(
    (await Promise.all(sends)).map(({ offset }) => offset),
    offsets,
  );

  // Older brokers discard a producer's state with its last record (UNKNOWN_PRODUCER_ID).
  await context.admin.deleteRecords([{ topic, partition: 0, beforeOffset: offsets.length }]);
  assert.equal((await producer.send({ topic, partition: 0, value: "a" })).offset, offsets.length);
}

async function transactions(context: ScenarioContext): Promise<void> {
  const { kafka, name: transactionalId } = context;
  const topic = await context.createTopic();
  const records = (value: string) => partitionsOf(topic).map((each) => ({ ...each, value }));
  const producer = kafka.producer({ transactionalId });

  const aborted = await producer.beginTransaction();
  await aborted.send(records("aborted"));
  await aborted.abort();

  const fenced = await producer.beginTransaction();
  await fenced.send(records("fenced"));
  await kafka.producer({ transactionalId }).transaction((tx) => tx.send(records("committed")));
  await assert.rejects(fenced.commit(), { fatal: true });

  assert.deepEqual(await context.read(topic, 2), ["committed", "committed"]);
}

/** An idle producer learns from a renewal that it was fenced, and its successor is unaffected. */
async function idRenewal(context: ScenarioContext): Promise<void> {
  const { bootstrapServers, logger, name: transactionalId } = context;
  const topic = await context.createTopic();
  const runtime = withShortenedTimers(context.kafka.runtime, 200);
  await using kafka = new Kafka({ bootstrapServers, logger, runtime });

  const producer = kafka.producer({ transactionalId });
  await producer.transaction((tx) => tx.send({ topic, value: "a" }));
  await runtime.clock.after(500);
  await producer.transaction((tx) => tx.send({ topic, value: "b" }));

  await context.kafka.producer({ transactionalId }).transaction(async (tx) => {
    await tx.send({ topic, value: "c" });
    await eventually(() =>
      assert.rejects(
        producer.transaction(() => {}),
        { code: "PRODUCER_FENCED" },
      ),
    );
  });

  assert.deepEqual(await context.read(topic, 3), ["a", "b", "c"]);
}

async function classicGroup(context: ScenarioContext): Promise<void> {
  const { kafka, name: groupId } = context;
  // The session outlasts the scenario, so only LeaveGroup can remove a member.
  const options = {
    ...QUICK_CONSUMER,
    groupId,
    topics: [await context.seed()],
    sessionTimeoutMs: 200_000,
  };
  const first = kafka.consumer(options);
  assert.deepEqual(await pollValues(first, VALUES.length), VALUES);
  await first.commit();
  await context.untilCommitted([2, 2]);

  const second = kafka.consumer(options);
  await eventually(async () => {
    await Promise.all([first, second].map((member) => member.poll({ timeoutMs: 10 })));
    assert.deepEqual([first.assignment().length, second.assignment().length], [1, 1]);
  });

  await first.close();
  await kafka.producer().send(partitionsOf(context.name).map((each) => ({ ...each, value: "e" })));
  assert.deepEqual(await pollValues(second, 2), ["e", "e"]);
}

/** Also fetches two topics in one session, which older brokers identify only by name. */
async function patternSubscription(context: ScenarioContext): Promise<void> {
  const { kafka, name } = context;
  await Promise.all([context.seed(`${name}-x`), context.seed(`${name}-y`)]);

  const consumer = kafka.consumer({
    ...QUICK_CONSUMER,
    groupId: name,
    topics: new RegExp(`^${name}-.$`),
  });
  assert.deepEqual(await pollValues(consumer, 8), [...VALUES, ...VALUES].toSorted());
}

async function seekByTime(context: ScenarioContext): Promise<void> {
  const partition = { topic: await context.createTopic(), partition: 0 };
  const startMs = Date.now();
  const records = VALUES.map((value, at) => ({ ...partition, value, timestamp: startMs + at }));
  await context.kafka.producer().send(records);

  const consumer = context.kafka.consumer(QUICK_CONSUMER);
  await consumer.assign([partition]);
  const [found] = await consumer.offsetsForTimes([{ ...partition, timestamp: startMs + 2 }]);
  consumer.seek({ ...partition, offset: found!.offset });
  assert.deepEqual(await pollValues(consumer, 2), ["c", "d"]);
}

async function staticMembership(context: ScenarioContext): Promise<void> {
  const options = { ...QUICK_CONSUMER, groupId: context.name, topics: [await context.seed()] };
  const member = { ...options, groupInstanceId: "one", enableAutoCommit: false };
  const first = context.kafka.consumer(member);
  assert.deepEqual(await pollValues(first, VALUES.length), VALUES);

  assert.deepEqual(await pollValues(context.kafka.consumer(member), VALUES.length), VALUES);
  await assert.rejects(pollValues(first, 1), { code: "FENCED_INSTANCE_ID" });
}

async function transactionalOffsets(context: ScenarioContext): Promise<void> {
  const { kafka, name } = context;
  const [input, topic] = await Promise.all([context.seed(), context.createTopic(`${name}-out`)]);
  const consumer = kafka.consumer({
    ...QUICK_CONSUMER,
    groupId: name,
    topics: [input],
    enableAutoCommit: false,
  });
  const values = await pollValues(consumer, VALUES.length);

  await kafka.producer({ transactionalId: name }).transaction(async (tx) => {
    await tx.send(values.map((value) => ({ topic, value })));
    const offsets = partitionsOf(input).map((each) => ({ ...each, offset: 2 }));
    await tx.sendOffsets(offsets, consumer.groupMetadata());
  });

  assert.deepEqual(await context.read(topic, VALUES.length), VALUES);
  await context.untilCommitted([2, 2]);
}

/** A rejected batch leaves a gap in the sequence numbers, which a new epoch closes (KIP-360). */
async function epochBump(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic();
  const producer = context.kafka.producer({
    transactionalId: context.name,
    maxRequestSize: 2_000_000,
    compressionType: "none",
  });
  const send = (value: string) =>
    producer.transaction((tx) => tx.send({ topic, partition: 0, value }));

  await send("a");
  await assert.rejects(send("x".repeat(1_100_000)));
  await send("b");
  assert.deepEqual(await context.read(topic, 2), ["a", "b"]);
}

async function consumerProtocol(context: ScenarioContext): Promise<void> {
  const consumer = context.kafka.consumer({
    groupId: context.name,
    groupProtocol: "consumer",
    topics: [await context.seed()],
    autoOffsetReset: "earliest",
  });
  assert.deepEqual(await pollValues(consumer, VALUES.length), VALUES);

  await consumer.commit();
  await context.untilCommitted([2, 2]);
}

async function shareGroup(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic();
  const consumer = context.kafka.shareConsumer({ groupId: context.name, topics: [topic] });
  const producer = context.kafka.producer();

  let values: string[] = [];
  while (values.length === 0) {
    await producer.send({ topic, value: "job" });
    values = (await consumer.poll({ timeoutMs: 100 })).map(({ value }) => String(value));
  }
  assert.equal(values[0], "job");
}
