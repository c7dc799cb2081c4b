import type { Kafka } from "@naru/client";
import { percentile } from "../measure/spread.ts";
import type { JavaClient } from "./java-client.ts";

export const CALLER_COUNT = 200;
const value = Buffer.alloc(1_024, "x");

/** The result of one run of the load. */
export interface KeyedFigures {
  readonly records: number;
  readonly seconds: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** A producer whose callers each await one 1 KB record with a random key at a time. */
export interface KeyedLoad extends AsyncDisposable {
  /** The process that runs the producer. */
  readonly pid: number;
  run(durationMs: number): Promise<KeyedFigures>;
}

/** Writes one record to each partition, which waits for its leader and creates its files. */
export async function touchPartitions(
  kafka: Kafka,
  { topic, partitions }: { readonly topic: string; readonly partitions: number },
): Promise<void> {
  await using producer = kafka.producer();
  await producer.send(
    Array.from({ length: partitions }, (_, partition) => ({ topic, partition, value })),
  );
}

export function naruKeyedLoad(kafka: Kafka, topic: string): KeyedLoad {
  const producer = kafka.producer();
  const run = async (durationMs: number): Promise<KeyedFigures> => {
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
    return {
      records: latenciesMs.length,
      seconds: (performance.now() - startMs) / 1_000,
      p50Ms: percentile(latenciesMs, 0.5),
      p99Ms: percentile(latenciesMs, 0.99),
    };
  };
  return { pid: process.pid, run, [Symbol.asyncDispose]: () => producer.close() };
}

export function javaKeyedLoad(
  java: JavaClient,
  target: { readonly bootstrap: string; readonly topic: string },
): KeyedLoad {
  return {
    pid: java.pid,
    run: (durationMs) => java.run("keyed", target, CALLER_COUNT, durationMs),
    [Symbol.asyncDispose]: () => java.run("close", target),
  };
}
