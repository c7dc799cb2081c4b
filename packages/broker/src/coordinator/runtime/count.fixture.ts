import type { ErrorName } from "@naru/protocol";
import type { CoordinatorLog, LoadListener } from "./coordinator-log.ts";
import type { CoordinatorMachine } from "./coordinator-machine.ts";
import type { Step } from "./step.ts";

export type Record = string;
/** The records that a shard has replayed. */
export interface Seen {
  readonly seen: Record[];
}
export type CountStep = Step<Record, string, string>;

/** A test machine that collects the records it replays. An expired timer writes one record. */
export class CountMachine implements CoordinatorMachine<Seen, Record, string, string> {
  readonly state: Seen = { seen: [] };

  decode(_key: Uint8Array, value: Uint8Array | null): Record | undefined {
    const text = Buffer.from(value ?? []).toString();
    return text.startsWith("unknown") ? undefined : text;
  }

  encode(record: Record): { key: Uint8Array; value: Uint8Array } {
    return { key: Buffer.from("k"), value: Buffer.from(record) };
  }

  replay(record: Record): void {
    this.state.seen.push(record);
  }

  replayInTransaction(record: Record, producerId: number): void {
    this.state.seen.push(`${record} in ${producerId}`);
  }

  replayTransactionEnd(producerId: number, outcome: string): void {
    this.state.seen.push(`${outcome} of ${producerId}`);
  }

  onLoaded(step: CountStep): void {
    if (this.state.seen.includes("poison")) throw new Error("cannot resume after a poison record");
    step.logInfo(`${this.state.seen.length} seen`);
  }

  onTimer(timer: string, step: CountStep): void {
    step.write(timer);
  }
}

/** A log whose loads and appends stay pending until the test completes them. */
export class ManualLog implements CoordinatorLog {
  readonly isWritable = true;
  readonly batchBytesMax = 1_000;
  readonly batches: Uint8Array[] = [];
  readonly open: ((error: ErrorName) => void)[] = [];
  loading: LoadListener | undefined;
  refusal: ErrorName = "NONE";

  load(listener: LoadListener): () => void {
    this.loading = listener;
    return () => {
      this.loading = undefined;
    };
  }

  writeError(): ErrorName {
    return this.refusal;
  }

  confirmLeader(done: (isLeader: boolean) => void): void {
    done(true);
  }

  append(batch: Uint8Array, done: (error: ErrorName) => void): void {
    this.batches.push(batch);
    this.open.push(done);
  }

  finishLoad(): void {
    for (const batch of this.batches) this.loading?.onBatches(batch);
    this.loading?.onEnd();
  }
}
