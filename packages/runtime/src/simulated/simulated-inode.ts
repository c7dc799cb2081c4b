import type { Random } from "../random.ts";
import { ChunkedBytes } from "./chunked-bytes.ts";

/** The unit of atomic writes. */
const SECTOR_BYTES = 512;
/** The allocation unit. After a crash, a file's last block may be allocated but contain zeros. */
const BLOCK_BYTES = 4096;

/** An unsynced change of a file. */
type Change = { readonly number: number; readonly atMs: number } & (
  | { readonly kind: "write"; position: number; bytes: Uint8Array }
  | { readonly kind: "truncate"; length: number }
);

/**
 * A file's contents, both as visible to reads and as durable on disk.
 *
 *   content              the bytes that reads return
 *   durable + unsynced   the same bytes, as the durable state plus the ordered changes since
 *
 * As on Linux, a failed sync discards the unsynced changes while `content` still shows them, and
 * the next sync succeeds. This is why a sync must never be retried.
 */
export class SimulatedInode {
  readonly kind = "file";
  readonly content: ChunkedBytes;
  modifiedMs: number;
  /** Whether a directory entry refers to the file, so that it counts against the capacity. */
  isLinked = true;
  /** Undefined on a volatile disk, which never crashes. */
  readonly #durable: ChunkedBytes | undefined;
  #unsynced: Change[] = [];
  #changeCount = 0;

  constructor(options: { content?: ChunkedBytes; modifiedMs: number; isVolatile: boolean }) {
    this.content = options.content ?? new ChunkedBytes();
    this.modifiedMs = options.modifiedMs;
    this.#durable = options.isVolatile ? undefined : this.content.copy();
  }

  /** The number of the latest change. A sync that starts now covers all changes up to it. */
  get changeCount(): number {
    return this.#changeCount;
  }

  write(position: number, bytes: Uint8Array, atMs: number): void {
    this.content.write(position, bytes);
    if (this.#durable === undefined) return;
    this.#changeCount += 1;
    // Copy, because the caller may reuse its memory. A Buffer's `slice` would only be a view.
    const copy = new Uint8Array(bytes);
    this.#unsynced.push({ number: this.#changeCount, atMs, kind: "write", position, bytes: copy });
  }

  truncate(length: number, atMs: number): void {
    this.content.truncate(length);
    if (this.#durable === undefined) return;
    this.#changeCount += 1;
    this.#unsynced.push({ number: this.#changeCount, atMs, kind: "truncate", length });
  }

  synced(upTo: number): void {
    for (const change of this.#takeUnsynced(upTo)) apply(this.#durable!, change);
  }

  /** The bytes that survive any crash. */
  get syncedContent(): ChunkedBytes {
    return this.#durable ?? this.content;
  }

  syncFailed(upTo: number): void {
    this.#takeUnsynced(upTo);
  }

  /** Returns the contents after a crash, if all changes up to `untilMs` were written back. */
  writtenBack(untilMs: number): ChunkedBytes {
    const image = (this.#durable ?? new ChunkedBytes()).copy();
    for (const change of this.#unsynced) if (change.atMs <= untilMs) apply(image, change);
    return image;
  }

  /** Returns a random outcome of a crash. */
  afterCrash(random: Random): ChunkedBytes {
    const image = (this.#durable ?? new ChunkedBytes()).copy();
    const changes = this.#unsynced;
    const outcome = random.integer(4);
    if (outcome === 0 || changes.length === 0) return image;

    if (outcome === 1) {
      for (const change of changes) apply(image, change);
    } else if (outcome === 2) {
      // Keep a prefix of the changes, and tear the next one.
      const intactCount = random.integer(changes.length);
      for (const change of changes.slice(0, intactCount)) apply(image, change);
      applyTornWrite(image, changes[intactCount]!, random);
    } else {
      for (const change of changes) {
        const choice = random.integer(3);
        if (choice === 1) apply(image, change);
        else if (choice === 2) applyTornWrite(image, change, random);
      }
    }

    this.#extendWithZeros(image, random);
    return image;
  }

  /** Simulates a file size that became durable before its data, which then reads as zeros. */
  #extendWithZeros(image: ChunkedBytes, random: Random): void {
    const length = image.length;
    if (length >= this.content.length) return;
    const blockEnd = Math.ceil((length + 1) / BLOCK_BYTES) * BLOCK_BYTES;
    const choice = random.integer(4);
    if (choice === 0) image.truncate(Math.min(blockEnd, this.content.length));
    if (choice === 1) image.truncate(this.content.length);
  }

  #takeUnsynced(upTo: number): Change[] {
    const taken = this.#unsynced.filter((change) => change.number <= upTo);
    this.#unsynced = this.#unsynced.filter((change) => change.number > upTo);
    return taken;
  }
}

function apply(image: ChunkedBytes, change: Change): void {
  if (change.kind === "truncate") image.truncate(change.length);
  else image.write(change.position, change.bytes);
}

/** Applies a random subset of a write's sectors. A truncation is atomic. */
function applyTornWrite(image: ChunkedBytes, change: Change, random: Random): void {
  if (change.kind === "truncate") {
    if (random.integer(2) === 0) image.truncate(change.length);
    return;
  }
  const { position, bytes } = change;
  for (let from = 0; from < bytes.byteLength;) {
    const toSectorEnd = SECTOR_BYTES - ((position + from) % SECTOR_BYTES);
    const sector = bytes.subarray(from, from + toSectorEnd);
    if (random.integer(2) === 0) image.write(position + from, sector);
    from += sector.byteLength;
  }
}
