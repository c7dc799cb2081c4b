/**
 * Assigns the sequence numbers of one partition. The leader uses them to detect duplicate and
 * missing batches (idempotence, KIP-98).
 *
 *   acknowledged        in flight (at most five)           queued, no sequence yet
 *   ... [ 40..49 ]      [ 50..59 ] [ 60..64 ] [ 65..79 ]      [ ? ] [ ? ]
 *             ^ lastAcked                            ^ next = 80
 *
 * Invariants:
 *   - a batch gets its sequence when it is first sent, and keeps it across retries
 *   - sequences have no gaps, and start at 0 for each producer id and epoch
 *   - in-flight batches are ordered by sequence
 *   - after a batch fails, the others keep their sequences until they are known to be unwritten
 */
import type { ProducerId } from "@naru/protocol";
import { addToSequence } from "@naru/protocol";

/** The producer id and epoch that sequence numbers belong to. */
export interface ProducerIdentity {
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
}

/** The fields of a batch that sequence tracking uses. */
export interface SequencedBatch {
  readonly count: number;
  readonly mayHaveBeenWritten: boolean;
  /** Undefined until the batch is first sent. */
  identity: ProducerIdentity | undefined;
  baseSequence: number;
  /** Whether its sequence was reassigned after it was sent. An error may refer to the old one. */
  hasResetSequence: boolean;
  /** Number of earlier batches in this partition that were assigned a sequence. */
  ordinal: number;
}

/** Number of recent batches per producer in which a leader detects duplicates. */
const DUPLICATE_WINDOW = 5;

export class PartitionSequences {
  #identity: ProducerIdentity | undefined;
  #next = 0;
  /** The sequence of the last acknowledged record. */
  #lastAcked = -1;
  /** Whether a batch was abandoned and it is still unknown whether it was written. */
  #isUnresolved = false;
  readonly #inFlight: SequencedBatch[] = [];
  #sequencedCount = 0;

  get isUnresolved(): boolean {
    return this.#isUnresolved;
  }

  /**
   * Returns whether the partition's first queued batch may be sent. A retry must be the oldest
   * unacknowledged batch. A new batch waits in these cases:
   *
   * - the outcome of an abandoned batch is unknown
   * - batches of an earlier producer id or epoch are in flight
   * - it would push the oldest unacknowledged batch out of the leader's duplicate window. That
   *   batch may already be written, with its response lost.
   */
  canSend(batch: SequencedBatch, identity: ProducerIdentity): boolean {
    const oldest = this.#inFlight[0];
    if (batch.identity !== undefined) return oldest === undefined || oldest === batch;
    if (this.#isUnresolved) return false;
    if (oldest === undefined) return true;

    // A leader accepts any sequence from an unknown producer. If it rejected the first batch and
    // accepted the second, the first could never be written.
    if (this.#lastAcked === -1) return false;
    const batchesSince = this.#sequencedCount - oldest.ordinal;
    return this.#identity === identity && batchesSince < DUPLICATE_WINDOW;
  }

  /** Assigns the next sequence to a batch that is sent for the first time. */
  assign(batch: SequencedBatch, identity: ProducerIdentity): void {
    if (this.#identity !== identity) this.#restart(identity);

    batch.identity = identity;
    batch.baseSequence = this.#next;
    this.#next = addToSequence(this.#next, batch.count);
    this.#inFlight.push(batch);
    this.#assignOrdinal(batch);
  }

  /** Records that the leader has written the batch. */
  markAcknowledged(batch: SequencedBatch): void {
    this.#remove(batch);
    if (batch.identity !== this.#identity) return;
    const last = addToSequence(batch.baseSequence, batch.count - 1);
    if (this.#isAfter(last, this.#lastAcked)) this.#lastAcked = last;
  }

  /** Returns whether all earlier batches are acknowledged or abandoned. */
  isNext(batch: SequencedBatch): boolean {
    return this.#inFlight[0] === batch;
  }

  /** Stops tracking a failed batch. The leader may or may not have written it. */
  abandon(batch: SequencedBatch): void {
    this.#remove(batch);
    this.#isUnresolved = true;
  }

  /**
   * Resolves abandoned batches. Returns "open" while another batch may have been written. "gap"
   * means that the leader may be missing a sequence, so the sequences must restart.
   */
  resolve(): "open" | "resolved" | "gap" {
    if (this.#inFlight.some((batch) => batch.mayHaveBeenWritten)) return "open";
    this.#isUnresolved = false;
    return this.#next === this.#afterLastAcked() ? "resolved" : "gap";
  }

  /** Restarts at sequence 0 under a new identity, and reassigns the in-flight batches in order. */
  resetSequences(identity: ProducerIdentity): void {
    this.#restart(identity);
    this.#isUnresolved = false;

    for (const batch of this.#inFlight) {
      batch.identity = identity;
      batch.baseSequence = this.#next;
      batch.hasResetSequence = true;
      this.#next = addToSequence(this.#next, batch.count);
      this.#assignOrdinal(batch);
    }
  }

  /** Replaces a split batch with its halves, which cover the same sequence range. */
  replace(batch: SequencedBatch, halves: readonly SequencedBatch[]): void {
    let sequence = batch.baseSequence;
    for (const half of halves) {
      half.identity = batch.identity;
      half.baseSequence = sequence;
      sequence = addToSequence(sequence, half.count);
    }

    const index = this.#inFlight.indexOf(batch);
    if (index < 0) return;
    this.#inFlight.splice(index, 1, ...halves);
    for (const half of halves) half.ordinal = batch.ordinal;
    this.#sequencedCount += halves.length - 1;
  }

  #remove(batch: SequencedBatch): void {
    const index = this.#inFlight.indexOf(batch);
    if (index >= 0) this.#inFlight.splice(index, 1);
  }

  #assignOrdinal(batch: SequencedBatch): void {
    batch.ordinal = this.#sequencedCount;
    this.#sequencedCount += 1;
  }

  #restart(identity: ProducerIdentity): void {
    this.#identity = identity;
    this.#next = 0;
    this.#lastAcked = -1;
  }

  #afterLastAcked(): number {
    return this.#lastAcked === -1 ? 0 : addToSequence(this.#lastAcked, 1);
  }

  /** Sequences wrap after 2^31 - 1. The two values are assumed to be close to each other. */
  #isAfter(sequence: number, other: number): boolean {
    const ahead = (sequence - other) & 0x7fff_ffff;
    return other === -1 || (ahead > 0 && ahead < 0x4000_0000);
  }
}
