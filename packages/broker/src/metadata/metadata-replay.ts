import { CorruptMetadataError } from "./corrupt-metadata-error.ts";
import type { MetadataDelta } from "./metadata-delta.ts";
import { MetadataChanges } from "./metadata-delta.ts";
import type { MetadataImage } from "./metadata-image.ts";
import type { MetadataRecord } from "./metadata-record.ts";
import { replayRecord } from "./replay-record.ts";

/**
 * Applies committed records to an image and produces one delta per batch.
 *
 * A metadata transaction (KIP-868), from BeginTransaction to EndTransaction or AbortTransaction,
 * can span batches. Its changes are invisible until it ends. If it is aborted or the log ends
 * inside it, the image stays as it was before the transaction.
 */
export class MetadataReplay {
  #published: MetadataImage;
  #working: MetadataImage;
  #changes = new MetadataChanges();
  #transaction: { readonly image: MetadataImage; readonly changes: MetadataChanges } | undefined;

  constructor(image: MetadataImage) {
    this.#published = image;
    this.#working = image;
  }

  /** The image as of the last delta. */
  get image(): MetadataImage {
    return this.#published;
  }

  get inTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  /** Replays one batch and returns its delta, or undefined while a transaction is open. */
  replayBatch(
    records: readonly MetadataRecord[],
    position: { readonly lastOffset: number; readonly epoch: number },
  ): MetadataDelta | undefined {
    for (const record of records) this.#replayRecord(record);
    this.#working = { ...this.#working, offset: position.lastOffset, epoch: position.epoch };
    if (this.#transaction !== undefined) return undefined;
    const delta = this.#changes.toDelta(this.#published, this.#working);
    this.#published = this.#working;
    this.#changes = new MetadataChanges();
    return delta;
  }

  #replayRecord(record: MetadataRecord): void {
    switch (record.type) {
      case "BeginTransactionRecord":
        if (this.inTransaction) {
          throw new CorruptMetadataError("a transaction begins inside another one.");
        }
        this.#transaction = { image: this.#working, changes: this.#changes.copy() };
        return;
      case "EndTransactionRecord":
        if (!this.inTransaction)
          throw new CorruptMetadataError("a transaction ends that never began.");
        this.#transaction = undefined;
        return;
      case "AbortTransactionRecord":
        if (!this.inTransaction) {
          throw new CorruptMetadataError("a transaction is aborted that never began.");
        }
        this.#abort();
        return;
      default:
        this.#working = replayRecord(this.#working, record, this.#changes);
    }
  }

  #abort(): void {
    const savepoint = this.#transaction!;
    this.#working = savepoint.image;
    this.#changes = savepoint.changes;
    this.#transaction = undefined;
  }
}
