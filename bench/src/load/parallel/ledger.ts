import type { Job } from "./parallel-load.ts";

/**
 * Records when a consumer process starts and finishes each job. It checks that the jobs of a key
 * run once, in order, and one at a time.
 */
export class Ledger {
  readonly startedAtMs = new Map<number, number>();
  readonly finishedAtMs = new Map<number, number>();
  /** The first job that started too early, or twice. */
  violation: string | undefined;
  /** The index of the previous job with the same key. */
  readonly #predecessors: (number | undefined)[] = [];
  readonly #earlier: Ledger | undefined;

  /** `earlier` is the ledger of the group's previous process, whose jobs may be repeated. */
  constructor(jobs: readonly Job[], earlier?: Ledger) {
    const lastByKey = new Map<string, number>();
    for (const [index, { key }] of jobs.entries()) {
      this.#predecessors.push(lastByKey.get(key));
      lastByKey.set(key, index);
    }
    this.#earlier = earlier;
  }

  /** The number of jobs that both this process and the previous one finished. */
  get repeatCount(): number {
    return [...this.finishedAtMs.keys()].filter((index) => this.#earlier?.isFinished(index)).length;
  }

  /** Adds a line of the process's output. */
  add(line: string, nowMs: number): void {
    const [event, field] = line.split(" ");
    const index = Number(field);
    if (event === "finished") this.finishedAtMs.set(index, nowMs);
    if (event !== "started") return;

    const predecessor = this.#predecessors[index];
    if (this.startedAtMs.has(index)) this.violation ??= `Record ${index} started twice.`;
    if (predecessor !== undefined && !this.isFinished(predecessor))
      this.violation ??= `Record ${index} started before record ${predecessor} of its key finished.`;
    this.startedAtMs.set(index, nowMs);
  }

  /** Returns whether the last attempt of this process or the previous one has finished. */
  isFinished(index: number): boolean {
    if (this.startedAtMs.has(index)) return this.finishedAtMs.has(index);
    return this.#earlier?.isFinished(index) === true;
  }

  /** Returns the records/s between two times. */
  rateBetween(fromMs: number, toMs: number): number {
    let count = 0;
    for (const atMs of this.finishedAtMs.values()) if (atMs >= fromMs && atMs < toMs) count += 1;
    return (1_000 * count) / (toMs - fromMs);
  }
}
