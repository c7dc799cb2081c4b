import assert from "node:assert/strict";
import { test } from "node:test";
import { DIRECTORY } from "./log.fixture.ts";
import { putFile, recordCalls, StubLog } from "./segment.fixture.ts";

const FIRST = `${DIRECTORY}/${"0".repeat(20)}`;

/** Returns a sealed segment with 23 batches of 1,000 bytes. */
function sealedSegment() {
  const log = new StubLog();
  const segment = log.activeSegment;
  for (let count = 0; count < 23; count += 1) log.append(1_000);
  segment.seal();
  return { disk: log.disk, clock: log.clock, segment };
}

test("a corrupt offset index of a sealed segment is rewritten with its original entries", () => {
  const { disk, segment } = sealedSegment();
  const readIndex = () => Buffer.from(disk.readWhole(`${FIRST}.index`, 1_000));
  const [original, corrupt] = [readIndex(), readIndex()];
  corrupt.writeInt32BE(900_000, 4);
  segment.closeFiles();
  putFile(disk, `${FIRST}.index`, corrupt);

  assert.equal(segment.locate(7)?.position, 7_000);
  assert.deepEqual(readIndex(), original);
});

test("a segment whose file is closed does not append in the background", () => {
  const { segment } = sealedSegment();
  segment.closeFiles();
  assert.equal(segment.canAppendInBackground, false);
});

test("a deleted segment replaces no earlier deleted file, and is not synced", async () => {
  const { disk, clock, segment } = sealedSegment();
  for (const ending of [".deleted", ".1.deleted"]) putFile(disk, `${FIRST}.log${ending}`);
  assert.deepEqual(await segment.markLogDeleted(), [`${FIRST}.log.2.deleted`]);

  const syncs = recordCalls(disk, "sync");
  await clock.run(segment.sync({ indexes: true }));
  assert.deepEqual(syncs, []);
});
