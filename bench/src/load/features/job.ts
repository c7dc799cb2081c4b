import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import type * as KafkaJs from "kafkajs";
import type { Size } from "./orders.ts";

/** A program that processes records until its meter ends the process. */
export type Job = (context: JobContext) => Promise<unknown>;

export interface JobContext {
  readonly bootstrap: string;
  /** Also the name of the source topic. */
  readonly size: Size;
  readonly groupId: string;
  /** Counts processed records. */
  readonly tick: (count?: number) => void;
}

export function naruOf({ bootstrap }: JobContext): Kafka {
  return new Kafka({
    bootstrapServers: bootstrap,
    logger: { ...silentLogger, error: console.error },
  });
}

export async function kafkaJsOf({ bootstrap }: JobContext): Promise<KafkaJs.Kafka> {
  const { default: kafkaJs } = await import("kafkajs");
  return new kafkaJs.Kafka({ brokers: [bootstrap], logLevel: kafkaJs.logLevel.NOTHING });
}

export async function runKafkaJs(
  context: JobContext,
  config: KafkaJs.ConsumerRunConfig,
): Promise<void> {
  const consumer = (await kafkaJsOf(context)).consumer({ groupId: context.groupId });
  await consumer.subscribe({ topic: context.size, fromBeginning: true });
  await consumer.run(config);
}

/** Keeps this many calls in flight, and counts each as a record. */
export async function repeat(
  { tick }: JobContext,
  concurrency: number,
  call: (index: number) => Promise<unknown>,
): Promise<void> {
  let index = 0;
  const loop = async (): Promise<void> => {
    for (;;) {
      await call((index += 1));
      tick();
    }
  };
  await Promise.all(Array.from({ length: concurrency }, loop));
}
