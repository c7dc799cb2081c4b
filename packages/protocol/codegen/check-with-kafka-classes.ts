/**
 * Round-trips random messages of every version, as encoded by Naru, through Kafka's Java classes.
 *
 *   node --conditions=@naru/source check-with-kafka-classes.ts LIBS [MESSAGES_PER_VERSION]
 *
 * LIBS contains Kafka's jars. Requires Java 17. Exits with 1 if any byte differs.
 */
import { spawnSync } from "node:child_process";
import * as path from "node:path";

import * as fc from "fast-check";

import { allMessages } from "../src/generated/all-messages.ts";
import { Writer } from "../src/writer.ts";
import { loadSchemas } from "./load.ts";
import { minimalMessage, messageArbitrary } from "./message-arbitrary.ts";
import type { Message } from "./schema.ts";

export interface KafkaClassesOptions {
  readonly librariesDirectory: string;
  readonly messagesPerVersion: number;
  readonly seed: number;
}

/** Describes each message that Kafka rejects or encodes differently, and counts those checked. */
export async function checkWithKafkaClasses(options: KafkaClassesOptions): Promise<{
  differences: string[];
  checked: number;
}> {
  const input = (await sampleLines(options)).join("\n");
  const program = path.join(import.meta.dirname, "RoundTrip.java");
  const args = [
    "-cp",
    path.join(options.librariesDirectory, "*"),
    program,
    options.librariesDirectory,
  ];
  const result = spawnSync("java", args, { input, encoding: "utf8", maxBuffer: 2 ** 28 });
  if (result.status !== 0) throw new Error(`java: ended with ${result.status}. ${result.stderr}`);
  const lines = result.stdout.trim().split("\n");
  const last = /^checked (\d+)$/.exec(lines.at(-1) ?? "");
  if (last === null) throw new Error(`java: found "${lines.at(-1)}", expected a count at the end.`);
  return { differences: lines.slice(0, -1), checked: Number(last[1]) };
}

async function sampleLines({ messagesPerVersion, seed }: KafkaClassesOptions): Promise<string[]> {
  const codecs = new Map(allMessages.map((codec) => [codec.name, codec]));
  const writer = new Writer();
  const line = (message: Message, version: number, value: object): string => {
    codecs.get(message.name)!.encode(writer, value as never, version);
    return `${message.name} ${version} ${Buffer.from(writer.toBytes()).toString("hex")}`;
  };
  const samples = loadSchemas()
    .flatMap((file) => file.messages)
    .flatMap((message) => versionsOf(message).map((version) => ({ message, version })))
    .map(async ({ message, version }) => {
      const random = await fc.sample(messageArbitrary(message, version), {
        numRuns: messagesPerVersion,
        seed,
      });
      const values = [minimalMessage(message, version).draft, ...random];
      return values.map((value) => line(message, version, value));
    });
  return (await Promise.all(samples)).flat();
}

function versionsOf({ versions: { low, high } }: Message): number[] {
  return Array.from({ length: high - low + 1 }, (_, index) => low + index);
}

async function main(
  librariesDirectory: string | undefined,
  count: string | undefined,
): Promise<number> {
  if (librariesDirectory === undefined) {
    console.error("check-with-kafka-classes: name the folder of Kafka's jars.");
    return 2;
  }
  const options = { librariesDirectory, messagesPerVersion: Number(count ?? 20), seed: 1 };
  const { differences, checked } = await checkWithKafkaClasses(options);
  for (const difference of differences) console.log(difference);
  console.log(`${checked} messages through Kafka's classes: ${differences.length} differences.`);
  return differences.length === 0 && checked > 0 ? 0 : 1;
}

if (import.meta.main) process.exitCode = await main(process.argv[2], process.argv[3]);
