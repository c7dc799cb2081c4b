import { advise, type Timer } from "@naru/runtime";
import type { LimitedPartition } from "../listener-state.ts";
import { ISOLATED_KEYS } from "../ordering-key.ts";
import type { Completions } from "../delivery/completions.ts";
import {
  blockingKeyOf,
  KeyProgress,
  mayBeOutage,
  STALL_MS,
  type BlockingKey,
} from "../scheduling/hot-keys/key-stall.ts";
import type { PartitionWorker } from "../scheduling/partition-worker.ts";
import type { WorkQueue } from "../scheduling/work-queue.ts";
import type { ContainerOptions } from "./container-options.ts";
import { nameOf, type PartitionWorkers } from "./partition-workers.ts";

const CHECK_MS = 5_000;

const BOUND_TEXTS = {
  memory: "its waiting records fill its share of maxBufferedBytes",
  offsetMetadata: "a commit could not list more completed records (offset metadata)",
};

export interface StallWarningsOptions extends ContainerOptions {
  readonly completions: Completions;
  readonly workers: PartitionWorkers;
  readonly queue: WorkQueue;
}

/** A partition that has been at a bound beside idle slots. */
interface Stall {
  /** When the current minute of observation began. */
  sinceMs: number;
  /** When the partition was last seen at the bound. */
  limitedMs: number;
  /** "harmless" means that a whole minute gave no reason for a warning. */
  state: "new" | "harmless" | "reported";
  /** Whether it has completed a record while it was observed. */
  hasAdvanced: boolean;
}

/**
 * Warns when a few keys hold back a partition of a key-ordered listener.
 * docs/decisions/0073-isolated-keys.md explains what does not count as a stall.
 */
export class StallWarnings {
  readonly #options: StallWarningsOptions;
  readonly #stalls = new WeakMap<PartitionWorker, Stall>();
  #completedCount = 0;
  #timer: Timer | undefined;

  constructor(options: StallWarningsOptions) {
    this.#options = options;
  }

  /** Call it when records arrive. The checks continue until all are processed. */
  watch(): void {
    this.#timer ??= this.#options.kafka.runtime.clock.schedule(CHECK_MS, () => this.#checkAll());
  }

  close(): void {
    this.#timer?.cancel();
  }

  #checkAll(): void {
    const { workers, completions } = this.#options;
    const hasSuccess = completions.count > this.#completedCount;
    this.#completedCount = completions.count;

    const open = [...workers.all].filter(({ isClosed }) => !isClosed);
    for (const worker of open) this.#check(worker, hasSuccess);

    this.#timer = undefined;
    if (open.some((worker) => !worker.isDone || this.#stalls.has(worker))) this.watch();
  }

  #check(worker: PartitionWorker, hasSuccess: boolean): void {
    const nowMs = this.#options.kafka.runtime.clock.monotonicMs();
    const bound = this.#boundBesideIdleSlots(worker);
    if (bound === undefined) return this.#endStall(worker, nowMs);

    const stall = this.#stalls.get(worker) ?? {
      sinceMs: nowMs,
      limitedMs: 0,
      state: "new",
      hasAdvanced: false,
    };
    this.#stalls.set(worker, stall);
    stall.limitedMs = nowMs;

    const key = stall.state === "reported" ? undefined : this.#observe(worker, stall, hasSuccess);
    if (key === undefined) return;

    stall.state = "reported";
    worker.keyProgress = undefined;
    this.#warn(worker, bound, key);
  }

  /** Returns the blocking key at the end of a minute without an outage, if there is one. */
  #observe(worker: PartitionWorker, stall: Stall, hasSuccess: boolean): BlockingKey | undefined {
    const nowMs = stall.limitedMs;
    const progress = (worker.keyProgress ??= new KeyProgress());
    stall.hasAdvanced ||= progress.total > 0;

    // If a harmless backlog stops, its buffer was already full, and shows nothing about the cause.
    const isOutage =
      !hasSuccess && (stall.state === "harmless" || mayBeOutage(worker.offsets, progress));
    if (!isOutage && nowMs - stall.sinceMs < STALL_MS) return undefined;

    stall.sinceMs = nowMs;
    worker.keyProgress = new KeyProgress();
    if (isOutage) return undefined;

    const hasBusyPeer = this.#hasBusyPeer(worker);
    const key = blockingKeyOf(worker.offsets, progress, { nowMs, hasBusyPeer });
    if (key === undefined) stall.state = "harmless";
    return key;
  }

  #hasBusyPeer(worker: PartitionWorker): boolean {
    return [...this.#options.workers.all].some((other) => {
      const stall = other === worker ? undefined : this.#stalls.get(other);
      return stall?.hasAdvanced === true && stall.state !== "reported";
    });
  }

  /** Returns the bound, if later records wait for it while at least half of the slots are idle. */
  #boundBesideIdleSlots(worker: PartitionWorker): LimitedPartition["bound"] | undefined {
    const { workers, queue, concurrency } = this.#options;
    if (queue.idleSlotCount * 2 < concurrency) return undefined;

    const bound = workers.boundOf(worker);
    const { position, highWatermark } = workers.assignedOf(worker)!;
    return bound === "memory" && position >= highWatermark ? undefined : bound;
  }

  /** A partition leaves its bound for a moment whenever a fetch refills its queue. */
  #endStall(worker: PartitionWorker, nowMs: number): void {
    const stall = this.#stalls.get(worker);
    if (stall === undefined) return;
    if (nowMs - stall.limitedMs < (stall.state === "reported" ? STALL_MS : 2 * CHECK_MS)) return;

    this.#stalls.delete(worker);
    worker.keyProgress = undefined;
  }

  #warn(worker: PartitionWorker, bound: LimitedPartition["bound"], key: BlockingKey): void {
    const { logger, queue, concurrency } = this.#options;
    const { head, waitingCount, totalCount } = key;
    const percent = Math.round((100 * waitingCount) / totalCount);
    const failures = head.usedAttempts > 0 ? `, and has failed ${head.usedAttempts} times` : "";

    advise(
      { logger: { warn: (text) => logger.summarized("warn", "stall", text) } },
      "NARU_KEYS_BLOCK_PARTITION",
      `later records of ${nameOf(worker)} have been waiting for a minute or more, because ` +
        `${BOUND_TEXTS[bound]}, while ${queue.idleSlotCount} of ${concurrency} slots are idle. ` +
        `The largest key has ${percent}% of the first ${totalCount} waiting records. Its oldest record ` +
        `is at offset ${head.record.offset}${failures}. ${this.#remedy(worker)}`,
    );
  }

  #remedy({ isolatedKeys }: PartitionWorker): string {
    const { isolatedKeysMax = 0, orderingKey, consumer } = this.#options;
    const mayIsolate = orderingKey === undefined && consumer.groupId !== undefined;
    if (mayIsolate && isolatedKeysMax === 0)
      return "Set isolateHotKeys: true to let the records of other keys continue.";

    const isAtLimit = mayIsolate && (isolatedKeys?.size ?? 0) >= isolatedKeysMax;
    const limit = `The partition has reached the isolateHotKeys limit of ${isolatedKeysMax} keys.`;
    if (isAtLimit && isolatedKeysMax < ISOLATED_KEYS.max)
      return `${limit} Raise it (up to ${ISOLATED_KEYS.max}) to let other keys continue.`;

    const general =
      "Make that key's records succeed sooner, or raise maxBufferedBytes to absorb longer bursts.";
    return isAtLimit ? `${limit} ${general}` : general;
  }
}
