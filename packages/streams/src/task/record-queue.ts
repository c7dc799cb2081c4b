import type { Process } from "../processors/node-context.ts";
import type { InputRecord, StreamRecord } from "../stream-record.ts";
import type { SourceReader } from "./source-reader.ts";

/** Fewer consecutive records with wrong timestamps cannot advance `reachedTime`. */
const RUN_RECORD_COUNT = 16;

/** The state of a queue before one of its records. */
interface QueuePosition {
  readonly offset: number;
  readonly partitionTime: number;
  readonly reachedTime: number;
}

/** The buffered records of one partition. The head is deserialized to extract its timestamp. */
export class RecordQueue {
  readonly reader: SourceReader;
  readonly forward: Process;
  /** The timestamp of the first record. */
  time = -1;
  /** The highest timestamp taken from the queue so far. */
  partitionTime: number;
  /** For each record that awaits `mapValuesAsync`, the position from which to reprocess it. */
  readonly inFlight: QueuePosition[] = [];
  /** Records are kept in their fetched batches, each released when its last record is taken. */
  #batches: (readonly InputRecord[])[] = [];
  #index = 0;
  #size = 0;
  #head: StreamRecord | undefined;
  /** The highest timestamp that a whole run of taken records has reached. */
  #reachedTime = -1;
  #runCount = 0;
  #runLowestTime = Infinity;
  /** The queued records whose timestamps are lower than all later ones, in offset order. */
  #lowest: InputRecord[] | undefined;

  constructor(reader: SourceReader, forward: Process, partitionTime: number) {
    this.reader = reader;
    this.forward = forward;
    this.partitionTime = partitionTime;
  }

  get size(): number {
    return this.#size;
  }

  /** The offset of the first unprocessed record, or undefined if the queue is empty. */
  get firstOffset(): number | undefined {
    return this.#batches[0]?.[this.#index]?.offset;
  }

  /**
   * Returns the highest timestamp that a whole run of consecutive records has reached. The queued
   * records count too, because a sparse partition waits here while the task processes its others.
   */
  reachedTime({ hasMore }: { readonly hasMore: boolean }): number {
    if (this.inFlight.length > 0) return this.inFlight[0]!.reachedTime;

    const isRun = this.#size >= (hasMore ? RUN_RECORD_COUNT : 1);
    if (!isRun || this.reader.extractsTimestamps) return this.#reachedTime;
    const run = this.#batches
      .values()
      .flatMap((batch, at) => batch.values().drop(at === 0 ? this.#index : 0))
      .take(RUN_RECORD_COUNT);
    return Math.max(this.#reachedTime, Math.min(...run.map(({ timestamp }) => timestamp)));
  }

  /** The lowest timestamp of the queued records, or Infinity. It needs `trackLowestTime`. */
  get lowestTime(): number {
    return this.#lowest?.[0]?.timestamp ?? Infinity;
  }

  trackLowestTime(): void {
    this.#lowest ??= [];
  }

  add(records: readonly InputRecord[]): void {
    if (records.length > 0) this.#batches.push(records);
    this.#size += records.length;

    const lowest = this.#lowest;
    if (lowest === undefined) return;
    for (const record of records) {
      while (lowest.length > 0 && lowest.at(-1)!.timestamp >= record.timestamp) lowest.pop();
      lowest.push(record);
    }
  }

  /** Deserializes the next record, skipping dropped ones. Returns whether there is a new head. */
  advance(): boolean {
    while (this.#head === undefined && this.#size > 0) {
      this.#head = this.reader.read(this.#batches[0]![this.#index]!, this.partitionTime);
      if (this.#head !== undefined) {
        this.time = this.#head.timestamp;
        return true;
      }
      this.#shift();
    }
    return false;
  }

  /** Holds back commits at the first record, until its entry is removed from `inFlight`. */
  markInFlight(): void {
    const [partitionTime, reachedTime] = [this.partitionTime, this.#reachedTime];
    this.inFlight.push({ offset: this.firstOffset!, partitionTime, reachedTime });
  }

  take(): StreamRecord {
    const record = this.#head!;
    this.#head = undefined;
    this.partitionTime = Math.max(this.partitionTime, record.timestamp);
    this.#extendRun(record.timestamp);
    this.#shift();
    return record;
  }

  #extendRun(timestamp: number): void {
    this.#runLowestTime = Math.min(this.#runLowestTime, timestamp);
    this.#runCount = (this.#runCount + 1) % RUN_RECORD_COUNT;
    if (this.#runCount > 0) return;

    this.#reachedTime = Math.max(this.#reachedTime, this.#runLowestTime);
    this.#runLowestTime = Infinity;
  }

  #shift(): void {
    if (this.#lowest?.[0] === this.#batches[0]![this.#index]) this.#lowest!.shift();
    this.#size -= 1;
    this.#index += 1;
    if (this.#index < this.#batches[0]!.length) return;
    this.#batches.shift();
    this.#index = 0;
  }
}
