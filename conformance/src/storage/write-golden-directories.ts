import * as fs from "node:fs";
import * as path from "node:path";
import { apacheKafkaMissing, javaArgs } from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { output } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce, textRecord } from "@naru/harness/wire/topic";
import { transactionsFile } from "../runner/java-programs.ts";
import { fill } from "./sample-batches.ts";
import { contentsOf } from "./directory-contents.ts";
import {
  expectedFileOf,
  goldenDirectories,
  type GoldenDirectory,
  pathOf,
} from "./golden-directories.ts";

/** Bytes of trailing zeros to keep in an index file, which Kafka preallocates to 10 MiB. */
const ZEROS_KEPT = 1_200;

/** Regenerates the committed directories with the default Apache Kafka version. */
export async function makeDirectories(): Promise<void> {
  const missing = await apacheKafkaMissing();
  if (missing !== undefined) throw new Error(`golden folders: ${missing}.`);
  for (const directory of goldenDirectories) {
    const lines = await writeGoldenDirectory(directory);
    console.log(`${pathOf(directory)}: ${lines} lines`);
  }
}

async function writeGoldenDirectory(directory: GoldenDirectory): Promise<number> {
  const data = newDirectory("golden");
  await using broker = await startKafka({ directory: data, format: directory.format });
  using connection = await WireConnection.open(broker);
  await fill(connection, { deletesRecords: directory.end === "stop" });
  await createTopic(connection, "compacted", { configs: { "cleanup.policy": "compact" } });
  for (let i = 0; i < 4; i += 1) {
    const records = [0, 1, 2].map((j) =>
      textRecord(`item-${j}`, i === 3 && j === 2 ? null : `${i}.${j}`),
    );
    const batch = batchOf(records, { compression: i % 2 === 0 ? "none" : "zstd" });
    await produce(connection, { topic: "compacted", partition: 0 }, batch);
  }
  // Disable retention, because this topic's records have timestamps in 2023.
  await createTopic(connection, "paid", { configs: { "retention.ms": "-1" } });
  const args = [transactionsFile, broker.bootstrap, "paid", ...directory.transactions];
  await output("java", javaArgs(args));
  const lines = await contentsOf(connection);
  await broker[directory.end]();
  fs.rmSync(pathOf(directory), { recursive: true, force: true });
  fs.cpSync(data, pathOf(directory), { recursive: true });
  for (const name of fs.readdirSync(pathOf(directory), { recursive: true, encoding: "utf8" })) {
    if (/\.(time|txn)?index$/.test(name)) trimTrailingZeros(path.join(pathOf(directory), name));
  }
  fs.writeFileSync(expectedFileOf(directory), `${lines.join("\n")}\n`);
  return lines.length;
}

function trimTrailingZeros(file: string): void {
  const bytes = fs.readFileSync(file);
  let end = bytes.length;
  while (end > 0 && bytes[end - 1] === 0) end -= 1;
  // Round to 24 bytes, because offset index entries have 8 bytes and time index entries 12.
  const kept = Math.ceil((end + ZEROS_KEPT) / 24) * 24;
  if (kept < bytes.length) fs.writeFileSync(file, bytes.subarray(0, kept));
}
