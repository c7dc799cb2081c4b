import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startCluster, type ClusterOptions } from "@naru/testing";

const DAY_MS = 86_400_000;
const config = {
  "log.retention.check.interval.ms": 1_000,
  "offsets.retention.check.interval.ms": 1_000,
  "offsets.topic.num.partitions": 1,
};

/** Runs `script` with a client, and a function that moves the wall clock to a day of the test. */
async function withDays(
  options: Pick<ClusterOptions, "brokers" | "config">,
  script: (kafka: Kafka, jumpTo: (day: number) => Promise<void>) => Promise<void>,
): Promise<void> {
  await using cluster = await startCluster({
    time: "virtual",
    brokers: options.brokers ?? 1,
    config: { ...config, ...options.config },
  });
  const runtime = cluster.runtime("shop");
  const { bootstrapServers } = cluster;
  const startMs = runtime.clock.nowMs();

  await cluster.run(async () => {
    await using kafka = new Kafka({ bootstrapServers, runtime, logger: silentLogger });
    await script(kafka, async (day) => {
      cluster.jump(startMs + day * DAY_MS - runtime.clock.nowMs());
      await runtime.clock.after(3_000);
    });
  });
}

test("a record with an old timestamp expires when the clock jumps past its retention", () =>
  withDays({}, async (kafka, jumpTo) => {
    const query = { topic: "events", partition: 0, spec: "earliest" } as const;
    await kafka.producer().send({ topic: "events", value: "old", timestamp: 1 });

    await jumpTo(6);
    assert.equal((await kafka.admin().listOffsets([query]))[0]!.offset, 0);
    await jumpTo(8);
    assert.equal((await kafka.admin().listOffsets([query]))[0]!.offset, 1);
  }));

test("a new replica follows the leader's retention, but as the leader counts from its copy", () =>
  withDays({ brokers: 2 }, async (kafka, jumpTo) => {
    const admin = kafka.admin();
    const names = ["follower", "leader"];
    const move = (topic: string, targetReplicas: number[]): Promise<unknown> =>
      admin.alterPartitionReassignments([{ topic, partition: 0, targetReplicas }]);
    const startOffsets = async (): Promise<number[]> => {
      const queries = names.map((topic) => ({ topic, partition: 0, spec: "earliest" }) as const);
      return (await admin.listOffsets(queries)).map(({ offset }) => offset);
    };
    for (const name of names) {
      await admin.createTopic({ name, replicasAssignments: [[1]] });
      await kafka.producer().send({ topic: name, value: "x" });
    }

    await jumpTo(6);
    await move("follower", [1, 2]);
    await move("leader", [2]);
    await jumpTo(6.1);
    await jumpTo(8);
    await move("follower", [2]);
    await jumpTo(12.9);
    assert.deepEqual(await startOffsets(), [1, 0]);
    await jumpTo(13.2);
    assert.deepEqual(await startOffsets(), [1, 1]);
  }));

const topics = {
  hour: { "retention.ms": "3600000", "segment.ms": "3600000" },
  quarter: { "retention.ms": String(90 * DAY_MS) },
  decade: { "retention.ms": String(3_650 * DAY_MS) },
  forever: { "retention.ms": "-1" },
  table: { "cleanup.policy": "compact" },
};

/** Commits an offset for each topic, and returns a function that lists those that have one. */
async function commitAll(kafka: Kafka): Promise<() => Promise<string>> {
  const admin = kafka.admin();
  for (const [name, configs] of Object.entries(topics)) await admin.createTopic({ name, configs });
  const offsets = Object.keys(topics).map((topic) => ({ topic, partition: 0, offset: 0 }));
  await admin.alterConsumerGroupOffsets("job", offsets);

  return async () => {
    const committed = await admin.listConsumerGroupOffsets("job");
    return committed
      .map(({ topic }) => topic)
      .toSorted()
      .join();
  };
}

test("offsets last as long as their topic's records, from 7 days up to a year", () =>
  withDays({}, async (kafka, jumpTo) => {
    const committedTopics = await commitAll(kafka);

    for (const [day, expected] of [
      [6, "decade,forever,hour,quarter,table"],
      [8, "decade,forever,quarter,table"],
      [96, "decade,forever,quarter,table"],
      [98, "decade,forever,table"],
      [364, "decade,forever,table"],
      [366, ""],
    ] as const) {
      await jumpTo(day);
      assert.equal(await committedTopics(), expected, `day ${day}`);
    }
    assert.deepEqual(await kafka.admin().listGroups(), []);
  }));

test("an idle group keeps its offset while a segment holds records that it has processed", () =>
  withDays({}, async (kafka, jumpTo) => {
    const [admin, producer] = [kafka.admin(), kafka.producer()];
    const partition = { topic: "events", partition: 0 };
    await producer.send({ ...partition, value: "processed" });
    await admin.alterConsumerGroupOffsets("job", [{ ...partition, offset: 1 }]);
    await jumpTo(6.9);
    await producer.send({ ...partition, value: "new" });

    await jumpTo(13.8);
    assert.equal((await admin.listOffsets([{ ...partition, spec: "earliest" }]))[0]!.offset, 0);
    assert.equal((await admin.listConsumerGroupOffsets("job"))[0]?.offset, 1);
    await jumpTo(14.1);
    assert.deepEqual(await admin.listConsumerGroupOffsets("job"), []);
  }));

test("offsets.retention.minutes applies to all topics, even if it is set to its default", () =>
  withDays({ config: { "offsets.retention.minutes": 10_080 } }, async (kafka, jumpTo) => {
    const committedTopics = await commitAll(kafka);

    await jumpTo(8);
    assert.equal(await committedTopics(), "");
  }));
