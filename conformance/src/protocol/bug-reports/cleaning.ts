import assert from "node:assert/strict";
import { RecordBatch } from "@naru/protocol";
import { until } from "@naru/harness/waiting";
import { batchOf, produce, readAll, textRecord } from "@naru/harness/wire/topic";
import { configValue, brokerDefaults, setConfig, topicResource } from "./config-steps.ts";
import { LIMIT_MS, type Reproduction } from "./reproduction.ts";
import { append, batchAt, newPartition, offsetsIn, untilOffsets } from "./topic-steps.ts";

const HOUR_MS = 3_600_000;
const LONG_MAX = "9223372036854775807";

/**
 * Topic settings that roll a segment after 2 ms of record time and compact every closed segment.
 */
export const eagerlyCompacted = {
  "cleanup.policy": "compact",
  "segment.ms": "1",
  "min.cleanable.dirty.ratio": "0",
};

/** Bug reports about retention, compaction and their configuration. */
export const cleaningReproductions: readonly Reproduction[] = [
  {
    behaviour:
      "retention goes by the records' time when their batch leaves its largest timestamp unset",
    report: "redpanda-data/redpanda#1702",
    async run({ connection }) {
      const configs = { "retention.ms": "1" };
      const kept = await newPartition(connection, "unset-kept", configs);
      const expiring = await newPartition(connection, "unset-expiring", configs);
      const unsetBatchAt = (timeMs: number): Uint8Array => {
        const batch = batchAt([timeMs], { compression: "snappy" });
        RecordBatch.at(batch).setMaxTimestamp("CreateTime", -1);
        return batch;
      };

      // Naru also keeps a new write, so only a later timestamp shows which time retention uses.
      await append(connection, kept, unsetBatchAt(Date.now() + HOUR_MS / 2));
      // Two expirations prove that a full retention pass has run since the append above.
      for (const ageMs of [2 * HOUR_MS, HOUR_MS]) {
        await append(connection, expiring, unsetBatchAt(Date.now() - ageMs));
        await untilOffsets(connection, expiring, []);
      }
      assert.deepEqual(await offsetsIn(connection, kept), [0]);
    },
  },
  {
    behaviour: "with LogAppendTime a producer's time in the future does not hold off retention",
    report: "redpanda-data/redpanda#11922",
    async run({ connection }) {
      const configs = { "message.timestamp.type": "LogAppendTime", "retention.ms": "1" };
      const at = await newPartition(connection, "from-the-future", configs);
      await append(connection, at, batchAt([Date.now() + 9000 * HOUR_MS], { compression: "gzip" }));
      await untilOffsets(connection, at, []);
    },
  },
  {
    behaviour: "retention.ms of 2^63 - 1 keeps records for ever",
    report: "confluentinc/ksql#5560",
    async run({ connection }) {
      const kept = await newPartition(connection, "for-ever", { "retention.ms": LONG_MAX });
      const expiring = await newPartition(connection, "for-a-moment", { "retention.ms": "1" });
      await append(connection, kept, batchAt([1]));
      // Two expirations prove that a full retention pass has run since the append above.
      for (const timeMs of [1, 2]) {
        await append(connection, expiring, batchAt([timeMs]));
        await untilOffsets(connection, expiring, []);
      }
      assert.deepEqual(await offsetsIn(connection, kept), [0]);
      const shown = await configValue(connection, topicResource(kept.topic), "retention.ms");
      assert.equal(shown, LONG_MAX);
    },
  },
  {
    behaviour: "the cleaner compacts batches that are larger than a lowered max.message.bytes",
    report: "apache/kafka#4953",
    async run({ connection }) {
      const configs = { ...eagerlyCompacted, "cleanup.policy": "delete" };
      const at = await newPartition(connection, "lowered", configs);
      for (const timeMs of [10, 20, 30]) {
        await append(connection, at, batchOf([textRecord("key", "v".repeat(900_000), timeMs)]));
      }
      const resource = topicResource(at.topic);
      await setConfig(connection, resource, { name: "max.message.bytes", value: "1000" });
      await setConfig(connection, resource, { name: "cleanup.policy", value: "compact" });
      await untilOffsets(connection, at, [1, 2]);
    },
  },
  {
    behaviour: "a reader whose offset was compacted away at a segment's end gets the next record",
    report: "kafka4beam/brod#263",
    async run({ connection }) {
      const at = await newPartition(connection, "gaps", eagerlyCompacted);
      for (const [index, keys] of [["a", "b", "c"], ["b"], ["c"], ["b", "c"], ["d"]].entries()) {
        const records = keys.map((key) => textRecord(key, "value", 10 * (index + 1)));
        await append(connection, at, batchOf(records));
      }
      await untilOffsets(connection, at, [0, 5, 6, 7]);
      for (const from of [1, 2, 3, 4]) {
        assert.equal((await readAll(connection, at, from))[0]?.offset, 5);
      }
    },
  },
  {
    behaviour: "a topic keeps its own settings when the brokers' defaults change twice",
    report: "apache/kafka#7870",
    async run({ connection }) {
      const limitedPartition = await newPartition(connection, "own-limit", {
        "max.message.bytes": "5000",
      });
      const plain = await newPartition(connection, "default-limit");
      const large = batchOf([textRecord(null, "v".repeat(1_100_000))]);
      for (const [value, error] of [
        ["1200000", "NONE"],
        ["1050000", "MESSAGE_TOO_LARGE"],
      ] as const) {
        await setConfig(connection, brokerDefaults, { name: "message.max.bytes", value });
        await until(`the default of ${value}`, LIMIT_MS, async () => {
          return (await produce(connection, plain, large))?.error === error || undefined;
        });
      }
      const rejected = await produce(
        connection,
        limitedPartition,
        batchOf([textRecord(null, "v".repeat(5000))]),
      );
      assert.equal(rejected?.error, "MESSAGE_TOO_LARGE");
    },
  },
];
