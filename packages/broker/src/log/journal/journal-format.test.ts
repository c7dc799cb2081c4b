import assert from "node:assert/strict";
import { test } from "node:test";
import { crc32c } from "@naru/protocol";
import { entryOf, fileOf, header } from "./journal-format.fixture.ts";
import {
  BLOCK_BYTES,
  HEAD_BYTES,
  cancelEntry,
  decodeHeader,
  encodeFileBytes,
  readEntries,
} from "./journal-format.ts";
import { markerName, parseMarkerName } from "./journal-marker.ts";

/** Returns the entries as text, followed by "gap" if there is one. */
function read(file: Buffer): string[] {
  const { entries, hasGap } = readEntries(file, header);
  return [...entries.map(({ bytes }) => Buffer.from(bytes).toString()), ...(hasGap ? ["gap"] : [])];
}

function withCrc(hex: string): Buffer {
  const bytes = Buffer.from(`00000000${hex.replaceAll(" ", "")}`, "hex");
  bytes.writeUInt32BE(crc32c(bytes.subarray(4)) >>> 0);
  return bytes;
}

test("the header, a frame and an entry have the documented layout", () => {
  const head = { key: 1, generation: 2, baseOffset: 3, endOffset: 4, position: 5 };
  const file = fileOf([entryOf("ab", head)]);
  const id = "0000800000000005 0000000000000007";
  const entry = "00000001 00000002 0000000000000003 0000000000000004 00000005 00000002 6162";
  assert.deepEqual(file.subarray(0, HEAD_BYTES), withCrc(`00000001 ${id}`));
  assert.deepEqual(file.subarray(4_096, 4_096 + 58), withCrc(`0000003a ${id} ${entry}`));
  const bytes = Buffer.from("ab");
  assert.deepEqual(readEntries(file, header).entries, [{ ...head, lengthBytes: 2, bytes }]);
});

test("a header is decoded only if it is complete", () => {
  assert.deepEqual(decodeHeader(fileOf([]).subarray(0, HEAD_BYTES)), header);
  assert.equal(decodeHeader(withCrc("00".repeat(19))), undefined);
});

test("frames are read in sequence order, skipping obsolete frames and stopping at a missing one", () => {
  const bodies = ["a", "b", "c"].map((text) => entryOf(text));
  assert.deepEqual(read(fileOf(bodies, { sequences: [8, 6, 7] })), ["c", "a"]);
  assert.deepEqual(read(fileOf(bodies, { sequences: [7, 9, 10] })), ["a", "gap"]);
});

test("a frame may hold several entries, empty entries, or none", () => {
  const several = Buffer.concat([entryOf("a"), entryOf("b"), entryOf("")]);
  assert.deepEqual(read(fileOf([Buffer.alloc(0), several])), ["a", "b", ""]);
});

test("a frame that ends exactly at the end of the file is read, and a truncated frame is ignored", () => {
  const file = fileOf([entryOf("a")]);
  assert.deepEqual(read(file.subarray(0, BLOCK_BYTES + 57)), ["a"]);
  for (const bytes of [56, 23, 1])
    assert.deepEqual(read(file.subarray(0, BLOCK_BYTES + bytes)), []);
});

test("a frame with an impossible length is ignored", () => {
  for (const lengthBytes of [-1, 0, 3, 23, BLOCK_BYTES + 1]) {
    const file = fileOf([entryOf("a")]);
    file.writeInt32BE(lengthBytes, BLOCK_BYTES + 4);
    assert.deepEqual(read(file), []);
  }
});

for (const [what, body] of Object.entries({
  "an incomplete head": entryOf("").subarray(0, 31),
  "a negative position": entryOf("b", { position: -1 }),
  "a negative length": entryOf("b", { lengthBytes: -1 }),
  "a length beyond its frame": entryOf("b", { lengthBytes: 2 }),
})) {
  test(`an entry with ${what} is reported as a gap, and reading stops there`, () => {
    assert.deepEqual(read(fileOf([entryOf("a"), body, entryOf("c")])), ["a", "gap"]);
  });
}

test("a file that is shorter than its recorded size, or than one block, is reported as having a gap", () => {
  const file = fileOf([entryOf("a")]);
  assert.deepEqual(read(file.subarray(0, BLOCK_BYTES)), []);
  assert.deepEqual(read(file.subarray(0, BLOCK_BYTES - 1)), ["gap"]);
  file.set(encodeFileBytes(file.length), HEAD_BYTES);
  assert.deepEqual(read(file), ["a"]);
  assert.deepEqual(read(file.subarray(0, -1)), ["a", "gap"]);
});

test("cancelling an entry changes only its generation", () => {
  const body = Buffer.concat([entryOf("a"), entryOf("b")]);
  cancelEntry(body, 33);
  assert.deepEqual(body, Buffer.concat([entryOf("a"), entryOf("b", { generation: -1 })]));
});

test("a marker round-trips through its file name, and other names are not markers", () => {
  const marker = { journalId: 2 ** 48, key: 2_147_483_647, generation: 1_000_000_000 };
  const name = "naru-journal.281474976710656.2147483647.1000000000.deleted";
  assert.deepEqual([markerName(marker), parseMarkerName(name)], [name, marker]);
  for (const other of [`a${name}`, `${name}.tmp`, "naru-journal.1.2.deleted", "naru-journal"]) {
    assert.equal(parseMarkerName(other), undefined);
  }
});
