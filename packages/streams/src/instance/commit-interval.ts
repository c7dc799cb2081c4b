import type { InstanceParts } from "./instance-parts.ts";
import type { RunningTask } from "./running-task.ts";

/** Unprocessed records are a backlog if they need more than this much processing time. */
const BACKLOG_MS_MIN = 250;
/** A commit is due when flushing the record caches would take this long. */
const FLUSH_MS_MAX = 3_000;

/**
 * Decides how long after a commit the next one is due. Each commit empties the record caches, so
 * frequent transactions make a backlog expensive. The interval is therefore extended until the
 * backlog is processed, up to `commitIntervalMaxMs`.
 *
 * A backlog is measured in processing time. An application that keeps up with its input, or whose
 * records wait for something other than the CPU, keeps its normal interval.
 */
export class CommitInterval {
  readonly #parts: InstanceParts;
  /** The time spent on processing since the last commit. */
  #processingMs = 0;
  #lastProcessedAtMs = -Infinity;
  /** The value of `process-total` at the last commit. */
  #countAtCommit = 0;
  /** The value that `process-total` will have at the end of the backlog. */
  #countAtBacklogEnd: number | undefined;
  /** Downstream functions run in the flush. Until it is measured, they may be slow. */
  #flushMsPerEntry = 30;

  constructor(parts: InstanceParts) {
    this.#parts = parts;
  }

  /** Runs and times one slice of processing, which returns whether any task had work. */
  measure(process: () => boolean): boolean {
    const startMs = this.#nowMs;
    if (!process()) return false;

    this.#lastProcessedAtMs = this.#nowMs;
    this.#processingMs += this.#lastProcessedAtMs - startMs;
    return true;
  }

  /** Runs and times a flush of the record caches of these tasks. */
  async measureFlush(tasks: readonly RunningTask[], flush: () => Promise<void>): Promise<void> {
    const [startMs, count] = [this.#nowMs, dirtyCountOf(tasks)];
    await flush();
    if (count > 0) this.#flushMsPerEntry = (this.#nowMs - startMs) / count;
  }

  /** Called after a commit or a rollback. */
  reset(): void {
    this.#processingMs = 0;
    this.#countAtCommit = this.#count;
    this.#countAtBacklogEnd = undefined;
  }

  /** Returns when the next commit is due, on the monotonic clock. */
  dueAtMs(lastCommitMs: number, tasks: readonly RunningTask[]): number {
    const { commitIntervalMs, isExactlyOnce } = this.#parts.host.settings;
    const normalMs = lastCommitMs + commitIntervalMs;
    if (!isExactlyOnce) return normalMs;
    // The whole flush runs in one transaction, which must not time out.
    if (dirtyCountOf(tasks) * this.#flushMsPerEntry > FLUSH_MS_MAX) return -Infinity;

    const latestMs = lastCommitMs + this.#parts.transactionLimits.commitIntervalMaxMs;
    if (latestMs <= normalMs) return latestMs;
    if (this.#nowMs < normalMs || !this.#hasBacklog(tasks)) return normalMs;
    // A backlog that makes no progress may be waiting for this commit.
    return Math.min(latestMs, this.#lastProcessedAtMs + commitIntervalMs);
  }

  #hasBacklog(tasks: readonly RunningTask[]): boolean {
    // Records that arrive later do not extend the interval again.
    if (this.#countAtBacklogEnd !== undefined)
      return this.#count < this.#countAtBacklogEnd && tasks.some(({ hasBacklog }) => hasBacklog);

    const processedCount = this.#count - this.#countAtCommit;
    const lag = tasks.flatMap((task) => task.lags()).reduce((sum, each) => sum + each.lag, 0);
    if (processedCount === 0 || (lag * this.#processingMs) / processedCount <= BACKLOG_MS_MIN)
      return false;

    this.#countAtBacklogEnd = this.#count + lag;
    return true;
  }

  get #count(): number {
    return this.#parts.host.metrics["process-total"];
  }

  get #nowMs(): number {
    return this.#parts.kafka.runtime.clock.monotonicMs();
  }
}

/** The caches before a `mapValuesAsync` have their own limit. */
function dirtyCountOf(tasks: readonly RunningTask[]): number {
  return tasks
    .filter(({ task }) => !task.pipeline.hasStateAhead)
    .flatMap(({ task }) => task.stores)
    .reduce((sum, each) => sum + each.dirtyCount, 0);
}
