import type { Completions } from "../../delivery/completions.ts";
import type { Delivery } from "../../delivery/delivery.ts";
import { ISOLATED_KEYS } from "../../ordering-key.ts";
import type { PartitionWorker } from "../partition-worker.ts";
import type { IsolatedKeys } from "./isolated-keys.ts";
import {
  hasFailed,
  isBlocked,
  isOutage,
  keyQueuesOf,
  sizeOf,
  type KeyQueue,
} from "./key-queues.ts";

/** A key with fewer waiting records is not worth reading the log again. */
const SIZE_MIN = 4;
/** A long queue has this part of the partition's waiting records. */
const LONG_RATIO = 1 / 32;
const FEW_KEYS = 16;
/** Among equally busy keys, only a much slower one has this part of the waiting records. */
const SLOW_KEY_RATIO = 0.9;

/** Chooses the keys whose waiting records a stalled partition leaves in the log. */
export class IsolationPolicy {
  /** The limit for advancing keys. Only the offset metadata limits the blocked ones. */
  readonly #advancingMax: number;
  readonly #completions: Completions;
  /** The retry that each failed record was waiting for when an outage was last seen. */
  readonly #retriesInOutage = new WeakMap<Delivery, number>();

  constructor(advancingMax: number, completions: Completions) {
    this.#advancingMax = advancingMax;
    this.#completions = completions;
  }

  choose(worker: PartitionWorker): KeyQueue[] {
    if (this.#advancingMax === 0) return [];

    const keys = worker.openIsolatedKeys();
    const queues = keyQueuesOf(worker);
    const waitingCount = sizeOf(queues);
    // A few keys that fill the buffer can hide the others, whose calls would succeed.
    const mayHideOthers = queues.length <= FEW_KEYS && worker.lanes.hasOtherKeys;
    if (this.#awaitRecovery(queues, waitingCount) && !mayHideOthers) return [];

    const eligible = keys.eligible(queues.filter(({ size }) => size >= SIZE_MIN));
    const long = eligible.filter(({ size }) => size >= waitingCount * LONG_RATIO);

    for (const candidates of [eligible, long]) {
      const blocked = candidates.filter(({ head }) => isBlocked(head));
      const fits = keys.size + blocked.filter(({ key }) => !key).length <= ISOLATED_KEYS.max;
      if (fits && sizeOf(blocked) * 2 > waitingCount) return blocked;
    }

    const hasSlowKey = long.some(({ size }) => size >= waitingCount * SLOW_KEY_RATIO);
    if (!hasSlowKey && !mayHideOthers && worker.lanes.areEquallyBusy) return [];

    const advancing = long.filter(({ head }) => !isBlocked(head));
    return this.#withinLimits(keys, advancing);
  }

  /** Returns whether several keys are in an outage, or have not been retried since one. */
  #awaitRecovery(queues: readonly KeyQueue[], waitingCount: number): boolean {
    const failed = queues.filter(({ head }) => hasFailed(head));
    const retries = this.#retriesInOutage;
    if (failed.length > 1 && isOutage(failed, waitingCount, this.#completions))
      for (const { head } of failed) retries.set(head, head.retryAtMs ?? -1);

    const waiting = failed.filter(({ head }) => retries.get(head) === (head.retryAtMs ?? -1));
    return sizeOf(waiting) * 2 > waitingCount;
  }

  /** Returns the queues that free the most memory for each offset that is fetched again. */
  #withinLimits(keys: IsolatedKeys, queues: KeyQueue[]): KeyQueue[] {
    const advancingCount = keys.all.filter(({ head }) => !isBlocked(head)).length;
    if (advancingCount === 0 && queues.length > 0)
      keys.budget.restartAt(Math.min(...queues.map(({ head }) => head.record.offset)));

    const countMax = Math.min(ISOLATED_KEYS.max, keys.size + this.#advancingMax - advancingCount);
    const chosen: KeyQueue[] = [];
    let [span, count] = [0, keys.size];

    for (const each of queues.sort((a, b) => b.size / b.span - a.size / a.span)) {
      const isNew = each.key === undefined;
      if (isNew && count >= countMax) continue;

      span += each.span;
      count += Number(isNew);
      if (span > keys.remainingSpanFor(each, count)) break;
      chosen.push(each);
    }
    return chosen;
  }
}
