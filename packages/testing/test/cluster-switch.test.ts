// Goal: a client whose address moves to another cluster neither replays nor skips its records.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { imitationOptions, withMaxVersions } from "@naru/harness/simulation/imitated-brokers";
import { sample } from "@naru/harness/test-size";
import { Kafka as KafkaJS, logLevel } from "@naru/kafkajs";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";

const ADDRESS = "127.0.0.1:9092";
const config = { "offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0 };
const group = { groupId: "g", autoOffsetReset: "latest" } as const;
const partitions = [0, 1].map((partition) => ({ topic: "t", partition }));

type Program = (kafka: Kafka, handle: (value: unknown) => void) => Promise<void>;

const programs: Record<string, Program> = {
  "a listener": (kafka, handle) =>
    new KafkaListeners(kafka).listen("t", { groupId: "g" }, handle).start(),
  async "a consumer"(kafka, handle) {
    await kafka.consumer({ ...group, topics: ["t"] }).forEach(({ value }) => handle(value));
  },
  async "a member with the consumer protocol"(kafka, handle) {
    const consumer = kafka.consumer({ ...group, topics: ["t"], groupProtocol: "consumer" });
    await consumer.forEach(({ value }) => handle(value));
  },
  async "a consumer with a manual assignment"(kafka, handle) {
    const consumer = kafka.consumer(group);
    await consumer.assign(partitions);
    await consumer.forEach(({ value }) => handle(value));
  },
  async "the drop-in"({ runtime }, handle) {
    const options = { brokers: [ADDRESS], runtime, logLevel: logLevel.NOTHING };
    const consumer = new KafkaJS(options).consumer({ groupId: "g" });
    await consumer.subscribe({ topic: "t" });
    await consumer.run({ eachMessage: async ({ message }) => handle(message.value) });
  },
};

for (const [name, program] of sample(Object.entries(programs))) {
  for (const outageMs of sample([50_000, 0, 5_000])) {
    test(`${name} resumes at another cluster's commit, or else at its start, after ${outageMs} ms`, () => {
      const runtime = simulatedRuntime({ seed: 1, isFast: true });
      const connect = () => new Kafka({ bootstrapServers: ADDRESS, runtime, logger: silentLogger });
      const start = (dataDir: string) => startBroker({ runtime, dataDir, port: 9092, config });
      const startFilled = async (dataDir: string, offsets: number[]) => {
        const broker = await start(dataDir);
        await using kafka = connect();
        await kafka.admin().createTopic({ name: "t", numPartitions: 2 });
        await kafka
          .producer()
          .send(
            partitions.flatMap((each) =>
              ["a", "b", "c"].map((at) => ({ ...each, value: each.partition + at })),
            ),
          );
        await kafka.admin().alterConsumerGroupOffsets(
          "g",
          offsets.map((offset, at) => ({ ...partitions[at]!, offset })),
        );
        await kafka.admin().deleteRecords([{ ...partitions[1]!, beforeOffset: 1 }]);
        return broker;
      };

      return runtime.run(async () => {
        await (await startFilled("/mirror", [2])).close();
        const first = await startFilled("/first", [3, 3]);
        const values: string[] = [];
        void program(connect(), (value) => void values.push(String(value)));
        await runtime.clock.after(3_000);

        await first.close();
        await runtime.clock.after(outageMs);
        await start("/mirror");
        await runtime.clock.after(40_000);

        // Like KafkaJS, the drop-in restarts after a long outage, and then follows fromBeginning.
        const uncommitted = name === "the drop-in" && outageMs === 50_000 ? [] : ["1b", "1c"];
        assert.deepEqual([...new Set(values)].toSorted(), ["0c", ...uncommitted]);
      });
    });
  }
}

test("a pending commit of a manual assignment does not reach another cluster by topic name", () => {
  const runtime = simulatedRuntime({ seed: 1, isFast: true });
  const connect = () => new Kafka({ bootstrapServers: ADDRESS, runtime, logger: silentLogger });
  const older = imitationOptions(withMaxVersions({ OffsetCommit: 9 }));
  const start = (dataDir: string) =>
    startBroker({ runtime, dataDir, port: 9092, config, ...older });

  return runtime.run(async () => {
    for (const value of ["/first", "/second"]) {
      await using _broker = await start(value);
      await using kafka = connect();
      await kafka.producer().send({ topic: "t", value });
    }
    const first = await start("/first");
    const consumer = connect().consumer({
      groupId: "g",
      autoOffsetReset: "earliest",
      enableAutoCommit: false,
    });
    await consumer.assign([partitions[0]!]);
    const records = consumer[Symbol.asyncIterator]();
    await records.next();

    await first.close();
    const rejected = assert.rejects(consumer.commit(), { code: "UNKNOWN_TOPIC_OR_PARTITION" });
    await start("/second");
    await rejected;

    assert.equal(String((await records.next()).value.value), "/second");
  });
});
