import { sum } from "../statistics.ts";
import { rateText } from "../units.ts";
import { sizeTopic, type SizeTerms } from "./size-topic.ts";

const SKEW_FACTOR_MIN = 1.5;
/** Random keys make a partition's count vary by about the square root of the mean. */
const DEVIATIONS_MIN = 4;

/** The partition that received the most records. */
export interface BusiestPartition {
  readonly partition: number;
  /** Its fraction of the topic's records. */
  readonly share: number;
  /** Whether it received clearly more than the mean. */
  readonly isSkewed: boolean;
}

/** Finds the busiest partition, given the number of records that each one received. */
export function busiestPartition(
  traffic: readonly { readonly partition: number; readonly count: number }[],
): BusiestPartition {
  const { partition, count } = traffic.reduce((a, b) => (a.count >= b.count ? a : b));
  const total = sum(traffic.map((each) => each.count));
  const mean = total / traffic.length;
  const isSkewed =
    count >= Math.max(mean * SKEW_FACTOR_MIN, mean + DEVIATIONS_MIN * Math.sqrt(mean));
  return { partition, share: count / total, isSkewed };
}

/** Returns a warning if a skewed partition receives more than one thread can process. */
export function busiestPartitionLines(
  terms: SizeTerms,
  busiest: BusiestPartition | undefined,
): string[] {
  if (busiest?.isSkewed !== true) return [];
  const { unit, perServer, threadsPerServer } = terms;
  const load = sizeTopic(terms).target * busiest.share;
  const perThread = perServer / threadsPerServer;
  if (load <= perThread) return [];

  const rate = (perSecond: number): string => rateText({ perSecond, unit });
  return [
    "",
    "Warning: these counts assume an even load, but the topic is skewed.",
    `The busiest partition (${busiest.partition}) receives ${Math.round(busiest.share * 100)}% of the records, ` +
      `or ${rate(load)} with headroom. One thread processes ${rate(perThread)}.`,
    "If one key causes the skew, no number of partitions or servers is enough. Use a finer key, or a faster handler.",
  ];
}
