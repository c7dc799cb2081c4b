import { Histogram } from "@naru/runtime";
import type { Latencies } from "../load/load-agent.ts";
import { indexes } from "../statistics.ts";
import type { Workload } from "./workload.ts";

/** One reporting period of at most about 10 s. Rates are in records per second. */
export interface Period extends Latencies<Histogram> {
  readonly publishRate: number;
  readonly publishErrorRate: number;
  readonly consumeRate: number;
  readonly backlog: number;
}

const quantiles = {
  "50pct": 0.5,
  "75pct": 0.75,
  "95pct": 0.95,
  "99pct": 0.99,
  "999pct": 0.999,
  "9999pct": 0.9999,
  Max: 1,
};
/** Evenly spaced on the charts' logarithmic axis, with 20 points per nine, up to 99.999. */
const percentiles = [...indexes(101).map((step) => 100 - 100 / 10 ** (step / 20)), 100];

/** Returns OpenMessaging Benchmark's result JSON. Delays are in whole µs, and latencies in ms. */
export function workloadResult(
  workload: Workload,
  driver: string,
  periods: readonly Period[],
): Record<string, unknown> {
  const series = <Name extends keyof Period>(name: Name) => periods.map((period) => period[name]);
  const microseconds = (ms: number): number => Math.round(ms * 1_000);
  const milliseconds = (ms: number): number => microseconds(ms) / 1_000;

  return {
    workload: workload.name,
    driver,
    messageSize: workload.messageSize,
    topics: workload.topics,
    partitions: workload.partitionsPerTopic,
    producersPerTopic: workload.producersPerTopic,
    consumersPerTopic: workload.consumerPerSubscription,
    publishRate: series("publishRate"),
    publishErrorRate: series("publishErrorRate"),
    consumeRate: series("consumeRate"),
    backlog: series("backlog"),
    ...latencyFields("publishLatency", series("publish"), milliseconds),
    ...latencyFields("publishDelayLatency", series("delay"), microseconds),
    ...latencyFields("endToEndLatency", series("endToEnd"), milliseconds),
  };
}

function latencyFields(
  name: string,
  histograms: readonly Histogram[],
  inUnit: (ms: number) => number,
): Record<string, unknown> {
  const all = Histogram.merge(histograms);
  const aggregated = `aggregated${name[0]!.toUpperCase()}${name.slice(1)}`;
  const fields: Record<string, unknown> = {};
  const add = (suffix: string, of: (histogram: Histogram) => number): void => {
    fields[name + suffix] = histograms.map((histogram) => inUnit(of(histogram)));
    fields[aggregated + suffix] = inUnit(of(all));
  };

  add("Avg", ({ meanMs }) => meanMs);
  for (const [suffix, fraction] of Object.entries(quantiles))
    add(suffix, (histogram) => histogram.quantile(fraction));
  fields[`${aggregated}Quantiles`] = Object.fromEntries(
    percentiles.map((percent) => [percent.toFixed(5), inUnit(all.quantile(percent / 100))]),
  );

  return fields;
}
