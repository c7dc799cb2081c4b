import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { textAt, uuidAt } from "./string-cache.ts";

/** Few distinct bytes, so that strings repeat and collide. "Aa" and "BB" have the same hash. */
const byte = fc.constantFrom(0x00, 0x41, 0x42, 0x61, 0xa9, 0xc3, 0xe9);

test("textAt matches Buffer's decoding, regardless of the cache contents", async () => {
  const texts = fc.array(fc.array(byte, { maxLength: 40 }), { minLength: 100, maxLength: 100 });
  const examples: [number[][]][] = [
    [
      [
        [0x41, 0x61],
        [0x42, 0x42],
        [0x41, 0x61],
      ],
    ],
  ];
  await fc.assert(
    fc.property(texts, (all) => {
      for (const text of [...all, ...all]) {
        const bytes = Uint8Array.of(0xff, ...text, 0xff);
        assert.equal(textAt(bytes, 1, 1 + text.length), Buffer.from(text).toString());
      }
    }),
    { examples },
  );
});

test("uuidAt matches Buffer's encoding, regardless of the cache contents", async () => {
  const uuid = fc.array(byte, { minLength: 16, maxLength: 16 });
  const zeros = Array.from({ length: 16 }, () => 0);
  await fc.assert(
    fc.property(fc.array(uuid, { minLength: 50, maxLength: 50 }), (all) => {
      for (const each of [zeros, ...all, ...all]) {
        const bytes = Uint8Array.of(0xff, ...each);
        assert.equal(uuidAt(bytes, 1), Buffer.from(each).toString("base64url"));
      }
    }),
  );
});
