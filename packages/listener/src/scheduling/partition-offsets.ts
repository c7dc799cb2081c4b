import {
  encodeIsolatedProgress,
  encodeOffsetMetadata,
  METADATA_SPAN,
  withTopicIds,
  withWait,
  type KeyPosition,
  type PartitionWait,
} from "@naru/client/parts";
import { assert } from "@naru/runtime";
import { Delivery, recordsOf, type RawRecord } from "../delivery/delivery.ts";
import { InheritedRanges } from "./inherited-ranges.ts";
import { MetadataBudget } from "./metadata-budget.ts";
import {
  processedRangesAfter,
  truncatedAt,
  type Progress,
  type StartPosition,
} from "./progress.ts";

/**
 * Tracks which offsets of a partition are processed, and so what may be committed.
 *
 *   offsets      0 1 2 3 4 5 6 7 8 9      position: 10
 *   unprocessed      2     5 6            progress: offset 2, with metadata for 3-4 and 7-9
 *
 * Only unprocessed deliveries are stored, sorted by offset. All offsets between them are processed.
 *
 * Invariants:
 *   - progress never passes an unprocessed delivery
 *   - if each delivery reserves its space before it starts, the offset metadata fits
 */
export class PartitionOffsets {
  /** The group's last commit, as far as this member knows. */
  committed: Pick<Progress, "offset" | "metadata"> | undefined;
  /** Returns the positions of the isolated keys, whose records count as processed here. */
  keyPositions = (): readonly KeyPosition[] => [];
  /** Set if transactions commit the progress, because they identify a topic only by its name. */
  topicIds: Parameters<typeof withTopicIds>[1] | undefined;
  /** Published with the progress, for the lag monitor. */
  wait: PartitionWait | undefined;
  readonly #limitsMetadata: boolean;
  #metadataBudget: MetadataBudget | undefined;
  #inherited = new InheritedRanges();
  #truncatedAt: number | undefined;
  #first: Delivery | undefined;
  #last: Delivery | undefined;
  #size = 0;
  #position = -1;
  #positionEpoch = -1;

  constructor({ limitsMetadata }: { readonly limitsMetadata: boolean }) {
    this.#limitsMetadata = limitsMetadata;
  }

