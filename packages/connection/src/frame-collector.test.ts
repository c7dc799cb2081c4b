import assert from "node:assert/strict";
import { test } from "node:test";
import { FrameCollector } from "./frame-collector.ts";

function framed(...texts: string[]): Uint8Array {
  return Buffer.concat(
    texts.map((text) => {
      const frame = Buffer.alloc(4 + text.length, text, "latin1");
      frame.writeInt32BE(text.length);
      frame.write(text, 4, "latin1");
      return frame;
    }),
  );
}

// Goal: frames are reassembled wherever the stream is split.
// Method: try every chunk size, and write chunks in place where possible, as a socket does.
test("frames are reassembled from chunks of any size", () => {
  const bytes = framed("first", "", "a longer one than before", "x");
  for (let size = 1; size <= bytes.length; size += 1) {
    const seen: string[] = [];
    const frames = new FrameCollector((frame) => seen.push(Buffer.from(frame).toString("latin1")));
    for (let at = 0; at < bytes.length;) {
      const { free } = frames;
      const end = Math.min(at + size, bytes.length);
      let piece = bytes.subarray(at, Math.min(end, at + (free?.length ?? size)));
      if (free !== undefined) {
        free.set(piece);
        piece = free.subarray(0, piece.length);
      }
      frames.add(piece);
      at += piece.length;
    }
    assert.deepEqual(seen, ["first", "", "a longer one than before", "x"], `pieces of ${size}`);
  }
});

test("an invalid frame size is rejected before memory is allocated", () => {
  const frames = new FrameCollector(() => {});
  assert.throws(
    () => frames.add(Buffer.from("HTTP/1.1 400")),
    /announces \d+ bytes.*Kafka broker\?/,
  );
  const negative = new FrameCollector(() => {});
  assert.throws(() => negative.add(Buffer.from([255, 255, 255, 255])), RangeError);
});

test("the buffer of a large response grows only as its bytes arrive", () => {
  const seen: string[] = [];
  const frames = new FrameCollector((frame) => seen.push(Buffer.from(frame).toString()), 4);
  const text = "0123456789";
  const sizes: (number | undefined)[] = [];
  for (const byte of framed(text)) {
    frames.add(Uint8Array.of(byte));
    sizes.push(frames.free?.buffer.byteLength);
  }
  const [none, ...withMemory] = [undefined, 4, 4, 4, 4, 8, 8, 8, 8, 10, 10];
  assert.deepEqual(sizes, [none, none, none, ...withMemory, none]);
  assert.deepEqual(seen, [text]);
});
