/** A binary min-heap. Equal items are popped in the same order as from Java's `PriorityQueue`. */
export class Heap<Item extends { readonly time: number }> {
  readonly #items: Item[] = [];

  peek(): Item | undefined {
    return this.#items[0];
  }

  push(item: Item): void {
    const items = this.#items;
    let at = items.length;
    for (; at > 0 && items[(at - 1) >> 1]!.time > item.time; at = (at - 1) >> 1)
      items[at] = items[(at - 1) >> 1]!;
    items[at] = item;
  }

  remove(item: Item): void {
    if (item === this.#items[0]) return void this.pop();
    for (const each of this.#items.splice(0)) if (each !== item) this.push(each);
  }

  pop(): Item | undefined {
    const items = this.#items;
    const first = items[0];
    const last = items.pop();
    if (last === undefined || items.length === 0) return first;
    let at = 0;
    for (let child = 1; child < items.length; child = 2 * at + 1) {
      if (child + 1 < items.length && items[child + 1]!.time < items[child]!.time) child += 1;
      if (last.time <= items[child]!.time) break;
      items[at] = items[child]!;
      at = child;
    }
    items[at] = last;
    return first;
  }
}
