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

type StoredWindow = Row & { readonly start: number };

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
  return ({ initialize, add }, untypedStore, context) => {
    const { drop } = context;
    const store = untypedStore as SegmentedStore;
    const streamTime = observedStreamTime(context, store);
    const isClosed = (start: number): boolean => start + differenceMs + graceMs < streamTime.value;

    return (record) => {
      const { key, value, timestamp } = record;
      if (key === null || value === null) return drop(record, NULL_KEY_OR_VALUE);

      streamTime.observe(timestamp);
      if (isClosed(timestamp)) return drop(record, WINDOW_CLOSED);
      const nearbyWindows = store
        .fetch(key, timestamp - 2 * differenceMs, timestamp + 1)
        .map((row) => ({ ...row, start: store.timeOf(row.key) }));
      const updates =
        timestamp < differenceMs
          ? earlyUpdates(nearbyWindows, timestamp)
          : laterUpdates(nearbyWindows, timestamp, timestamp - differenceMs);

      for (const { start, base, isCopy } of updates) {
        const windowed = { key, window: { start, end: start + differenceMs } };
        if (!isCopy && isClosed(start)) {
          drop(record, WINDOW_CLOSED);
          continue;
        }

        const baseAggregate = (): unknown =>
          base === undefined ? initialize() : store.values.decode(base.value);
        const change = isCopy
          ? { newValue: baseAggregate(), oldValue: null }
          : {
              newValue: add(key, value, baseAggregate()),
              oldValue: store.needsOldValues ? baseAggregate() : null,
            };
        store.update(windowed, change, record, Math.max(timestamp, newestTimeOf(base)));
      }
    };
  };
}

function laterUpdates(
  nearbyWindows: readonly StoredWindow[],
  timestamp: number,
  leftStart: number,
): Update[] {
  const containing = nearbyWindows
    .filter(({ start }) => start >= leftStart && start <= timestamp)
    .reverse();
  const updates: Update[] = containing.map((base) => ({ start: base.start, base }));
  const left = containing.find(({ start }) => start === leftStart);
  // An earlier record with the same timestamp has already created all windows.
  if (newestTimeOf(left) >= timestamp) return updates;

  const before = nearbyWindows.findLast(({ start }) => start < leftStart);
  const previous = before ?? left;
  if (newestTimeOf(previous) + 1 >= leftStart)
    updates.push(...previousRightWindow(previous, nearbyWindows));
  if (left === undefined)
    updates.push({
      start: leftStart,
      base: newestTimeOf(before) >= leftStart ? before : undefined,
    });

  return [...updates, ...rightWindow(containing[0], nearbyWindows, timestamp)];
}

function earlyUpdates(nearbyWindows: readonly StoredWindow[], timestamp: number): Update[] {
  const first = nearbyWindows.find(({ start }) => start === 0);
  const containing = nearbyWindows.filter(({ start }) => start > 0 && start <= timestamp);
  return [
    ...containing.map((base) => ({ start: base.start, base })),
    ...rightWindow(containing.at(-1) ?? first, nearbyWindows, timestamp),
    ...(newestTimeOf(first) < timestamp ? previousRightWindow(first, nearbyWindows) : []),
    { start: 0, base: first },
  ];
}

/** Creates the right window of the newest record in `previous`, unless it exists. */
function previousRightWindow(
  previous: Row | undefined,
  nearbyWindows: readonly StoredWindow[],
): Update[] {
  const start = newestTimeOf(previous) + 1;
  return previous === undefined || nearbyWindows.some((each) => each.start === start)
    ? []
    : [{ start }];
}

/** Creates the record's right window, if it is missing and `base` contains later records. */
function rightWindow(
  base: Row | undefined,
  nearbyWindows: readonly StoredWindow[],
  timestamp: number,
): Update[] {
  const start = timestamp + 1;
  return newestTimeOf(base) >= start && nearbyWindows.at(-1)?.start !== start
    ? [{ start, base, isCopy: true }]
    : [];
}

function newestTimeOf(row: Row | undefined): number {
  return row?.timestamp ?? -1;
}
