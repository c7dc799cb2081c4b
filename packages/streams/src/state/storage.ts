import type { Clock, Workers } from "@naru/runtime";
import type { Bytes } from "../bytes/bytes.ts";
import { SortedMap, type KeyRange } from "./sorted-map.ts";

/** A write to a store. A null value is a deletion. */
export interface Write {
  readonly key: Bytes;
  readonly value: Bytes | null;
  readonly timestamp: number;
}

export interface Row extends Write {
  readonly value: Bytes;
}

/** An offset, and the epoch of a leader that had all records before that offset. */
export interface EpochOffset {
  readonly leaderEpoch: number;
  readonly offset: number;
}

/** The changelog position that a store's rows reflect. */
export interface Checkpoint {
  /** Distinguishes the topic from an earlier one with the same name. */
  readonly topicId: string;
  /** The offset of the next record, by partition. */
  readonly offsets: Readonly<Record<number, number>>;
  /** The `KeyLayout` of all rows, if it is known. */
  readonly layout?: string | undefined;
  /** The end offsets of a restore. Until it completes, rows may reflect any record before them. */
  readonly restoringTo?: Readonly<Record<number, number>> | undefined;
  /** The last position with a known leader epoch, by partition. It may be behind `offsets`. */
  readonly epochs?: Readonly<Record<number, EpochOffset>> | undefined;
}

/** A temporary file, which is deleted when it is closed or the process exits. */
export interface SpillFile {
  /** The disk space that the file should stay within. */
  readonly capacityBytes: number;
  append(bytes: Uint8Array): void;
  read(block: { readonly position: number; readonly sizeBytes: number }): Buffer;
  close(): void;
}

/**
 * The committed rows of one store of one task. After a crash it holds the rows and the checkpoint
 * of one `commit`, never a mix of two.
 */
export interface Storage {
  /** undefined before the first commit. */
  readonly checkpoint: Checkpoint | undefined;
  get(key: Bytes): Row | undefined;
  /** Iterates in key order. The storage must not be written during iteration. */
  range(range: KeyRange): Iterable<Row>;
  write(write: Write): void;
  /**
   * Deletes up to `countMax` of the first rows of a range, faster than `write`. Returns the key
   * from which rows may remain, or undefined if none does.
   */
  readonly deleteRange?:
    | ((from: Bytes, to: Bytes, countMax: number) => Bytes | undefined)
    | undefined;
  commit(checkpoint: Checkpoint): void;
  /**
   * Runs slow file maintenance off the event loop, and completes a commit that would have blocked
   * it. Reads are allowed meanwhile, but writes are not.
   */
  readonly afterCommit?: ((workers: Workers) => Promise<void>) | undefined;
  /** Defined if writing in key order is so much faster that a large restore should sort first. */
  readonly openSpillFile?: (() => SpillFile) | undefined;
  /** Deletes all rows and the checkpoint. */
  clear(): void;
  close(): void;
}

/** The database of persistent stores. Its members are internal, and may change in any version. */
export interface StorageEngine {
  /** The extension of a store's file or directory. */
  readonly name: "sqlite" | "rocksdb";
  /** Opens or creates the store at a path. */
  open(path: string, settings: OpenSettings): Storage;
}

export interface OpenSettings {
  /** Whether a topic has the store's rows. Otherwise its files are the only copy. */
  readonly isRestorable: boolean;
  readonly clock: Clock;
}

/** In-memory storage, which lasts while its task stays assigned to this process. */
export class MemoryStorage implements Storage {
  checkpoint: Checkpoint | undefined;
  #rows = new SortedMap<Row>({ sortsEagerly: true });

  get(key: Bytes): Row | undefined {
    return this.#rows.get(key);
  }

  range(range: KeyRange): Iterable<Row> {
    return this.#rows.range(range);
  }

  write(write: Write): void {
    if (isRow(write)) this.#rows.set(write.key, write);
    else this.#rows.delete(write.key);
  }

  commit(checkpoint: Checkpoint): void {
    this.checkpoint = checkpoint;
  }

  clear(): void {
    this.#rows = new SortedMap({ sortsEagerly: true });
    this.checkpoint = undefined;
  }

  close(): void {}
}

export function isRow(write: Write | undefined): write is Row {
  return write !== undefined && write.value !== null;
}
