import type { Delivery } from "../delivery/delivery.ts";
import type { Work } from "../delivery/running-batch.ts";

/** A binary min-heap of ready deliveries. Ordering by `nextOffset` avoids reading the record. */
export class ReadyDeliveries<Item extends Work = Delivery> {
  readonly #heap: Item[] = [];

  get size(): number {
    return this.#heap.length;
  }

  peek(): Item | undefined {
    return this.#heap[0];
  }

  /** Returns the deliveries in any order. */
  values(): readonly Item[] {
    return this.#heap;
  }

  push(delivery: Item): void {
    const heap = this.#heap;
    let at = heap.length;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (heap[parent]!.nextOffset <= delivery.nextOffset) break;
      heap[at] = heap[parent]!;
      at = parent;
    }
    heap[at] = delivery;
  }

  shift(): Item | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (last === undefined || last === first) return first;
    let at = 0;
    for (let child = 1; child < heap.length; child = 2 * at + 1) {
      const right = heap[child + 1];
      if (right !== undefined && right.nextOffset < heap[child]!.nextOffset) child += 1;
      if (last.nextOffset <= heap[child]!.nextOffset) break;
      heap[at] = heap[child]!;
      at = child;
    }
    heap[at] = last;
    return first;
  }
}
