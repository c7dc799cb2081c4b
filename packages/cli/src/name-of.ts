import type { TopicPartition } from "@naru/client";

/** Formats a topic partition as Kafka does, such as `orders-3`. */
export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Formats an address as `host:9092`, or `[::1]:9092` for IPv6. */
export function addressText({
  host,
  port,
}: {
  readonly host: string;
  readonly port: number;
}): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** Parses a node ID argument. Throws if it is not a non-negative integer. */
export function nodeIdOf(text: string): number {
  if (/^\d{1,10}$/.test(text)) return Number(text);
  throw new Error(`node id: found '${text}', expected a whole number, such as 3.`);
}
