// Absolute rules, which need no baseline.
import { inputRateOf, type Figures } from "./figures.ts";
import type { Load } from "./load.ts";
import { utilizationOf } from "./utilization.ts";

const UTILIZATION_MAX = 0.5;
/** A listener has caught up if its lag is at most the input of this time. */
const CAUGHT_UP_MS = 5_000;
const DEFAULT_BUFFERED_BYTES = 16 * 2 ** 20;
/** A record's key and framing, in addition to its value. */
const RECORD_OVERHEAD_BYTES = 30;

type Rule = (load: Load, figures: Figures) => string | undefined;

/** The rules by name. Each returns a message if a run breaks it. */
export const RULES: Readonly<Record<string, Rule>> = {
  delivery(_, { duplicates, reordered }) {
    if (duplicates === 0 && reordered === 0) return undefined;
    return `${duplicates} records were duplicated, and ${reordered} were reordered.`;
  },

  lateWrite(load, { staleKeys }) {
    if (staleKeys === 0 || !outlastsSlowCall(load)) return undefined;
    return `The backoff outlasts the slow call, but ${staleKeys} keys became stale.`;
  },

  catchUp(load, { finalLag }) {
    const limit = Math.ceil((inputRateOf(load) * (CAUGHT_UP_MS + roundMsOf(load))) / 1_000);
    if (!mustCatchUp(load) || finalLag <= limit) return undefined;
    return `The load needs at most half of the slots, but finalLag is ${finalLag}, over ${limit}.`;
  },

  reread(load, { rereadBytes, isolatedKeys }) {
    const limit = rereadLimitOf(load, isolatedKeys);
    if (rereadBytes <= limit) return undefined;
    return `${rereadBytes} bytes were fetched again for isolated keys, over the limit of ${limit}.`;
  },
};

/** Returns a message for each rule that a run breaks. */
export function brokenRules(load: Load, figures: Figures): string[] {
  return Object.values(RULES).flatMap((rule) => rule(load, figures) ?? []);
}

/** Returns whether a load needs at most half of the slots, and leaves time to recover. */
export function mustCatchUp(load: Load): boolean {
  const { topics, options, takeover, scaleOut, outage, slowCall, hotKey } = load;
  const isBlocked = hotKey !== undefined && !options.isolateHotKeys;
  if (isBlocked || load.badFraction || load.flakyFraction) return false;
  if (utilizationOf(load) > UTILIZATION_MAX) return false;

  const backlog = topics.reduce((sum, topic) => sum + (topic.backlog ?? 0), 0);
  const delaysMs = [takeover?.pausedMs, outage?.durationMs, slowCall?.durationMs];
  const behindMs = delaysMs.reduce(
    (sum: number, delayMs = 0) => sum + delayMs,
    (1_000 * backlog) / inputRateOf(load),
  );
  const lastFaultMs = Math.max(
    ...[takeover, scaleOut, outage, slowCall].map((fault) => fault?.atMs ?? 0),
  );

  // A backoff can double a delay. With half of the slots free, catching up takes as long again.
  return lastFaultMs + 4 * behindMs <= load.inputMs;
}

/** Returns whether the retry is due after the slow call's write. A new owner would not wait. */
function outlastsSlowCall({ slowCall, takeover, scaleOut, options }: Load): boolean {
  if (slowCall === undefined || takeover || scaleOut || options.ordering === "none") return false;

  const { handlerTimeoutMs = 0, retry } = options;
  return handlerTimeoutMs + (retry?.backoff?.delay ?? 0) > slowCall.durationMs;
}

/** Returns how long a record can wait for its batch, even without a backlog. */
function roundMsOf({ topics, handler, options: { batch, concurrency } }: Load): number {
  if (typeof batch === "object") return batch.maxWaitMs;

  const partitionCount = topics.reduce((sum, topic) => sum + topic.partitionCount, 0);
  return batch ? (2 * partitionCount * handler.callMs) / concurrency : 0;
}

/** A key that makes no progress may fill the buffer. Other keys may read their partition once. */
function rereadLimitOf(load: Load, isolatedKeys: number): number {
  const { topics, hotKey, inputMs, valueBytes, options } = load;
  const recordCount = topics.reduce(
    (sum, { backlog = 0, recordsPerSecond }) =>
      sum + backlog + (recordsPerSecond * inputMs) / 1_000,
    hotKey?.backlog ?? 0,
  );
  const inputBytes = Math.ceil(recordCount * (valueBytes + RECORD_OVERHEAD_BYTES));

  const advancingKeys = Math.max(0, isolatedKeys - (hotKey?.isFailing ? 1 : 0));
  const bufferBytes = options.maxBufferedBytes ?? DEFAULT_BUFFERED_BYTES;
  // Each new owner of the partition fills its own buffer.
  const ownerCount = 1 + (load.takeover ? 2 : 0) + (load.scaleOut ? 1 : 0);
  return ownerCount * bufferBytes + advancingKeys * inputBytes;
}
