import type { Attributes, BatchObservableCallback } from "@opentelemetry/api";
import type { TopicPartition } from "@naru/client";
import { hasOpenTelemetryProvider, openTelemetryApi } from "@naru/runtime/node";
import type { StreamsMetrics, TaskHost } from "../task/task-host.ts";
import { partitionName } from "./group-tasks.ts";
import type { LocalTasks } from "./local-tasks.ts";
import type { Restoration } from "./instance-parts.ts";
import type { RunningTask } from "./running-task.ts";

interface ObservedInstance {
  readonly host: TaskHost;
  readonly local: LocalTasks | undefined;
  readonly restorations: Iterable<Restoration>;
}

type HorizonDelays = Map<string, TopicPartition & { seconds: number }>;

const counters = [
  [
    "naru.streams.processed.records",
    "process-total",
    "Records read from source and repartition topics.",
  ],
  [
    "naru.streams.dropped.records",
    "dropped-records-total",
    "Late, invalid or failed records that were dropped.",
  ],
  ["naru.streams.restored.records", "restore-total", "Records read to restore state stores."],
  [
    "naru.streams.key.mismatches",
    "key-mismatch-total",
    "Sampled records that caused a warning about lookups that miss keys.",
  ],
] as const satisfies readonly (readonly [string, keyof StreamsMetrics, string])[];

/** Distinguishes the metrics of several instances in one process. */
let instanceCount = 0;

/**
 * Reports an instance's metrics to OpenTelemetry, if an SDK is registered. The values are read when
 * the SDK collects them, so processing does no extra work. Returns a function that stops reporting.
 */
export function observeInstance(instance: ObservedInstance): () => void {
  if (!hasOpenTelemetryProvider()) return () => {};

  const api = openTelemetryApi(import.meta.url) as typeof import("@opentelemetry/api") | undefined;
  if (api === undefined) return () => {};

  const meter = api.metrics.getMeter("@naru/streams");
  const unit = "{record}";
  const totals = counters.map(([name, , description]) =>
    meter.createObservableCounter(name, { unit, description }),
  );
  const lag = meter.createObservableGauge("naru.streams.lag", {
    unit,
    description: "Unprocessed records of a running task's input partition.",
  });
  const remaining = meter.createObservableGauge("naru.streams.restore.remaining", {
    unit,
    description: "Offsets left to read in the state stores that are being restored.",
  });
  const delay = meter.createObservableGauge("naru.streams.horizon.delay", {
    unit: "s",
    description: "How far a partition holds back the stream time of this instance's tasks.",
  });

  instanceCount += 1;
  const commonAttributes = {
    "messaging.system": "kafka",
    "messaging.consumer.group.name": instance.host.settings.applicationId,
    "naru.streams.instance": instanceCount,
  };
  const attributesOf = ({ topic, partition }: TopicPartition): Attributes => ({
    ...commonAttributes,
    "messaging.destination.name": topic,
    "messaging.destination.partition.id": String(partition),
  });

  const delays: HorizonDelays = new Map();
  const collect: BatchObservableCallback = (result) => {
    for (const [at, [, key]] of counters.entries())
      result.observe(totals[at]!, instance.host.metrics[key] ?? 0, commonAttributes);
    for (const input of instance.local?.running.flatMap((task) => task.lags()) ?? [])
      result.observe(lag, input.lag, attributesOf(input));
    updateHorizonDelays(delays, instance.local?.running ?? []);
    for (const each of delays.values()) result.observe(delay, each.seconds, attributesOf(each));
    const remainingOffsets = [...instance.restorations].reduce(
      (sum, each) => sum + each.remainingCount,
      0,
    );
    result.observe(remaining, remainingOffsets, commonAttributes);
  };

  const instruments = [...totals, lag, remaining, delay];
  meter.addBatchObservableCallback(collect, instruments);
  return () => meter.removeBatchObservableCallback(collect, instruments);
}

/** Keeps earlier partitions at 0, because an SDK repeats the last value of a missing series. */
function updateHorizonDelays(delays: HorizonDelays, tasks: readonly RunningTask[]): void {
  for (const each of delays.values()) each.seconds = 0;

  for (const { horizons } of tasks) {
    const { delayMs } = horizons;
    if (delayMs === undefined) continue;

    const cause = horizons.limitingPartition;
    const entry = delays.getOrInsert(partitionName(cause), { ...cause, seconds: 0 });
    entry.seconds = Math.max(entry.seconds, delayMs / 1_000);
  }
}
