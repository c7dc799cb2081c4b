import { bufferOf, partitionOf, type Bytes } from "../bytes/bytes.ts";
import { codecOf, type AnySerde, type Codec } from "../bytes/codec.ts";
import { windowBytesOf } from "../bytes/windowed-serdes.ts";
import { storeTopic, type TaskHost } from "../task/task-host.ts";
import { storesOf, topicName, topicsOf, type SinkNode } from "../topology/plan.ts";
import { TopicSample, type SampledKeys } from "./topic-sample.ts";

/** With two partitions, another partitioner agrees on this many keys once in four billion. */
const MATCHING_KEY_COUNT_MIN = 32;
/** A topic that has the default partitioning may still have this share of stray keys. */
export const STRAY_SHARE_MAX = 0.1;
/** Fewer misplaced keys may be strays, whatever their share. */
const FATAL_KEY_COUNT_MIN = 20;
/** Another partitioner misplaces at least half of the keys. */
const FATAL_SHARE_MIN = 0.25;
/** This many keys in different partitions of two topics are not just heartbeats. */
const CONFLICT_COUNT_MIN = 10;
/** An unrelated partitioner misplaces at least this fraction of what random placement would. */
const RANDOM_SHARE_MIN = 0.75;

/** A key of a source topic. */
export interface SampledKey {
  readonly topic: string;
  readonly partition: number;
  readonly key: unknown;
  /** The key as its producer serialized it. Unknown for a stored row. */
  readonly bytes?: Bytes;
  /** A committed record is not read again, so it does not count if it is misplaced. */
  readonly isCommitted?: true;
}

/** A source topic that is not co-partitioned with another topic of its join. */
export interface Mismatch {
  readonly topic: string;
  readonly description: string;
  /** Whether the join misses a large share of the keys. */
  readonly isFatal: boolean;
}

interface JoinPartitioningOptions {
  readonly sourceTopics: readonly string[];
  readonly keys: Codec;
  /** The join's internal topic, if it has one. */
  readonly internal?: { readonly topic: string; readonly sink: SinkNode };
}

/**
 * The partitioning that one join requires of its source topics: that of its internal topic.
 * Without one, the topics may share any partitioning, so they are only compared with a source topic
 * that has proved to use the default one, or that has the same key in another partition.
 */
export class JoinPartitioning {
  readonly sourceTopics: readonly string[];
  readonly #keyCodec: Codec;
  readonly #internal: JoinPartitioningOptions["internal"];
  readonly #samples = new Map<string, TopicSample>();

  constructor({ sourceTopics, keys, internal }: JoinPartitioningOptions) {
    this.sourceTopics = sourceTopics;
    this.#keyCodec = keys;
    this.#internal = internal;
  }

  *mismatches(): Iterable<Mismatch> {
    for (const [topic, sample] of this.#samples) {
      if (sample.description === undefined || sample.keys.misplaced.size === 0) continue;

      const { keys } = sample;
      const [reference, referenceSample] = this.#referenceOf(keys) ?? [];
      if (reference === undefined) continue;

      const { misplaced, matching } = keys;
      const isFatal =
        isLargeShare(keys) && (referenceSample === undefined || isProven(sample, referenceSample));
      const description =
        `The topic is not co-partitioned with ${reference}. Of ${misplaced.size + matching.size} ` +
        `sampled keys, ${misplaced.size} are in another partition. ${sample.description}`;
      yield { topic, description, isFatal };
    }
  }

  add(sample: SampledKey, partitionCount: number): void {
    const { topic, partition, key } = sample;
    const topicSample = this.#samples.get(topic) ?? new TopicSample(partitionCount);
    this.#samples.set(topic, topicSample);

    const lookupBytes = this.#keyCodec.encode(key);
    const expected =
      this.#internal?.sink.partitioner?.(this.#internal.topic, key, null, partitionCount) ??
      partitionOf(bufferOf(lookupBytes), partitionCount);

    if (partition !== expected && sample.isCommitted === true) return;
    topicSample.add({ key: lookupBytes, partition, isExpected: partition === expected });
    if (partition === expected) return;

    topicSample.description ??=
      `A key in partition ${partition} is looked up in partition ${expected}. ` +
      `${this.#advice(sample, lookupBytes)} The change applies to existing rows only after 'naru streams reset'.`;
  }

  /** Returns a topic whose partitioning the keys lack, with its sample if it is a source topic. */
  #referenceOf(keys: SampledKeys): [topic: string, sample?: TopicSample] | undefined {
    if (this.#internal !== undefined) return [this.#internal.topic];
    // A single key may be a heartbeat that is written to every partition.
    if (keys.misplaced.size < 2) return undefined;

    return [...this.#samples].find(
      ([, other]) => other.keys !== keys && isDefaultUnlike(other.keys, keys),
    );
  }

