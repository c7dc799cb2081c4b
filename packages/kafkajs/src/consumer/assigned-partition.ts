import type { AssignedPartition, FetchedChunk } from "@naru/client/parts";
import type { Timer } from "@naru/runtime";

/** A partition from its assignment until its revocation. A reassignment creates a new instance. */
export class HeldPartition {
  readonly assigned: AssignedPartition;
  readonly name: string;
  /** Orders the partitions as they were assigned. */
  readonly ordinal: number;

  /** Set while the partition waits for its next attempt. */
  backoff: Timer | undefined;
  isSeeking = false;
  /** Whether the application has set the position with `seek`. */
  hasSought = false;
  /** The batch being processed, and the offset after its last resolved record. */
  #currentBatch: FetchedChunk | undefined;
  #resolvedInBatch = -1;
  #committed: number | undefined;
  #failedOffset = -1;
  #failureCount = 0;

  constructor(assigned: AssignedPartition) {
    this.assigned = assigned;
    this.name = assigned.name;
    this.ordinal = assigned.readOrder;
  }

  /** The offset to commit and to resume from, or -1 until it is known. */
  get resolved(): number {
    return this.hasBatch ? this.#resolvedInBatch : this.assigned.position;
  }

  /** Whether a handler is processing a batch. false if the log was truncated meanwhile. */
  get hasBatch(): boolean {
    return this.#currentBatch !== undefined && this.#currentBatch === this.assigned.firstChunk;
  }

  /** How far `resolved` is ahead of the last commit. Negative after a backward seek. */
  get uncommittedCount(): number {
    return this.#committed === undefined || this.resolved < 0 ? 0 : this.resolved - this.#committed;
  }

  /** Starts processing the fetched batch. As in KafkaJS, the first position counts as committed. */
  beginBatch(): FetchedChunk {
    this.#committed ??= this.assigned.position;
    this.#resolvedInBatch = this.assigned.position;
    this.assigned.isChunkInProcess = true;
    return (this.#currentBatch = this.assigned.firstChunk!);
  }

  /** Sets the offset to resume from, after the current batch if there is one. */
  resolve(offset: number): void {
    this.#committed ??= this.assigned.position;
    if (this.#currentBatch === undefined) this.assigned.seek(offset);
    else this.#resolvedInBatch = offset;
  }

  /** Records before `endOffset` that were not resolved are fetched again. */
  endBatch(endOffset: number): void {
    if (this.hasBatch && this.resolved === endOffset) this.assigned.chunkDone(endOffset);
    else this.assigned.seek(this.resolved);
    this.#currentBatch = undefined;
    this.assigned.isChunkInProcess = false;
  }

  markCommitted(offset: number): void {
    this.#committed = offset;
    this.assigned.committed = offset;
  }

  /** Includes `resolved` in the next commit, even if it is still the first position. */
  forceNextCommit(): void {
    this.#committed = -1;
    this.assigned.changed();
  }

  /** Counts a failure at `resolved`. Returns the number of earlier failures at the same offset. */
  recordFailure(): number {
    this.#failureCount = this.#failedOffset === this.resolved ? this.#failureCount + 1 : 0;
    this.#failedOffset = this.resolved;
    return this.#failureCount;
  }

  resetFailures(): void {
    this.#failedOffset = -1;
  }
}
