import { bufferOf, partitionOf, type Bytes } from "../bytes/bytes.ts";
import { codecOf, type AnySerde, type Codec } from "../bytes/codec.ts";
import { windowBytesOf } from "../bytes/windowed-serdes.ts";
import { storeTopic, type TaskHost } from "../task/task-host.ts";
import { storesOf, topicName, topicsOf, type SinkNode } from "../topology/plan.ts";

/** With two partitions, another partitioner agrees on this many keys once in four billion. */
const MATCHING_KEY_COUNT_MIN = 32;
const KEPT_KEY_COUNT_MAX = 64;

/** A key of a source topic. */
export interface SampledKey {
  readonly topic: string;
  readonly partition: number;
  readonly key: unknown;
  /** The key as its producer serialized it. Unknown for a stored row. */
  readonly bytes?: Bytes;
}

/** The sampled keys of one topic, by whether they are in the expected partition. */
interface TopicSample {
  readonly matching: Set<Bytes>;
  readonly mismatching: Set<Bytes>;
  /** The first mismatch, with its cause and its fix. */
  description?: string;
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

  /** Yields each source topic that is known not to be co-partitioned, with a description. */
  *mismatches(): Iterable<[topic: string, description: string]> {
    for (const [topic, sample] of this.#samples) {
      if (sample.description === undefined) continue;

      const reference = this.#internal?.topic ?? this.#differingTopicOf(sample);
      if (reference !== undefined)
        yield [topic, `The topic is not co-partitioned with ${reference}. ${sample.description}`];
    }
  }

  add(sample: SampledKey, partitionCount: number): void {
    const { topic, partition, key } = sample;
    const topicSample: TopicSample = this.#samples.get(topic) ?? {
      matching: new Set(),
      mismatching: new Set(),
    };
    this.#samples.set(topic, topicSample);

    const lookupBytes = this.#keyCodec.encode(key);
    const expected =
      this.#internal?.sink.partitioner?.(this.#internal.topic, key, null, partitionCount) ??
      partitionOf(bufferOf(lookupBytes), partitionCount);

    const keys = partition === expected ? topicSample.matching : topicSample.mismatching;
    if (keys.size < KEPT_KEY_COUNT_MAX) keys.add(lookupBytes);
    if (partition === expected) return;

    topicSample.description ??=
      `A key in partition ${partition} is looked up in partition ${expected}. ` +
      `${this.#advice(sample, lookupBytes)} The change applies to existing rows only after 'naru streams reset'.`;
  }

  #differingTopicOf({ mismatching }: TopicSample): string | undefined {
    // A single key may be a heartbeat that is written to every partition.
    if (mismatching.size < 2) return undefined;

    const differs = (other: TopicSample): boolean =>
      other.mismatching.size < 2 &&
      (other.matching.size >= MATCHING_KEY_COUNT_MIN ||
        [...mismatching].some((key) => other.matching.has(key)));
    return [...this.#samples].find(([, other]) => differs(other))?.[0];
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
    );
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
