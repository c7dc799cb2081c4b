// The application of the model: a handler that writes each record to a row of one table.
import {
  Hold,
  Reject,
  type KafkaTemplate,
  type ListenerRecord,
  type TopicBatch,
} from "@naru/listener";
import type { Clock } from "@naru/runtime";
import { behaviourOf, DelayedHold, type Effect } from "./behaviours.ts";
import {
  nameOf,
  rowOf,
  type Caller,
  type HandledRecord,
  type HandlerCall,
  type HandlerLog,
  type RecordResult,
} from "./handler-log.ts";
import { policyOf, stopsPartitions, TemporaryError, type Plan } from "./plan.ts";
import { isColliding } from "./writer.ts";

/** A transactional handler also sends the name of each record that it writes to this topic. */
export const OUTPUT_TOPIC = "saved";

/** An ordered listener waits for every call, so one that hangs must end. */
const HANG_MS = 25_000;
const LOCKED = { error: new TemporaryError("locked") };

export interface Process extends Caller {
  readonly clock: Clock;
  readonly template: KafkaTemplate;
}

/** What a call does once its time has passed. */
interface Result {
  readonly thrown: Error | undefined;
  /** The records to pass to `batch.fail`. */
  readonly failed: ReadonlyMap<HandledRecord, Error>;
  readonly saved: readonly HandledRecord[];
}

export class Sink {
  /** The last record that was written to each row. */
  readonly table = new Map<string, HandledRecord>();
  /** The wrong results of `willRedeliver`. */
  readonly violations: string[] = [];
  isDown = false;
  /** Returns whether each write to a row fails. */
  isLocked = (_row: string | undefined): boolean => false;
  readonly #seed: number;
  readonly #plan: Plan;
  readonly #log: HandlerLog;

  constructor(seed: number, plan: Plan, log: HandlerLog) {
    this.#seed = seed;
    this.#plan = plan;
    this.#log = log;
  }

