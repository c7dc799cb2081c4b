import { advise, type Timer } from "@naru/runtime";
import type { Completions } from "../delivery/completions.ts";
import type { LimitedPartition } from "../listener-state.ts";
import {
  hasFailed,
  isOutage,
  keyQueuesOf,
  sizeOf,
  type KeyQueue,
} from "../scheduling/hot-keys/key-queues.ts";
import type { PartitionWorker } from "../scheduling/partition-worker.ts";
import type { WorkQueue } from "../scheduling/work-queue.ts";
import type { ContainerOptions } from "./container-options.ts";
import type { OtherClients } from "./other-clients.ts";
import { nameOf, type PartitionWorkers } from "./partition-workers.ts";

const CHECK_MS = 5_000;
/** A stall is reported when it has lasted this long. */
const STALL_MS = 60_000;

const BOUND_TEXTS = {
  memory: "its waiting records fill its share of maxBufferedBytes",
  offsetMetadata: "a commit could not list more completed records (offset metadata)",
};

export interface StallWarningsOptions extends ContainerOptions {
  readonly completions: Completions;
  readonly otherClients: OtherClients;
  readonly workers: PartitionWorkers;
  readonly queue: WorkQueue;
}

/** A partition that has been at a bound beside idle slots. */
interface Stall {
  /** When it began, or when an outage was last seen. */
  sinceMs: number;
  /** When the partition was last seen at the bound. */
  limitedMs: number;
  isReported: boolean;
}

/** Warns when a partition of a key-ordered listener has been at a bound for a minute. */
export class StallWarnings {
  readonly #options: StallWarningsOptions;
  readonly #stalls = new WeakMap<PartitionWorker, Stall>();
  #timer: Timer | undefined;

  constructor(options: StallWarningsOptions) {
    this.#options = options;
  }

  /** Call it when records arrive. The checks continue until all are processed. */
  watch(): void {
    this.#timer ??= this.#options.kafka.runtime.clock.schedule(CHECK_MS, () => {
      const open = [...this.#options.workers.all].filter(({ isClosed }) => !isClosed);
      for (const worker of open) this.#check(worker);

      this.#timer = undefined;
      if (open.some((worker) => !worker.isDone || this.#stalls.has(worker))) this.watch();
    });
  }

  close(): void {
    this.#timer?.cancel();
  }

  #check(worker: PartitionWorker): void {
    const nowMs = this.#options.kafka.runtime.clock.monotonicMs();
    const bound = this.#boundBesideIdleSlots(worker);
    const stall = this.#stalls.get(worker) ?? { sinceMs: nowMs, limitedMs: 0, isReported: false };
    if (bound === undefined) {
      // A partition leaves its bound for a moment whenever a fetch refills its queue.
      const endsAfterMs = stall.isReported ? STALL_MS : 2 * CHECK_MS;
      if (nowMs - stall.limitedMs >= endsAfterMs) this.#stalls.delete(worker);
      return;
    }

    this.#stalls.set(worker, stall);
    stall.limitedMs = nowMs;
    if (stall.isReported) return;

    const queues = keyQueuesOf(worker);
    const begun = queues.filter(({ head }) => head.beganMs >= 0);
    const stuck = begun.filter(({ head }) => hasFailed(head) || nowMs - head.beganMs >= STALL_MS);
    if (isOutage(stuck, sizeOf(begun), this.#options.completions)) stall.sinceMs = nowMs;

    const isEvenBacklog =
      stuck.every(({ head }) => nowMs - head.beganMs < STALL_MS) && worker.lanes.areEquallyBusy;
    stall.isReported = nowMs - stall.sinceMs >= STALL_MS && !isEvenBacklog && queues.length > 0;
    if (stall.isReported) this.#warn(worker, bound, queues);
  }

  /** Returns the bound, if later records wait for it while at least half of the slots are idle. */
  #boundBesideIdleSlots(worker: PartitionWorker): LimitedPartition["bound"] | undefined {
    const { workers, queue, concurrency } = this.#options;
    if (queue.idleSlotCount * 2 < concurrency) return undefined;

    const bound = workers.boundOf(worker);
    const { position, highWatermark } = workers.assignedOf(worker)!;
    return bound === "memory" && position >= highWatermark ? undefined : bound;
  }

  #warn(worker: PartitionWorker, bound: LimitedPartition["bound"], queues: KeyQueue[]): void {
    const { logger, queue, concurrency, otherClients } = this.#options;
    const { head, size } = queues.reduce((one, other) => (other.size > one.size ? other : one));
    const failedCount = queues.filter((each) => hasFailed(each.head)).length;
    const note = otherClients.isPresent ? " Another client in the group prevents isolation." : "";

    advise(
      { logger: { warn: (text) => logger.summarized("warn", "stall", text) } },
      "NARU_KEYS_BLOCK_PARTITION",
      `later records of ${nameOf(worker)} have been waiting for a minute or more, because ` +
        `${BOUND_TEXTS[bound]}. ${queue.idleSlotCount} of ${concurrency} slots are idle, and ` +
        `calls have succeeded. The largest key has ${size} of the first ${sizeOf(queues)} waiting ` +
        `records, from offset ${head.record.offset}. Keys with a failed or held record: ` +
        `${failedCount} of ${queues.length}.${note}`,
    );
  }
}
