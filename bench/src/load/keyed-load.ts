import type { Producer } from "@naru/client";

export const CALLER_COUNT = 200;
const value = Buffer.alloc(1_024, "x");

/** The result of one run of the load. */
export interface KeyedWork {
  /** One value for each record. */
  readonly latenciesMs: readonly number[];
  readonly seconds: number;
}

/** Writes one record to each partition, which waits for its leader and creates its files. */
export async function touchPartitions(
  producer: Producer,
  { topic, partitions }: { readonly topic: string; readonly partitions: number },
): Promise<void> {
  await producer.send(
    Array.from({ length: partitions }, (_, partition) => ({ topic, partition, value })),
  );
}

/** Runs callers that each await one 1 KB record with a random key at a time. */
export async function keyedLoad(
  producer: Producer,
  { topic, durationMs }: { readonly topic: string; readonly durationMs: number },
): Promise<KeyedWork> {
  const latenciesMs: number[] = [];
  const startMs = performance.now();
  const caller = async (): Promise<void> => {
    let sentMs = performance.now();
    while (sentMs - startMs < durationMs) {
      await producer.send({ topic, key: `key-${Math.floor(Math.random() * 1e9)}`, value });
      const nowMs = performance.now();
      latenciesMs.push(nowMs - sentMs);
      sentMs = nowMs;
    }
  };
  await Promise.all(Array.from({ length: CALLER_COUNT }, caller));
  return { latenciesMs, seconds: (performance.now() - startMs) / 1_000 };
}
