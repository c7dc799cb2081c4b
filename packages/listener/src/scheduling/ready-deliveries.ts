import type { Delivery } from "../delivery/delivery.ts";
import type { Work } from "../delivery/running-batch.ts";

/** A binary min-heap of the deliveries that are ready to be processed, ordered by offset. */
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
      if (offsetOf(heap[parent]!) <= offsetOf(delivery)) break;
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
      if (right !== undefined && offsetOf(right) < offsetOf(heap[child]!)) child += 1;
      if (offsetOf(last) <= offsetOf(heap[child]!)) break;
      heap[at] = heap[child]!;
      at = child;
    }
    heap[at] = last;
    return first;
  }
}

/** Uses `nextOffset`, which sorts the same and avoids reading the record. */
function offsetOf({ nextOffset }: Work): number {
  return nextOffset;
}
