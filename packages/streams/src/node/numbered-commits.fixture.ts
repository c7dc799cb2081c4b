import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import type { Storage } from "../state/storage.ts";

const SHARED_ROW_COUNT = 300;

/** Writes the next commit. It overwrites the shared rows, and adds one row of its own. */
export function commitNext(storage: Storage, ownBytes = 3_000): number {
  const number = (storage.checkpoint?.offsets[0] ?? 0) + 1;
  const write = (key: string, sizeBytes: number): void =>
    storage.write({ key, value: randomBytes(sizeBytes).toString("latin1"), timestamp: number });

  for (let index = 0; index < SHARED_ROW_COUNT; index += 1) write(`shared ${index}`, 50);
  write(`own ${number}`, ownBytes);
  storage.commit({ topicId: "t", offsets: { 0: number } });
  return number;
}

/** Asserts that the rows and the checkpoint are of one commit, and returns its number. */
export function verifiedCommit(storage: Storage): number {
  const number = storage.checkpoint?.offsets[0] ?? 0;
  const shared = Array.from(storage.range({ from: "shared" }), ({ timestamp }) => timestamp);

  assert.deepEqual(shared, Array(number === 0 ? 0 : SHARED_ROW_COUNT).fill(number));
  assert.equal([...storage.range({ from: "", to: "shared" })].length, number);
  return number;
}
