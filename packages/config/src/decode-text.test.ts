import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeText, toUtf8 } from "./decode-text.ts";
import { parseProperties } from "./properties.ts";

const text = "name=café 주문 😀\nacks=all\n";
const saved = {
  "UTF-8": Buffer.from(text),
  "UTF-8 with a byte order mark": Buffer.from(`\uFEFF${text}`),
  "UTF-16LE": Buffer.from(`\uFEFF${text}`, "utf16le"),
  "UTF-16BE": Buffer.from(`\uFEFF${text}`, "utf16le").swap16(),
};

async function streamed(bytes: Uint8Array, chunkBytes: number): Promise<Buffer> {
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += chunkBytes) yield bytes.subarray(at, at + chunkBytes);
  }
  const parts: Uint8Array[] = [];
  for await (const part of toUtf8(chunks())) parts.push(part);
  return Buffer.concat(parts);
}

for (const [name, bytes] of Object.entries(saved)) {
  test(`${name} decodes to the same text, whether whole or in chunks of any size`, async () => {
    assert.equal(decodeText(bytes, "a"), text);
    for (const size of [1, 2, 3, 5, 1000]) assert.equal(String(await streamed(bytes, size)), text);
  });
}

test("every line ending becomes a line feed", () => {
  assert.equal(decodeText(Buffer.from("a\r\nb\rc\n"), "a"), "a\nb\nc\n");
});

test("a file that is not UTF-8 is read as ISO 8859-1", () => {
  assert.equal(decodeText(Buffer.from("password=café", "latin1"), "a"), "password=café");
});

test("truncated UTF-16 and UTF-16 without a byte order mark are rejected with the file name and cause", async () => {
  assert.throws(() => decodeText(Buffer.from(text, "utf16le"), "a.txt"), /a\.txt .*UTF-16/);
  const cut = saved["UTF-16LE"].subarray(0, -1);
  assert.throws(() => decodeText(cut, "a.txt"), /a\.txt is not valid UTF-16LE/);
  await assert.rejects(streamed(cut, 4), /not valid UTF-16/);
});

test("properties that a caller decoded with the wrong encoding are rejected", () => {
  assert.throws(() => parseProperties(saved["UTF-16LE"].toString("utf8")), /UTF-16/);
});

test("a stream without a byte order mark is unchanged, even if it starts with part of one", async () => {
  for (const bytes of [[], [0xef], [0xef, 0xbb], [0xef, 0xbb, 0], [0xff, 0xff, 13, 10]]) {
    assert.deepEqual([...(await streamed(Uint8Array.from(bytes), 1))], bytes);
  }
});
