import type { LagFigures } from "../findings.ts";
import { DAY_MS } from "../time-units.ts";
import type { PartitionState } from "../state/topic-state.ts";

/** Rates that differ by less than this share are equal: looks and commits jitter. */
const RATE_NOISE = 0.01;
/** Ten minutes of rates say nothing of a time further away. */
const HORIZON_MS = 365 * DAY_MS;

type Rates = NonNullable<LagFigures["recordsPerSecond"]>;

interface Backlog {
  readonly unread: number;
  readonly waitingMs: number;
  readonly rates: Rates;
}

/** When nothing is unread any more; null unless more is committed than arrives. */
export function caughtUpInMs(unread: number, rates: Rates | null): number | null {
  if (unread === 0) return 0;
  if (rates === null || rates.out <= rates.in * (1 + RATE_NOISE)) return null;
  return inSight((unread * 1_000) / (rates.out - rates.in));
}

/**
 * When retention may first delete an unread record. Kafka deletes whole segments, so often later.
 */
export function firstLossInMs(backlog: Backlog, log: PartitionState): number | null {
  const { deletes, retentionMs, retentionBytes } = log.topic.limits;
  if (!deletes) return null;
  const keptRecords =
    log.bytesPerRecord === undefined ? Infinity : retentionBytes / log.bytesPerRecord;
  return inSight(Math.min(tooOldInMs(backlog, retentionMs), tooManyInMs(backlog, keptRecords)));
}

/**
 * The waiting time goes from what it is now to `backlogMs`, which the newest record will have
 * waited when its turn comes. From there on it grows by 1 - out / in each millisecond.
 */
function tooOldInMs({ unread, waitingMs, rates }: Backlog, retentionMs: number): number {
  if (waitingMs >= retentionMs) return 0;
  const backlogMs = (unread * 1_000) / rates.out;
  if (backlogMs >= retentionMs) return (retentionMs - waitingMs) / (1 - waitingMs / backlogMs);
  return isGrowing(rates)
    ? backlogMs + (retentionMs - backlogMs) / (1 - rates.out / rates.in)
    : Infinity;
}

function tooManyInMs({ unread, rates }: Backlog, keptRecords: number): number {
  if (unread > keptRecords) return 0;
  return isGrowing(rates) ? ((keptRecords - unread) * 1_000) / (rates.in - rates.out) : Infinity;
}

function isGrowing(rates: Rates): boolean {
  return rates.in > rates.out * (1 + RATE_NOISE);
}

function inSight(ms: number): number | null {
  return ms <= HORIZON_MS ? Math.round(ms) : null;
}
