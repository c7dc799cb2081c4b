import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { bootstrapRecords } from "../data-directory/format-directory.ts";
import { batchesOf } from "../metadata-log/logs.fixture.ts";
import { defaultMetadataLogConfig as config } from "../metadata-log/metadata-snapshots.ts";
import { encodeSnapshot } from "../metadata-log/snapshot-file.ts";
import { MetadataCopy } from "./metadata-copy.ts";

const [epoch, timestampMs] = [3, 1_000];
const batches = batchesOf("3333333", timestampMs).map((bytes, index) => ({
  bytes,
  end: { offset: index + 1, epoch, timestampMs },
}));

for (const earlier of ["written", "buffered"]) {
  test(`a snapshot from the controller replaces the ${earlier} batches of the copy`, async () => {
    const runtime = simulatedRuntime({ seed: 1 });
    const options = {
      runtime,
      config,
      logger: silentLogger,
      directory: "/data/__cluster_metadata-0",
    };
    const snapshot = encodeSnapshot({
      epoch,
      timestampMs,
      lastContainedLogTimestamp: timestampMs,
      quorum: undefined,
      records: bootstrapRecords(),
    });

    await runtime.run(async () => {
      const copy = new MetadataCopy(options);
      if (earlier === "written") await copy.open({ wasClean: true });
      await copy.append(batches.slice(0, 2));
      await copy.resetToSnapshot({
        id: { endOffset: 5, epoch },
        bytes: Buffer.concat([...snapshot]),
      });
      await copy.append(batches.slice(5));
      if (earlier === "buffered") await copy.open({ wasClean: true });
      await copy.close();

      assert.deepEqual((await new MetadataCopy(options).read()).end, batches.at(-1)!.end);
    });
  });
}
