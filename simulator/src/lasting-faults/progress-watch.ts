import type { Clock } from "@naru/runtime";
import type { Findings } from "../checkers.ts";

/** The longest time that a program may make no progress on a partition. */
export const WAIT_MS_MAX = 40_000;

export interface Wait {
  readonly program: string;
  readonly partition: number;
  readonly sinceMs: number;
  readonly durationMs: number;
}

/** Measures how long each program makes no progress on each partition. */
export class ProgressWatch {
  readonly #clock: Pick<Clock, "monotonicMs">;
  /** When the current wait began, by program and partition. After a crash, it is in the future. */
  readonly #sinceMs = new Map<string, Map<number, number>>();
  readonly #longestWaits = new Map<string, Wait>();

  constructor(clock: Pick<Clock, "monotonicMs">) {
    this.#clock = clock;
  }

  /** The longest wait of each program. */
  get longestWaits(): Wait[] {
    return [...this.#longestWaits.values()];
  }

  get findings(): Findings {
    return this.longestWaits
      .filter(({ durationMs }) => durationMs > WAIT_MS_MAX)
      .map((wait) => `stall: ${describeWait(wait)}.`);
  }

  start(program: string, partitions: readonly number[]): void {
    const nowMs = this.#clock.monotonicMs();
    this.#sinceMs.set(program, new Map(partitions.map((partition) => [partition, nowMs])));
  }

  onProgress(program: string, partition: number): void {
    this.#endWait(program, partition, this.#clock.monotonicMs());
  }

  /** Suspends the measurement until the crashed process's session or transaction has timed out. */
  onCrash(program: string, timeoutMs: number): void {
    for (const partition of this.#sinceMs.get(program)?.keys() ?? [])
      this.#endWait(program, partition, this.#clock.monotonicMs() + timeoutMs);
  }

  /** Counts the program's current waits, and stops measuring it. */
  stop(program: string): void {
    for (const partition of this.#sinceMs.get(program)?.keys() ?? [])
      this.onProgress(program, partition);
    this.#sinceMs.delete(program);
  }

  stopAll(): void {
    for (const program of this.#sinceMs.keys()) this.stop(program);
  }

  #endWait(program: string, partition: number, nextSinceMs: number): void {
    const partitions = this.#sinceMs.get(program);
    const sinceMs = partitions?.get(partition);
    if (partitions === undefined || sinceMs === undefined) return;

    const durationMs = this.#clock.monotonicMs() - sinceMs;
    if (durationMs > (this.#longestWaits.get(program)?.durationMs ?? 0))
      this.#longestWaits.set(program, { program, partition, sinceMs, durationMs });

    partitions.set(partition, Math.max(sinceMs, nextSinceMs));
  }
}

export function describeWait({ program, partition, sinceMs, durationMs }: Wait): string {
  const seconds = (durationMs / 1_000).toFixed(1);
  return `${program} made no progress on partition ${partition} for ${seconds} s from ${Math.round(sinceMs)} ms`;
}
