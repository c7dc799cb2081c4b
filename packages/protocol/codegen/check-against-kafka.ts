/**
 * Compares Naru's schemas with Kafka's message definitions.
 *
 *   node check-against-kafka.ts DIR...
 *
 * DIR contains Kafka's JSON definitions at any depth, or the jars that contain them. Exits with 1
 * if anything differs.
 */
import * as fs from "node:fs";
import * as path from "node:path";

import { compareMessages } from "./compare-with-kafka.ts";
import { loadSchemas } from "./load.ts";
import { readZipTexts } from "./zip.ts";

/**
 * Returns the differences between the schemas and Kafka's definitions, given as text by file name.
 */
export function compareWithKafka(jsonTexts: ReadonlyMap<string, string>): string[] {
  return compareMessages(
    loadSchemas().flatMap((file) => file.messages),
    jsonTexts,
  );
}

/** Reads the definitions in a directory tree, from JSON files and from jars. */
export function readKafkaDefinitions(directory: string): Map<string, string> {
  const texts = new Map<string, string>();
  for (const entry of fs.readdirSync(directory, { recursive: true, encoding: "utf8" }).toSorted()) {
    const file = path.join(directory, entry);
    if (file.endsWith(".json")) texts.set(entry, fs.readFileSync(file, "utf8"));
    // Kafka Streams' schema only describes bytes that are opaque to the broker.
    if (!file.endsWith(".jar") || path.basename(file).startsWith("kafka-streams")) continue;
    const jarEntries = readZipTexts(fs.readFileSync(file), (name) => name.endsWith(".json"));
    for (const [name, text] of jarEntries) {
      // Jars contain other JSON files too. Only definitions have `validVersions`.
      if (text.includes('"validVersions"')) texts.set(`${entry}!${name}`, text);
    }
  }
  return texts;
}

function main(directories: readonly string[]): number {
  const texts = new Map(directories.flatMap((directory) => [...readKafkaDefinitions(directory)]));
  const differences = compareWithKafka(texts);
  for (const difference of differences) console.log(difference);
  console.log(`${texts.size} definitions of Kafka compared: ${differences.length} differences.`);
  return differences.length === 0 && texts.size > 0 ? 0 : 1;
}

if (import.meta.main) process.exitCode = main(process.argv.slice(2));
