import assert from "node:assert/strict";
import { test } from "node:test";
import { textLines } from "./text-lines.ts";

async function linesOf(...pieces: readonly (string | Uint8Array)[]): Promise<string[]> {
  const input = (async function* (): AsyncGenerator<Uint8Array> {
    for (const piece of pieces) yield Buffer.from(piece);
  })();
  const lines: string[] = [];
  for await (const some of textLines(input)) lines.push(...some);
  return lines;
}

test("a CRLF split across two chunks is one line break", async () => {
  assert.deepEqual(await linesOf("a\r", "\nb\r", "c\n", "\r\n"), ["a", "b", "c", ""]);
});

test("a UTF-8 character split across chunks is decoded, and a byte order mark is removed", async () => {
  const bytes = Buffer.from("나루");
  assert.deepEqual(await linesOf(bytes.subarray(0, 4), bytes.subarray(4)), ["나루"]);
  assert.deepEqual(await linesOf("\ufeffa\nb"), ["a", "b"]);
});

test("another encoding is rejected, with the first line that was not read", async () => {
  for (const bytes of [Buffer.from("café", "latin1"), Buffer.from("\ufeffa", "utf16le")])
    await assert.rejects(linesOf("a\nb\n", bytes), /not valid UTF-8\. Save it as UTF-8\. Line 3 /);
});

test("empty input has no lines", async () => {
  assert.deepEqual(await linesOf(), []);
  assert.deepEqual(await linesOf("\n"), [""]);
});
