import { Fifo } from "@naru/runtime";
import { BatchHistory } from "../delivery/batch-history.ts";
import type { Delivery, Lane } from "../delivery/delivery.ts";
import { orderingKeyOf, type Ordering, type OrderingKey } from "../ordering-key.ts";

/** The lanes of a partition: one for all records, or one for each key with unprocessed records. */
export class Lanes {
  readonly #ordering: Ordering;
  readonly #orderingKey: OrderingKey | undefined;
  readonly #lanes = new Map<string, Lane>();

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
    }
    delivery.lane = lane;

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
