import type { LagFigures } from "../findings.ts";
import { DAY_MS, HOUR_MS } from "../time-units.ts";
import type { PartitionState } from "../state/topic-state.ts";

/**
 * Rates that differ by less than this fraction count as equal, because polls and commits jitter.
 */
const RATE_NOISE = 0.01;
/** The forecast horizon. Rates measured over ten minutes are meaningless beyond it. */
const HORIZON_MS = 365 * DAY_MS;
/** Well above the default interval of retention checks. */
const DELETION_DELAY_MS = HOUR_MS;

export type Rates = NonNullable<LagFigures["recordsPerSecond"]>;

interface Backlog {
  readonly unread: number;
  readonly waitingMs: number;
  /** Whether the monitor saw the record arrive. Otherwise `waitingMs` may be from an event time. */
  readonly isArrivalKnown: boolean;
  readonly rates: Rates;
}

/** Returns the time until the lag reaches zero, or null if the lag is not shrinking. */
export function caughtUpInMs(unread: number, rates: Rates | null): number | null {
  if (unread === 0) return 0;
  if (rates === null || rates.out <= rates.in * (1 + RATE_NOISE)) return null;
  return withinHorizon((unread * 1_000) / (rates.out - rates.in));
}

/**
 * Returns the time until retention can first delete an unconsumed record. Kafka deletes whole
 * segments, so the actual loss is often later.
 */
export function firstLossInMs(backlog: Backlog, log: PartitionState): number | null {
  const { deletes, retentionMs, retentionBytes, segmentMs } = log.topic.limits;
  if (!deletes) return null;
  const retainedRecords =
    log.bytesPerRecord === undefined ? Infinity : retentionBytes / log.bytesPerRecord;
  // If its timestamp decided, such a record would be gone. Naru keeps a backfill from the time of
  // its write, which is unknown here.
  const isBackfill =
    !backlog.isArrivalKnown && backlog.waitingMs > retentionMs + segmentMs + DELETION_DELAY_MS;

  return withinHorizon(
    Math.min(
      isBackfill ? Infinity : msUntilTimeRetention(backlog, retentionMs),
      msUntilSizeRetention(backlog, retainedRecords),
    ),
  );
}

/**
 * Returns the time until the waiting time reaches `retentionMs`. The waiting time first moves to
 * `backlogMs`, which is how long the newest record will wait. It then grows by 1 - out / in per
 * millisecond.
 */
function msUntilTimeRetention({ unread, waitingMs, rates }: Backlog, retentionMs: number): number {
  if (waitingMs >= retentionMs) return 0;
  const backlogMs = (unread * 1_000) / rates.out;
  if (backlogMs >= retentionMs) return (retentionMs - waitingMs) / (1 - waitingMs / backlogMs);
  return isGrowing(rates)
    ? backlogMs + (retentionMs - backlogMs) / (1 - rates.out / rates.in)
    : Infinity;
}

function msUntilSizeRetention({ unread, rates }: Backlog, retainedRecords: number): number {
  if (unread > retainedRecords) return 0;
  return isGrowing(rates)
    ? ((retainedRecords - unread) * 1_000) / (rates.in - rates.out)
    : Infinity;
}

function isGrowing(rates: Rates): boolean {
  return rates.in > rates.out * (1 + RATE_NOISE);
}

function withinHorizon(ms: number): number | null {
  return ms <= HORIZON_MS ? Math.round(ms) : null;
}
