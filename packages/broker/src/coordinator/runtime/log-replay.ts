import { RecordBatch, RecordReader, batchesIn } from "@naru/protocol";
import type { CoordinatorMachine, RecordPosition } from "./coordinator-machine.ts";

const COMMIT_MARKER = 1;
const MARKER_TYPE_AT = 3;

/** Rebuilds a machine's state from its log, and counts skipped records of unsupported types. */
export class LogReplay<State, Rec, Timer, Effect = never> {
  readonly #machine: CoordinatorMachine<State, Rec, Timer, Effect>;
  recordCount = 0;
  skippedCount = 0;

  constructor(machine: CoordinatorMachine<State, Rec, Timer, Effect>) {
    this.#machine = machine;
  }

  replayBatches(bytes: Uint8Array): void {
    for (const batch of batchesIn(bytes)) this.#replayBatch(batch);
  }

  #replayBatch(batch: RecordBatch): void {
    const reader = new RecordReader(batch);
    while (reader.next()) {
      const { key, value } = reader;
      if (key === null) continue;
      if (batch.isControl) this.#replayMarker(batch.producerId, key);
      else this.#replayRecord(batch, reader, key, value);
    }
  }

  #replayRecord(
    batch: RecordBatch,
    position: RecordPosition,
    key: Uint8Array,
    value: Uint8Array | null,
  ): void {
    const record = this.#machine.decode(key, value);
    if (record === undefined) {
      this.skippedCount += 1;
      return;
    }
    this.recordCount += 1;
    if (batch.isTransactional) this.#machine.replayInTransaction(record, batch.producerId);
    else this.#machine.replay(record, position);
  }

  /** Applies an end marker. Its key is an int16 version followed by an int16 type. */
  #replayMarker(producerId: number, key: Uint8Array): void {
    const outcome = key[MARKER_TYPE_AT] === COMMIT_MARKER ? "COMMIT" : "ABORT";
    this.#machine.replayTransactionEnd(producerId, outcome);
  }
}
