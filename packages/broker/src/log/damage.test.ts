import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";

import { RecordBatch } from "@naru/protocol";
import { SimulatedDisk } from "@naru/runtime/simulated";

import { DIRECTORY, LogRig, batch } from "./log.fixture.ts";
import type { RigOptions } from "./log.fixture.ts";
import { CorruptLogError } from "./log.ts";

const ACTIVE = `${DIRECTORY}/00000000000000000000.log`;

/** Writes ten batches without closing the log. By default, all of them are in `ACTIVE`. */
async function tenBatches(
  config: RigOptions["config"] = {},
): Promise<{ disk: SimulatedDisk; bytes: Buffer }> {
  const disk = new SimulatedDisk();
  const rig = await LogRig.open({ disk, config });
  for (let count = 0; count < 10; count += 1) {
    await rig.append(batch({ records: 2, producerId: 5, sequence: count * 2, valueBytes: 4 }));
  }
  return { disk, bytes: await rig.readAll() };
}

function replace(disk: SimulatedDisk, path: string, bytes: Uint8Array): void {
  const file = disk.open(path, { mode: "any" });
  file.truncate(0);
  file.append([bytes]);
}

/** Returns the start position of each batch, followed by the end of the last. */
function boundaries(bytes: Buffer): number[] {
  const at = [0];
  while (at.at(-1)! < bytes.length) at.push(RecordBatch.at(bytes, at.at(-1)).endPosition);
  return at;
}

test("recovery truncates a log that was cut within its last two batches to the last complete batch", async () => {
  const { disk, bytes } = await tenBatches();
  const starts = boundaries(bytes);
  for (let length = bytes.length; length >= starts.at(-3)!; length -= 1) {
    replace(disk, ACTIVE, bytes.subarray(0, length));
    const rig = await LogRig.open({ disk });
    const whole = starts.findLastIndex((start) => start <= length);
    assert.equal(rig.log.logEndOffset, whole * 2, `${length} bytes`);
    assert.equal(rig.log.recovery.bytesTruncated, length - starts[whole]!);
    assert.equal(rig.log.producers()[0]!.lastSequence, whole * 2 - 1);
    const retried = await rig.append(batch({ records: 2, producerId: 5, sequence: whole * 2 }));
    assert.equal(retried.firstOffset, whole * 2);
  }
});

for (const [what, tail] of [
  ["zeros", (): Uint8Array => Buffer.alloc(480)],
  [
    "random bytes",
    (): Uint8Array => Buffer.from(Array.from({ length: 300 }, (_, at) => (at * 73 + 41) % 256)),
  ],
  [
    "a copy of the last batch",
    (bytes: Buffer): Uint8Array => bytes.subarray(boundaries(bytes).at(-2)),
  ],
  ["half a batch", (bytes: Buffer): Uint8Array => bytes.subarray(0, 40)],
] as const) {
  test(`recovery truncates ${what} after the last batch`, async () => {
    const { disk, bytes } = await tenBatches();
    replace(disk, ACTIVE, Buffer.concat([bytes, tail(bytes)]));
    const rig = await LogRig.open({ disk });
    assert.equal(rig.log.logEndOffset, 20);
    assert.deepEqual(await rig.readAll(), bytes);
  });
}

// The CRC does not cover the offset, length, leader epoch or magic. A corrupt epoch or an increased
// offset is undetectable. All other corruption is detected.
test("a bit flip in the last two batches either truncates the log there or changes no record", async () => {
  const { disk, bytes } = await tenBatches();
  const starts = boundaries(bytes);
  for (let at = starts.at(-3)!; at < bytes.length; at += bySize({ small: 9, medium: 1 })) {
    for (let bit = 0; bit < 8; bit += 1) {
      const flipped = Buffer.from(bytes);
      flipped[at] = flipped[at]! ^ (1 << bit);
      replace(disk, ACTIVE, flipped);
      const rig = await LogRig.open({ disk });
      const damaged = starts.findLastIndex((start) => start <= at);
      const field = at - starts[damaged]!;
      if (field >= 8 && !(field >= 12 && field < 16)) {
        assert.equal(rig.log.logEndOffset, damaged * 2, `byte ${field} of batch ${damaged}`);
      }
      const batches = await rig.batches();
      assert.ok(batches.every((each) => each.crcIsValid));
      assert.ok(
        batches.every(
          (each, index) => index === 0 || each.baseOffset > batches[index - 1]!.lastOffset,
        ),
      );
    }
  }
});

test("corruption below the recovery point fails the open instead of truncating the log", async () => {
  const { disk, bytes } = await tenBatches({ segmentBytes: 300 });
  const flipped = Buffer.from(disk.readWhole(ACTIVE, 10_000));
  flipped[boundaries(flipped)[1]! + 70]! ^= 4;
  replace(disk, ACTIVE, flipped);
  const before = disk.usedBytes;
  await assert.rejects(LogRig.open({ disk, recoveryPoint: 3 }), (error: unknown) => {
    assert.ok(error instanceof CorruptLogError);
    assert.match(
      error.message,
      /00000000000000000000\.log: record batch at byte \d+ has CRC 0x\w{8}, expected 0x\w{8}/,
    );
    assert.match(error.message, /intact up to offset 2, but was durable up to 3/);
    assert.match(error.hint, /recovery-point-offset-checkpoint/);
    return true;
  });
  assert.equal(disk.usedBytes, before);
  // Above the recovery point, the same corruption is treated as the result of a crash.
  const rig = await LogRig.open({ disk, recoveryPoint: 2 });
  assert.equal(rig.log.logEndOffset, 2);
  assert.ok(rig.log.recovery.segmentsSetAside > 0);
  assert.ok(bytes.length > 300);
});

