import type { Logger, StackTraces } from "@naru/runtime";
import type { AnySerde } from "../bytes/codec.ts";
import type { StreamsSettings } from "../options/streams-options.ts";
import { SegmentedStore } from "../state/segmented-store.ts";
import { changelogTopic, type StoreSpec } from "../state/store-spec.ts";
import { Store, type StoreOptions } from "../state/store.ts";
import { SuppressStore } from "../state/suppress-store.ts";
import type { InputRecord, OutputRecord } from "../stream-record.ts";
import type { Plan } from "../topology/plan.ts";
import type { CallSlots } from "./call-slots.ts";

/** Totals for all tasks since startup, with the names of Java's metrics. */
export interface StreamsMetrics {
  /** Records that were read from source and repartition topics. */
  "process-total": number;
  /**
   * Records dropped for a null key or value, for lateness (once per window), or after a failure.
   */
  "dropped-records-total": number;
  "commit-total": number;
  /** Records that were read to restore stores. */
  "restore-total": number;
  "task-created-total": number;
  /**
   * Warnings about a topic or store whose keys joins or queries can miss. Java and the test driver
   * do not have this metric.
   */
  "key-mismatch-total"?: number;
}

/** The environment of a task: a running instance or the test driver. */
export interface TaskHost {
  readonly plan: Plan;
  readonly settings: StreamsSettings;
  readonly logger: Logger;
  readonly stackTraces: StackTraces;
  readonly metrics: StreamsMetrics;
  readonly globalStores: Map<string, Store>;
  readonly callSlots: CallSlots;
  readonly nowMs: () => number;
  readonly send: (record: OutputRecord) => void;
  /** Wraps a serde to check each written value. Values of an output topic are never read back. */
  readonly wrapSerde: (serde: AnySerde, use?: "output" | "embedded") => AnySerde;
  /** Absent in the test driver, which has one partition. */
  keyChecks?: KeyChecker;
}

/** Warns about keys that joins or queries can miss. Throws if a join misses a large share. */
export interface KeyChecker {
  samplerOf(topic: string): KeySampler | undefined;
  checkRestored(store: Store): void;
  checkQueried(stores: readonly Store[], partitionCount: number): void;
}

/** Receives each record of one partition, with its deserialized key. */
export type KeySampler = (input: InputRecord, key: unknown) => void;

export function zeroMetrics(): StreamsMetrics {
  return {
    "process-total": 0,
    "dropped-records-total": 0,
    "commit-total": 0,
    "restore-total": 0,
    "task-created-total": 0,
  };
}

export function isInMemory({ type }: StoreSpec, { defaultDslStore }: StreamsSettings): boolean {
  return type === undefined ? defaultDslStore === "in_memory" : type === "memory";
}

const storeClasses = {
  keyValue: Store,
  window: SegmentedStore,
  session: SegmentedStore,
  suppress: SuppressStore,
};

/** Returns the topic that restores a store: its changelog, or a source topic. */
export function storeTopic({ plan, settings }: TaskHost, spec: StoreSpec): string {
  return (
    plan.restoredFrom.get(spec.name)?.topics[0]!.name ??
    changelogTopic(settings.applicationId, spec)
  );
}

export function createStore(
  host: TaskHost,
  options: Pick<StoreOptions, "spec" | "storage" | "partition" | "marks">,
): Store {
  const { plan, settings, send, wrapSerde } = host;
  const { spec } = options;
  const source = plan.restoredFrom.get(spec.name);
  return new storeClasses[spec.shape.kind]({
    ...options,
    isInMemory: isInMemory(spec, settings),
    topic: storeTopic(host, spec),
    send: source === undefined && spec.logging !== false ? send : undefined,
    cacheMaxBytes: source?.isGlobal === true ? 0 : settings.statestoreCacheMaxBytes,
    wrapSerde,
  });
}
