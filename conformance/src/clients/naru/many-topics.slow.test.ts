// Counts the elements of the arrays that are searched while a consumer joins, reads and commits.
// A nested search makes that count grow with the square of the number of topics.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka, type ConsumerOptions } from "@naru/client";
import { Kafka as DropIn } from "@naru/kafkajs";
import { KafkaListeners } from "@naru/listener";

const TOPICS = 1_000;
/** One nested search costs `TOPICS` elements per topic. */
const ELEMENTS_PER_TOPIC_MAX = TOPICS / 2;

let searchedCount = 0;
for (const name of ["filter", "find", "findIndex", "includes", "indexOf", "some"]) {
  const search = Reflect.get(Array.prototype, name);
  Reflect.set(Array.prototype, name, function (this: unknown[], ...args: unknown[]) {
    if (this.length >= TOPICS) searchedCount += this.length;
    return search.apply(this, args);
  });
}

test("a consumer's work is linear in the number of its topics", async (t) => {
  await using broker = await startBroker({ memory: true });
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
  const topics = Array.from({ length: TOPICS }, (_, index) => `t-${index}`);
  await kafka.admin().createTopics(topics.map((name) => ({ name })));
  await kafka.producer().send({ topic: "t-0", value: "v" });

  const client = (options: ConsumerOptions) => async (groupId: string) => {
    await using consumer = kafka.consumer({
      groupId,
      topics,
      autoOffsetReset: "earliest",
      ...options,
    });
    while ((await consumer.poll()).length === 0);
    await consumer.commit();
  };
  const readers = {
    range: client({ partitionAssignmentStrategy: "range" }),
    roundrobin: client({ partitionAssignmentStrategy: "roundrobin" }),
    sticky: client({ partitionAssignmentStrategy: "cooperative-sticky" }),
    "KIP-848": client({ groupProtocol: "consumer" }),
    // The second start exercises the path with committed offsets.
    async listener(groupId: string) {
      for (let start = 0; start < 2; start++) {
        await using listeners = new KafkaListeners(kafka);
        listeners.listen(topics, { groupId }, () => {});
        await listeners.start();
      }
    },
    async "drop-in"(groupId: string) {
      const consumer = new DropIn({ brokers: [broker.bootstrapServers], logLevel: 0 }).consumer({
        groupId,
      });
      await consumer.connect();
      await consumer.subscribe({ topics, fromBeginning: true });
      await new Promise((resolve) => void consumer.run({ eachMessage: async () => resolve(0) }));
      await consumer.disconnect();
    },
  };
  for (const [name, read] of Object.entries(readers)) {
    await t.test(name, async () => {
      searchedCount = 0;
      await read(name);
      assert.ok(searchedCount / TOPICS < ELEMENTS_PER_TOPIC_MAX, `${searchedCount} elements`);
    });
  }
});
