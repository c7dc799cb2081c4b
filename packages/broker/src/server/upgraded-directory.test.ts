import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { replaceFile } from "../log/checkpoint-file.ts";
import { METADATA_VERSION } from "../metadata/feature-levels.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { encodeSnapshot } from "./metadata-log/snapshot-file.ts";
import { startBroker } from "./start-broker.ts";

test("a directory that Kafka 3.9 formatted opens after its metadata.version was upgraded", () => {
  const runtime = simulatedRuntime({ seed: 1 });
  return runtime.run(async () => {
    const first = await startBroker({ runtime, dataDir: "/data" });
    await first[Symbol.asyncDispose]();
    const records = [
      draftRecord("FeatureLevelRecord", 0, { name: METADATA_VERSION, featureLevel: 21 }),
    ];
    const header = { epoch: 0, timestampMs: 0, lastContainedLogTimestamp: 0, quorum: undefined };
    const checkpoint = Buffer.concat([...encodeSnapshot({ ...header, records })]);
    await replaceFile(runtime.disk, "/data/bootstrap.checkpoint", checkpoint);
    await using second = await startBroker({ runtime, dataDir: "/data" });
    assert.equal(second.clusterId, first.clusterId);
  });
});
