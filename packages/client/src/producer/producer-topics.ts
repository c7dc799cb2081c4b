import { isRetriable, ProtocolError, TimeoutError } from "@naru/protocol";
import type { Cluster } from "../cluster/cluster.ts";
import type { LeaderAvailability } from "./leader-availability.ts";
import type { ProducerSettings } from "./producer-options.ts";
import { ProducerTopic } from "./producer-topic.ts";
import type { RecordAccumulator } from "./record-accumulator.ts";
import { queuedPartitionError, sendDelayOf } from "./send-delay.ts";

/** A topic without new records is dropped after this time (Kafka's `metadata.max.idle.ms`). */
const IDLE_MS = 300_000;

export interface ProducerTopicsOptions {
  readonly cluster: Cluster;
  readonly accumulator: RecordAccumulator;
  readonly settings: ProducerSettings;
  readonly leaders: LeaderAvailability;
}

/** The topics that a producer writes to. */
export class ProducerTopics {
  readonly #options: ProducerTopicsOptions;
  readonly #topics = new Map<string, ProducerTopic>();

  constructor(options: ProducerTopicsOptions) {
    this.#options = options;
  }

  get names(): Iterable<string> {
    return this.#topics.keys();
  }

  /** Returns the state of a topic, or undefined while it has no metadata. */
  get(name: string): ProducerTopic | undefined {
    return this.#topics.get(name) ?? this.#loadFromMetadata(name);
  }

  /** Returns the state of a recently used topic, without creating it. */
  getCached(name: string): ProducerTopic | undefined {
    return this.#topics.get(name);
  }

  /** Applies the current metadata to all topics, and drops idle ones. */
  refresh(): void {
    const { metadata, runtime, updates } = this.#options.cluster;
    const idleSinceMs = runtime.clock.monotonicMs() - IDLE_MS;
    for (const [name, topic] of this.#topics) {
      const view = metadata.topic(name);
      if (view !== undefined) topic.update(view);
      const isIdle = view === undefined || topic.lastUsedMs < idleSinceMs;
      if (isIdle && !topic.isInUse) this.#topics.delete(name);
      // A deleted topic still has batches. The broker may auto-create it, as for the first send.
      else if (view === undefined) void updates.update([name], { allowAutoTopicCreation: true });
    }
  }

  /**
   * Returns the error for a record of this topic that could not be appended within `max.block.ms`.
   */
  blockedError(name: string): Error {
    const { cluster, accumulator, settings } = this.#options;
    const error = cluster.metadata.errorOf(name);
    const { maxBlockMs } = settings;

    if (error !== undefined) {
      return new ProtocolError(error, `topic ${name}: the cluster returned ${error}.`, {
        topic: name,
      });
    }

    if (!this.#topics.has(name)) {
      const { text, cause } = sendDelayOf(cluster);
      return new TimeoutError(
        `topic ${name}: no metadata was received within ${maxBlockMs} ms (max.block.ms).${text}`,
        { topic: name, cause },
      );
    }

    // The batches of any topic can fill the buffer.
    const { text, cause } = sendDelayOf(cluster, queuedPartitionError(accumulator));
    return new TimeoutError(
      `topic ${name}: the producer's buffer stayed full for ${maxBlockMs} ms ` +
        "(max.block.ms). Records are being sent faster than the brokers accept them. Await " +
        `each send, or increase buffer.memory.${text}`,
      { topic: name, cause },
    );
  }

  /**
   * Returns the non-retriable error for a topic, such as an authorization failure, if there is one.
   */
  fatalErrorOf(name: string): Error | undefined {
    const { updates } = this.#options.cluster;
    if (updates.refusal !== undefined) return updates.refusal;
    return updates.hasRefreshed(name) && this.isRejected(name)
      ? this.blockedError(name)
      : undefined;
  }

  /** Returns whether the cached metadata has a non-retriable error for a topic. */
  isRejected(name: string): boolean {
    const error = this.#options.cluster.metadata.errorOf(name);
    return error !== undefined && !isRetriable(error);
  }

  #loadFromMetadata(name: string): ProducerTopic | undefined {
    const { health, metadata, runtime } = this.#options.cluster;
    const view = metadata.topic(name);
    if (view === undefined || view.partitions.length === 0) return undefined;

    const { clock, random } = runtime;
    const options = { ...this.#options, health, clock, random };
    const topic = new ProducerTopic(view, options);
    this.#topics.set(name, topic);
    return topic;
  }
}
