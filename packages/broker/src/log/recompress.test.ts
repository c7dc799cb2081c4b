import assert from "node:assert/strict";
import { suite, test } from "node:test";

import { RecordBatch, compressionCodecs, readRecords } from "@naru/protocol";
import type { CompressionType } from "@naru/protocol";

import { pairs } from "./cleaner/cleaner.fixture.ts";
import { LogRig, batch, marker } from "./log.fixture.ts";

const codecs = Object.keys(compressionCodecs) as CompressionType[];
const long = (letters: string): string => letters.repeat(200);

/** Builds a transactional batch of three records. */
function produced(compression: CompressionType, baseSequence = 0): Uint8Array {
  const records = [
    ["a", long("one ")],
    [null, long("two ")],
    ["b", null],
  ] as const;
  const producer = { producerId: 9, baseSequence, isTransactional: true };
  return pairs(records, { compression, ...producer });
}

const textOf = (bytes: Uint8Array | null): string | null =>
  bytes === null ? null : Buffer.from(bytes).toString();

/** Returns the contents of a batch, excluding its codec and base offset. */
function contentOf(found: RecordBatch): unknown {
  const { producerId, producerEpoch, baseSequence, isTransactional, maxTimestamp } = found;
  const records = readRecords(found).map(({ offset, timestamp, key, value }) => ({
    offsetDelta: offset - found.baseOffset,
    timestamp,
    key: textOf(key),
    value: textOf(value),
  }));
  return { producerId, producerEpoch, baseSequence, isTransactional, maxTimestamp, records };
}

suite("a topic with a compression.type", () => {
  for (const type of codecs) {
    test(`recompresses batches of any codec to ${type} and preserves their contents`, async () => {
      const rig = await LogRig.open({ config: { compression: { type } } });
      await rig.append(batch());
      for (const [index, codec] of codecs.entries()) {
        const bytes = produced(codec, index * 3);
        const { error, firstOffset, storedBytes } = await rig.append(bytes);
        assert.deepEqual([error, firstOffset], ["NONE", 1 + index * 3]);
        const [stored] = await rig.batches(firstOffset);
        assert.equal(stored!.compressionType, type);
        assert.equal(stored!.lengthBytes, storedBytes);
        assert.ok(stored!.crcIsValid);
        assert.deepEqual(contentOf(stored!), contentOf(RecordBatch.at(bytes)), codec);
      }
    });
  }

  test("stores a batch that already has the topic's codec unchanged, regardless of level", async () => {
    const rig = await LogRig.open({ config: { compression: { type: "gzip", level: 1 } } });
    const bytes = produced("gzip");
    await rig.append(bytes);
    // Skip the first 16 bytes: the base offset, the length and the leader epoch.
    assert.deepEqual((await rig.readAll()).subarray(16), Buffer.from(bytes).subarray(16));
  });

  test("compresses at the topic's level", async () => {
    const words = Array.from({ length: 3000 }, (_, index) => `${(index * 7919) % 1000} `).join("");
    const storedAt = async (type: "gzip" | "zstd", level: number): Promise<number> => {
      const rig = await LogRig.open({ config: { compression: { type, level } } });
      return (await rig.append(pairs([["a", words]]))).storedBytes;
    };
    assert.ok((await storedAt("gzip", 9)) < (await storedAt("gzip", 1)));
    assert.ok((await storedAt("zstd", 19)) < (await storedAt("zstd", 1)));
  });

  test("applies LogAppendTime to a recompressed batch", async () => {
    const config = {
      compression: { type: "zstd" },
      messageTimestampType: "LogAppendTime",
    } as const;
    const rig = await LogRig.open({ config });
    await rig.append(produced("none"));
    const [stored] = await rig.batches();
    assert.equal(stored!.timestampType, "LogAppendTime");
    assert.equal(stored!.maxTimestamp, rig.clock.nowMs());
    assert.ok(stored!.crcIsValid);
  });

  test("enforces max.message.bytes both before and after recompression", async () => {
    const [plain, compressed] = [produced("none"), produced("gzip")];
    const maxMessageBytes = plain.length - 1;
    const closing = await LogRig.open({
      config: { maxMessageBytes, compression: { type: "gzip" } },
    });
    assert.equal((await closing.append(plain)).error, "MESSAGE_TOO_LARGE");
    const opening = await LogRig.open({
      config: { maxMessageBytes, compression: { type: "none" } },
    });
    const { error, message } = await opening.append(compressed);
    assert.equal(error, "MESSAGE_TOO_LARGE");
    assert.match(
      message!,
      /^Message batch size is \d+ bytes in append to partition orders-0 which/,
    );
    assert.equal(opening.log.logEndOffset, 0);
  });

  test("rejects batches that are corrupt or exceed the decompression limit", async () => {
    const config = { compression: { type: "zstd" } } as const;
    const rig = await LogRig.open({ config, decompressedBatchBytesMax: 1000 });
    assert.equal((await rig.append(produced("gzip"))).error, "MESSAGE_TOO_LARGE");
    const damaged = produced("gzip");
    damaged.fill(7, 65);
    const found = RecordBatch.at(damaged);
    found.setMaxTimestamp("CreateTime", found.maxTimestamp);
    assert.equal((await rig.append(damaged)).error, "CORRUPT_MESSAGE");
  });

  test("compresses coordinator batches, but not transaction markers", async () => {
    const rig = await LogRig.open({ config: { compression: { type: "zstd" } } });
    await rig.append(pairs([["group", long("offset ")]]), { origin: "coordinator" });
    await rig.append(marker("COMMIT", { producerId: 9 }), { origin: "coordinator" });
    const types = (await rig.batches()).map(({ compressionType }) => compressionType);
    assert.deepEqual(types, ["zstd", "none"]);
  });

  test("returns the original offsets for a duplicate batch", async () => {
    const rig = await LogRig.open({ config: { compression: { type: "lz4" } } });
    const first = await rig.append(produced("gzip"));
    const again = await rig.append(produced("gzip"));
    assert.deepEqual([again.duplicate, again.firstOffset], [true, first.firstOffset]);
  });
});
