import type { Kafka } from "@naru/client";

/** Throws a TypeError that shows the right call, if `kafka` is not a client, but its options. */
export function checkKafka(kafka: Kafka, className: string, otherArguments = ""): void {
  if ((kafka as Partial<Kafka> | null | undefined)?.defaults !== undefined) return;

  throw new TypeError(
    `The first argument of ${className} must be a Kafka instance from "naru". Write ` +
      `new ${className}(new Kafka({ bootstrapServers: "localhost:9092" })${otherArguments}).`,
  );
}
