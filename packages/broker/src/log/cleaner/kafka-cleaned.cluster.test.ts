import assert from "node:assert/strict";
import { test } from "node:test";

import { nodeRuntime } from "@naru/runtime/node";

import { clean, openCompacted } from "./cleaner.fixture.ts";
import { describeBatch, mixedLoad } from "./mixed-load.fixture.ts";

const kafkasFile = `${import.meta.dirname}/testdata/kafka-cleaned.txt`;

// Goal: given the same input, the cleaner retains the same batches as Apache Kafka.
// Method: Naru wrote the workload in segments of about 20,000 bytes, which were copied into a Kafka
// 4.3.1 topic with a larger segment size. The golden file describes the log after Kafka compacted
// it. Its active segment starts at offset 1719. If a change to a codec moves that offset, adjust
// `segmentBytes` to restore it.
test("transactions, tombstones and compressed batches are cleaned as Kafka cleans them", async () => {
  const segments = { segmentBytes: 20_135, indexIntervalBytes: 4096 };
  const rig = await openCompacted({ config: segments });
  for (const { bytes, origin } of mixedLoad()) {
    assert.equal((await rig.append(bytes, { origin })).error, "NONE");
    rig.log.updateHighWatermark(rig.log.writtenEndOffset);
  }
  rig.log.updateConfig({ ...rig.log.config, segmentBytes: 1_048_576 });
  const report = await clean(rig);
  const text = Buffer.from(nodeRuntime().disk.readWhole(kafkasFile, 100_000)).toString();
  const lines = text.trimEnd().split("\n");
  const bases = lines.filter((line) => line.startsWith("segment "));
  assert.deepEqual(bases, ["segment 0", `segment ${report?.endOffset}`]);
  const expected = lines.filter((line) => !line.startsWith("segment "));
  assert.deepEqual((await rig.batches()).map(describeBatch), expected);
});
