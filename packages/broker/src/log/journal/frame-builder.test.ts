import assert from "node:assert/strict";
import { test } from "node:test";
import { StubLog } from "../segment.fixture.ts";
import { FrameBuilder, type SegmentRange } from "./frame-builder.ts";
import { entryOf } from "./journal-format.fixture.ts";
import { ENTRY_HEAD_BYTES, HEAD_BYTES, paddedBytes } from "./journal-format.ts";

/** Returns the range from `position` to the end of the log, with its staged bytes. */
function rangeOf({ activeSegment: segment, tail }: StubLog, position = 0): SegmentRange {
  const { stagedBytes } = tail;
  const lengthBytes = segment.sizeBytes + stagedBytes - position;
  const location = { baseOffset: 0, endOffset: 1, position, lengthBytes };
  return { key: 1, generation: 0, ...location, stagedBytes, segment, tail };
}

function begun(journalBytes: number): FrameBuilder {
  const frame = new FrameBuilder(journalBytes);
  frame.begin();
  return frame;
}

for (const [journalBytes, frameBytes] of [
  [65_536, 16_384],
  [67_108_864, 2_097_152],
] as const) {
  test(`a frame of a journal of ${journalBytes} bytes holds up to ${frameBytes} bytes`, () => {
    const log = new StubLog();
    log.append(frameBytes - HEAD_BYTES - ENTRY_HEAD_BYTES + 1);
    const frame = begun(journalBytes);
    assert.deepEqual([frame.add(rangeOf(log)), frame.lengthBytes], [false, HEAD_BYTES]);
    assert.deepEqual([frame.add(rangeOf(log, 1)), frame.lengthBytes], [true, frameBytes]);
    assert.equal(frame.buffer.length, frameBytes);
  });
}

for (const source of ["tail", "file"]) {
  test(`entries hold the written bytes from the ${source}, followed by the staged bytes`, () => {
    const frame = begun(1_048_576);
    const expected = [100, 9_000, 20_000].map((sizeBytes) => {
      const log = new StubLog();
      log.append(sizeBytes);
      if (source === "file") log.tail.clear();
      else log.disk.failAt(({ kind }) => kind === "readAt", "EIO");
      log.stage(sizeBytes);
      log.stage(sizeBytes);
      assert.ok(frame.add(rangeOf(log, 10)));
      assert.ok(frame.buffer.length >= paddedBytes(frame.lengthBytes));
      log.writeStaged();
      return entryOf(log.disk.readWhole(log.activeSegment.path, 1e6).subarray(10), {
        position: 10,
      });
    });
    assert.ok(Buffer.concat(expected).equals(frame.buffer.subarray(HEAD_BYTES, frame.lengthBytes)));
  });
}

test("an entry omits bytes that were staged after its range was computed", () => {
  const log = new StubLog();
  log.append();
  const range = rangeOf(log);
  log.stage(10_000);
  const frame = begun(65_536);
  frame.add(range);
  assert.ok(frame.buffer.subarray(frame.lengthBytes).every((byte) => byte === 0));
});

test("the buffer is reused for a frame that is up to twice as large", () => {
  const log = new StubLog();
  log.append(8_192 - HEAD_BYTES - ENTRY_HEAD_BYTES);
  const frame = begun(65_536);
  frame.add(rangeOf(log, 4_096));
  const { buffer } = frame;
  frame.begin();
  frame.add(rangeOf(log));
  assert.equal(frame.buffer, buffer);
});

test("a segment file that is shorter than the bytes written to it fails an assertion", () => {
  const log = new StubLog();
  log.append();
  log.tail.clear();
  log.activeSegment.file.truncate(99);
  assert.throws(() => begun(65_536).add(rangeOf(log)), { code: "ASSERTION_FAILED" });
});
