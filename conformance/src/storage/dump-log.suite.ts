import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import type { Target } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, produce, textRecord } from "@naru/harness/wire/topic";
import { bothTargets, type Check, type Suite } from "../runner/suite.ts";
import { fill } from "./sample-batches.ts";

/** Returns the files with a suffix, searching the directory recursively. */
function filesWithSuffix(directory: string, extension: string): string[] {
  const names = fs.readdirSync(directory, { recursive: true, encoding: "utf8" });
  return names.filter((name) => name.endsWith(extension)).map((name) => path.join(directory, name));
}

/** Checks that kafka-dump-log can read the data directory after a clean shutdown. */
export const dumpLog: Suite = {
  name: "dump-log",
  about: "kafka-dump-log reads segments, indexes, snapshots and the metadata log",
  targets: bothTargets,
  needs: [apacheKafka],
  async run({ target, check, directory }) {
    const data = path.join(directory, "data");
    await fillDirectory(target, data);
    using tools = new KafkaTools();
    const dump = async (files: readonly string[], ...args: string[]): Promise<string> => {
      assert.notEqual(files.length, 0, "there are no such files");
      const text = await tools.output("kafka-dump-log", ["--files", files.join(","), ...args]);
      assert.doesNotMatch(
        text,
        /mismatch|Found timestamp|out of order|do not match|invalid|corrupt/i,
      );
      return text;
    };
    await checkSegments(check, data, dump);
    await checkIndexes(check, data, dump);
    await checkMetadata(check, data, dump);
  },
};

type Dump = (files: readonly string[], ...args: string[]) => Promise<string>;

async function fillDirectory(target: Target, data: string): Promise<void> {
  const settings = { "log.index.interval.bytes": "1024" };
  await using broker = await target.start({ directory: data, settings });
  using connection = await WireConnection.open(broker);
  await fill(connection);
  // Fill several minimum-size segments, each with index entries.
  const records = Array.from({ length: 50 }, (_, i) =>
    textRecord(`k${i}`, "v".repeat(1000), i + 1),
  );
  const batch = batchOf(records);
  for (let i = 0; i < 50; i += 1) {
    const appended = await produce(connection, { topic: "mixed", partition: 0 }, batch);
    assert.equal(appended?.error, "NONE");
  }
  await broker.stop();
}

async function checkSegments(check: Check, data: string, dump: Dump): Promise<void> {
  await check("segments of every codec decode to their last record", async () => {
    const segments = filesWithSuffix(path.join(data, "mixed-0"), ".log");
    assert.ok(segments.length >= 3, `${segments.length} segments`);
    const text = await dump(segments, "--print-data-log", "--deep-iteration");
    for (const codec of ["none", "gzip", "snappy", "lz4", "zstd"]) {
      assert.match(text, new RegExp(`compresscodec: ${codec}`));
    }
    assert.doesNotMatch(text, /isvalid: false/);
    assert.equal([...text.matchAll(/^\| offset: /gm)].length, 100 + 2500);
    assert.match(text, /payload: first zstd 0 and so on/);
  });
  await check("an idempotent producer's batches have its id, epoch and sequence", async () => {
    const text = await dump(filesWithSuffix(path.join(data, "once-1"), ".log"));
    assert.match(text, /baseSequence: 20 lastSequence: 39 producerId: \d+ producerEpoch: 0/);
  });
}

async function checkIndexes(check: Check, data: string, dump: Dump): Promise<void> {
  const mixed = path.join(data, "mixed-0");
  await check("offset indexes pass --index-sanity-check and --verify-index-only", async () => {
    const indexes = filesWithSuffix(mixed, ".index");
    const sanityOutput = await dump(indexes, "--index-sanity-check");
    assert.equal([...sanityOutput.matchAll(/passed sanity check\./g)].length, indexes.length);
    await dump(indexes, "--verify-index-only");
    const entries = await dump(indexes);
    assert.ok(
      [...entries.matchAll(/^offset: \d+ position: \d+/gm)].length > 10,
      entries.slice(0, 400),
    );
  });
  await check("time indexes pass --index-sanity-check and --verify-index-only", async () => {
    const indexes = filesWithSuffix(mixed, ".timeindex");
    const sanityOutput = await dump(indexes, "--index-sanity-check");
    assert.equal([...sanityOutput.matchAll(/passed sanity check\./g)].length, indexes.length);
    await dump(indexes, "--verify-index-only");
  });
  await check("producer snapshots hold the producer's last sequence", async () => {
    const text = await dump(filesWithSuffix(path.join(data, "once-1"), ".snapshot"));
    assert.match(text, /producerId: \d+ producerEpoch: 0 .*lastTimestamp: \d+/);
    assert.match(text, /lastSequence: 59/);
  });
  await check("leader epoch checkpoints hold epoch 0 from offset 0", () => {
    for (const file of filesWithSuffix(data, "leader-epoch-checkpoint")) {
      if (file.includes("__cluster_metadata")) continue;
      const text = fs.readFileSync(file, "utf8");
      // An empty log has no epoch. After DeleteRecords, the epoch begins at the log start offset.
      assert.match(text, /^0\n(0\n|1\n0 (0|30)\n)$/, file);
    }
  });
}

async function checkMetadata(check: Check, data: string, dump: Dump): Promise<void> {
  const metadata = path.join(data, "__cluster_metadata-0");
  await check("every record of the metadata log decodes", async () => {
    const text = await dump(filesWithSuffix(metadata, ".log"), "--cluster-metadata-decoder");
    for (const type of [
      "REGISTER_BROKER_RECORD",
      "TOPIC_RECORD",
      "PARTITION_RECORD",
      "CONFIG_RECORD",
    ]) {
      assert.match(text, new RegExp(`"type":"${type}"`));
    }
    assert.match(text, /"name":"mixed"/);
    assert.match(text, /LeaderChange/);
  });
  await check("the metadata log's indexes are valid, if there are any", async () => {
    // Naru writes no indexes for the metadata log, which it reads sequentially. Kafka rebuilds
    // them.
    for (const extension of [".index", ".timeindex"]) {
      const files = filesWithSuffix(metadata, extension);
      if (files.length > 0) await dump(files, "--index-sanity-check");
    }
  });
  await check("the first snapshot lists the voters and versions", async () => {
    const text = await dump(
      filesWithSuffix(metadata, "-0000000000.checkpoint"),
      "--cluster-metadata-decoder",
    );
    assert.match(text, /SnapshotHeader/);
    assert.match(text, /KRaftVersion/);
    assert.match(text, /SnapshotFooter/);
  });
}
