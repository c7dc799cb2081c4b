// Goal: under faults, an idempotent producer writes each record once and in order, every record is
// processed, and neither a handler nor a commit skips an unprocessed record.
// Method: three brokers and three members in virtual time. The seed selects the group protocol,
// handler failures and pauses, broker crashes and member restarts.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  PartitionAssigners,
  type Consumer,
  type ConsumerConfig,
  type ConsumerRunConfig,
  type KafkaMessage,
} from "@naru/kafkajs";
import { seedsOfTest } from "@naru/harness/seed";
import { withTestCluster, topic, type TestCluster } from "./test-cluster.ts";

const ROUNDS = 150;
const partitions = [0, 1, 2, 3];
const protocols: Partial<ConsumerConfig>[] = [
  { sessionTimeout: 10_000 },
  { partitionAssigners: [PartitionAssigners.cooperativeSticky] },
  { groupProtocol: "consumer" },
];

for (const seed of seedsOfTest({ first: 1, count: 3 })) {
  test(`no record is lost or skipped under faults, seed ${seed}`, () =>
    withTestCluster((world) => live(world, seed), { seed, brokers: 3 }));
}

async function live(world: TestCluster, seed: number): Promise<void> {
  const { cluster, clock } = world;
  const { random } = cluster.runtime("faults");
  const below = (count: number): number => Math.floor(random.next() * count);
  const next = partitions.map(() => 0);
  const faults: string[] = [];

  async function handle(
    partition: number,
    { offset, value }: KafkaMessage,
    pause: () => () => void,
  ): Promise<void> {
    if (String(value) !== offset || Number(offset) > next[partition]!)
      faults.push(`${partition}: ${String(value)} at ${offset}, expected ${next[partition]}`);
    await clock.after(below(150) === 0 ? 15_000 : below(50));
    if (below(40) === 0) clock.schedule(below(3_000), pause());
    if (below(12) === 0) throw new TypeError("failed");
    next[partition] = Math.max(next[partition]!, Number(offset) + 1);
  }

  const handlers: ConsumerRunConfig[] = [
    { eachMessage: (payload) => handle(payload.partition, payload.message, () => payload.pause()) },
    {
      async eachBatch(payload) {
        for (const message of payload.batch.messages) {
          if (payload.isStale()) return;
          await handle(payload.batch.partition, message, () => payload.pause());
          payload.resolveOffset(message.offset);
          await payload.heartbeat();
          await payload.commitOffsetsIfNecessary();
        }
      },
    },
  ];
  const run = (): ConsumerRunConfig => ({
    ...handlers[below(2)],
    partitionsConsumedConcurrently: 1 + below(3),
    autoCommitThreshold: 1 + below(20),
  });
  const config = {
    ...protocols[seed % protocols.length],
    rebalanceTimeout: 10_000,
    retry: { retries: 1 },
  };
  const members: Consumer[] = await Promise.all(
    [1, 2, 3].map(() => world.startConsumer(run(), config)),
  );
  for (const member of members) {
    member.on(
      member.events.CRASH,
      ({ payload: { error } }) =>
        error.name === "KafkaJSNumberOfRetriesExceeded" || faults.push(`crash: ${error.message}`),
    );
    member.on(member.events.COMMIT_OFFSETS, ({ payload }) => {
      for (const { partition, offset } of payload.topics[0]!.partitions)
        if (Number(offset) > next[partition]!) faults.push(`${partition}: commit of ${offset}`);
    });
  }

  const written = write(world);
  for (let round = 0; round < 4; round += 1) {
    await clock.after(below(8_000));
    const [broker, member] = [cluster.brokers[below(3)]!, members[below(3)]!];
    await [
      () => broker.kill(),
      () => broker.losePower(),
      async () => cluster.disconnect(["clients"], [1 + below(3)]),
    ][below(3)]!();
    await clock.after(below(20_000));
    await member[below(2) === 0 ? "stop" : "disconnect"]();
    void member.run(run());
    await cluster.heal();
  }
  await written;
  await world.until(() => faults.length > 0 || next.every((offset) => offset === ROUNDS));
  assert.deepEqual(faults, []);
  await world.until(async () =>
    (await world.committedOffsets()).every((offset) => Number(offset) === ROUNDS),
  );
  await Promise.all(members.map((member) => member.disconnect()));
}

/** Sends records without awaiting earlier sends. Each value is the record's expected offset. */
async function write(world: TestCluster): Promise<void> {
  const producer = world.kafka.producer({ idempotent: true });
  await producer.connect();
  const sends = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    sends.push(
      producer.send({
        topic,
        compression: round % 3,
        messages: partitions.map((partition) => ({ partition, value: String(round) })),
      }),
    );
    await world.clock.after(400);
  }
  await Promise.all(sends);
}
