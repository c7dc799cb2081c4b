import type { Call, FailurePolicy } from "./attempts/attempts.ts";
import { createHandlerCall, type AnyHandler } from "./attempts/handler-call.ts";
import type { ContainerOptions } from "./membership/container-options.ts";
import { ListenerContainer, type Container } from "./membership/listener-container.ts";
import type { RecordProcessing } from "./record-processing.ts";
import {
  awaitPositions,
  commitPositions,
  type GroupTopics,
} from "./retry-topics/commit-positions.ts";
import { deadLetterRetries } from "./retry-topics/dead-letter-retries.ts";
import { forwardingPolicy } from "./retry-topics/forward-record.ts";
import { deadLetterProcessor, retryTopicProcessor } from "./retry-topics/forwarded-records.ts";
import { findObsoleteTopics } from "./retry-topics/obsolete-topics.ts";
import { prepareTopics } from "./retry-topics/prepare-topics.ts";
import { RetryTopics } from "./retry-topics/retry-topics.ts";
import type { RetryTopic } from "./retry-topics/topic-chain.ts";
import { chainOptionsOf, type ListenerSettings } from "./settings/listener-settings.ts";

export interface RetryContainersOptions {
  /** The options of the source topic's container. */
  readonly container: Omit<ContainerOptions, "process">;
  readonly settings: ListenerSettings;
  /** The listener's handler. */
  readonly call: Call;
  /** Wraps the call of a `dltHandler` with the listener's timeout, tracing and monitoring. */
  readonly instrument: (call: Call) => Call;
  readonly processing: RecordProcessing;
}

/** The containers that consume a listener's retry topics and dead-letter topics. */
export class RetryContainers {
  /** Forwards a failed record of the source topic to the first topic of the chain. */
  readonly policy: FailurePolicy;
  readonly retries: readonly ListenerContainer[];
  /** One per dead-letter topic. Empty without a `dltHandler`. */
  readonly deadLetters: readonly ListenerContainer[];
  readonly #options: RetryContainersOptions;
  readonly #sources: readonly string[];
  readonly #groupId: string;
  readonly #topics: RetryTopics;
  /** The containers that drain retry topics of an earlier backoff, by topic name. */
  readonly #obsoleteContainers = new Map<string, ListenerContainer>();
  /** The group of each topic that a container consumes. */
  readonly #groups = new Map<string, string>();
  /** Groups whose starting offsets `prepare` could not commit, because they have members. */
  #uncommittedGroups: readonly GroupTopics[] = [];

  constructor(options: RetryContainersOptions) {
    const { container, settings } = options;
    const { kafka, logger, events } = container;
    const { dltHandler, delayMs, groupId = "" } = settings;
    const retryableTopic = chainOptionsOf(settings)!;

    this.#options = options;
    this.#sources = settings.topics.names;
    this.#groupId = groupId;
    this.#topics = new RetryTopics({ kafka, logger, events, groupId, retryableTopic, delayMs });

    this.policy = forwardingPolicy(this.#topics, undefined);
    this.retries = this.#topics.chain.retries.map((topic) =>
      this.#createRetryContainer(topic, this.#sources),
    );
    this.deadLetters = dltHandler === undefined ? [] : this.#createDeadLetterContainers(dltHandler);
  }

