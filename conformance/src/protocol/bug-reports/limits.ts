import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { calls } from "@naru/harness/wire/calls";
import { createTopic, errorName, newProducer, produce } from "@naru/harness/wire/topic";
import { transactionalProducer } from "@naru/harness/wire/transactions";
import { transactionCalls } from "../differential/transaction-calls.ts";
import { alterConfig, configValue, setConfig, topicResource } from "./config-steps.ts";
import { committedOffset, join, sync } from "./group-steps.ts";
import { LIMIT_MS, type Reproduction } from "./reproduction.ts";
import { append, batchAt, deleteTopic, newPartition, offsetsIn } from "./topic-steps.ts";
import { topicNames } from "./topic-steps.ts";

const INT32_MAX = 2 ** 31 - 1;

/** Bug reports about size limits and extreme values. */
export const limitReproductions: readonly Reproduction[] = [
  {
    behaviour: "a topic with a name of 249 characters can be deleted, and a longer one is refused",
    report: "confluentinc/librdkafka#529",
    async run({ connection }) {
      const longest = "n".repeat(249);
      await assert.rejects(createTopic(connection, `${longest}n`), /INVALID_TOPIC_EXCEPTION/);
      await append(connection, await newPartition(connection, longest), batchAt([1]));
      await deleteTopic(connection, longest);
      assert.equal(
        await append(connection, await newPartition(connection, longest), batchAt([2])),
        0,
      );
    },
  },
  {
    behaviour:
      "a request for more than 10,000 partitions is refused and creates none of its topics",
    report: "apache/kafka#17604",
    async run({ connection }) {
      for (const counts of [[5000, 5000, 1], [INT32_MAX]]) {
        const topics = counts.map((numPartitions, index) => {
          return {
            name: `countless-${index}`,
            numPartitions,
            replicationFactor: 1,
            assignments: [],
            configs: [],
          };
        });
        const request = { topics, timeoutMs: LIMIT_MS };
        const response = await connection.response(calls.createTopics, 5, request);
        assert.deepEqual(
          response.topics.map(({ errorCode }) => errorName(errorCode)),
          counts.map(() => "POLICY_VIOLATION"),
        );
      }
      assert.ok(!(await topicNames(connection)).some((name) => name?.startsWith("countless")));
    },
  },
  {
    behaviour: "a config value cannot grow beyond 32,767 characters by appending",
    report: "apache/kafka#19070",
    async run({ connection }) {
      const resource = topicResource((await newPartition(connection, "long-value")).topic);
      const name = "leader.replication.throttled.replicas";
      const replicasOf = (brokerId: number): string =>
        Array.from({ length: 200 }, (_, index) => `${"1".repeat(90)}${index}:${brokerId}`).join();
      await setConfig(connection, resource, { name, value: replicasOf(1) });
      const appendChange = { name, value: replicasOf(2), operation: "append" } as const;
      assert.equal(await alterConfig(connection, resource, appendChange), "INVALID_CONFIG");
      assert.equal(await configValue(connection, resource, name), replicasOf(1));
    },
  },
  {
    behaviour:
      "an offset with too much metadata is refused and leaves nothing pending in its transaction",
    report: "apache/kafka#16072",
    async run({ connection }) {
      const [name, groupId, transactionalId] = ["wordy", "wordy", "wordy"];
      await createTopic(connection, name, { partitions: 2 });
      const offsetOf = (partition: number): Promise<number> =>
        committedOffset(connection, groupId, { topic: name, partition });
      await offsetOf(0);
      const { producerId, producerEpoch } = await transactionalProducer(
        connection,
        transactionalId,
      );
      const identity = { transactionalId, producerId, producerEpoch };
      const partitions = [4096, 4097].map((length, partitionIndex) => {
        return { partitionIndex, committedOffset: 7, committedMetadata: "m".repeat(length) };
      });
      const request = { ...identity, groupId, topics: [{ name, partitions }] };
      const { topics } = await connection.response(transactionCalls.commitOffsets, 5, request);
      const errors = topics[0]!.partitions.map(({ errorCode }) => errorName(errorCode));
      assert.deepEqual(errors, ["NONE", "OFFSET_METADATA_TOO_LARGE"]);
      await connection.response(transactionCalls.end, 5, { ...identity, committed: true });
      assert.deepEqual([await offsetOf(0), await offsetOf(1)], [7, -1]);
    },
  },
  {
    behaviour:
      "an assignment too large for the offsets topic fails, and the group takes a smaller one",
    report: "apache/kafka#1484",
    async run({ connection }) {
      const member = await join(connection, { groupId: "outgrown" });
      const rejected = await sync(connection, member, new Uint8Array(2_000_000));
      assert.deepEqual(rejected, { error: "UNKNOWN_SERVER_ERROR", sizeBytes: 0 });
      const accepted = await sync(connection, await join(connection, member), new Uint8Array(10));
      assert.deepEqual(accepted, { error: "NONE", sizeBytes: 10 });
    },
  },
  {
    behaviour: "a producer's sequence continues at 0 after 2^31 - 1",
    report: "redpanda-data/redpanda#4854",
    async run({ connection }) {
      const at = await newPartition(connection, "wrapping");
      await append(connection, at, batchAt([1]));
      const { producerId, producerEpoch } = await newProducer(connection);
      const batchOfThree = (baseSequence: number): Uint8Array =>
        batchAt([1, 2, 3], { producerId, producerEpoch, baseSequence });
      assert.equal(await append(connection, at, batchOfThree(INT32_MAX - 1)), 1);
      const gap = await produce(connection, at, batchOfThree(2));
      assert.equal(gap?.error, "OUT_OF_ORDER_SEQUENCE_NUMBER");
      assert.equal(await append(connection, at, batchOfThree(1)), 4);
      assert.equal(await append(connection, at, batchOfThree(INT32_MAX - 1)), 1);
      assert.equal((await offsetsIn(connection, at)).length, 7);
    },
  },
  {
    behaviour: "a consumer with the largest max.poll.interval.ms joins its group and reads",
    report: "apache/kafka#11111",
    async run({ broker, connection }) {
      const { topic } = await newPartition(connection, "patient");
      await append(connection, { topic, partition: 0 }, batchAt([1]));
      await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
      for (const groupProtocol of ["classic", "consumer"] as const) {
        await using consumer = kafka.consumer({
          groupId: `patient-${groupProtocol}`,
          groupProtocol,
          topics: [topic],
          autoOffsetReset: "earliest",
          maxPollIntervalMs: INT32_MAX,
        });
        assert.equal((await consumer.poll({ timeoutMs: LIMIT_MS })).length, 1);
      }
    },
  },
];
