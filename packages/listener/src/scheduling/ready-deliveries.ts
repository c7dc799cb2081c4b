import type { Delivery } from "../delivery/delivery.ts";

/** A binary min-heap of the deliveries that are ready to be processed, ordered by offset. */
export class ReadyDeliveries {
  readonly #heap: Delivery[] = [];

  get size(): number {
    return this.#heap.length;
  }

  peek(): Delivery | undefined {
    return this.#heap[0];
  }

  /** Returns the deliveries in any order. */
  values(): readonly Delivery[] {
    return this.#heap;
  }

  push(delivery: Delivery): void {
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

  shift(): Delivery | undefined {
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
function offsetOf({ nextOffset }: Delivery): number {
  return nextOffset;
}
