import type { BatchObservableCallback } from "@opentelemetry/api";
import type { ListenerLoad } from "../listener-state.ts";
import type { ListenerSettings } from "../settings/listener-settings.ts";
import { openTelemetry } from "./open-telemetry.ts";

const BOUNDS = ["memory", "offsetMetadata"] as const;

/** Reports a listener's load to OpenTelemetry. The values are read when the SDK collects them. */
export class LoadMetrics {
  readonly #settings: ListenerSettings;
  readonly #readLoad: () => ListenerLoad;
  #isRegistered = false;
  #isStopped = true;

  constructor(settings: ListenerSettings, readLoad: () => ListenerLoad) {
    this.#settings = settings;
    this.#readLoad = readLoad;
  }

  start(): void {
    this.#isStopped = false;
    if (!this.#isRegistered && this.#settings.observationEnabled) this.#register();
  }

  /** Stops after one more collection, because an SDK keeps exporting a gauge's last value. */
  stop(): void {
    this.#isStopped = true;
  }

  #register(): void {
    const meter = openTelemetry()?.meter;
    if (meter === undefined) return;

    const running = meter.createObservableGauge("naru.listener.running.handlers", {
      unit: "{handler}",
      description: "Handler calls in progress.",
    });
    const waiting = meter.createObservableGauge("naru.listener.waiting.records", {
      unit: "{record}",
      description: "Queued records that wait for a handler, an earlier record or a retry.",
    });
    const limited = meter.createObservableGauge("naru.listener.limited.partitions", {
      unit: "{partition}",
      description: "Partitions in which a bound prevents later records from starting.",
    });
    const isolated = meter.createObservableGauge("naru.listener.isolated.keys", {
      unit: "{key}",
      description: "Keys whose waiting records stay in the log.",
    });
    const reread = meter.createObservableCounter("naru.listener.reread.bytes", {
      unit: "By",
      description: "Bytes that were fetched again for isolated keys.",
    });
    const instruments = [running, waiting, limited, isolated, reread];

    const { id, groupId } = this.#settings;
    const attributes = {
      "messaging.system": "kafka",
      "naru.listener.id": id,
      ...(groupId === undefined ? {} : { "messaging.consumer.group.name": groupId }),
    };

    const collect: BatchObservableCallback = (result) => {
      const { runningHandlers, waitingRecords, limitedPartitions, isolatedKeys, rereadBytes } =
        this.#readLoad();
      result.observe(running, runningHandlers, attributes);
      result.observe(waiting, waitingRecords, attributes);
      for (const bound of BOUNDS) {
        const { length } = limitedPartitions.filter((each) => each.bound === bound);
        result.observe(limited, length, { ...attributes, "naru.bound": bound });
      }
      if (isolatedKeys !== undefined) result.observe(isolated, isolatedKeys, attributes);
      if (rereadBytes !== undefined) result.observe(reread, rereadBytes, attributes);

      if (!this.#isStopped) return;
      this.#isRegistered = false;
      // The SDK is iterating over its callbacks.
      queueMicrotask(() => meter.removeBatchObservableCallback(collect, instruments));
    };

    meter.addBatchObservableCallback(collect, instruments);
    this.#isRegistered = true;
  }
}