  get all(): readonly ListenerContainer[] {
    return [...this.retries, ...this.#obsoleteContainers.values(), ...this.deadLetters];
  }

  /** Returns the group that consumes a retry or dead-letter topic. */
  groupOf(topic: string): string | undefined {
    return this.#sources.includes(topic) ? undefined : this.#groups.get(topic);
  }

  /** Creates missing topics, and commits the starting offsets of the chain's groups. */
  async prepare(): Promise<void> {
    const { kafka, name: listener, consumer } = this.#options.container;
    const { retryableTopic, dltHandler } = this.#options.settings;
    const { numPartitions, replicationFactor } = retryableTopic ?? {};
    const options = this.#topics.options.retryableTopic;
    const { retries, deadLetters } = this.#topics.chain;
    const sources = this.#sources;

    const suffixes = [
      ...retries.map(({ suffix }) => ({ suffix, configs: options.retryTopicConfigs })),
      ...deadLetters.map(({ suffix }) => ({ suffix, configs: options.dltTopicConfigs })),
    ];
    const sourceOptions = { numPartitions, replicationFactor };
    const counts = await prepareTopics({
      kafka,
      listener,
      sources,
      suffixes,
      options,
      sourceOptions,
    });
    for (const [topic, count] of counts) this.#topics.partitionCounts.set(topic, count);

    const consumed = dltHandler === undefined ? retries : [...retries, ...deadLetters];
    const groups = consumed.map(({ suffix }) => ({
      groupId: this.#groupId + suffix,
      topics: new Map(sources.map((source) => [source + suffix, counts.get(source + suffix) ?? 0])),
    }));
    const { autoOffsetReset = kafka.defaults.consumer?.autoOffsetReset } = consumer;
    const spec = (autoOffsetReset ?? "earliest") === "earliest" ? "earliest" : "latest";
    const committed = await Promise.all(groups.map((each) => commitPositions(kafka, each, spec)));

    // Members that start at the beginning skip nothing, and may commit much later. Without the
    // option, they may be Spring's, which start at the end.
    const autoStartedCount = options.autoStartDltHandler === false ? retries.length : groups.length;
    this.#uncommittedGroups =
      autoOffsetReset === "earliest"
        ? []
        : groups.slice(0, autoStartedCount).filter((_, at) => !committed[at]);
  }

  /** Adds a container for each retry topic of an earlier backoff that needs draining. */
  async addObsoleteTopics(onAdded: (container: ListenerContainer) => void): Promise<void> {
    const { kafka, name: listener } = this.#options.container;
    const { chain } = this.#topics;
    const search = { kafka, groupId: this.#groupId, sources: this.#sources, chain };

    for (const topic of await findObsoleteTopics(search)) {
      const name = topic.source + topic.suffix;
      if (this.#obsoleteContainers.has(name)) continue;

      kafka.logger.info(
        `listener ${listener}: draining ${name} (lag ${topic.lag}), a retry topic of an earlier backoff.`,
      );
      const container = this.#createRetryContainer(topic, [topic.source]);
      this.#obsoleteContainers.set(name, container);
      onAdded(container);
    }
  }

  /** Starts the chain, then starts the source once no forwarded record can be skipped. */
  async start(source: Container, isStopped: () => boolean): Promise<void> {
    const startsDltHandler = this.#options.settings.retryableTopic?.autoStartDltHandler !== false;
    const containers = startsDltHandler
      ? this.all
      : [...this.retries, ...this.#obsoleteContainers.values()];
    const started = Promise.all(containers.map((each) => each.start()));

    if (this.#uncommittedGroups.length > 0) {
      const { kafka } = this.#options.container;
      await started;
      const waits = this.#uncommittedGroups.map((group) => {
        const own = containers.find(({ groupId }) => groupId === group.groupId)!;
        return awaitPositions(kafka, group, { isStopped, member: () => own.groupMetadata() });
      });
      await Promise.all(waits);
      if (isStopped()) return;
    }

    await Promise.all([source.start(), started]);
  }

  async startDltHandler(): Promise<void> {
    await Promise.all(this.deadLetters.map((each) => each.start()));
  }

  #createRetryContainer(topic: RetryTopic, sources: readonly string[]): ListenerContainer {
    const { container, call, processing } = this.#options;
    const { kafka, ordering, isBatch, rateLimiter } = container;
    const policy = forwardingPolicy(this.#topics, topic);
    const process = retryTopicProcessor(
      { clock: kafka.runtime.clock, groupId: this.#groupId, topic },
      processing.create({ call, isBatch, policy }).process,
    );
    return this.#createContainer(topic.suffix, sources, { ordering, process, rateLimiter });
  }

  #createDeadLetterContainers(handler: AnyHandler): ListenerContainer[] {
    const { container, settings, instrument, processing } = this.#options;
    const policy = deadLetterRetries(container, settings.retryableTopic?.dltStrategy);

    // No serdes are used, because the record may have been dead-lettered for failing to
    // deserialize.
    const call = instrument(createHandlerCall({ handler, topics: new Map() }));
    const processors = processing.create({ call, isBatch: false, policy });
    const process = deadLetterProcessor(this.#groupId, processors.process);

    // Dead letters are unordered, so that a failing one blocks no others. Transactions require
    // partition ordering.
    const ordering = processing.transactions === undefined ? "none" : "partition";
    return this.#topics.chain.deadLetters.map(({ suffix }) =>
      this.#createContainer(suffix, this.#sources, { ordering, process, rateLimiter: undefined }),
    );
  }

  #createContainer(
    suffix: string,
    sources: readonly string[],
    processing: Pick<ContainerOptions, "ordering" | "process" | "rateLimiter">,
  ): ListenerContainer {
    const { container, settings } = this.#options;
    const { retries, deadLetters } = this.#topics.chain;
    const count = Math.max(1, retries.length + deadLetters.length);
    for (const source of sources) this.#groups.set(source + suffix, this.#groupId + suffix);

    return new ListenerContainer({
      ...container,
      name: container.name + suffix,
      consumer: {
        ...container.consumer,
        groupId: this.#groupId + suffix,
        topics: sources.map((source) => source + suffix),
        // A partition without a committed offset may already hold copies for this group.
        autoOffsetReset: "earliest",
      },
      concurrency: settings.retryableTopic?.concurrency ?? container.concurrency,
      isBatch: false,
      topicBatches: undefined,
      // Records wait here for their delay, so a full queue does not mean that other keys could run.
      isolatedKeysMax: 0,
      completions: undefined,
      maxBufferedBytes: container.maxBufferedBytes / count,
      memoryShare: container.memoryShare / count,
      delayMs: undefined,
      ...processing,
    });
  }
}
