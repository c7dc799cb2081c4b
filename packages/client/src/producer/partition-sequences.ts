/**
 * The numbers by which a leader recognizes repeated and missing batches of one partition
 * (idempotence, KIP-98), as the producer gives them.
 *
 *   acknowledged        on their way (at most five)      waiting, without numbers
 *   ... [ 40..49 ]      [ 50..59 ] [ 60..64 ] [ 65..79 ]      [ ? ] [ ? ]
 *             ^ lastAcked                            ^ next = 80
 *
 * Invariants:
 *   - a batch gets its number when it leaves for the first time, and keeps it through retries
 *   - numbers follow each other without gaps, and begin at 0 for each identity
 *   - batches on their way are in the order of their numbers
 */
import type { ProducerId } from "@naru/protocol";
import { addToSequence } from "@naru/protocol";

/** The producer id and epoch under which batches are numbered. */
export interface ProducerIdentity {
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
}

/** A batch as its numbering sees it. */
export interface NumberedBatch {
  readonly count: number;
  /** undefined before it leaves for the first time. */
  identity: ProducerIdentity | undefined;
  baseSequence: number;
  /** Its number changed after it had left: an error under the old number says nothing. */
  isRenumbered: boolean;
  /** How many batches of its partition were numbered before it. */
  ordinal: number;
}

/** Batches of a producer by which a leader recognizes one that is repeated. */
const REMEMBERED_COUNT = 5;

export class PartitionSequences {
  #identity: ProducerIdentity | undefined;
  #next = 0;
  /** The sequence of the last record that is written for certain. */
  #lastAcked = -1;
  /** A batch was given up without a response: nobody knows yet whether its records are written. */
  #isUnresolved = false;
  /** The sequence after the last batch that was given up. */
  #afterGivenUp = -1;
  readonly #onTheirWay: NumberedBatch[] = [];
  #numberedCount = 0;

  get isUnresolved(): boolean {
    return this.#isUnresolved;
  }

  get hasBatchesOnTheirWay(): boolean {
    return this.#onTheirWay.length > 0;
  }

  /**
   * Whether the partition's first waiting batch may leave. One that is sent again must be the
   * oldest without a response; a new one waits while numbers of another identity, or of unknown
   * fate, are open, and when the leader would forget the oldest for it: that one may be written
   * already, its response lost.
   */
  mayLeave(batch: NumberedBatch, identity: ProducerIdentity): boolean {
    const oldest = this.#onTheirWay[0];
    if (batch.identity !== undefined) return oldest === undefined || oldest === batch;
    if (this.#isUnresolved) return false;
    if (oldest === undefined) return true;
    // A leader takes any sequence from a producer that it does not know. If it refused the first
    // batch and took the second, the first could never be written.
    if (this.#lastAcked === -1) return false;
    const numberedSince = this.#numberedCount - oldest.ordinal;
    return this.#identity === identity && numberedSince < REMEMBERED_COUNT;
  }

  /** Numbers a batch that leaves for the first time. */
  number(batch: NumberedBatch, identity: ProducerIdentity): void {
    if (this.#identity !== identity) this.#restart(identity);
    batch.identity = identity;
    batch.baseSequence = this.#next;
    this.#next = addToSequence(this.#next, batch.count);
    this.#onTheirWay.push(batch);
    this.#count(batch);
  }

  /** The batch is written. */
  acknowledged(batch: NumberedBatch): void {
    this.remove(batch);
    if (batch.identity !== this.#identity) return;
    const last = addToSequence(batch.baseSequence, batch.count - 1);
    if (this.#isAfter(last, this.#lastAcked)) this.#lastAcked = last;
  }

  /** Whether the batch follows the last one that is written, or that was given up since. */
  isNext({ baseSequence }: NumberedBatch): boolean {
    if (this.#isUnresolved && baseSequence === this.#afterGivenUp) return true;
    return baseSequence === this.#afterLastAcked();
  }

  /** Forgets a batch that has failed or is replaced. */
  remove(batch: NumberedBatch): void {
    const index = this.#onTheirWay.indexOf(batch);
    if (index >= 0) this.#onTheirWay.splice(index, 1);
  }

  /** Forgets a batch that was given up while it may still be written. */
  giveUp(batch: NumberedBatch): void {
    this.remove(batch);
    this.#isUnresolved = true;
    this.#afterGivenUp = addToSequence(batch.baseSequence, batch.count);
  }

  /**
   * What became of batches that were given up, once none is on its way: "gap" when some number is
   * missing at the leader, and the numbering must begin anew.
   */
  resolve(): "open" | "resolved" | "gap" {
    if (this.#onTheirWay.length > 0) return "open";
    this.#isUnresolved = false;
    return this.#next === this.#afterLastAcked() ? "resolved" : "gap";
  }

  /** Begins at 0 under a new identity; batches on their way get new numbers in their order. */
  renumber(identity: ProducerIdentity): void {
    this.#restart(identity);
    this.#isUnresolved = false;
    for (const batch of this.#onTheirWay) {
      batch.identity = identity;
      batch.baseSequence = this.#next;
      batch.isRenumbered = true;
      this.#next = addToSequence(this.#next, batch.count);
      this.#count(batch);
    }
  }

  /** Puts the parts of a split batch in its place; they share its numbers. */
  replace(batch: NumberedBatch, parts: readonly NumberedBatch[]): void {
    const index = this.#onTheirWay.indexOf(batch);
    let sequence = batch.baseSequence;
    for (const part of parts) {
      part.identity = batch.identity;
      part.baseSequence = sequence;
      sequence = addToSequence(sequence, part.count);
    }
    if (index < 0) return;
    this.#onTheirWay.splice(index, 1, ...parts);
    for (const part of parts) part.ordinal = batch.ordinal;
    this.#numberedCount += parts.length - 1;
  }

  #count(batch: NumberedBatch): void {
    batch.ordinal = this.#numberedCount;
    this.#numberedCount += 1;
  }

  #restart(identity: ProducerIdentity): void {
    this.#identity = identity;
    this.#next = 0;
    this.#lastAcked = -1;
  }

  #afterLastAcked(): number {
    return this.#lastAcked === -1 ? 0 : addToSequence(this.#lastAcked, 1);
  }

  /** Numbers go round after 2^31 - 1; those that are compared are never far apart. */
  #isAfter(sequence: number, other: number): boolean {
    const ahead = (sequence - other) & 0x7fff_ffff;
    return other === -1 || (ahead > 0 && ahead < 0x4000_0000);
  }
}
