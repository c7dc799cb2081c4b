import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { percentile } from "../measure/spread.ts";

export interface IdleTopic {
  readonly bootstrap: string;
  readonly topic: string;
  readonly partitions: number;
}

/**
 * Sends one record at a time to partition 0, while a consumer fetches every partition. Returns the
 * median milliseconds until a record is both acknowledged and consumed.
 */
export async function idleLoad(
  { bootstrap, topic, partitions }: IdleTopic,
  durationMs: number,
): Promise<number> {
  await using kafka = new Kafka({ bootstrapServers: bootstrap, logger: silentLogger });
  const producer = kafka.producer();
  const consumer = kafka.consumer({ autoOffsetReset: "latest" });
  const all = Array.from({ length: partitions }, (_, partition) => ({ topic, partition }));
  await consumer.assign(all);
  const { offset } = await producer.send({ topic, partition: 0, value: "x" });
  consumer.seek({ topic, partition: 0, offset: offset + 1 });

  const records = consumer.records()[Symbol.asyncIterator]();
  const latencies: number[] = [];
  for (const endMs = performance.now() + durationMs; performance.now() < endMs;) {
    const startMs = performance.now();
    await Promise.all([producer.send({ topic, partition: 0, value: "x" }), records.next()]);
    latencies.push(performance.now() - startMs);
  }
  await records.return?.();
  return percentile(latencies, 0.5);
}
