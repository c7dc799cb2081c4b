import { ErrorReporter, type AssignedPartition, type AssignmentReader } from "@naru/client/parts";
import { isProtocolError } from "@naru/protocol";
import type { Clock, Logger, Timer } from "@naru/runtime";
import type { Completions } from "../delivery/completions.ts";
import type { LimitedPartition } from "../listener-state.ts";
import { IsolationPolicy } from "../scheduling/hot-keys/isolation-policy.ts";
import { Refills } from "../scheduling/hot-keys/refills.ts";
import type { PartitionWorker } from "../scheduling/partition-worker.ts";
import type { WorkQueue } from "../scheduling/work-queue.ts";
import type { OffsetCommits } from "./offset-commits.ts";
import type { OtherClients } from "./other-clients.ts";

/** A partition that receives records within this time is not stalled. */
const CHECK_MS = 100;
/** A search visits every waiting record, so one that finds nothing is not repeated at once. */
const SEARCH_PAUSE_MS = 1_000;
const RETRY_MS = { retriable: 500, other: 15_000 };

/** The workers of a consumer's partitions. */
interface Workers {
  readonly commits: OffsetCommits | undefined;
  assignedOf(worker: PartitionWorker): AssignedPartition | undefined;
  receivedTo(worker: PartitionWorker): number;
  boundOf(worker: PartitionWorker): LimitedPartition["bound"] | undefined;
  applyBackpressure(worker: PartitionWorker): void;
  backOff(worker: PartitionWorker, backoffMs: number, reason: string, offset: number): void;
}

export interface HotKeysOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly reader: AssignmentReader;
  readonly workers: Workers;
  readonly queue: WorkQueue;
  readonly completions: Completions;
  readonly otherClients: OtherClients;
  /** The advancing keys per partition. With 0, only the keys of a previous owner are continued. */
  readonly isolatedKeysMax: number;
}

/** The state of a partition that has unprocessed records. */
interface Watched {
  /** Its position at the last check, if a bound limited it then. */
  limitedAt: number | undefined;
  /** The earliest time of the next search for keys to isolate. */
  searchAtMs: number;
  refills: Refills | undefined;
  /** The earliest time of its next fetch. Infinity while one is in flight. */
  fetchAtMs: number;
}

/** Isolates keys when their partition stalls beside an idle slot, and fetches their records. */
export class HotKeys {
  /** The size of the record batches that were fetched again. */
  rereadBytes = 0;
  readonly #options: HotKeysOptions;
  readonly #policy: IsolationPolicy;
  readonly #errors: ErrorReporter;
  readonly #watched = new Map<PartitionWorker, Watched>();
  #timer: Timer | undefined;

  constructor(options: HotKeysOptions) {
    this.#options = options;
    this.#policy = new IsolationPolicy(options.isolatedKeysMax, options.completions);
    this.#errors = new ErrorReporter(options.logger, "listener: isolated keys", options.clock);
  }

  /** Call it when a partition has received, started or processed records. */
  onChange(worker: PartitionWorker): void {
    const hasKeys = worker.hasIsolatedKeys;
    if (worker.isClosed || (!hasKeys && this.#options.isolatedKeysMax === 0)) return;

    let watched = this.#watched.get(worker);
    if (watched === undefined) {
      watched = { limitedAt: undefined, searchAtMs: 0, refills: undefined, fetchAtMs: 0 };
      this.#watched.set(worker, watched);
      this.#scheduleCheck();
    }

    if (hasKeys && watched.fetchAtMs === 0) void this.#refill(worker, watched);
  }

  /** Call it when every worker closes. */
  close(): void {
    this.#timer?.cancel();
  }

  #scheduleCheck(): void {
    this.#timer ??= this.#options.clock.schedule(CHECK_MS, () => {
      this.#timer = undefined;
      for (const [worker, watched] of this.#watched) {
        if (worker.isDone || worker.isClosed) this.#watched.delete(worker);
        else this.#check(worker, watched);
      }
      if (this.#watched.size > 0) this.#scheduleCheck();
    });
  }

  #check(worker: PartitionWorker, watched: Watched): void {
    const { clock, reader, workers } = this.#options;
    const isStalled = this.#isStalled(worker, watched);
    if (!isStalled && !worker.hasIsolatedKeys) return;

