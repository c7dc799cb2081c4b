import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { parseProperties } from "./properties.ts";

/** Escapes text as java.util.Properties.store does. */
function escape(text: string): string {
  const escaped = text.replaceAll(/[\\=:#!\s]/g, (letter) => {
    const code = letter.charCodeAt(0).toString(16).padStart(4, "0");
    return letter === " " || !/\s/.test(letter) ? `\\${letter}` : `\\u${code}`;
  });
  return escaped;
}

// Goal: keys and values survive a round trip through a properties file.
// Method: escape arbitrary keys and values as Java does, then parse them.
test("properties stored by Java are parsed back unchanged", async () => {
  const pairs = fc.array(fc.tuple(fc.string({ minLength: 1 }), fc.string()), { maxLength: 5 });
  await fc.assert(
    fc.property(pairs, (written) => {
      const text = written.map(([key, value]) => `${escape(key)}=${escape(value)}`).join("\n");
      const read = parseProperties(text).map(({ key, value }) => [key, value]);
      assert.deepEqual(read, written);
    }),
  );
});
