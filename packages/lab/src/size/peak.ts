import { indexes } from "../statistics.ts";
import { countText, durationText, rateText } from "../units.ts";
import { sizeTopic, type SizeTerms } from "./size-topic.ts";

export const MINUTE_MS = 60_000;
/** A single batch can straddle two minutes. It is a backlog, and has no meaningful rate. */
const MINUTES_MIN = 3;
/** A minute belongs to a peak if it has at least this share of the peak's rate. */
const PEAK_SHARE_MIN = 0.9;
const PEAK_FACTOR_MIN = 1.2;
/** Random arrivals make a minute's count vary by about the square root of the mean. */
const DEVIATIONS_MIN = 4;

/** The record counts of consecutive minutes. */
export interface Minutes {
  readonly fromMs: number;
  readonly counts: readonly number[];
}

/** A rate that was sustained for several minutes. */
export interface Peak {
  readonly recordsPerSecond: number;
  readonly fromMs: number;
  /** The whole minutes that were observed near this rate. The peak may have lasted longer. */
  readonly spanMs: number;
}

/** Returns the highest rate that lasted three minutes, if it is clearly above the average rate. */
export function findPeak(periods: readonly Minutes[], averagePerSecond: number): Peak | undefined {
  const [peak] = periods
    .map(highestSustainedRate)
    .sort((a, b) => b.recordsPerSecond - a.recordsPerSecond || b.spanMs - a.spanMs);

  const mean = averagePerSecond * 60;
  const countMin = Math.max(mean * PEAK_FACTOR_MIN, mean + DEVIATIONS_MIN * Math.sqrt(mean));
  return peak !== undefined && peak.recordsPerSecond * 60 > countMin ? peak : undefined;
}

function highestSustainedRate({ fromMs, counts }: Minutes): Peak {
  const sustained = indexes(counts.length - MINUTES_MIN + 1).map((first) =>
    Math.min(...counts.slice(first, first + MINUTES_MIN)),
  );
  const count = Math.max(...sustained);

  const isNear = (minute: number): boolean => (counts[minute] ?? -1) >= count * PEAK_SHARE_MIN;
  let first = sustained.indexOf(count);
  let last = first;
  while (isNear(first - 1)) first -= 1;
  while (isNear(last + 1)) last += 1;

  return {
    recordsPerSecond: Number((count / 60).toPrecision(4)),
    fromMs: fromMs + first * MINUTE_MS,
    spanMs: (last - first + 1) * MINUTE_MS,
  };
}

/** Returns a warning if the peak needs more threads than the average rate in `terms`. */
export function peakLines(terms: SizeTerms, peak: Peak | undefined, nowMs: number): string[] {
  if (peak === undefined) return [];
  const { threads, servers, partitions } = sizeTopic({ ...terms, arriving: peak.recordsPerSecond });
  if (threads <= sizeTopic(terms).threads) return [];

  const rate = rateText({ perSecond: peak.recordsPerSecond, unit: "records" });
  return [
    "",
    `Warning: these counts are for the average rate. A peak of about ${rate} began ` +
      `${durationText(nowMs - peak.fromMs)} ago, and lasted at least ${durationText(peak.spanMs)}.`,
    `The peak needs ${countText(threads, "thread")} on ${countText(servers, "server")}, ` +
      `and ${countText(partitions, "partition")} if each thread is a member.`,
    `To size for the peak, add --rate ${rate}.`,
  ];
}
