import { createRequire } from "node:module";
import * as path from "node:path";
import type * as KafkaJs from "kafkajs";
import type { Report } from "../../measure/report.ts";

const VARIABLE = "CONFLUENT_KAFKA_JAVASCRIPT";
const HINT = `See "Confluent's client" in bench/README.md.`;

/** The part of Confluent's API that the benchmarks use. */
interface ConfluentKafka {
  producer(config: object): KafkaJs.Producer;
  consumer(config: object): KafkaJs.Consumer;
}

export function confluentKafka(bootstrap: string): ConfluentKafka {
  const client = requireConfluent() as {
    KafkaJS: { Kafka: new (config: object) => ConfluentKafka };
  };
  return new client.KafkaJS.Kafka({ "bootstrap.servers": bootstrap });
}

/** Returns a consumer that starts at the earliest offset. */
export function confluentConsumer(
  bootstrap: string,
  groupId: string,
  config: object = {},
): KafkaJs.Consumer {
  return confluentKafka(bootstrap).consumer({
    "group.id": groupId,
    "auto.offset.reset": "earliest",
    // By default, librdkafka stops fetching for a second whenever its queue is full.
    "fetch.queue.backoff.ms": 10,
    ...config,
  });
}

/** Reports the client's version, or warns that it is unavailable. */
export function hasConfluent(report: Report): boolean {
  try {
    report.line(confluentVersion());
    return true;
  } catch (error) {
    report.warn((error as Error).message);
    return false;
  }
}

/** Loads a file of Confluent's client. The client has native code, and is not a dependency. */
export function requireConfluent(file = "."): unknown {
  const directory = process.env[VARIABLE];
  if (!directory)
    throw new Error(`Confluent's client is unavailable, because ${VARIABLE} is not set. ${HINT}`);

  try {
    return createRequire(import.meta.url)(path.resolve(directory, file));
  } catch (cause) {
    const [reason] = (cause as Error).message.split("\n");
    throw new Error(`Confluent's client cannot be loaded from ${directory} (${reason}). ${HINT}`, {
      cause,
    });
  }
}

/** Returns the client's name and version. Throws if the client cannot be loaded. */
export function confluentVersion(): string {
  const { librdkafkaVersion } = requireConfluent() as { librdkafkaVersion: string };
  const { name, version } = requireConfluent("package.json") as { name: string; version: string };
  return `${name} ${version} with librdkafka ${librdkafkaVersion}`;
}