  /** Sets the start position. The partition has no progress before this call. */
  startAt({ offset, leaderEpoch = -1, done, doneEpoch }: StartPosition): void {
    this.#position = offset;
    this.#positionEpoch = leaderEpoch;
    this.#inherited = new InheritedRanges(done, doneEpoch);
    if (this.#limitsMetadata) this.#metadataBudget = new MetadataBudget(offset, done);
  }

  get hasPosition(): boolean {
    return this.#position >= 0;
  }

  /** The offset after the last delivery that was added. */
  get position(): number {
    return this.#position;
  }

  /** No record before the position has a later leader epoch. -1 if it is unknown. */
  get positionEpoch(): number {
    return this.#positionEpoch;
  }

  /** The number of unprocessed deliveries. */
  get size(): number {
    return this.#size;
  }

  /** Returns the lowest offset that is not processed, given the consumer's position. */
  firstUnprocessed(position: number): number {
    const keyOffsets = this.keyPositions().map(({ offset }) => offset);
    return Math.min(this.#first?.record.offset ?? position, ...keyOffsets);
  }

  /** The last unprocessed delivery. */
  get last(): Delivery | undefined {
    return this.#last;
  }

  /** Whether the previous owner processed records beyond the position. */
  get hasInheritedRanges(): boolean {
    return !this.#inherited.isEmpty;
  }

  /** The offset from which the previous owner processed no record. */
  get inheritedEnd(): number {
    return this.#inherited.end;
  }

  /** Yields the unprocessed deliveries in offset order. Queued records have none yet. */
  *unprocessed(): Iterable<Delivery> {
    for (let each = this.#first; each !== undefined; each = each.next) yield each;
  }

  /**
   * Returns one delivery for all records of a batch. The batch is split around records that the
   * previous owner processed, and where offset metadata could not describe a partial result.
   */
  batchDeliveries(batch: Delivery["batch"]): Delivery[] {
    const runs: RawRecord[][] = [];
    let wasDone: boolean | undefined;

    for (const record of batch.records) {
      const isDone = this.#inherited.includes(record);
      const run = runs.at(-1);
      const fitsMetadataSpan = run !== undefined && record.offset - run[0]!.offset < METADATA_SPAN;
      if (fitsMetadataSpan && isDone === wasDone) run.push(record);
      else runs.push([record]);
      wasDone = isDone;
    }

    return runs.map((run) => new Delivery(run[0]!, batch, run.at(-1)!.offset + 1));
  }

  /** Adds the next delivery of the log. Returns false if the previous owner processed it. */
  add(delivery: Delivery): boolean {
    const { record, nextOffset } = delivery;
    assert(record.offset >= this.#position, "records of a partition arrive in order");
    delivery.previousEnd = this.#position;
    delivery.previousEpoch = this.#positionEpoch;

    this.#position = nextOffset;
    const isSingleRecord = nextOffset === record.offset + 1;
    this.#positionEpoch = (isSingleRecord ? record : recordsOf(delivery).at(-1)!).leaderEpoch;

    const isDone =
      !this.#inherited.isEmpty &&
      this.#inherited.pass({ from: record.offset, to: nextOffset }, this.#positionEpoch);
    // Mark: the previous owner has processed a record
    if (isDone) {
      this.#metadataBudget?.release(this.#last?.nextOffset, nextOffset);
      return false;
    }

    this.#link(this.#last, delivery);
    this.#last = delivery;
    this.#size += 1;
    return true;
  }

  /** Marks a delivery as processed. */
  remove(delivery: Delivery): void {
    const { previous, next } = delivery;
    this.#link(previous, next);
    // Unlink, so that a retained delivery does not keep its neighbours in memory.
    delivery.previous = undefined;
    delivery.next = undefined;
    this.#size -= 1;

    this.#metadataBudget?.release(previous?.nextOffset, next?.previousEnd ?? this.#position);
  }

  /** Replaces a batch with its unprocessed records. */
  replace(batch: Delivery, remaining: readonly Delivery[]): void {
    const { previous, next } = batch;
    let before = previous;
    for (const each of remaining) {
      this.#link(before, each);
      before = each;
    }

    this.#link(before, next);
    this.#size += remaining.length - 1;
  }

  /** The first delivery always has space, because processing it shortens the offset metadata. */
  hasMetadataSpace({ previous, previousEnd, nextOffset }: Delivery): boolean {
    if (previous === undefined || this.#metadataBudget === undefined) return true;
    return this.#metadataBudget.allows(previousEnd, nextOffset, this.#first!.record.offset);
  }

  reserveMetadataSpace({ previousEnd, nextOffset }: Delivery): void {
    this.#metadataBudget?.reserve(previousEnd, nextOffset);
  }

  reserveKeyTable(bytes: number): void {
    this.#metadataBudget!.keyTableBytes = bytes;
  }

  /** Whether the offset metadata has space if the next record of the log counts as processed. */
  get maySkipRecord(): boolean {
    if (this.#first === undefined) return true;
    return this.#metadataBudget!.allows(
      this.#position,
      this.#position + 1,
      this.#first.record.offset,
    );
  }

  /** Returns whether the offset metadata would fit if a key table described these deliveries. */
  fitsWithout(isRemoved: (delivery: Delivery) => boolean, keyTableBytes: number): boolean {
    const remaining = [...this.unprocessed()].filter((each) => !isRemoved(each));
    const { offset, done } = this.#restartOf(remaining, this.#position);
    return this.#metadataBudget!.wouldFit(offset, done, keyTableBytes);
  }

  /** Removes the offsets that the log has lost from the progress. The worker must close next. */
  truncate(offset: number): void {
    this.#truncatedAt = Math.min(offset, this.#truncatedAt ?? offset);
  }

  /** Returns the progress. The position may be past the last record, after markers or aborts. */
  progress(position = this.#position, metadataLengthMax?: number, topicId?: string): Progress {
    const progress = progressAt(this.restartPosition(position), metadataLengthMax, topicId);
    return this.#annotated(progress, metadataLengthMax);
  }

  /** Returns the progress once only `remaining` of this delivery is unprocessed. */
  progressAfter(delivery: Delivery, remaining: readonly Delivery[]): Progress {
    const unprocessed = [...this.unprocessed()].flatMap((each) =>
      each === delivery ? remaining : [each],
    );
    return this.#annotated(progressAt(this.#restartOf(unprocessed, this.#position)));
  }

  #annotated(progress: Progress, lengthMax?: number): Progress {
    const { topicIds, wait } = this;
    let { metadata } = progress;
    if (topicIds !== undefined) metadata = withTopicIds(progress, topicIds, lengthMax);
    if (wait !== undefined) metadata = withWait({ ...progress, metadata }, wait, lengthMax);
    return { ...progress, metadata };
  }

  /** Returns where another worker continues, given the consumer's position. */
  restartPosition(position: number): Required<StartPosition> {
    return this.#restartOf([...this.unprocessed()], position);
  }

  /** Returns the restart position if exactly these deliveries are unprocessed. */
  #restartOf(unprocessed: readonly Delivery[], position: number): Required<StartPosition> {
    const [first] = unprocessed;
    const inherited = this.#inherited;
    const keys = this.keyPositions();
    // A key table needs the leader epoch of its start, which is known only after a record.
    const end = keys.length > 0 ? this.#position : Math.max(position, this.#position);
    const offset = first?.record.offset ?? end;
    const lastEpoch = offset > this.#position ? -1 : this.#positionEpoch;

    const restart = {
      offset,
      leaderEpoch: first === undefined ? lastEpoch : epochToCommit(first),
      done: processedRangesAfter(offset, {
        unprocessed,
        position: this.#position,
        inherited: inherited.remaining,
      }),
      doneEpoch: inherited.isEmpty ? this.#positionEpoch : inherited.leaderEpoch,
      keys,
    };
    return this.#truncatedAt === undefined ? restart : truncatedAt(this.#truncatedAt, restart);
  }

  #link(previous: Delivery | undefined, next: Delivery | undefined): void {
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
  }
}

function progressAt(
  start: Required<StartPosition>,
  metadataLengthMax?: number,
  topicId?: string,
): Progress {
  const { offset, leaderEpoch, done, doneEpoch, keys } = start;
  // A later epoch than that of the committed offset still reveals each truncation below it.
  if (keys.length > 0)
    return { ...encodeIsolatedProgress(start, topicId, metadataLengthMax), leaderEpoch };

  const metadata = encodeOffsetMetadata(offset, done, metadataLengthMax, doneEpoch);
  return { offset, leaderEpoch, metadata };
}

/** A gap can hide a leader change, and the epoch before the gap would then look like truncation. */
function epochToCommit({ record, previousEnd, previousEpoch }: Delivery): number {
  return previousEnd === record.offset ? previousEpoch : record.leaderEpoch;
}
