import { serdes, topic } from "@naru/client";
import type { Random, Runtime } from "@naru/runtime";
import type { StreamsBuilder } from "@naru/streams";

export const stringSerdes = { key: serdes.string, value: serdes.string };
export const PARTITION_COUNT = 2;
/** The first word of a key is the kind of the result. */
export const results = topic("results", stringSerdes);

export interface SourceRecord {
  readonly topic: string;
  readonly partition: number;
  readonly key: string;
  readonly value: string | null;
  readonly timestamp: number;
}

/** A topology with its input and ledger. It writes to `results`, and has a store named "counts". */
export interface Application {
  readonly sourceTopics: readonly string[];
  /** The number of internal topics that its tasks read. */
  readonly repartitionCount: number;
  readonly deployments?: Deployments;
  /** Returns the input that is processed before the first fault or deployment. */
  firstRecords?(nowMs: number): SourceRecord[];
  /** Builds the version of the topology that has these changes. */
  builder(runtime: Runtime, changes: readonly string[]): StreamsBuilder;
  /** Returns the input records of one step. */
  records(random: Random, index: number, nowMs: number): SourceRecord[];
  /** Returns the final value of each result key. */
  expectedResults(records: readonly SourceRecord[]): Map<string | null, string | null>;
}

/** The rolling deployments of an application. */
export interface Deployments {
  /** Each is deployed once, in random order. */
  readonly changes: readonly string[];
  /** The source topics that the first version does not read. */
  readonly addedTopics: readonly string[];
  /** The topics that no task reads. */
  readonly otherTopics: readonly string[];
  /** Returns the input that is written after the last version has caught up. */
  lastRecords(nowMs: number): SourceRecord[];
}

/** Creates a record whose key is `id`, in the partition `id` modulo the partition count. */
export function sourceRecord(
  name: string,
  id: number,
  value: string | null,
  timestamp: number,
): SourceRecord {
  return { topic: name, partition: id % PARTITION_COUNT, key: String(id), value, timestamp };
}
