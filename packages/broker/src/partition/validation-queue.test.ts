import assert from "node:assert/strict";
import { suite, test } from "node:test";

import { batchesIn } from "@naru/protocol";
import { SimulatedRandom } from "@naru/runtime/simulated";

import { pairs } from "../log/cleaner/cleaner.fixture.ts";
import { PartitionRig, image } from "./partition.fixture.ts";

/** Builds a batch that exceeds 256 KiB even when compressed. */
function largeBatch(key: string | null, sequence = 0): Uint8Array {
  const value = new SimulatedRandom("noise").bytes(new Uint8Array(600_000));
  return pairs([[key, Buffer.from(value).toString("latin1")]], {
    compression: "zstd",
    producerId: 1,
    baseSequence: sequence,
    timestamp: -1,
  });
}

const small = (sequence: number): Uint8Array =>
  pairs([["small", "v"]], { producerId: 1, baseSequence: sequence, timestamp: -1 });

const config = { cleanupCompact: true, cleanupDelete: false } as const;

suite("a large compressed batch for a compacted topic", () => {
  test("is decompressed on a worker thread, and later batches queue behind it", async () => {
    const rig = await PartitionRig.open({ config });
    const first = rig.send(largeBatch("k", 0), 1);
    const second = rig.send(small(1), 1);
    await rig.turn();
    assert.deepEqual([first.responses, second.responses], [0, 0]);
    await rig.clock.advance(100);
    assert.deepEqual([first.error, second.error], ["NONE", "NONE"]);
    assert.deepEqual([first.offset, second.offset], [0, 1]);
    const third = rig.send(small(2), 1);
    await rig.turn();
    assert.equal(third.error, "NONE");
  });

  test("is rejected if a record has no key, and later batches are still appended", async () => {
    const rig = await PartitionRig.open({ config });
    const refused = rig.send(largeBatch(null), 1);
    const next = rig.send(small(0), 1);
    await rig.clock.advance(100);
    assert.deepEqual([refused.error, next.error, next.offset], ["INVALID_RECORD", "NONE", 0]);
    assert.deepEqual([refused.responses, next.responses], [1, 1]);
  });

  test("is copied, so that the caller can reuse its buffer", async () => {
    const rig = await PartitionRig.open({ config });
    // Use a Buffer, as requests do. Its `slice` returns a view, not a copy.
    const bytes = Buffer.from(largeBatch("k"));
    const sent = rig.send(bytes, 1);
    bytes.fill(0);
    await rig.clock.advance(100);
    assert.equal(sent.error, "NONE");
  });

  test("is rejected if leadership moves during validation", async () => {
    const rig = await PartitionRig.open({ config });
    const sent = rig.send(largeBatch("k"), 1);
    rig.partition.applyMetadata(image({ leader: 2, leaderEpoch: 9, partitionEpoch: 9 }), 1);
    await rig.clock.advance(100);
    assert.deepEqual([sent.error, sent.responses], ["NOT_LEADER_OR_FOLLOWER", 1]);
  });

  test("is rejected with a retriable error when the queue is full", async () => {
    const rig = await PartitionRig.open({ config });
    const bytes = largeBatch("k");
    const sent = Array.from({ length: Math.ceil(67_108_864 / bytes.length) }, () =>
      rig.send(bytes),
    );
    assert.equal(sent.at(-1)?.error, "REQUEST_TIMED_OUT");
    assert.equal(sent[0]?.error, undefined);
  });
});

suite("a large batch for a topic with a compression.type", () => {
  const text = Array.from({ length: 20_000 }, (_, index) => `${index} `).join("");
  const large = pairs([["k", text]], { producerId: 1, baseSequence: 0, timestamp: -1 });

  test("is compressed on a worker thread, and later batches queue behind it", async () => {
    const rig = await PartitionRig.open({ config: { compression: { type: "gzip" } } });
    const first = rig.send(large, 1);
    const second = rig.send(small(1), 1);
    await rig.turn();
    assert.deepEqual([first.responses, second.responses], [0, 0]);
    await rig.clock.advance(100);
    assert.deepEqual([first.offset, second.offset], [0, 1]);
    // A delayed Fetch counts the stored bytes, not the produced bytes.
    assert.equal(rig.partition.readableBytes, rig.partition.log.sizeBytes);
    assert.ok(rig.partition.readableBytes < large.length);
  });

  test("gets its LogAppendTime when it is appended, not when it is compressed", async () => {
    const config = {
      compression: { type: "gzip" },
      messageTimestampType: "LogAppendTime",
    } as const;
    const rig = await PartitionRig.open({ config });
    rig.send(large, 1);
    rig.send(small(1), 1);
    await rig.clock.advance(100);
    const { chunks } = await rig.partition.log.read({
      startOffset: 0,
      maxOffset: 2,
      maxBytes: 1_000_000,
      minOneBatch: true,
    });
    const times = [...batchesIn(Buffer.concat(chunks))].map(({ maxTimestamp }) => maxTimestamp);
    assert.equal(times[0], times[1]);
  });

  test("is appended immediately if it already has the topic's codec, or with compression.type=producer", async () => {
    for (const type of ["none", undefined] as const) {
      const compression = type === undefined ? undefined : { type };
      const rig = await PartitionRig.open({ config: { compression } });
      const sent = rig.send(large, 1);
      await rig.turn();
      assert.equal(sent.error, "NONE");
    }
  });
});
