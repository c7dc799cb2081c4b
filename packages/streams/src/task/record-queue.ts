import type { Process } from "../processors/node-context.ts";
import type { InputRecord, StreamRecord } from "../stream-record.ts";
import type { SourceReader } from "./source-reader.ts";

/**
 * The records of one partition that wait for their task. The first is deserialized, for its time.
 */
export class RecordQueue {
  readonly reader: SourceReader;
  readonly forward: Process;
  /** The timestamp of the first record. */
  time = -1;
  /** The highest timestamp that was taken. */
  partitionTime: number;
  /** Whole fetches, so that each is released when its last record is taken. */
  #batches: (readonly InputRecord[])[] = [];
  #index = 0;
  #size = 0;
  #head: StreamRecord | undefined;

  constructor(reader: SourceReader, forward: Process, partitionTime: number) {
    this.reader = reader;
    this.forward = forward;
    this.partitionTime = partitionTime;
  }

  get size(): number {
    return this.#size;
  }

  /** The offset of the first record that is not processed; undefined when none waits. */
  get firstOffset(): number | undefined {
    return this.#batches[0]?.[this.#index]?.offset;
  }

  add(records: readonly InputRecord[]): void {
    if (records.length > 0) this.#batches.push(records);
    this.#size += records.length;
  }

  /** Deserializes up to the next record that is not dropped. Returns whether that is a new head. */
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

  take(): StreamRecord {
    const record = this.#head!;
    this.#head = undefined;
    this.partitionTime = Math.max(this.partitionTime, record.timestamp);
    this.#shift();
    return record;
  }

  #shift(): void {
    this.#size -= 1;
    this.#index += 1;
    if (this.#index < this.#batches[0]!.length) return;
    this.#batches.shift();
    this.#index = 0;
  }
}
