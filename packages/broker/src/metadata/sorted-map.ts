/**
 * A persistent (immutable) sorted map. `set` and `delete` return a new map that shares all nodes
 * with the old one except the path to the changed key. Listeners can therefore retain old versions,
 * and a change to a map of 10,000 entries allocates about 14 small objects instead of a full copy.
 *
 * It is an AVL tree ordered by `<`, with these invariants at each node:
 *   every key on the left < key < every key on the right
 *   the heights of the two subtrees differ by at most one
 *
 * Iteration is in key order, so snapshots, responses and log lines built from a map are
 * deterministic. `from` supports paginated requests.
 */
export class SortedMap<Key extends string | number, Value> implements ReadonlyMap<Key, Value> {
  readonly #root: Node<Key, Value> | undefined;
  readonly size: number;

  private constructor(root: Node<Key, Value> | undefined, size: number) {
    this.#root = root;
    this.size = size;
  }

  /** Returns an empty map. */
  static empty<Key extends string | number, Value>(): SortedMap<Key, Value> {
    return new SortedMap<Key, Value>(undefined, 0);
  }

  get(key: Key): Value | undefined {
    return find(this.#root, key)?.value;
  }

  has(key: Key): boolean {
    return find(this.#root, key) !== undefined;
  }

  /** Returns a new map with the entry added or replaced. */
  set(key: Key, value: Value): SortedMap<Key, Value> {
    const size = this.has(key) ? this.size : this.size + 1;
    return new SortedMap(insert(this.#root, key, value), size);
  }

  /** Returns a new map without the key, or this map if the key is absent. */
  delete(key: Key): SortedMap<Key, Value> {
    if (!this.has(key)) return this;
    return new SortedMap(remove(this.#root, key), this.size - 1);
  }

  /** Yields the entries whose key is greater than or equal to `start`. */
  *from(start: Key): IterableIterator<[Key, Value]> {
    yield* walkFrom(this.#root, start);
  }

  *entries(): Iteration<[Key, Value]> {
    yield* walk(this.#root);
  }

  *keys(): Iteration<Key> {
    for (const [key] of walk(this.#root)) yield key;
  }

  *values(): Iteration<Value> {
    for (const [, value] of walk(this.#root)) yield value;
  }

  [Symbol.iterator](): Iteration<[Key, Value]> {
    return this.entries();
  }

  forEach(visit: (value: Value, key: Key, map: ReadonlyMap<Key, Value>) => void): void {
    for (const [key, value] of this) visit(value, key, this);
  }
}

interface Node<Key, Value> {
  readonly key: Key;
  readonly value: Value;
  readonly left: Node<Key, Value> | undefined;
  readonly right: Node<Key, Value> | undefined;
  readonly height: number;
}

type Tree<Key, Value> = Node<Key, Value> | undefined;

function heightOf(tree: Tree<unknown, unknown>): number {
  return tree === undefined ? 0 : tree.height;
}

function node<Key, Value>(
  entry: { readonly key: Key; readonly value: Value },
  left: Tree<Key, Value>,
  right: Tree<Key, Value>,
): Node<Key, Value> {
  const height = 1 + Math.max(heightOf(left), heightOf(right));
  return { key: entry.key, value: entry.value, left, right, height };
}

function find<Key extends string | number, Value>(
  tree: Tree<Key, Value>,
  key: Key,
): Tree<Key, Value> {
  let current = tree;
  while (current !== undefined && current.key !== key)
    current = key < current.key ? current.left : current.right;
  return current;
}

function insert<Key extends string | number, Value>(
  tree: Tree<Key, Value>,
  key: Key,
  value: Value,
): Node<Key, Value> {
  if (tree === undefined) return node({ key, value }, undefined, undefined);
  if (key === tree.key) return node({ key, value }, tree.left, tree.right);
  return key < tree.key
    ? balance(tree, insert(tree.left, key, value), tree.right)
    : balance(tree, tree.left, insert(tree.right, key, value));
}

function remove<Key extends string | number, Value>(
  tree: Tree<Key, Value>,
  key: Key,
): Tree<Key, Value> {
  if (tree === undefined) return undefined;
  if (key < tree.key) return balance(tree, remove(tree.left, key), tree.right);
  if (key > tree.key) return balance(tree, tree.left, remove(tree.right, key));
  if (tree.left === undefined) return tree.right;
  if (tree.right === undefined) return tree.left;
  // Replace the removed node with its in-order successor.
  let next = tree.right;
  while (next.left !== undefined) next = next.left;
  return balance(next, tree.left, remove(tree.right, next.key));
}

/** Builds a node from subtrees whose heights may differ by two, and rebalances it by rotation. */
function balance<Key, Value>(
  entry: { readonly key: Key; readonly value: Value },
  left: Tree<Key, Value>,
  right: Tree<Key, Value>,
): Node<Key, Value> {
  const balanceFactor = heightOf(left) - heightOf(right);
  if (balanceFactor > 1 && left !== undefined) {
    const inner = left.right;
    if (inner === undefined || heightOf(left.left) >= inner.height) {
      return node(left, left.left, node(entry, inner, right));
    }
    return node(inner, node(left, left.left, inner.left), node(entry, inner.right, right));
  }

  if (balanceFactor < -1 && right !== undefined) {
    const inner = right.left;
    if (inner === undefined || heightOf(right.right) >= inner.height) {
      return node(right, node(entry, left, inner), right.right);
    }
    return node(inner, node(entry, left, inner.left), node(right, inner.right, right.right));
  }

  return node(entry, left, right);
}

function* walk<Key, Value>(tree: Tree<Key, Value>): Iteration<[Key, Value]> {
  const stack: Node<Key, Value>[] = [];
  let current = tree;
  while (current !== undefined || stack.length > 0) {
    for (; current !== undefined; current = current.left) stack.push(current);
    const next = stack.pop();
    if (next === undefined) return;
    yield [next.key, next.value];
    current = next.right;
  }
}

function* walkFrom<Key extends string | number, Value>(
  tree: Tree<Key, Value>,
  start: Key,
): IterableIterator<[Key, Value]> {
  if (tree === undefined) return;
  if (tree.key < start) {
    yield* walkFrom(tree.right, start);
    return;
  }
  yield* walkFrom(tree.left, start);
  yield [tree.key, tree.value];
  yield* walk(tree.right);
}

/** Equivalent to `MapIterator`, a name that TypeScript 5.4 lacks. */
export type Iteration<Item> = ReturnType<ReadonlyMap<unknown, Item>["values"]>;
