import type { Workers } from "@naru/runtime";
import type { Bytes } from "../bytes/bytes.ts";
import { SortedMap, type KeyRange } from "./sorted-map.ts";

/** A row of a store, or with a null value its deletion. */
export interface Write {
  readonly key: Bytes;
  readonly value: Bytes | null;
  readonly timestamp: number;
}

export interface Row extends Write {
  readonly value: Bytes;
}

/** The part of a changelog that a store's rows reflect. */
export interface Checkpoint {
  /** Tells the topic from an earlier one of the same name. */
  readonly topicId: string;
  /** The offset of the next record, by partition. */
  readonly offsets: Readonly<Record<number, number>>;
}

/**
 * The committed rows of one store of one task. After a crash it holds the rows and the checkpoint
 * of one `commit`, never a mix of two.
 */
export interface Storage {
  /** undefined before the first commit. */
  readonly checkpoint: Checkpoint | undefined;
  get(key: Bytes): Row | undefined;
  /** In the order of the keys. Nothing is written while the result is read. */
  range(range: KeyRange): Iterable<Row>;
  write(write: Write): void;
  commit(checkpoint: Checkpoint): void;
  /** Slow work on its file, off the event loop. It may be read meanwhile, but not written. */
  afterCommit?(workers: Workers): Promise<void>;
  /** Deletes all rows and the checkpoint. */
  clear(): void;
  close(): void;
}

/** Rows that live as long as their task stays in this process. */
export class MemoryStorage implements Storage {
  checkpoint: Checkpoint | undefined;
  #rows = new SortedMap<Row>({ sortsAtOnce: true });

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
    this.#rows = new SortedMap({ sortsAtOnce: true });
    this.checkpoint = undefined;
  }

  close(): void {}
}

export function isRow(write: Write | undefined): write is Row {
  return write !== undefined && write.value !== null;
}
