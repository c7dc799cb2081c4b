import { createRequire } from "node:module";
import * as path from "node:path";

const VARIABLE = "CONFLUENT_KAFKA_JAVASCRIPT";
const HINT = `See "Confluent's client" in bench/README.md.`;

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
