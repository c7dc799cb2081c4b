import assert from "node:assert/strict";
import { test } from "node:test";
import { lines } from "./lines.ts";

/** Reads one byte at a time. Each character stands for one byte. */
async function linesOf(text: string): Promise<string[]> {
  const input = ReadableStream.from(Array.from(text, (byte) => Buffer.from(byte, "latin1")));
  const chunks = await Array.fromAsync(lines(input, "a.txt"));
  return chunks.flat().map((line) => Buffer.from(line).toString("latin1"));
}

test("a byte order mark is removed even if it is split, and alone it is not a line", async () => {
  assert.deepEqual(await linesOf("\xef\xbb\xbfa\r\nb"), ["a", "b"]);
  assert.deepEqual(await linesOf("\xef\xbb\xbf"), []);
  await assert.rejects(linesOf("\xff\xfe"), /a\.txt .* UTF-16\. Save it as UTF-8/);
});

test("input that only starts like a byte order mark is unchanged", async () => {
  for (const line of ["a", "\xef", "\xef\xbb", "\xef\xbb\0", "\xff\xff"]) {
    assert.deepEqual(await linesOf(line), [line]);
    assert.deepEqual(await linesOf(`${line}\nb`), [line, "b"]);
  }
});

test("a line that spans many chunks is copied once", async (t) => {
  const line = "x".repeat(1_000);
  const concat = t.mock.method(Buffer, "concat");

  assert.deepEqual(await linesOf(`${line}\n${line}`), [line, line]);

  const copiedBytes = concat.mock.calls.reduce((sum, { result }) => sum + result!.length, 0);
  assert.ok(copiedBytes < 3 * line.length, `${copiedBytes} bytes`);
});
