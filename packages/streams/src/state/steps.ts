/** Long-running work, split into steps so that the caller can yield to the event loop. */
export type Steps<Result = void> = Generator<void, Result>;

/** Steps that may yield a promise, which the caller awaits before the next step. */
export type WaitingSteps = Generator<Promise<void> | void, void>;

/**
 * Runs each sequence until it must wait, and then the next one. The promise of the first must
 * resolve whenever any of them can continue.
 */
export function* interleave(sequences: readonly WaitingSteps[]): WaitingSteps {
  const unfinished = new Set(sequences);
  while (unfinished.size > 0) {
    let firstWait: Promise<void> | undefined;
    for (const steps of unfinished) {
      let step = steps.next();
      for (; step.done !== true && step.value === undefined; step = steps.next()) yield;

      if (step.value === undefined) unfinished.delete(steps);
      else firstWait ??= step.value;
    }
    if (firstWait !== undefined) yield firstWait;
  }
}

/** The number of items that one step sorts or merges. */
const STEP_ITEM_COUNT = 512;

/** An incremental merge sort, because `Array.sort` would block the event loop for a large cache. */
export function* sortIncrementally<Item>(
  items: readonly Item[],
  compare: (a: Item, b: Item) => number,
): Steps<Item[]> {
  if (items.length <= STEP_ITEM_COUNT) return items.toSorted(compare);
  const middle = items.length >> 1;
  const left = yield* sortIncrementally(items.slice(0, middle), compare);
  const right = yield* sortIncrementally(items.slice(middle), compare);
  const merged: Item[] = [];
  let leftIndex = 0;
  let rightIndex = 0;
  while (leftIndex < left.length && rightIndex < right.length) {
    if (merged.length % STEP_ITEM_COUNT === 0) yield;
    const isLeft = compare(left[leftIndex]!, right[rightIndex]!) <= 0;
    merged.push(isLeft ? left[leftIndex++]! : right[rightIndex++]!);
  }
  return merged.concat(left.slice(leftIndex), right.slice(rightIndex));
}
