// Damage to the data directory of a broker that is down. Each change is synced, so that a later
// power loss does not undo it.
import { batchesIn, BATCH_HEADER_BYTES } from "@naru/protocol";
import type { Disk, Random } from "@naru/runtime";
import {
  readOffsetCheckpoint,
  replaceFile,
} from "../../packages/broker/src/log/checkpoint-file.ts";

const DATA_DIR = "/data";

/** The contents of a directory tree by path. Directories map to undefined. */
export type DirectoryCopy = ReadonlyMap<string, Uint8Array | undefined>;

export function copyDirectory(disk: Disk, path = DATA_DIR): DirectoryCopy {
  const entries = disk.list(path).flatMap(({ name, kind }): [string, Uint8Array | undefined][] => {
    const inner = `${path}/${name}`;
    return kind === "file" ? [[inner, readFile(disk, inner)]] : [...copyDirectory(disk, inner)];
  });
  return new Map([[path, undefined], ...entries]);
}

export async function restoreDirectory(disk: Disk, copy: DirectoryCopy): Promise<void> {
  await disk.removeFolder(DATA_DIR);
  for (const [path, bytes] of copy) if (bytes === undefined) disk.makeFolder(path);
  await Promise.all(
    Array.from(copy, ([path, bytes]) =>
      bytes === undefined ? disk.syncFolder(path) : replaceFile(disk, path, bytes),
    ),
  );
  await disk.syncFolder("/");
}

export async function removeDirectory(disk: Disk, log: string): Promise<void> {
  if (disk.stat(`${DATA_DIR}/${log}`) !== undefined) await disk.removeFolder(`${DATA_DIR}/${log}`);
  await disk.syncFolder(DATA_DIR);
}

export async function removeJournal(disk: Disk): Promise<void> {
  if (disk.stat(`${DATA_DIR}/naru-journal`) !== undefined)
    await disk.unlink(`${DATA_DIR}/naru-journal`);
  await disk.syncFolder(DATA_DIR);
}

/** Truncates a segment at or inside a batch that the checkpoints cover. */
export async function truncateSegment(disk: Disk, log: string, random: Random): Promise<void> {
  const batches = checkpointedBatches(disk, log);
  if (batches.length === 0) return;
  const { path, position } = batches[random.integer(batches.length)]!;
  const length = position + random.integer(2) * random.integer(BATCH_HEADER_BYTES);
  await replaceFile(disk, path, readFile(disk, path).subarray(0, length));
}

/** Flips a byte in a batch that the checkpoints cover, and that recovery reads. */
export async function corruptSegment(disk: Disk, log: string, random: Random): Promise<void> {
  if (disk.stat(`${DATA_DIR}/.kafka_cleanshutdown`) !== undefined) return;
  const last = segmentsOf(disk, log).at(-1);
  const batches = checkpointedBatches(disk, log).filter(({ path }) => path === last);
  if (batches.length === 0) return;
  const { path, position } = batches[random.integer(batches.length)]!;
  const bytes = readFile(disk, path);
  bytes[position + BATCH_HEADER_BYTES - 1]! ^= 0xff;
  await replaceFile(disk, path, bytes);
}

/** Returns the paths of a log's segments, oldest first. */
export function segmentsOf(disk: Disk, log: string): string[] {
  if (disk.stat(`${DATA_DIR}/${log}`) === undefined) return [];
  const names = disk.list(`${DATA_DIR}/${log}`).map(({ name }) => name);
  return names.filter((name) => name.endsWith(".log")).map((name) => `${DATA_DIR}/${log}/${name}`);
}

/** Returns the contents of the files in which a broker has saved removed records. */
export function savedRecords(disk: Disk): string {
  const names = disk.list(DATA_DIR).filter(({ name }) => name.endsWith(".log"));
  return Buffer.concat(names.map(({ name }) => readFile(disk, `${DATA_DIR}/${name}`))).toString(
    "latin1",
  );
}

function checkpointedBatches(disk: Disk, log: string): { path: string; position: number }[] {
  const offsets = ["recovery-point", "replication"]
    .flatMap((name) => readOffsetCheckpoint(disk, `${DATA_DIR}/${name}-offset-checkpoint`).offsets)
    .filter(({ topic, partition }) => `${topic}-${partition}` === log);
  const endOffset = Math.max(0, ...offsets.map(({ offset }) => offset));
  return segmentsOf(disk, log).flatMap((path) =>
    Array.from(batchesIn(readFile(disk, path)), ({ position, nextOffset }) =>
      nextOffset <= endOffset ? [{ path, position }] : [],
    ).flat(),
  );
}

function readFile(disk: Disk, path: string): Uint8Array {
  return disk.readWhole(path, Number.MAX_SAFE_INTEGER);
}

/** Resizes a foreign file so that `bytes` are free. The disk must have a capacity. */
export function setFreeSpace(disk: Disk, bytes: number): void {
  const file = disk.open("/foreign", { mode: "any" });

  file.truncate(0);
  file.append([new Uint8Array(Math.max(0, disk.space("/").usableBytes - bytes))]);
  file.close();
}