test("a torn tail after a clean shutdown is reported as corruption", async () => {
  const { disk, bytes } = await tenBatches();
  const rig = await LogRig.open({ disk });
  await rig.log.close({ clean: true });
  replace(disk, ACTIVE, bytes.subarray(0, bytes.length - 3));
  await assert.rejects(LogRig.open({ disk, cleanShutdown: true }), { code: "CORRUPT_LOG" });
});

/** Messages in the formats before Kafka 0.10 and 0.11, with offset 18, no key and value "old". */
const oldMessages = [
  "00000000000000120000001149a5aa880000ffffffff000000036f6c64",
  "00000000000000120000001900acdd0f01000000000000000005ffffffff000000036f6c64",
];

test("a message with magic 0 or 1 is reported as an old format instead of being truncated", async () => {
  for (const message of oldMessages) {
    const { disk, bytes } = await tenBatches();
    const before = bytes.subarray(0, boundaries(bytes)[9]);
    replace(disk, ACTIVE, Buffer.concat([before, Buffer.from(message, "hex")]));
    await assert.rejects(LogRig.open({ disk }), /magic 0 or 1/);
  }
});

// A sector boundary can fall anywhere in a batch, and the unwritten part may read as zeros.
test("recovery truncates a batch that a power loss has zeroed from any byte onward", async () => {
  const { disk, bytes } = await tenBatches();
  const at = boundaries(bytes)[9]!;
  for (let from = at; from < bytes.length; from += 1) {
    const torn = Buffer.from(bytes).fill(0, from);
    if (torn.equals(bytes)) continue;
    replace(disk, ACTIVE, torn);
    const rig = await LogRig.open({ disk });
    assert.equal(rig.log.logEndOffset, 18, `zeros from byte ${from - at} of the batch`);
    await rig.log.close({ clean: false });
  }
});

/** Kinds of file corruption. Each returns the new content, or undefined to delete the file. */
const damages: Record<string, (bytes: Buffer) => Buffer | undefined> = {
  deleted: () => undefined,
  emptied: () => Buffer.alloc(0),
  zeroed: (bytes) => Buffer.alloc(bytes.length),
  "cut to an odd length": (bytes) => bytes.subarray(0, Math.max(0, bytes.length - 5)),
  scrambled: (bytes) => Buffer.from(bytes.map((_, at) => (at * 151 + 77) % 256)),
  duplicated: (bytes) => Buffer.concat([bytes, bytes]),
};
const suffixes = [
  ".index",
  ".timeindex",
  ".snapshot",
  "leader-epoch-checkpoint",
  "partition.metadata",
];

for (const isClean of [true, false]) {
  for (const [damage, apply] of Object.entries(damages)) {
    for (const suffix of suffixes) {
      test(`${suffix} is rebuilt from the log when ${damage} before ${isClean ? "a clean" : "an unclean"} start`, async () => {
        await damagedFileIsRebuilt({ isClean, suffix, apply });
      });
    }
  }
}

async function damagedFileIsRebuilt(options: {
  isClean: boolean;
  suffix: string;
  apply: (bytes: Buffer) => Buffer | undefined;
}): Promise<void> {
  const config = { segmentBytes: 700, indexIntervalBytes: 100 };
  const { disk, bytes } = await tenBatches(config);
  const first = await LogRig.open({ disk, config });
  first.log.assignEpochStart(3, 20);
  await first.append(batch({ records: 2, producerId: 5, sequence: 20, valueBytes: 4 }), {
    leaderEpoch: 3,
  });
  const expected = await probe(first);
  await first.log.close({ clean: options.isClean });
  for (const { name, bytes: fileBytes } of disk.list(DIRECTORY)) {
    if (!name.endsWith(options.suffix)) continue;
    const path = `${DIRECTORY}/${name}`;
    const damaged = options.apply(Buffer.from(disk.readWhole(path, fileBytes)));
    if (damaged === undefined) await disk.unlink(path);
    else replace(disk, path, damaged);
  }
  const recoveryPoint = options.isClean ? 22 : 9;
  const again = await LogRig.open({ disk, config, cleanShutdown: options.isClean, recoveryPoint });
  assert.deepEqual(await probe(again), expected);
  assert.ok((await again.readAll()).subarray(0, bytes.length).equals(bytes));
}

/** Returns the results of index lookups, the producer state and the leader epochs. */
async function probe(rig: LogRig): Promise<unknown> {
  const responses: unknown[] = [
    rig.log.producers(),
    rig.log.epochAt(0),
    rig.log.epochAt(21),
    rig.log.latestEpoch,
  ];
  for (let offset = 0; offset < 22; offset += 1) {
    const read = await rig.log.read({
      startOffset: offset,
      maxOffset: 22,
      maxBytes: 1,
      minOneBatch: true,
    });
    responses.push(RecordBatch.at(Buffer.concat(read.chunks)).baseOffset);
    responses.push(await rig.log.offsetForTimestamp(1_767_225_600_000 + (offset % 2)));
    read.release();
  }
  return responses;
}
