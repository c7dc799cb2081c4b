import type { Clock } from "@naru/runtime";
import { countText } from "@naru/monitor/words";
import type { Io } from "./io.ts";

export const REPORT_INTERVAL_MS = 250;
/** Number of records between clock reads. */
const RECORDS_PER_CLOCK_READ = 256;

/** Counts the records that a command reads or writes, and shows progress on a terminal. */
export class Progress {
  readonly #io: Io;
  readonly #clock: Clock;
  readonly #verb: string;
  readonly #startMs: number;
  #reportedMs: number;
  records = 0;
  bytes = 0;
  readonly byPartition = new Map<number, number>();

  constructor(io: Io, clock: Clock, verb: string) {
    this.#io = io;
    this.#clock = clock;
    this.#verb = verb;
    this.#startMs = clock.monotonicMs();
    this.#reportedMs = this.#startMs;
  }

  count(partition: number, bytes: number): void {
    this.records += 1;
    this.bytes += bytes;
    this.byPartition.set(partition, (this.byPartition.get(partition) ?? 0) + 1);
    if (!this.#io.isStderrTty || this.records % RECORDS_PER_CLOCK_READ !== 0) return;
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#reportedMs < REPORT_INTERVAL_MS) return;
    this.#reportedMs = nowMs;
    this.#io.progress(`${this.#verb} ${this.#summary()}`);
  }

  /** Prints the final totals if standard error is a terminal. */
  finish(topic: string): void {
    if (!this.#io.isStderrTty) return;
    const partitionCounts = [...this.byPartition].toSorted(([a], [b]) => a - b);
    const partitionTexts = partitionCounts.map(
      ([partition, records]) => `${partition}: ${countText(records)}`,
    );
    this.#io.err(`${this.#verb} ${this.#summary()}.`);
    if (partitionCounts.length > 1)
      this.#io.err(`${topic}, by partition: ${partitionTexts.join(", ")}`);
  }

  /** Returns the totals for JSON output. */
  totals(topic: string): object {
    return {
      topic,
      records: this.records,
      bytes: this.bytes,
      seconds: Math.round(this.#elapsedMs()) / 1_000,
      partitions: Object.fromEntries([...this.byPartition].toSorted(([a], [b]) => a - b)),
    };
  }

  #elapsedMs(): number {
    return this.#clock.monotonicMs() - this.#startMs;
  }

  #summary(): string {
    const perSecond = Math.round((this.records * 1_000) / Math.max(1, this.#elapsedMs()));
    const records = `${countText(this.records)} record${this.records === 1 ? "" : "s"}`;
    return `${records}, ${formatBinaryBytes(this.bytes)}, ${countText(perSecond)} a second`;
  }
}

/** Formats a byte count with a binary unit, such as `1.5 MiB`. */
export function formatBinaryBytes(bytes: number): string {
  const units = ["bytes", "KiB", "MiB", "GiB", "TiB"];
  let amount = bytes;
  let unit = 0;
  while (amount >= 1_024 && unit < units.length - 1) {
    amount /= 1_024;
    unit += 1;
  }
  return `${unit === 0 ? amount : amount.toFixed(1)} ${units[unit]}`;
}
