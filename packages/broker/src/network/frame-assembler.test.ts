import assert from "node:assert/strict";
import { test } from "node:test";

import * as fc from "fast-check";

import { FrameAssembler, type FrameSink } from "./frame-assembler.ts";
import { frameSizeError } from "./frame-size-check.ts";
import { RequestMemory } from "./request-memory.ts";

class Collector implements FrameSink {
  requestMaxBytes = 104_857_600;
  readonly checkFrameSize = (size: number) => frameSizeError(size, this.requestMaxBytes);
  readonly frames: string[] = [];
  reason: string | undefined;
  mayTake = true;

  isClosing(): boolean {
    return this.reason !== undefined;
  }

  mayBegin(): boolean {
    return this.mayTake;
  }

  onFrame(bytes: Uint8Array): void {
    this.frames.push(Buffer.from(bytes).toString("latin1"));
  }

  reject(reason: string): void {
    this.reason = reason;
  }
}

function rig() {
  const sink = new Collector();
  const memory = new RequestMemory(-1);
  return { sink, memory, assembler: new FrameAssembler(memory, sink) };
}

function frameOf(text: string): Buffer {
  const frame = Buffer.alloc(4 + text.length);
  frame.writeInt32BE(text.length);
  frame.write(text, 4, "latin1");
  return frame;
}

const shared = Buffer.alloc(65_536);

/**
 * Delivers bytes as the network does: into the assembler's buffer, or into a shared buffer that is
 * overwritten afterwards.
 */
function deliver(assembler: FrameAssembler, bytes: Uint8Array): void {
  let rest = bytes;
  while (rest.length > 0) {
    const own = assembler.receiveInto();
    const target = own ?? shared;
    assert.notEqual(target.length, 0);
    const landed = target.subarray(0, Math.min(target.length, rest.length));
    landed.set(rest.subarray(0, landed.length));
    assembler.onData(landed);
    if (own === undefined) landed.fill(0xdd);
    rest = rest.subarray(landed.length);
  }
}

test("complete frames are delivered in place, without holding memory", () => {
  const { sink, memory, assembler } = rig();
  deliver(
    assembler,
    Buffer.concat([frameOf("first___"), frameOf("second__"), frameOf("third___")]),
  );
  assert.deepEqual(sink.frames, ["first___", "second__", "third___"]);
  assert.equal(memory.heldBytes, 0);
});

test("a frame that arrives byte by byte is reassembled, and its buffer is released", () => {
  const { sink, memory, assembler } = rig();
  for (const byte of frameOf("one byte at a time")) deliver(assembler, Uint8Array.of(byte));
  assert.deepEqual(sink.frames, ["one byte at a time"]);
  assert.equal(memory.heldBytes, 0);
});

test("memory grows with the bytes received, not with the declared frame size", () => {
  const { memory, assembler } = rig();
  const announced = Buffer.alloc(100_000);
  announced.writeInt32BE(100_000_000);
  deliver(assembler, announced.subarray(0, 4));
  assert.equal(memory.heldBytes, 1_024);
  deliver(assembler, announced.subarray(4));
  assert.ok(memory.heldBytes <= 8 * announced.length, `${memory.heldBytes} bytes are held`);
  assembler.release();
  assert.equal(memory.heldBytes, 0);
});

// Goal: every frame is delivered once and in order, however the stream is split or paused.
// Method: split random frames at random positions, and block and unblock the sink at random.
test("any splitting and pausing of the stream yields the same frames in the same order", async () => {
  const frames = fc.array(
    fc.nat({ max: 5_000 }).map((n) => "x".repeat(8 + n)),
    { maxLength: 20 },
  );
  const steps = fc.array(fc.tuple(fc.integer({ min: 1, max: 9_000 }), fc.boolean()), {
    minLength: 1,
    maxLength: 40,
  });
  await fc.assert(
    fc.property(frames, steps, (texts, cuts) => {
      const { sink, memory, assembler } = rig();
      const numbered = texts.map((text, index) => `${index}`.padEnd(text.length, "x"));
      let rest = Buffer.concat(numbered.map(frameOf));
      for (let step = 0; rest.length > 0; step += 1) {
        const [length, mayTake] = cuts[step % cuts.length]!;
        sink.mayTake = mayTake;
        assembler.deliverBuffered();
        // As on a real connection, nothing is read while a frame is waiting.
        if (assembler.hasWaitingFrame) {
          sink.mayTake = true;
          assembler.deliverBuffered();
        }
        deliver(assembler, rest.subarray(0, length));
        rest = rest.subarray(length);
      }
      sink.mayTake = true;
      assembler.deliverBuffered();
      assert.deepEqual(sink.frames, numbered);
      assert.equal(memory.heldBytes, 0);
    }),
  );
});

const refusals: readonly [what: string, size: number, expected: RegExp][] = [
  ["a negative size", -5, /announced a frame of -5 bytes, expected 8 or more/],
  ["a size of zero", 0, /announced a frame of 0 bytes/],
  ["a size below the shortest header", 7, /announced a frame of 7 bytes/],
  ["a size of 2 GiB", 0x7fff_ffff, /the limit is 104857600 \(socket\.request\.max\.bytes\)/],
  ["a TLS hello", 0x1603_0102, /looks like a TLS hello/],
  ["an HTTP request", Buffer.from("GET ").readInt32BE(), /looks like an HTTP request/],
  ["an SSH client", Buffer.from("SSH-").readInt32BE(), /looks like an SSH client/],
  ["bytes above 0x80", -1, /announced a frame of -1 bytes/],
];

for (const [what, size, expected] of refusals) {
  test(`${what} is rejected with a descriptive reason`, () => {
    const { sink, memory, assembler } = rig();
    const bytes = Buffer.alloc(64);
    bytes.writeInt32BE(size);
    deliver(assembler, bytes);
    assert.match(sink.reason ?? "", expected);
    assert.deepEqual(sink.frames, []);
    assert.equal(memory.heldBytes, 0);
  });
}
