import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { BATCH_HEADER_BYTES } from "@naru/protocol";
import type { Workers } from "@naru/runtime";
import { SimulatedDisk } from "@naru/runtime/simulated";
import { offsetFileName } from "./file-names.ts";
import { DIRECTORY, LogRig, type RigOptions } from "./log.fixture.ts";
import { putFile, sizedBatch } from "./segment.fixture.ts";

const pathOf = (baseOffset: number): string => `${DIRECTORY}/${offsetFileName(baseOffset, ".log")}`;

/** Recovers a log whose first segment has offset 0, followed by `rest`. */
function recover(rest: readonly Buffer[], options: RigOptions & { nextOffset?: number } = {}) {
  const disk = new SimulatedDisk();
  putFile(disk, pathOf(0), sizedBatch(0), ...rest);
  if (options.nextOffset !== undefined) putFile(disk, pathOf(options.nextOffset));
  return LogRig.open({ ...options, disk });
}

function changed(position: number, ...values: number[]): Buffer {
  const bytes = sizedBatch(1);
  bytes.set(values, position);
  return bytes;
}

const cutShort = sizedBatch(1).subarray(0, 99);
const tooLong = changed(8, 0, 0, 9, 0);

for (const [bytes, problem, nextOffset] of [
  [sizedBatch(0), "has base offset 0, expected at least 1", 10],
  [sizedBatch(1, 100, -1), "ends with offset 0, expected 1 to 9", 10],
  [sizedBatch(1, 100, 9), "ends with offset 10, expected 1 to 9", 10],
  [sizedBatch(2 ** 31), "has offset 2147483648, too far from the segment's", 2 ** 32],
  [changed(17, 0, 0, 0, 10), "has CRC 0x0000000a, expected 0x", 10],
  [changed(8, 0, 0, 0, 1), "has an invalid length", 10],
  [changed(16, 3), "has an invalid magic byte", 10],
  [changed(16, 1), "has magic 0 or 1", 10],
  [cutShort, "is cut off by the end of the file", 10],
] as const) {
  test(`a batch that ${problem} is truncated, unless it was durable`, async () => {
    const { log, disk } = await recover([bytes], { nextOffset, recoveryPoint: 1 });
    const { bytesVerified, bytesTruncated, truncatedFrom, segmentsSetAside } = log.recovery;
    assert.deepEqual([bytesVerified, bytesTruncated], [100, bytes.length]);
    assert.deepEqual([truncatedFrom, segmentsSetAside, disk.stat(pathOf(0))?.bytes], [1, 0, 100]);
    await assert.rejects(recover([bytes], { nextOffset, recoveryPoint: 2 }), {
      message: new RegExp(`at byte 100 ${problem}.* up to offset 1, but was durable up to 2,`),
      path: pathOf(0),
      segmentOffset: 0,
    });
  });
}

test("a batch is kept if its last offset is just below the next segment's base offset", async () => {
  const { log } = await recover([sizedBatch(1, 100, 8)], { nextOffset: 10 });
  assert.deepEqual([log.logEndOffset, log.recovery.truncatedFrom], [10, undefined]);
});

test("the corruption error mentions that the log was closed cleanly", async () => {
  await assert.rejects(recover([cutShort], { cleanShutdown: true }), /but was closed cleanly/);
});

test("a message in an old format is reported with its segment's path, even if more bytes follow it", async () => {
  const message = Buffer.from("00000000000000120000001149a5aa880000ffffffff000000036f6c64", "hex");
  const expected = { path: pathOf(0), hint: /on Apache Kafka/, segmentOffset: undefined };
  await assert.rejects(recover([message, Buffer.alloc(9)]), expected);
});

describe("recovery of a partition's only replica (acceptsGaps)", () => {
  const options = { acceptsGaps: true, recoveryPoint: 10, nextOffset: 10 };

  for (const keptBytes of [1, 11, 12, 99]) {
    test(`keeps later segments if a segment is cut ${keptBytes} bytes into a durable batch`, async () => {
      const { log } = await recover([cutShort.subarray(0, keptBytes)], options);
      const { bytesTruncated, truncatedFrom } = log.recovery;
      assert.deepEqual([log.logEndOffset, bytesTruncated, truncatedFrom], [10, keptBytes, 1]);
    });
  }

  for (const [what, rest] of Object.entries({
    "a corrupt length in the last batch": [tooLong],
    "a corrupt length before an intact batch": [tooLong, sizedBatch(2)],
    "a wrong CRC": [changed(99, 1)],
  })) {
    test(`does not mistake ${what} for a shortened file`, async () => {
      await assert.rejects(recover(rest, options), { code: "CORRUPT_LOG" });
    });
  }
});

describe("a worker thread", () => {
  const THREAD_BYTES_MIN = 8_388_608;

  /** Recovers with a worker that verifies the first batch, and then the given ones. */
  async function recoverWithWorker(rest: readonly Buffer[], verifiedCount: number) {
    const heads = rest.map((bytes) => bytes.subarray(0, BATCH_HEADER_BYTES));
    const results = [
      [sizedBatch(0).subarray(0, BATCH_HEADER_BYTES)],
      heads.slice(0, verifiedCount),
    ];
    const positions: number[] = [];
    const run = async (_: unknown, { from }: { from: number }): Promise<Buffer> => {
      positions.push(from);
      return Buffer.concat(results.shift() ?? []);
    };
    const { log } = await recover(rest, { recoveryWorkers: { run } as Workers, recoveryPoint: 1 });
    return [positions, log.logEndOffset, log.sizeBytes];
  }

  test("verifies a segment of 8 MiB, and the main thread scans what remains", async () => {
    // The CRC of the second batch is wrong, which only the worker could have noticed.
    const rest = [
      changed(99, 1),
      sizedBatch(2),
      sizedBatch(3),
      Buffer.alloc(THREAD_BYTES_MIN - 400),
    ];
    assert.deepEqual(await recoverWithWorker(rest, 2), [[0, 100, 300], 4, 400]);
  });

  test("verifies nothing more after a batch that is out of order", async () => {
    const rest = [sizedBatch(1), sizedBatch(1), Buffer.alloc(THREAD_BYTES_MIN)];
    assert.deepEqual(await recoverWithWorker(rest, 2), [[0, 100], 2, 200]);
  });

  test("is not required to recover a segment of 8 MiB", async () => {
    const { log } = await recover([Buffer.alloc(THREAD_BYTES_MIN)]);
    assert.equal(log.recovery.bytesTruncated, THREAD_BYTES_MIN);
  });

  test("is not started for a segment below 8 MiB", async () => {
    assert.deepEqual(await recoverWithWorker([sizedBatch(1)], 1), [[], 2, 200]);
  });
});
