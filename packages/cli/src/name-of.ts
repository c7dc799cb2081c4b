import type { TopicPartition } from "@naru/client";

/** orders-3, as Kafka writes it. */
export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** host:9092, or [::1]:9092. */
export function addressText({
  host,
  port,
}: {
  readonly host: string;
  readonly port: number;
}): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** The node id in a word of the command line; throws when it is none. */
export function nodeIdOf(word: string): number {
  if (/^\d{1,10}$/.test(word)) return Number(word);
  throw new Error(`node id: found '${word}', expected a whole number, such as 3.`);
}
