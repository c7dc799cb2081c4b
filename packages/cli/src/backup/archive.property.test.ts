import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { packTar } from "modern-tar";
import { packArchive, readArchive, type Chunks } from "./archive.ts";

type Files = Record<string, string>;

const REJECTED = /The archive is truncated, altered|The archive has format/;
const files: Files = {
  "meta.properties": "node.id=1\n",
  [`${"long".repeat(60)}-0/00000000000000000000.log`]: "records".repeat(200),
  "orders-0/empty": "",
};

async function bytesOf(chunks: Chunks): Promise<Buffer> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return Buffer.concat(all);
}

function pack(input: Files): Promise<Buffer> {
  const texts = Object.values(input);
  const listed = Object.entries(input).map(([name, text]) => ({
    name,
    bytes: text.length,
    modifiedMs: 1_234,
  }));
  return bytesOf(
    packArchive({ createdMs: 5_678, files: listed }, (index) => [Buffer.from(texts[index]!)]),
  );
}

async function unpack(...chunks: Uint8Array[]): Promise<Files> {
  const found: Files = {};
  const { createdMs } = await readArchive(chunks, {
    onContents() {},
    async onFile({ name, modifiedMs }, body) {
      found[name] = `${modifiedMs} ${String(await bytesOf(body))}`;
    },
  });
  return { ...found, createdMs: String(createdMs) };
}

const archive = await pack(files);
const position = fc.nat(archive.length - 1);
const unpacked = {
  ...Object.fromEntries(Object.entries(files).map(([name, text]) => [name, `1234 ${text}`])),
  createdMs: "5678",
};

test("an archive keeps names, bytes and times, however it is split into chunks", async () => {
  const property = fc.property(position, async (at) => {
    assert.deepEqual(await unpack(archive.subarray(0, at), archive.subarray(at)), unpacked);
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});

test("a truncated archive is rejected", async () => {
  for (let bytes = 0; bytes < archive.length; bytes += 128)
    await assert.rejects(unpack(archive.subarray(0, bytes)), REJECTED, `${bytes} bytes`);
});

test("a changed byte is rejected, unless it is padding", async () => {
  const property = fc.property(position, fc.integer({ min: 1, max: 255 }), async (at, mask) => {
    const changed = Buffer.from(archive);
    changed[at]! ^= mask;

    const result = await unpack(changed).catch((error: Error) => error);
    if (result instanceof Error) assert.match(result.message, REJECTED);
    else assert.deepEqual(result, unpacked);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

test("a changed record or time names its file", async () => {
  const withChange = (from: string, to: string): Buffer =>
    Buffer.from(archive.toString("latin1").replace(from, to), "latin1");

  await assert.rejects(unpack(withChange("records", "recordz")), /0\.log does not match/);
  await assert.rejects(unpack(withChange("1234", "1235")), /naru-backup\.json does not match/);
});

test("data after the end of the archive is rejected", async () => {
  await assert.rejects(unpack(archive, archive), REJECTED);
});

for (const name of ["../outside", "/etc/outside", "a/../../outside", "..\\outside", ""]) {
  test(`the name '${name}' is rejected before any file is read`, async () => {
    const visitor = { onContents: () => assert.fail(), onFile: () => assert.fail() };
    await assert.rejects(readArchive([await pack({ ...files, [name]: "" })], visitor), REJECTED);
  });
}

function withContents(contents: unknown, ...rest: Parameters<typeof packTar>[0]): Promise<Files> {
  const body = Buffer.from(JSON.stringify(contents));
  const first = { header: { name: "naru-backup.json", size: body.length }, body };
  return packTar([first, ...rest]).then(unpack);
}

test("a symbolic link is rejected", async () => {
  const listed = [{ name: "meta.properties", bytes: 0, modifiedMs: 0 }];
  const header = { name: "data/meta.properties", size: 0, type: "symlink", linkname: "x" } as const;

  await assert.rejects(
    withContents({ format: 11, createdMs: 0, files: listed }, { header }),
    /expected the file data\/meta.properties/,
  );
});

test("a later format needs a later version", async () => {
  await assert.rejects(withContents({ format: 12 }), /has format 12.*version of Naru that wrote/);
});

test("arbitrary contents are rejected", async () => {
  const value = fc.jsonValue({ maxDepth: 2 });
  const file = fc.oneof(value, fc.record({ name: value, bytes: value, modifiedMs: value }));
  const contents = fc.record({
    format: fc.constant(11),
    createdMs: fc.oneof(fc.nat(), value),
    files: fc.oneof(fc.array(file), value),
  });

  const property = fc.property(fc.oneof(contents, value), (each) =>
    assert.rejects(withContents(each), REJECTED),
  );
  await fc.assert(property, { seed: 1, numRuns: 100 });
});
