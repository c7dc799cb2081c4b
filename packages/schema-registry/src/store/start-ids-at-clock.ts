import { Kafka, type KafkaOptions } from "@naru/client";
import { idFloorRecords, inMemoryIdFloor } from "./id-floor.ts";
import { prepareTopic } from "./schemas-topic.ts";

/** Creates the schemas topic of an in-memory cluster, with IDs above those of its last run. */
export async function startIdsAtClock(options: KafkaOptions, topic: string): Promise<void> {
  await using kafka = new Kafka({ ...options, producer: undefined });
  await prepareTopic(kafka, topic);

  // An in-memory broker may have joined a cluster that keeps its schemas.
  const [end] = await kafka.admin().listOffsets([{ topic, partition: 0, spec: "latest" }]);
  if (end!.offset > 0) return;

  const records = idFloorRecords(inMemoryIdFloor(kafka.runtime.clock.nowMs()));
  await kafka.producer().send(records.map((record) => ({ topic, ...record })));
}
