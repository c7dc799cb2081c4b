import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { entryOf, fileOf, header } from "./journal-format.fixture.ts";
import {
  BLOCK_BYTES,
  ENTRY_HEAD_BYTES,
  HEAD_BYTES,
  decodeHeader,
  readEntries,
} from "./journal-format.ts";

const payloads = fc.array(fc.uint8Array({ maxLength: 200 }), { minLength: 1, maxLength: 6 });

test("entries round-trip through the journal format, up to the first corrupt frame", async () => {
  await fc.assert(
    fc.property(payloads, fc.nat(), fc.nat(), (all, frameChoice, byteChoice) => {
      const file = fileOf(all.map((bytes, key) => entryOf(bytes, { key })));
      const read = () => readEntries(file, decodeHeader(file)!);
      const bytesOf = () => read().entries.map(({ bytes }) => new Uint8Array(bytes));
      assert.deepEqual([bytesOf(), read().hasGap], [all, false]);

      const index = frameChoice % all.length;
      const length = HEAD_BYTES + ENTRY_HEAD_BYTES + all[index]!.length;
      file[(index + 1) * BLOCK_BYTES + (byteChoice % length)]! ^= 0x40;
      assert.deepEqual([bytesOf(), read().hasGap], [all.slice(0, index), index < all.length - 1]);
    }),
  );
});

test("frames of another journal are ignored", () => {
  const file = fileOf([entryOf("a")], { journalId: header.journalId + 1 });
  assert.deepEqual(readEntries(file, header), { entries: [], hasGap: false });
});

test("a frame with a valid CRC and arbitrary content yields only entries within its bounds", async () => {
  const byte = fc.constantFrom(0, 0, 0, 0, 0, 0, 1, 9, 255);
  const body = fc.array(byte, { maxLength: 120, size: "max" }).map((each) => Uint8Array.from(each));
  await fc.assert(
    fc.property(fc.array(body, { maxLength: 4 }), (frames) => {
      for (const { bytes, lengthBytes, position } of readEntries(fileOf(frames), header).entries) {
        assert.ok(bytes.length === lengthBytes && position >= 0);
      }
    }),
  );
});
