// Kafka 4.4 formats a directory without bootstrap.checkpoint, and writes the bootstrap records to
// the snapshot at offset 0 (KIP-1170).
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Runtime } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { encodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { draftRecord } from "../../metadata/metadata-record.ts";
import { bootstrapRecords } from "../data-directory/format-directory.ts";
import { startBroker } from "../start-broker.ts";
import { readImage, writeIdentity } from "./controller-directory.ts";
import { encodeMetadataBatch } from "./metadata-batch.ts";
import { newSegment } from "./metadata-segments.ts";
import { encodeSnapshot, snapshotName } from "./snapshot-file.ts";

const METADATA = "/data/__cluster_metadata-0";
const ORIGIN = `${METADATA}/${snapshotName({ endOffset: 0, epoch: 0 })}`;

async function format(runtime: Runtime): Promise<void> {
  const ids = { clusterId: "AAAAAAAAAAAAAAAAAAACAg", directoryId: "AAAAAAAAAAAAAAAAAAABAQ" };
  await writeIdentity(runtime, "/data", { ...ids, nodeId: 1 });
  runtime.disk.makeFolder(METADATA);
  const records = bootstrapRecords([
    { name: "metadata.version", level: 33 },
    { name: "eligible.leader.replicas.version", level: 1 },
  ]);
  const times = { timestampMs: 0, lastContainedLogTimestamp: 0 };
  const batches = encodeSnapshot({ ...times, epoch: 0, quorum: undefined, records });
  await replaceFile(runtime.disk, ORIGIN, Buffer.concat([...batches]));
}

test("the first leader appends the bootstrap records, which brokers read from the log", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  await runtime.run(async () => {
    await format(runtime);
    await (await startBroker({ runtime, host: "localhost", port: 9092, dataDir: "/data" })).close();
    await runtime.disk.unlink(ORIGIN);
    const { features } = await readImage(runtime, "/data");
    assert.equal(features.metadataVersion, 33);
    assert.deepEqual([...features.levels], [["eligible.leader.replicas.version", 1]]);
  });
});

test("bootstrap records are read from the snapshot if an older release wrote the log without them", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  await runtime.run(async () => {
    await format(runtime);
    const values = [encodeMetadataRecord(draftRecord("NoOpRecord", 0, {}))];
    const batch = encodeMetadataBatch(values, { baseOffset: 0, epoch: 1, timestampMs: 0 });
    await replaceFile(runtime.disk, newSegment(METADATA, 0).path, batch);
    assert.equal((await readImage(runtime, "/data")).features.metadataVersion, 33);
  });
});