  #advice({ bytes }: SampledKey, lookupBytes: Bytes): string {
    const sink = this.#internal?.sink;
    if (sink?.partitioner !== undefined)
      return "Make otherPartitioner return the partition that the topic's producer chooses.";

    const repartition =
      "read the topic with builder.stream(...).repartition(), and .toTable() for a table" +
      (sink?.isSubscription
        ? ""
        : ". A stream can overtake a repartitioned table, so set maxTaskIdleMs, or use a global table");
    if (bytes !== undefined && bytes !== lookupBytes)
      return (
        "The topic's producer serializes that key to other bytes than this application, as " +
        "happens with another schema ID. Use the producer's exact key schema and serde, or " +
        `${repartition}.`
      );

    const cause =
      bytes === undefined
        ? "The topic was written with another key schema, partitioner or partition count."
        : "The topic was written with another partitioner than murmur2, such as librdkafka's " +
          "default, or with another partition count.";
    return `${cause} To fix it, ${sink?.isSubscription ? "pass otherPartitioner, or " : ""}${repartition}.`;
  }
}

/** Returns whether `reference` has proved to use the default partitioning, which `keys` lack. */
function isDefaultUnlike(reference: SampledKeys, keys: SampledKeys): boolean {
  if (reference.misplaced.size >= 2 && misplacedShareOf(reference) > STRAY_SHARE_MAX) return false;

  // A shared partitioner may move only some keys. One such key may be a heartbeat.
  const shared = [...keys.misplaced].filter(
    ([key, partition]) => reference.misplaced.get(key) === partition,
  );
  if (shared.length >= 2) return false;

  return reference.matching.size >= MATCHING_KEY_COUNT_MIN || conflictCountOf(keys, reference) > 0;
}

/** Rules out a shared partitioner that moves only keys which the reference's sample lacks. */
function isProven({ keys, partitionCount }: TopicSample, reference: TopicSample): boolean {
  if (conflictCountOf(keys, reference.keys) >= CONFLICT_COUNT_MIN) return true;

  const isRandom = misplacedShareOf(keys) >= RANDOM_SHARE_MIN * (1 - 1 / partitionCount);
  return isRandom && reference.keys.matching.size >= MATCHING_KEY_COUNT_MIN;
}

/** Counts the misplaced keys that the reference has in the expected partition. */
function conflictCountOf({ misplaced }: SampledKeys, reference: SampledKeys): number {
  return [...misplaced.keys()].filter((key) => reference.matching.has(key)).length;
}

function isLargeShare(keys: SampledKeys): boolean {
  return keys.misplaced.size >= FATAL_KEY_COUNT_MIN && misplacedShareOf(keys) >= FATAL_SHARE_MIN;
}

function misplacedShareOf({ misplaced, matching }: SampledKeys): number {
  return misplaced.size / (misplaced.size + matching.size);
}

/** Returns the partitioning of each join for which it can be computed from a key. */
export function joinPartitionings(host: TaskHost): JoinPartitioning[] {
  const { plan, settings } = host;
  const keyCodecOf = (serde: AnySerde, topic: string): Codec =>
    codecOf(serde, { topic, isKey: true });
  const sinks = [...plan.nodes.values()].filter((node) => node.kind === "sink");

  return plan.joined.flatMap((names) => {
    // A new key is repartitioned before a join, so these sources have the keys that are joined.
    const sources = plan.sourcesAbove(names);
    const sourceTopics = topicsOf(
      "",
      sources.filter(({ isInternal }) => !isInternal),
    ).filter((topic) => !settings.copartitionCheckExclude.includes(topic));
    const internalTopics = sources.flatMap(({ isInternal, topics }) => (isInternal ? topics : []));

    for (const internalTopic of internalTopics) {
      const sink = sinks.find((each) => each.isInternal && each.topic.name === internalTopic.name)!;
      // Any other partitioner may depend on the value.
      const dependsOnKey = sink.partitioner === undefined || sink.isSubscription;
      if (!dependsOnKey || windowBytesOf(internalTopic.key) > 0) continue;

      const topic = topicName(settings.applicationId, sink, internalTopic);
      const keys = keyCodecOf(internalTopic.key, topic);
      return new JoinPartitioning({ sourceTopics, keys, internal: { topic, sink } });
    }

    const [store] = plan.nodesAbove(names).flatMap(storesOf);
    if (store === undefined || sourceTopics.length < 2) return [];
    return new JoinPartitioning({
      sourceTopics,
      keys: keyCodecOf(store.key, storeTopic(host, store)),
    });
  });
}