  /** Handles a record or a batch. Returns or throws synchronously if no record takes time. */
  handle(process: Process, input: ListenerRecord | TopicBatch): Promise<void> | undefined {
    const call = this.#log.begin(process, "records" in input ? input.records : [input]);
    const { signal } = input;
    const isOrdered = this.#plan.ordering !== "none";
    signal.addEventListener("abort", () => {
      const error = signal.reason as Error;
      if (error.name !== "TimeoutError") this.#log.abort(call);
      else if (isOrdered) call.timeout = { at: this.#log.now(), error };
      else this.#failCall(call, error);
    });

    const { durationMs, result } = this.#predict(call);
    if (durationMs === undefined && !this.#plan.transactional) {
      this.#finish(call, input, result);
      return undefined;
    }
    if (durationMs === Infinity && !isOrdered) return new Promise(() => {});

    return process.clock.after(Math.min(durationMs ?? 0, HANG_MS)).then(async () => {
      const thrown = result.thrown ?? (await this.#send(process, input, result.saved));
      this.#finish(call, input, { ...result, thrown });
    });
  }

  #predict({ records }: HandlerCall): { durationMs: number | undefined; result: Result } {
    const failed = new Map<HandledRecord, Error>();
    const saved: HandledRecord[] = [];
    if (this.isDown)
      return { durationMs: 50, result: { thrown: new TemporaryError("down"), failed, saved } };

    const failedLanes = new Set<string | number>();
    let durationMs: number | undefined;
    let thrown: Error | undefined;
    for (const record of records) {
      const { effectOf, throwsBatch } = behaviourOf(record.message, this.#seed, this.#plan);
      const { durationMs: ownMs, error }: Effect = this.isLocked(record.row)
        ? LOCKED
        : effectOf(record.callCount);
      if (ownMs !== undefined) durationMs = Math.max(ownMs, durationMs ?? 0);

      const lane = this.#laneOf(record);
      if (failedLanes.has(lane)) continue;

      if (error === undefined) saved.push(record);
      else if (throwsBatch || !this.#plan.batch) thrown ??= error;
      else {
        failed.set(record, error);
        failedLanes.add(lane);
      }
    }
    return { durationMs, result: { thrown, failed, saved } };
  }

  /** Returns the group of records that must not overtake a failed one. */
  #laneOf(record: HandledRecord): string | number {
    return this.#plan.ordering === "partition" ? record.partition : rowOf(record);
  }

  /** Returns the error of a failed send. */
  async #send(
    { template }: Process,
    input: ListenerRecord | TopicBatch,
    saved: readonly HandledRecord[],
  ): Promise<Error | undefined> {
    if (!this.#plan.transactional || input.signal.aborted) return undefined;

    const transaction = template.inTransactionOf(input);
    const sends = saved.map((each) => transaction.send(OUTPUT_TOPIC, nameOf(each)));
    return (await Promise.allSettled(sends)).find((each) => each.status === "rejected")?.reason;
  }

  #finish(call: HandlerCall, input: ListenerRecord | TopicBatch, result: Result): void {
    const { thrown, failed } = result;
    if (call.timeout !== undefined) return this.#finishLate(call, result);
    if (input.signal.aborted) {
      this.#log.end(call, () => ({ outcome: "not written" }));
      // The write was cancelled. The listener must ignore this late result.
      if ("records" in input) input.fail(0, new Reject("cancelled"));
    }
    if (thrown !== undefined) {
      this.#failCall(call, thrown);
      throw thrown;
    }
    if (call.ended !== undefined) return;

    const saved =
      "records" in input ? this.#reportFailures(input, call.records, result) : result.saved;
    for (const record of saved) this.#write(record);
    this.#log.end(call, (record) => {
      if (
        failed.has(record) &&
        !("records" in input && input.willRedeliver(call.records.indexOf(record)))
      )
        return this.#resultOf(failed.get(record)!);
      return { outcome: saved.includes(record) ? "done" : "not written" };
    });
  }

  /** The handler has ignored its signal, and writes its first record if it still owns it. */
  #finishLate(call: HandlerCall, { thrown, saved: [first] }: Result): void {
    const isOwned = call.records.every(({ assignment }) => assignment?.ended === undefined);
    if (isOwned) this.#failCall(call, call.timeout!.error);
    else this.#log.end(call, () => ({ outcome: "not written" }));

    if (thrown !== undefined) throw thrown;
    if (isOwned && first !== undefined) this.#write(first);
  }

  /** Returns the records to write. */
  #reportFailures(
    batch: TopicBatch,
    records: readonly HandledRecord[],
    result: Result,
  ): HandledRecord[] {
    for (const [record, error] of result.failed) batch.fail(records.indexOf(record), error);

    for (const [index, record] of records.entries()) {
      const isLeft = !result.failed.has(record) && !result.saved.includes(record);
      // Colliding rows share a lane while one of them is isolated.
      const mayDiffer = !isLeft && isColliding(record.row);
      if (batch.willRedeliver(index) !== isLeft && !mayDiffer)
        this.violations.push(`willRedeliver is ${!isLeft} for ${nameOf(record)}`);
    }
    return result.saved.filter((each) => !batch.willRedeliver(records.indexOf(each)));
  }

  /** A member that has lost its session cannot stop a running handler, so the table fences it. */
  #write(record: HandledRecord): void {
    const last = this.table.get(rowOf(record))?.call;
    const { process, began } = record.call;
    const isFenced =
      last !== undefined && last.process !== process && last.began.order > began.order;
    if (!isFenced) this.table.set(rowOf(record), record);
  }

  #failCall(call: HandlerCall, error: Error): void {
    const isOwnFailure = call.records.length === 1 || error instanceof Hold;
    this.#log.end(call, () =>
      isOwnFailure ? this.#resultOf(error) : { outcome: "batch failed", error },
    );
  }

  #resultOf(error: Error): RecordResult {
    if (error instanceof DelayedHold) return { outcome: "held", error };

    const isRejected = error instanceof Reject || policyOf(this.#plan).isRetried?.(error) === false;
    if (!isRejected) return { outcome: "failed", error };
    return { outcome: stopsPartitions(this.#plan) ? "stopped" : "rejected", error };
  }
}
