import { RecordBatch, RecordReader, type RecordToWrite } from "@naru/protocol";
import type { ReadResult } from "../../log/log.ts";
import type { Partition } from "../../partition/partition.ts";

const READ_BYTES = 256 * 1024;

/** The part of a record that a dead letter copies. */
export type KeyAndValue = Pick<RecordToWrite, "key" | "value">;

/** Reads records at ascending offsets. Holds at most one read result and one decompressed batch. */
export class SourceRecords {
  readonly #partition: Pick<Partition, "read" | "readableEndOffset">;
  readonly #decompressedBytesMax: number;
  #read: ReadResult | undefined;
  /** The remaining batches of the current read, in reverse order. */
  #batches: RecordBatch[] = [];
  /** undefined before the first batch is opened, and null if that batch is unreadable. */
  #reader: RecordReader | null | undefined;

  constructor(
    partition: Pick<Partition, "read" | "readableEndOffset">,
    decompressedBytesMax: number,
  ) {
    this.#partition = partition;
    this.#decompressedBytesMax = decompressedBytesMax;
  }

  /** Returns views that are valid until the next call, or undefined if there is no such record. */
  async at(offset: number): Promise<KeyAndValue | undefined> {
    try {
      while ((this.#batches.at(-1)?.lastOffset ?? Infinity) < offset) {
        this.#batches.pop();
        this.#reader = undefined;
      }
      if (this.#batches.length === 0) await this.#readFrom(offset);
      return this.#find(offset);
    } catch {
      // The batch is too large or corrupt, or the partition has reported a disk error.
      this.#reader = null;
      return undefined;
    }
  }

  release(): void {
    this.#read?.release();
    this.#read = undefined;
  }

  async #readFrom(startOffset: number): Promise<void> {
    this.release();
    this.#reader = undefined;
    const maxOffset = this.#partition.readableEndOffset("read_uncommitted");
    const options = { startOffset, maxOffset, maxBytes: READ_BYTES, minOneBatch: true };
    this.#read = await this.#partition.read(options);
    for (const chunk of this.#read.chunks) {
      for (let at = 0; at < chunk.length; at = this.#batches.at(-1)!.endPosition) {
        this.#batches.push(RecordBatch.at(chunk, at));
      }
    }
    this.#batches.reverse();
  }

  #find(offset: number): KeyAndValue | undefined {
    const batch = this.#batches.at(-1);
    if (batch === undefined || batch.isControl || this.#reader === null) return undefined;
    if (this.#reader === undefined) {
      if (!batch.crcIsValid) throw new Error("The batch is corrupt.");
      this.#reader = new RecordReader(batch, this.#decompressedBytesMax);
      if (!this.#reader.next()) throw new Error("The batch is empty.");
    }
    const reader = this.#reader;
    while (reader.offset < offset) if (!reader.next()) return undefined;
    return reader.offset === offset ? { key: reader.key, value: reader.value } : undefined;
  }
}
