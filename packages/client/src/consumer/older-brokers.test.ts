import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, ZERO_UUID } from "@naru/protocol";
import {
  decodeOffsetForLeaderEpochRequest,
  encodeOffsetForLeaderEpochResponse,
} from "@naru/protocol/messages/offset-for-leader-epoch";
import { script, TOPIC_ID } from "../scripted-broker.fixture.ts";
import type { Consumer } from "./consumer.ts";
import { ScriptedCoordinator } from "./group/scripted-coordinator.fixture.ts";
import { batch, Broker } from "./scripted-log.fixture.ts";

async function readOffsets(broker: Broker, consumer: Consumer): Promise<number[]> {
  const offsets: number[] = [];
  for (let polls = 0; polls < 5; polls += 1) {
    const records = await broker.cluster.run(consumer.poll({ timeoutMs: 2_000 }));
    offsets.push(...records.map(({ offset }) => offset));
  }
  return offsets;
}

const validations = [
  {
    name: "Kafka 2.6 detects truncation",
    fetch: 11,
    epochs: 3,
    endOffset: 2,
    read: [0, 1, 2, 2, 3],
    requestCount: 1,
  },
  {
    name: "Kafka 2.6 validates a position once",
    fetch: 11,
    epochs: 3,
    endOffset: 9,
    read: [0, 1, 2, 3],
    requestCount: 1,
  },
  {
    name: "Kafka 2.1 reads without validation",
    fetch: 10,
    epochs: 2,
    endOffset: 9,
    read: [0, 1, 2, 3],
    requestCount: 0,
  },
  {
    name: "Kafka 2.7 leaves validation to Fetch",
    fetch: 12,
    epochs: 3,
    endOffset: 9,
    read: [0, 1, 2, 3],
    requestCount: 0,
  },
];

for (const { name, fetch, epochs, endOffset, read, requestCount } of validations) {
  test(`after a leader change, a consumer of ${name}`, async () => {
    const broker = await Broker.start();
    const { cluster } = broker;
    cluster.versions.set(apis.Fetch.key, { min: 4, max: fetch });
    cluster.versions.set(apis.OffsetForLeaderEpoch.key, { min: 2, max: epochs });
    cluster.on(
      apis.OffsetForLeaderEpoch,
      script(decodeOffsetForLeaderEpochRequest, encodeOffsetForLeaderEpochResponse, () => ({
        throttleTimeMs: 0,
        topics: [
          { topic: "t", partitions: [{ errorCode: 0, partition: 0, leaderEpoch: 1, endOffset }] },
        ],
      })),
    );
    const tail = batch(2, 2, endOffset === 2 ? 3 : 1);
    broker.respond = (offset) =>
      offset < 4 ? { records: offset === 0 ? batch(0, 3, 1) : tail } : undefined;
    const consumer = broker.consumer();

    assert.deepEqual(await readOffsets(broker, consumer), read);
    assert.equal(cluster.countOf(apis.OffsetForLeaderEpoch), requestCount);
    await cluster.run(consumer.close());
  });
}

test("a consumer of Kafka 2.6 resets its position if the new leader does not know its epoch", async () => {
  const broker = await Broker.start();
  const { cluster } = broker;
  const partitions = [{ errorCode: 0, partition: 0, leaderEpoch: -1, endOffset: -1 }];
  cluster.versions.set(apis.Fetch.key, { min: 4, max: 11 });
  cluster.on(
    apis.OffsetForLeaderEpoch,
    script(decodeOffsetForLeaderEpochRequest, encodeOffsetForLeaderEpochResponse, () => ({
      throttleTimeMs: 0,
      topics: [{ topic: "t", partitions }],
    })),
  );
  const logs = [batch(0, 3, 1), batch(0, 2, 3)];
  broker.respond = (offset) => (offset === 0 ? { records: logs.shift() ?? null } : undefined);

  assert.deepEqual(await readOffsets(broker, broker.consumer()), [0, 1, 2, 0, 1]);
});

test("a topic that gains or loses its id during an upgrade is not read again", async () => {
  const broker = await Broker.start();
  broker.respond = (offset) => (offset === 0 ? { records: batch(0, 2) } : undefined);
  const consumer = broker.consumer({}, { metadataMaxAgeMs: 1_000 });

  const read: number[][] = [];
  for (const topicId of [ZERO_UUID, TOPIC_ID, ZERO_UUID]) {
    broker.cluster.topics.set("t", { leaders: [1], topicId });
    read.push(await readOffsets(broker, consumer));
  }

  assert.deepEqual(read, [[0, 1], [], []]);
  await broker.cluster.run(consumer.close());
});

test("a member leaves its group on a broker older than Kafka 2.4", async () => {
  const broker = await Broker.start();
  const { cluster } = broker;
  const coordinator = new ScriptedCoordinator(cluster);
  cluster.versions.set(apis.LeaveGroup.key, { min: 0, max: 2 });
  const consumer = broker.consumer({ groupId: "g" });

  await cluster.run(consumer.poll());
  await cluster.run(consumer.close());

  assert.notEqual(coordinator.joins.length, 0);
  assert.equal(cluster.countOf(apis.LeaveGroup), 1);
});