    const assigned = workers.assignedOf(worker)!;
    const keys = worker.openIsolatedKeys();
    keys.shareBytes = reader.shareBytes(assigned);
    keys.batchBytes = assigned.batchBytes;

    // Only the consumer's position passes transaction markers and deleted records.
    const position =
      worker.offsets.size === 0 ? workers.receivedTo(worker) : worker.offsets.position;
    const hasRetired = keys.retireCaughtUp(position);
    const hasIsolated = isStalled && this.#isolate(worker, watched);
    const hasTrimmed = isStalled && keys.trim();

    if (watched.fetchAtMs <= clock.monotonicMs()) watched.fetchAtMs = 0;
    if (hasRetired || hasIsolated || hasTrimmed) this.#resume(worker);
    else if (watched.fetchAtMs === 0) void this.#refill(worker, watched);
  }

  /** Returns whether it isolated more keys, or dropped the tails of some. */
  #isolate(worker: PartitionWorker, watched: Watched): boolean {
    const { clock, otherClients } = this.#options;
    const nowMs = clock.monotonicMs();
    if (nowMs < watched.searchAtMs) return false;

    const retry = (): void => {
      watched.searchAtMs = 0;
      if (!worker.isClosed && this.#watched.get(worker) === watched) this.#check(worker, watched);
    };
    const queues = this.#policy.choose(worker);
    const hasIsolated =
      queues.length > 0 && otherClients.areAbsent(retry) && worker.isolatedKeys!.isolate(queues);
    if (!hasIsolated) watched.searchAtMs = nowMs + SEARCH_PAUSE_MS;
    return hasIsolated;
  }

  #isStalled(worker: PartitionWorker, watched: Watched): boolean {
    const { workers, queue } = this.#options;
    const bound = workers.boundOf(worker);
    const hasWaited = watched.limitedAt === worker.position;
    watched.limitedAt = bound && worker.position;

    if (bound === undefined || !queue.hasIdleSlot) return false;
    // A queue is also full for a moment whenever the consumer has filled it.
    return hasWaited || bound === "offsetMetadata" || worker.hasIsolatedKeys;
  }

  /** Fetches dropped records if a key runs low. A partition has one fetch in flight. */
  async #refill(worker: PartitionWorker, watched: Watched): Promise<void> {
    const { clock, reader, workers } = this.#options;
    const assigned = workers.assignedOf(worker)!;
    const keys = worker.isolatedKeys!;
    keys.shareBytes = reader.shareBytes(assigned);

    watched.refills ??= new Refills(keys);
    const reread = watched.refills.next();
    if (reread === undefined || reader.isClosed) return;

    watched.fetchAtMs = Infinity;
    let [isRefilled, retryMs] = [false, RETRY_MS.retriable];
    try {
      const chunk = await reader.rereader.read(assigned, reread);
      if (worker.isClosed || assigned.isRecreated) return;

      this.rereadBytes += chunk.sizeBytes;
      // After a truncation, the keys wait until the consumer finds it and restarts the partition.
      isRefilled = watched.refills.refill({
        offset: reread.offset,
        chunk,
        leaderEpoch: worker.offsets.positionEpoch,
        nowMs: clock.monotonicMs(),
      });
      this.#errors.recovered(assigned.name);
    } catch (error) {
      if (worker.isClosed || reader.isClosed) return;
      // Mark: a refill fails
      this.#errors.failed(error, assigned.name);

      // A key without records in memory cannot be reported as stuck, so its partition stops.
      if (isProtocolError(error) && !error.retriable) {
        retryMs = RETRY_MS.other;
        workers.backOff(worker, 2 * retryMs, error.message, reread.offset);
      }
    }

    watched.fetchAtMs = isRefilled ? 0 : clock.monotonicMs() + retryMs;
    this.#resume(worker);
  }

  /** Continues a partition whose isolated keys have changed. */
  #resume(worker: PartitionWorker): void {
    const { workers, queue } = this.#options;
    worker.readAhead();
    workers.applyBackpressure(worker);
    workers.commits?.commitSoon();
    queue.wake(worker);
  }
}
