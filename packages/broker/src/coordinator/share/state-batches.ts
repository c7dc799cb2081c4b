import type { StateBatch } from "./share-state-persister.ts";

/**
 * Returns the stored batches with the updates applied: sorted, disjoint, joined where possible, and
 * without offsets below `startOffset`. The result does not depend on the order of the updates.
 */
export function mergeStateBatches(
  stored: readonly StateBatch[],
  updates: readonly StateBatch[],
  startOffset: number,
): StateBatch[] {
  const batches = [...stored];
  for (const update of updates) {
    // Search from the end, where most updates are.
    const from = batches.findLastIndex(({ lastOffset }) => lastOffset < update.firstOffset) + 1;
    const to = batches.findLastIndex(({ firstOffset }) => firstOffset <= update.lastOffset) + 1;
    batches.splice(from, to - from, ...overlay(batches.slice(from, to), update));
  }

  const merged: StateBatch[] = [];
  for (const batch of batches) {
    if (batch.lastOffset < startOffset) continue;
    const last = merged.at(-1);
    if (last?.lastOffset === batch.firstOffset - 1 && compare(last, batch) === 0) {
      merged[merged.length - 1] = withRange(last, last.firstOffset, batch.lastOffset);
    } else {
      const needsTrim = batch.firstOffset < startOffset;
      merged.push(needsTrim ? withRange(batch, startOffset, batch.lastOffset) : batch);
    }
  }

  return merged;
}

/** Returns the batches that replace `overlapped`, each of which shares an offset with `update`. */
function overlay(overlapped: readonly StateBatch[], update: StateBatch): StateBatch[] {
  const pieces: StateBatch[] = [];
  const add = (batch: StateBatch, first: number, last: number): void => {
    if (first <= last) pieces.push(withRange(batch, first, last));
  };
  let next = update.firstOffset;
  for (const batch of overlapped) {
    const first = Math.max(batch.firstOffset, update.firstOffset);
    const last = Math.min(batch.lastOffset, update.lastOffset);
    add(batch, batch.firstOffset, first - 1);
    add(update, next, first - 1);
    add(compare(update, batch) > 0 ? update : batch, first, last);
    add(batch, last + 1, batch.lastOffset);
    next = last + 1;
  }
  add(update, next, update.lastOffset);
  return pieces;
}

/** Kafka's precedence: the higher delivery count wins, then the higher state. */
function compare(a: StateBatch, b: StateBatch): number {
  return a.deliveryCount - b.deliveryCount || a.deliveryState - b.deliveryState;
}

function withRange(batch: StateBatch, firstOffset: number, lastOffset: number): StateBatch {
  const { deliveryState, deliveryCount } = batch;
  return { firstOffset, lastOffset, deliveryState, deliveryCount };
}
