import { Fifo } from "@naru/runtime";
import { BatchHistory } from "../delivery/batch-history.ts";
import type { Delivery, Lane } from "../delivery/delivery.ts";
import { orderingKeyOf, type Ordering, type OrderingKey } from "../ordering-key.ts";

/** The number of latest records that show whether keys are equally busy. */
const RECENT_COUNT = 512;
/** The number of a partition's first keys that show whether it has others than the latest. */
const SAMPLE_COUNT = 16;
/**
 * Equally busy keys are within `factor` of the busiest one, and have `ratio` of the records. A key
 * beyond `rareFactor` is other traffic, which they would block.
 */
const EVEN = { factor: 3, ratio: 0.9, rareFactor: 32 };

/** The lanes of a partition: one for all records, or one for each key with unprocessed records. */
export class Lanes {
  readonly #ordering: Ordering;
  readonly #orderingKey: OrderingKey | undefined;
  readonly #lanes = new Map<string, Lane>();
  /** The keys of the latest records, in a ring. Empty until a record waits for its key. */
  #recent: string[] = [];
  #recentCount = 0;
  readonly #sample = new Set<string>();

  constructor(ordering: Ordering, orderingKey: OrderingKey | undefined) {
    this.#ordering = ordering;
    this.#orderingKey = orderingKey;
  }

  get size(): number {
    return this.#lanes.size;
  }

  get all(): Iterable<Lane> {
    return this.#lanes.values();
  }

  /** Whether the partition has had a key that is not among its latest records. */
  get hasOtherKeys(): boolean {
    return [...this.#sample].some((name) => !this.#recent.includes(name));
  }

  /** Whether the latest records belong to several equally busy keys that take turns. */
  get areEquallyBusy(): boolean {
    const names = this.#recent;
    const counts = Array.from(Map.groupBy(names, (name) => name).values(), (each) => each.length);
    const turnCount = names.filter((name, index) => name !== names[index - 1]).length;
    if (turnCount <= 2 * counts.length) return false;

    const countMax = Math.max(...counts);
    const busy = counts.filter((count) => count * EVEN.factor >= countMax);
    if (busy.length < 2 || Math.min(...counts) * EVEN.rareFactor < countMax) return false;
    return busy.reduce((sum, count) => sum + count) >= names.length * EVEN.ratio;
  }

  /** Forgets a lane whose deliveries have moved elsewhere. */
  delete({ name }: Lane): void {
    this.#lanes.delete(name);
  }

  /** Adds a delivery to its lane, if it has one. Returns whether no earlier delivery blocks it. */
  add(delivery: Delivery): boolean {
    const name = this.#nameOf(delivery);
    if (name === undefined) return true;

    let lane = this.#lanes.get(name);
    if (lane === undefined) {
      lane = { name, isBusy: false, waiting: new Fifo() };
      this.#lanes.set(name, lane);
      if (this.#sample.size < SAMPLE_COUNT) this.#sample.add(name);
    }
    delivery.lane = lane;
    if (this.#ordering === "key" && (lane.isBusy || this.#recentCount > 0))
      this.#recent[this.#recentCount++ % RECENT_COUNT] = lane.name;

    if (lane.isBusy) {
      lane.waiting.push(delivery);
      return false;
    }
    lane.isBusy = true;
    return true;
  }

  /** Passes a lane to its next delivery, and returns that delivery. */
  advance(lane: Lane): Delivery | undefined {
    const next = lane.waiting.shift();
    if (next !== undefined) return next;

    lane.isBusy = false;
    if (this.#ordering === "key") this.#lanes.delete(lane.name);
    if (this.#lanes.size === 0 && this.#recentCount > 0)
      [this.#recent, this.#recentCount] = [[], 0];
    return undefined;
  }

  /** Returns undefined for an unordered delivery, such as one without a key. */
  #nameOf(delivery: Delivery): string | undefined {
    if (this.#ordering !== "key") return this.#ordering === "partition" ? "" : undefined;
    if (this.#orderingKey === undefined) return delivery.record.key?.toString("latin1");

    const key = orderingKeyOf(delivery.record, this.#orderingKey);
    if (key === null || Buffer.isBuffer(key)) return key?.toString("latin1");

    delivery.orderingKeyError = key;
    delivery.history = BatchHistory.ALONE;
    return undefined;
  }
}
