/**
 * Sliding windows (KIP-450): one window for each distinct set of records within `differenceMs`. A
 * record at t has a left window [t - difference, t] and, once a later record falls into it, a right
 * window that starts at t + 1. Records before `differenceMs` share the left window from 0.
 *
 * A new window starts from the aggregate of its neighbour. A row's timestamp is that of its newest
 * record, which locates the previous record. Updates are emitted in the same order as in Java.
 */
import type { SegmentedStore } from "../state/segmented-store.ts";
import type { Row } from "../state/storage.ts";
import { NULL_KEY_OR_VALUE, WINDOW_CLOSED, type Aggregate } from "./aggregates.ts";
import { observedStreamTime } from "./node-context.ts";

type Stored = Row & { readonly start: number };

/**
 * Adds the record to the window at `start`, initialized from `base`. `isCopy` only copies `base`.
 */
interface Update {
  readonly start: number;
  readonly base?: Row | undefined;
  readonly isCopy?: true;
}

export function aggregateSlidingWindows(windows: {
  differenceMs: number;
  graceMs: number;
}): Aggregate {
  const { differenceMs, graceMs } = windows;
  return ({ initialize, add }, plain, { task, drop }) => {
    const store = plain as SegmentedStore;
    const time = observedStreamTime(task, store);
    const isClosed = (start: number): boolean => start + differenceMs + graceMs < time.value;
    return (record) => {
      const { key, value, timestamp } = record;
      if (key === null || value === null) return drop(record, NULL_KEY_OR_VALUE);
      time.value = Math.max(time.value, timestamp);
      if (isClosed(timestamp)) return drop(record, WINDOW_CLOSED);
      const near = store
        .fetch(key, timestamp - 2 * differenceMs, timestamp + 1)
        .map((row) => ({ ...row, start: store.timeOf(row.key) }));
      const updates =
        timestamp < differenceMs
          ? earlyUpdates(near, timestamp)
          : laterUpdates(near, timestamp, timestamp - differenceMs);
      for (const { start, base, isCopy } of updates) {
        const windowed = { key, window: { start, end: start + differenceMs } };
        if (!isCopy && isClosed(start)) {
          drop(record, WINDOW_CLOSED);
          continue;
        }
        const old = (): unknown =>
          base === undefined ? initialize() : store.values.decode(base.value);
        const change = isCopy
          ? { newValue: old(), oldValue: null }
          : { newValue: add(key, value, old()), oldValue: store.needsOldValues ? old() : null };
        store.update(windowed, change, record, Math.max(timestamp, newestOf(base)));
      }
    };
  };
}

function laterUpdates(near: readonly Stored[], timestamp: number, leftStart: number): Update[] {
  const holding = near.filter(({ start }) => start >= leftStart && start <= timestamp).reverse();
  const updates: Update[] = holding.map((base) => ({ start: base.start, base }));
  const left = holding.find(({ start }) => start === leftStart);
  // An earlier record with the same timestamp has already created all windows.
  if (newestOf(left) >= timestamp) return updates;
  const before = near.findLast(({ start }) => start < leftStart);
  const previous = before ?? left;
  if (newestOf(previous) + 1 >= leftStart) updates.push(...previousRightWindow(previous, near));
  if (left === undefined)
    updates.push({ start: leftStart, base: newestOf(before) >= leftStart ? before : undefined });
  return [...updates, ...rightWindow(holding[0], near, timestamp)];
}

function earlyUpdates(near: readonly Stored[], timestamp: number): Update[] {
  const first = near.find(({ start }) => start === 0);
  const holding = near.filter(({ start }) => start > 0 && start <= timestamp);
  return [
    ...holding.map((base) => ({ start: base.start, base })),
    ...rightWindow(holding.at(-1) ?? first, near, timestamp),
    ...(newestOf(first) < timestamp ? previousRightWindow(first, near) : []),
    { start: 0, base: first },
  ];
}

/** Creates the right window of the newest record in `previous`, unless it exists. */
function previousRightWindow(previous: Row | undefined, near: readonly Stored[]): Update[] {
  const start = newestOf(previous) + 1;
  return previous === undefined || near.some((each) => each.start === start) ? [] : [{ start }];
}

/** Creates the record's right window, if it is missing and `base` contains later records. */
function rightWindow(base: Row | undefined, near: readonly Stored[], timestamp: number): Update[] {
  const start = timestamp + 1;
  return newestOf(base) >= start && near.at(-1)?.start !== start
    ? [{ start, base, isCopy: true }]
    : [];
}

function newestOf(row: Row | undefined): number {
  return row?.timestamp ?? -1;
}
