import type { RunningTask } from "./running-task.ts";

/**
 * Interval at which idle tasks are checked. Without a record, a transaction marker can advance a
 * task's position, and a query can fill its cache.
 */
const SCAN_INTERVAL_MS = 1_000;

/** Selects the tasks that an iteration of the stream loop visits. Idle tasks are skipped. */
export class BusyTasks {
  /** The earliest wall-clock punctuation of the idle tasks. */
  idlePunctuationMs = Infinity;
  #running: readonly RunningTask[] = [];
  #busy = new Set<RunningTask>();
  #idleCachedBytes = 0;
  #scanAtMs = -Infinity;

  /** The size of all tasks' record caches. */
  get cachedBytes(): number {
    return [...this.#busy].reduce((sum, task) => sum + task.cachedBytes, this.#idleCachedBytes);
  }

  /** Returns the tasks that may have work. `running` must be a new array after a change. */
  select(
    running: readonly RunningTask[],
    { monotonicMs, nowMs }: { readonly monotonicMs: number; readonly nowMs: number },
  ): RunningTask[] {
    const isDue = monotonicMs >= this.#scanAtMs || nowMs >= this.idlePunctuationMs;
    if (isDue || running !== this.#running) {
      this.#running = running;
      this.#busy = new Set(running);
      this.#idleCachedBytes = 0;
      this.idlePunctuationMs = Infinity;
      this.#scanAtMs = monotonicMs + SCAN_INTERVAL_MS;
    }

    for (const task of this.#busy) {
      if (!task.isIdle) continue;
      const { nextPunctuationMs } = task.task.pipeline;
      if (nextPunctuationMs <= nowMs) continue;

      this.#busy.delete(task);
      this.#idleCachedBytes += task.cachedBytes;
      this.idlePunctuationMs = Math.min(this.idlePunctuationMs, nextPunctuationMs);
    }
    return [...this.#busy];
  }

  /** Marks a task as busy, because it has received records. */
  add(task: RunningTask): void {
    if (!this.#busy.has(task)) this.#idleCachedBytes -= task.cachedBytes;
    this.#busy.add(task);
  }

  /** Makes the next selection check all tasks. */
  invalidate(): void {
    this.#scanAtMs = -Infinity;
  }
}
