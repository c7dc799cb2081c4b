import type { AnySerde } from "../bytes/codec.ts";
import { windowedSerdes } from "../bytes/windowed-serdes.ts";
import {
  aggregateSessions,
  aggregateStream,
  aggregateTimeWindows,
  type Aggregate,
} from "../processors/aggregates.ts";
import { aggregateSlidingWindows } from "../processors/sliding-windows.ts";
import type { StoreShape } from "../state/store-spec.ts";
import { checkedInteger } from "./flow.ts";
import type { Windows } from "./options.ts";

/** The parts of an aggregation that depend on the window type. */
export interface Windowing {
  readonly aggregate: Aggregate;
  readonly shape: StoreShape;
  /** How long after its end a window can still be updated. */
  readonly closeAfterMs?: number;
  readonly isSliding?: true;
  keySerde(inner: AnySerde): AnySerde;
}

export const NO_WINDOWS: Windowing = {
  aggregate: aggregateStream,
  shape: { kind: "keyValue" },
  keySerde: (inner) => inner,
};

export function windowingOf(windows: Windows): Windowing {
  const graceMs = checkedInteger("graceMs", windows.graceMs, 0);
  if ("inactivityGapMs" in windows) {
    const closeAfterMs = checkedInteger("inactivityGapMs", windows.inactivityGapMs, 0) + graceMs;
    const shape = { kind: "session", retentionMs: closeAfterMs } as const;
    return {
      aggregate: aggregateSessions(windows),
      shape,
      closeAfterMs,
      keySerde: (inner) => windowedSerdes.session(inner),
    };
  }

  const timeWindowing = (aggregate: Aggregate, sizeMs: number, retentionMs: number): Windowing => ({
    aggregate,
    shape: { kind: "window", sizeMs, retentionMs, retainDuplicates: false },
    closeAfterMs: graceMs,
    keySerde: (inner) => windowedSerdes.time(inner, sizeMs),
  });
  if ("differenceMs" in windows) {
    const sizeMs = checkedInteger("differenceMs", windows.differenceMs, 1);
    return {
      ...timeWindowing(aggregateSlidingWindows(windows), sizeMs, 2 * sizeMs + graceMs),
      isSliding: true,
    };
  }

  const sizeMs = checkedInteger(
    "sizeMs",
    windows.sizeMs,
    checkedInteger("advanceMs", windows.advanceMs ?? 1, 1),
  );

  return timeWindowing(
    aggregateTimeWindows({ sizeMs, advanceMs: windows.advanceMs ?? sizeMs, graceMs }),
    sizeMs,
    sizeMs + graceMs,
  );
}
