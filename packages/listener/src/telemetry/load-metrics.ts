import type { Attributes, BatchObservableCallback, Meter, Observable } from "@opentelemetry/api";
import type { ListenerState, PartitionLag } from "../listener-state.ts";
import { nameOf } from "../membership/partition-workers.ts";
import type { ListenerSettings } from "../settings/listener-settings.ts";
import { openTelemetry } from "./open-telemetry.ts";

const BOUNDS = ["memory", "offsetMetadata"] as const;

type Instrument =
  | "running"
  | "waiting"
  | "limited"
  | "stopped"
  | "stuck"
  | "isolated"
  | "reread"
  | "lag";

/** The listener that is measured. */
export interface LoadSource {
  state(): ListenerState;
  lag(): readonly PartitionLag[];
  groupOf(topic: string): string | undefined;
}

/** Reports a listener's load to OpenTelemetry. The values are read when the SDK collects them. */
export class LoadMetrics {
  readonly #settings: ListenerSettings;
  readonly #source: LoadSource;
  /** Each partition whose lag has been reported, with the lag 0. */
  readonly #reported = new Map<string, PartitionLag>();
  #isRegistered = false;
  #isStopped = true;

  constructor(settings: ListenerSettings, source: LoadSource) {
    this.#settings = settings;
    this.#source = source;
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

    const gauges = createInstruments(meter);
    const { running, waiting, limited, stopped, stuck, isolated, reread, lag } = gauges;
    const instruments = Object.values(gauges);

    const { id, groupId } = this.#settings;
    const attributes = {
      "messaging.system": "kafka",
      "naru.listener.id": id,
      ...(groupId === undefined ? {} : { "messaging.consumer.group.name": groupId }),
    };

    const collect: BatchObservableCallback = (result) => {
      const state = this.#source.state();
      const { limitedPartitions, isolatedKeys, rereadBytes } = state;
      result.observe(running, state.runningHandlers!, attributes);
      result.observe(waiting, state.waitingRecords!, attributes);
      result.observe(stopped, state.stoppedPartitions.length, attributes);
      result.observe(stuck, state.stuckPartitions!.length, attributes);
      for (const bound of BOUNDS) {
        const { length } = limitedPartitions!.filter((each) => each.bound === bound);
        result.observe(limited, length, { ...attributes, "naru.bound": bound });
      }
      if (isolatedKeys !== undefined) result.observe(isolated, isolatedKeys, attributes);
      if (rereadBytes !== undefined) result.observe(reread, rereadBytes, attributes);
      for (const each of this.#lagsToReport())
        result.observe(lag, each.lag!, { ...attributes, ...this.#attributesOf(each) });

      if (!this.#isStopped) return;
      this.#isRegistered = false;
      // The SDK is iterating over its callbacks.
      queueMicrotask(() => meter.removeBatchObservableCallback(collect, instruments));
    };

    meter.addBatchObservableCallback(collect, instruments);
    this.#isRegistered = true;
  }

  /** A revoked partition has the lag 0, because an SDK would keep exporting its last value. */
  #lagsToReport(): PartitionLag[] {
    const known = this.#source.lag().filter(({ lag }) => lag !== undefined);
    for (const each of known) this.#reported.set(nameOf(each), { ...each, lag: 0 });

    const current = new Map(known.map((each) => [nameOf(each), each]));
    return Array.from(this.#reported, ([name, revoked]) => current.get(name) ?? revoked);
  }

  #attributesOf({ topic, partition }: PartitionLag): Attributes {
    const groupId = this.#source.groupOf(topic);
    return {
      "messaging.destination.name": topic,
      "messaging.destination.partition.id": String(partition),
      ...(groupId === undefined ? {} : { "messaging.consumer.group.name": groupId }),
    };
  }
}

function createInstruments(meter: Meter): Record<Instrument, Observable> {
  return {
    running: meter.createObservableGauge("naru.listener.running.handlers", {
      unit: "{handler}",
      description: "Handler calls in progress.",
    }),
    waiting: meter.createObservableGauge("naru.listener.waiting.records", {
      unit: "{record}",
      description: "Queued records that wait for a handler, an earlier record, a retry or a delay.",
    }),
    limited: meter.createObservableGauge("naru.listener.limited.partitions", {
      unit: "{partition}",
      description: "Partitions in which a bound prevents later records from starting.",
    }),
    stopped: meter.createObservableGauge("naru.listener.stopped.partitions", {
      unit: "{partition}",
      description: "Partitions that make no progress because of an error.",
    }),
    stuck: meter.createObservableGauge("naru.listener.stuck.partitions", {
      unit: "{partition}",
      description: "Partitions with a record that is unfinished after stuckAfterMs.",
    }),
    isolated: meter.createObservableGauge("naru.listener.isolated.keys", {
      unit: "{key}",
      description: "Keys whose waiting records stay in the log.",
    }),
    reread: meter.createObservableCounter("naru.listener.reread.bytes", {
      unit: "By",
      description: "Bytes that were fetched again for isolated keys.",
    }),
    lag: meter.createObservableGauge("naru.listener.lag", {
      unit: "{record}",
      description: "The last known end offset of a partition minus its first unfinished offset.",
    }),
  };
}
