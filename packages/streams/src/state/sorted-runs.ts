/**
 * An external merge sort for large restores. A batch of random keys touches most pages of a B-tree,
 * so batches are first appended to a temporary file as sorted runs, and then merged in one pass.
 *
 *   block   { key length(4)  value length(4)  timestamp(8)  key  value }
 *
 * A deletion has a value length of -1. The file is never reopened, so it has no checksums or index.
 */
import type { Steps } from "./steps.ts";
import type { SpillFile, Write } from "./storage.ts";

const HEADER_BYTES = 16;
/** A merge holds one block of each run. A larger row gets a block of its own. */
const BLOCK_BYTES = 32 * 1024;
const MERGE_BYTES_MAX = 32 * 1024 * 1024;

interface Block {
  readonly position: number;
  readonly sizeBytes: number;
}

type Writes = Generator<Write, undefined>;

/** Batches of writes in a temporary file. */
export class SortedRuns {
  readonly #file: SpillFile;
  readonly #runs: Block[][] = [];
  #sizeBytes = 0;
  #mergeBytes = 0;

  constructor(file: SpillFile) {
    this.#file = file;
  }

  /** Whether more runs would leave too little memory or disk space to merge them. */
  get isFull(): boolean {
    return this.#mergeBytes >= MERGE_BYTES_MAX || this.#sizeBytes >= this.#file.capacityBytes;
  }

  /** Appends writes with distinct, ascending keys. They override the writes of earlier runs. */
  *add(writes: readonly Write[]): Steps {
    const run: Block[] = [];
    let buffer = Buffer.allocUnsafe(BLOCK_BYTES);
    let at = 0;

    for (const { key, value, timestamp } of writes) {
      const rowBytes = HEADER_BYTES + key.length + (value?.length ?? 0);
      if (at + rowBytes > BLOCK_BYTES) {
        run.push(this.#append(buffer.subarray(0, at)));
        at = 0;
        if (rowBytes > buffer.length) buffer = Buffer.allocUnsafe(rowBytes);
        yield;
      }

      at = buffer.writeInt32BE(key.length, at);
      at = buffer.writeInt32BE(value?.length ?? -1, at);
      at = buffer.writeDoubleBE(timestamp, at);
      at += buffer.write(key + (value ?? ""), at, "latin1");
    }

    run.push(this.#append(buffer.subarray(0, at)));
    this.#runs.push(run);
    this.#mergeBytes += buffer.length;
  }

  /** Returns the last write of each key, in key order. */
  merge(): Writes {
    return mergeAll(this.#runs.map((run) => this.#read(run)));
  }

  close(): void {
    this.#file.close();
  }

  #append(bytes: Buffer): Block {
    const position = this.#sizeBytes;
    this.#file.append(bytes);
    this.#sizeBytes += bytes.length;
    return { position, sizeBytes: bytes.length };
  }

  *#read(run: readonly Block[]): Writes {
    for (const block of run) {
      const buffer = this.#file.read(block);
      for (let at = 0; at < buffer.length;) {
        const keyAt = at + HEADER_BYTES;
        const valueAt = keyAt + buffer.readInt32BE(at);
        const valueBytes = buffer.readInt32BE(at + 4);
        const timestamp = buffer.readDoubleBE(at + 8);
        at = valueAt + Math.max(0, valueBytes);

        const value = valueBytes < 0 ? null : buffer.toString("latin1", valueAt, at);
        yield { key: buffer.toString("latin1", keyAt, valueAt), value, timestamp };
      }
    }
  }
}

function mergeAll(runs: readonly Writes[]): Writes {
  if (runs.length === 1) return runs[0]!;
  const middle = runs.length >> 1;
  return mergeTwo(mergeAll(runs.slice(0, middle)), mergeAll(runs.slice(middle)));
}

function* mergeTwo(older: Writes, newer: Writes): Writes {
  let old = older.next().value;
  for (let write = newer.next().value; write !== undefined; write = newer.next().value) {
    for (; old !== undefined && old.key <= write.key; old = older.next().value)
      if (old.key !== write.key) yield old;
    yield write;
  }

  for (; old !== undefined; old = older.next().value) yield old;
}
