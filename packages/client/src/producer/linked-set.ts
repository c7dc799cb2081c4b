/** The links of an item, which can be in one `LinkedSet` only. Both are undefined outside it. */
export interface Linked<Item> {
  previous: Item | undefined;
  next: Item | undefined;
}

/**
 * An ordered set that stores its links in the items. A `Set` that is constantly filled and emptied
 * leaves old hash tables behind, which keep removed items alive until a full garbage collection.
 */
export class LinkedSet<Item extends Linked<Item>> {
  #first: Item | undefined;
  #last: Item | undefined;

  get isEmpty(): boolean {
    return this.#first === undefined;
  }

  /** Adds an item at the end, unless it is already in the set. */
  add(item: Item): void {
    if (this.#has(item)) return;
    item.previous = this.#last;
    if (this.#last === undefined) this.#first = item;
    else this.#last.next = item;
    this.#last = item;
  }

  /** Removes an item. Returns false if it is not in the set. */
  delete(item: Item): boolean {
    if (!this.#has(item)) return false;
    const { previous, next } = item;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    item.previous = undefined;
    item.next = undefined;
    return true;
  }

  /** Returns a copy, so that the set may change while the caller iterates. */
  toArray(): Item[] {
    const items: Item[] = [];
    for (let item = this.#first; item !== undefined; item = item.next) items.push(item);
    return items;
  }

  #has(item: Item): boolean {
    return item.previous !== undefined || item === this.#first;
  }
}
