import type { Kafka } from "@naru/client";

const TOPICS_PER_REQUEST = 250;

/** Creates the topics `topic-0`, `topic-1` and so on. */
export async function createManyTopics(
  kafka: Kafka,
  { count, numPartitions = 1 }: { count: number; numPartitions?: number },
): Promise<void> {
  const topics = Array.from({ length: count }, (_, index) => ({
    name: `topic-${index}`,
    numPartitions,
  }));
  while (topics.length > 0)
    await kafka.admin().createTopics(topics.splice(0, TOPICS_PER_REQUEST), { timeoutMs: 300_000 });
}

/** Fills the topic `visits` with 110-byte JSON records. Only record 777 is from Seoul. */
export async function writeVisits(kafka: Kafka, count: number): Promise<void> {
  await kafka.admin().createTopic({ name: "visits", numPartitions: 4 });
  await using producer = kafka.producer({ batchSize: 131_072 });
  function* visits(): Generator<{ topic: string; key: string; value: string }> {
    for (let id = 0; id < count; id += 1) {
      const visit = {
        id,
        city: id === 777 ? "Seoul" : "Lisbon",
        path: `/articles/${id % 977}`,
        agent: "Mozilla/5.0 (X11; Linux)",
        ms: id % 500,
      };
      yield { topic: "visits", key: `user-${id % 1_000}`, value: JSON.stringify(visit) };
    }
  }
  await producer.sendAll(visits());
}
