import type { AssignedPartition, FetchedChunk } from "@naru/client/parts";
import type { Timer } from "@naru/runtime";

/** A partition from its assignment until it is given back. One that returns is a new one. */
export class HeldPartition {
  readonly assigned: AssignedPartition;
  readonly name: string;

  /** Runs while it waits for its next try. */
  backoff: Timer | undefined;
  isSeeking = false;
  /** The batch that a handler has, and the offset after its last resolved record. */
  #inHand: FetchedChunk | undefined;
  #resolvedInHand = -1;
  #committed: number | undefined;
  #failedAt = -1;
  #failureCount = 0;

  constructor(assigned: AssignedPartition) {
    this.assigned = assigned;
    this.name = assigned.name;
  }

  /** The offset to commit, and to go on at; -1 until it is known. */
  get resolved(): number {
    return this.hasBatch ? this.#resolvedInHand : this.assigned.position;
  }

  /** Whether a handler has a batch of it. false also when the topic was made anew meanwhile. */
  get hasBatch(): boolean {
    return this.#inHand !== undefined && this.#inHand === this.assigned.firstChunk;
  }

  /** How far `resolved` is ahead of the last commit; negative after a step back. */
  get uncommittedCount(): number {
    return this.#committed === undefined || this.resolved < 0 ? 0 : this.resolved - this.#committed;
  }

  /** Takes the fetched batch in hand. As in KafkaJS, the first position counts as committed. */
  beginBatch(): FetchedChunk {
    this.#committed ??= this.assigned.position;
    this.#resolvedInHand = this.assigned.position;
    this.assigned.isChunkInHand = true;
    return (this.#inHand = this.assigned.firstChunk!);
  }

  /** Reading goes on at this offset: after the batch in hand, or now. */
  resolve(offset: number): void {
    this.#committed ??= this.assigned.position;
    if (this.#inHand === undefined) this.assigned.seek(offset);
    else this.#resolvedInHand = offset;
  }

  /** Records before `endOffset` that were not resolved are fetched again. */
  endBatch(endOffset: number): void {
    if (this.hasBatch && this.resolved === endOffset) this.assigned.chunkDone(endOffset);
    else this.assigned.seek(this.resolved);
    this.#inHand = undefined;
    this.assigned.isChunkInHand = false;
  }

  committed(offset: number): void {
    this.#committed = offset;
    this.assigned.committed = offset;
  }

  /** Puts `resolved` into the next commit, also when it is still the first position. */
  needsCommit(): void {
    this.#committed = -1;
  }

  /** Counts a failure at `resolved`; returns how many came before it at the same offset. */
  failed(): number {
    this.#failureCount = this.#failedAt === this.resolved ? this.#failureCount + 1 : 0;
    this.#failedAt = this.resolved;
    return this.#failureCount;
  }

  succeeded(): void {
    this.#failedAt = -1;
  }
}
