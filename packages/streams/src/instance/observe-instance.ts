import type { Attributes, BatchObservableCallback } from "@opentelemetry/api";
import type { TopicPartition } from "@naru/client";
import { openTelemetryApi } from "@naru/runtime/node";
import type { StreamsMetrics, TaskHost } from "../task/task-host.ts";
import type { LocalTasks } from "./local-tasks.ts";
import type { Restoration } from "./instance-parts.ts";

interface ObservedInstance {
  readonly host: TaskHost;
  readonly local: LocalTasks | undefined;
  readonly restorations: Iterable<Restoration>;
}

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

/** The global in which every copy of version 1 of the API stores the registered providers. */
const PROVIDERS = Symbol.for("opentelemetry.js.api.1");

/** Distinguishes the metrics of several instances in one process. */
let instanceCount = 0;

/**
 * Reports an instance's metrics to OpenTelemetry, if an SDK is registered. The values are read when
 * the SDK collects them, so processing does no extra work. Returns a function that stops reporting.
 */
export function observeInstance(instance: ObservedInstance): () => void {
  // Loading the API blocks the event loop for about 20 ms.
  // oxlint-disable-next-line no-restricted-globals -- reads only OpenTelemetry's global
  const providers = Reflect.get(globalThis, PROVIDERS) as { metrics?: unknown } | undefined;
  if (providers?.metrics === undefined) return () => {};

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

  const collect: BatchObservableCallback = (result) => {
    for (const [at, [, key]] of counters.entries())
      result.observe(totals[at]!, instance.host.metrics[key] ?? 0, commonAttributes);
    for (const input of instance.local?.running.flatMap((task) => task.lags()) ?? [])
      result.observe(lag, input.lag, attributesOf(input));
    const remainingOffsets = [...instance.restorations].reduce(
      (sum, each) => sum + each.remainingCount,
      0,
    );
    result.observe(remaining, remainingOffsets, commonAttributes);
  };

  const instruments = [...totals, lag, remaining];
  meter.addBatchObservableCallback(collect, instruments);
  return () => meter.removeBatchObservableCallback(collect, instruments);
}
