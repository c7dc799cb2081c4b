import type { Kafka, TopicPartition } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import { messageOf } from "@naru/runtime";
import type { Call } from "./attempts/attempts.ts";
import { createHandlerCall, type AnyHandler } from "./attempts/handler-call.ts";
import { withHandlerTimeout, type HandlerTimeoutOptions } from "./attempts/handler-timeout.ts";
import { createBatchCall } from "./batches/batch-call.ts";
import { blockageError, stoppedPartitionsOf } from "./blocked-work.ts";
import { checkRetention } from "./check-retention.ts";
import { checkDelay } from "./delay.ts";
import type { Delivery } from "./delivery/delivery.ts";
import { Emitter, type ListenerEvents } from "./events.ts";
import { failurePolicyOf } from "./failure-policy.ts";
import type { HandlerScope } from "./handler-scope.ts";
import { hasPartitionBatches } from "./listener-batch.ts";
import { listenerLogger, type ListenerLogger } from "./listener-logger.ts";
import type { ListenerLoad, ListenerState, PartitionLag } from "./listener-state.ts";
import type { ContainerOptions } from "./membership/container-options.ts";
import { ListenerContainer, type Container } from "./membership/listener-container.ts";
import { nameOf } from "./membership/partition-workers.ts";
import { withOrderingKeyErrors } from "./ordering-key.ts";
import { RateLimiter } from "./rate-limiter.ts";
import { RecordProcessing, type HandlerSpec } from "./record-processing.ts";
import { RetryContainers } from "./retry-containers.ts";
import { Completions } from "./delivery/completions.ts";
import {
  chainOptionsOf,
  isolatedKeysMaxOf,
  type ListenerSettings,
} from "./settings/listener-settings.ts";
import { GroupLimits } from "./share/group-limits.ts";
import { ShareContainer } from "./share/share-container.ts";
import { ListenerMonitor } from "./telemetry/listener-monitor.ts";
import { LoadMetrics } from "./telemetry/load-metrics.ts";
import { withTracing } from "./telemetry/traced-call.ts";
import { Replier } from "./template/replier.ts";
import { TimedPause } from "./timed-pause.ts";
import { ModuleHandler } from "./workers/module-handler.ts";

/** The result of one `listen` call: a handler and the consumers that feed it. */
export class Listener {
  /** The listener's options, with defaults applied. */
  readonly settings: ListenerSettings;
  readonly #kafka: Kafka;
  readonly #events: Emitter<ListenerEvents>;
  readonly #logger: ListenerLogger;
  readonly #monitor: ListenerMonitor;
  readonly #metrics: LoadMetrics;
  /** Set if the handler is a module that runs on worker threads. */
  readonly #module: ModuleHandler | undefined;
  readonly #source: ListenerContainer | ShareContainer;
  readonly #processing: RecordProcessing;
  readonly #retries: RetryContainers | undefined;
  readonly #scope: HandlerScope;
  readonly #timedPause: TimedPause;
  /** The entry that `Kafka.close` closes. */
  readonly #closable = { close: this.stop.bind(this) };
  #startCount = 0;
  #stopCount = 0;
  #status: ListenerState["status"] = "stopped";
  #startError: string | undefined;

  constructor(
    kafka: Kafka,
    settings: ListenerSettings,
    handler: AnyHandler | URL,
    scope: HandlerScope,
  ) {
    const { clock } = kafka.runtime;
    const logger = listenerLogger(kafka.logger, settings.id, clock);
    const events = new Emitter<ListenerEvents>(logger, (callback) => scope.run(callback));

    this.settings = settings;
    this.#kafka = kafka;
    this.#events = events;
    this.#logger = logger;
    this.#scope = scope;
    this.#timedPause = new TimedPause(clock, () => {
      for (const container of this.#containers) container.onTimedPauseEnded();
    });
    this.#metrics = new LoadMetrics(settings, {
      state: () => this.state(),
      lag: () => this.lag(),
      groupOf: this.#groupOf,
    });
    this.#processing = new RecordProcessing(kafka, settings, logger);
    this.#monitor = this.#createMonitor();

    const container = this.#containerOptions();
    this.#module = typeof handler === "function" ? undefined : this.#loadModule(handler);
    const handle = this.#module?.handle ?? (handler as AnyHandler);
    const { rateLimiter } = container;
    const call = this.#instrument(this.#createCall(rateLimiter?.respacing(handle) ?? handle), {
      isOrdered: settings.ordering !== "none",
      rateLimiter,
    });

    this.#retries =
      chainOptionsOf(settings) === undefined
        ? undefined
        : new RetryContainers({
            container,
            settings,
            call,
            instrument: (dltCall) => this.#instrument(dltCall, { isOrdered: false }),
            processing: this.#processing,
          });

    const policy = failurePolicyOf(container, settings, this.#retries?.policy);
    const replier = settings.reply === true ? new Replier(container, policy) : undefined;
    this.#source = this.#createSource(container, {
      call: replier?.withReply(call, settings) ?? call,
      isBatch: container.isBatch,
      policy: replier ?? policy,
    });
  }

  /** The listener's id, which appears in logs, metrics and errors. */
  get id(): string {
    return this.settings.id;
  }

  /** Returns the current state for a health check. It sends no request to a broker. */
  state(): ListenerState {
    const containers = this.#status === "stopped" ? [] : this.#containers;
    const failure = this.#status === "running" ? this.#failure() : undefined;
    const workers = containers
      .flatMap((each) => [...each.workers])
      .filter((each) => !each.isClosed);
    const paused = new Set(workers.filter((each) => each.isPaused).map(nameOf));
    const status = failure === undefined ? this.#status : "failed";

    return {
      id: this.id,
      status,
      error: this.#status === "failed" ? this.#startError : failure?.message,
      isConnected:
        status === "running" &&
        clusterBehind(this.#kafka).health.outage === undefined &&
        !containers.some((each) => each.hasLostSession),
      assignedPartitions: workers.map(topicPartitionOf),
      pausedPartitions: workers
        .filter((each) => each.isPaused && !each.stoppedBy)
        .map(topicPartitionOf),
      ...(this.#timedPause.isActive && { pausedForMs: this.#timedPause.remainingMs }),
      stoppedPartitions: containers.flatMap(stoppedPartitionsOf),
      stuckPartitions: this.#monitor.stuckPartitions().filter((each) => !paused.has(nameOf(each))),
      ...this.#load(),
    };
  }

  #failure(): Error | undefined {
    const nowMs = this.#kafka.runtime.clock.monotonicMs();
    const failed = this.#containers.find((each) => each.failure);
    return failed?.failure ?? blockageError(this.#source, this.settings, nowMs);
  }

  /**
   * Returns the lag of each assigned partition, including those of retry topics. It sends no
   * request, so the lag is only a lower bound while a partition is paused or its buffer is full.
   */
  lag(): PartitionLag[] {
    return this.#status === "stopped" ? [] : this.#containers.flatMap((each) => each.lag());
  }

  /** Subscribes to an event: `listener.on("dead", ({ record, error }) => ...)`. */
  on<Name extends keyof ListenerEvents>(
    name: Name,
    listener: (event: ListenerEvents[Name]) => void,
  ): this {
    this.#events.on(name, listener);
    return this;
  }

  /** Removes an event handler that `on` added. */
  off<Name extends keyof ListenerEvents>(
    name: Name,
    listener: (event: ListenerEvents[Name]) => void,
  ): this {
    this.#events.off(name, listener);
    return this;
  }

  /**
   * Resolves when the listener has joined its groups and its retry and dead-letter topics exist.
   */
  async start(): Promise<void> {
    this.#scope.freeze();
    this.#startCount += 1;
    clusterBehind(this.#kafka).listeners.add(this.#closable);

    const stopCount = this.#stopCount;
    if (this.state().status !== "running") this.#status = "starting";

    try {
      await this.#start(stopCount);
      if (this.#stopCount !== stopCount) return;
      this.#status = "running";
      void checkRetention(this.#kafka, this.#logger, this.settings);
    } catch (error) {
      if (this.#stopCount === stopCount) {
        this.#status = "failed";
        this.#startError = messageOf(error);
      }
      throw error;
    }
  }

  async #start(stopCount: number): Promise<void> {
    const throwIfStopped = (): void => {
      if (this.#stopCount === stopCount) return;
      throw new Error(`listener ${this.settings.id}: closed before it had started.`);
    };

    if (this.settings.missingTopicsFatal) await this.#checkTopicsExist().finally(throwIfStopped);

    await Promise.all([
      this.#module?.start(),
      this.#prepareRetries(),
      this.#processing.transactions?.check(),
    ]).finally(throwIfStopped);

    this.#monitor.start();
    this.#metrics.start();
    if (this.#retries === undefined) return this.#source.start();
    await this.#retries.start(this.#source, () => this.#stopCount !== stopCount);
    throwIfStopped();
  }

  /** Starts the dead-letter handler. `start` does this unless `autoStartDltHandler` is false. */
  async startDltHandler(): Promise<void> {
    await this.#retries?.startDltHandler();
  }

  /** Stops consuming and closes the listener's consumers. `start` restarts it. */
  async stop(options: { readonly timeoutMs?: number } = {}): Promise<void> {
    const startCount = this.#startCount;
    this.#stopCount += 1;
    this.#status = "stopped";
    this.#timedPause.cancel();

    await Promise.all(this.#containers.map((each) => each.close(options)));
    // A `start` that was called meanwhile needs the other parts. The next `stop` closes them.
    if (this.#startCount !== startCount) return;

    this.#monitor.stop();
    this.#metrics.stop();
    this.#logger.flush();
    await Promise.all([this.#module?.close(), this.#processing.close()]);
    if (this.#startCount === startCount)
      clusterBehind(this.#kafka).listeners.delete(this.#closable);
  }

  /**
   * Pauses the given partitions, or all partitions, until `resume`. Does not cause a rebalance.
   * In a share group, the listener can only pause as a whole, and leaves the group meanwhile.
   */
  pause(...partitions: readonly TopicPartition[]): void {
    const selected = partitions.length === 0 ? undefined : partitions;
    for (const container of this.#containers) container.pause(selected);
  }

  /** Resumes the given paused partitions, or all of them without arguments. */
  resume(...partitions: readonly TopicPartition[]): void {
    const selected = partitions.length === 0 ? undefined : partitions;
    for (const container of this.#containers) container.resume(selected);
  }

  /**
   * Starts no handler call for `durationMs`, to protect a dependency that every record needs. It
   * is independent of `pause` and `resume`, and restarts no stopped partition. A second call can
   * only extend the pause, and `stop` ends it.
   */
  pauseFor(durationMs: number): void {
    checkDelay(durationMs, "The duration of pauseFor");
    if (this.#status !== "stopped") this.#timedPause.extend(durationMs);
  }

  /** Returns the group that consumes a topic. */
  readonly #groupOf = (topic: string): string | undefined =>
    this.#retries?.groupOf(topic) ?? this.settings.groupId;

  /** Wraps a handler call with the listener's timeout, tracing, async context and monitoring. */
  #instrument(call: Call, options: Pick<HandlerTimeoutOptions, "isOrdered" | "rateLimiter">): Call {
    const { observationEnabled, handlerTimeoutMs: timeoutMs } = this.settings;
    const { clock } = this.#kafka.runtime;

    const limited = withHandlerTimeout(call, {
      clock,
      logger: this.#logger,
      timeoutMs,
      ...options,
    });
    const traced = withTracing(limited, { clock, observationEnabled, groupOf: this.#groupOf });
    return this.#monitor.trackCalls(this.#scope.wrap(traced));
  }

  #containerOptions(): Omit<ContainerOptions, "process"> {
    const { settings } = this;
    const { topics, consumer, groupId, orderingKey, rateLimit, batch: isBatch = false } = settings;
    // The other half of the buffer is for the retry and dead-letter topics.
    const memoryShare = (settings.retryableTopic ?? settings.dltHandler) === undefined ? 1 : 0.5;
    return {
      concurrency: settings.concurrency,
      ordering: settings.ordering,
      commitIntervalMs: settings.commitIntervalMs,
      maxBufferedBytes: settings.maxBufferedBytes * memoryShare,
      memoryShare,
      topicBatches: settings.topicBatches,
      isolatedKeysMax: isolatedKeysMaxOf(settings),
      name: settings.id,
      kafka: this.#kafka,
      logger: this.#logger,
      consumer: { ...consumer, groupId, topics: topics.pattern ?? topics.names },
      isBatch,
      orderingKey,
      transactions: this.#processing.transactions,
      completions: new Completions(),
      timedPause: this.#timedPause,
      rateLimiter: rateLimit && new RateLimiter(rateLimit, this.#kafka.runtime.clock),
      delayMs: settings.delayMs,
      events: this.#events,
    };
  }

  #createMonitor(): ListenerMonitor {
    const { idleAfterMs, stuckAfterMs } = this.settings;
    return new ListenerMonitor({
      clock: this.#kafka.runtime.clock,
      logger: this.#logger,
      events: this.#events,
      idleAfterMs,
      stuckAfterMs,
      unprocessed: () => this.#unprocessed(),
      hasDelayedRecords: () => Boolean(this.settings.delayMs) && this.#load().waitingRecords > 0,
      blockageOf: (delivery) =>
        this.#source instanceof ShareContainer ? this.#source.blockageOf(delivery) : undefined,
    });
  }

  #loadModule(url: URL): ModuleHandler {
    const { concurrency, reply, topics } = this.settings;
    const { workers } = this.#kafka.runtime;
    return new ModuleHandler({ url, concurrency, workers, reply, topics: topics.serdes });
  }

  #createCall(handler: AnyHandler): Call {
    const { batch, orderingKey, topics } = this.settings;
    const options = { handler, topics: topics.serdes };
    const hasPartition = hasPartitionBatches(this.settings);
    const call = batch ? createBatchCall({ ...options, hasPartition }) : createHandlerCall(options);

    return orderingKey === undefined ? call : withOrderingKeyErrors(call);
  }

  #createSource(
    container: Omit<ContainerOptions, "process">,
    handlerSpec: HandlerSpec,
  ): ListenerContainer | ShareContainer {
    const { groupType, groupId = "", stuckAfterMs } = this.settings;
    if (groupType !== "share")
      return new ListenerContainer({ ...container, ...this.#processing.create(handlerSpec) });

    const { retryableTopic, deadLetterTopic } = this.settings;
    const hasDeadLetters =
      retryableTopic === undefined
        ? deadLetterTopic !== false
        : retryableTopic.dltStrategy !== "NO_DLT";
    const limits = new GroupLimits(this.#kafka, groupId, { hasDeadLetters });
    const call = hasDeadLetters ? limits.rejectOnLastDelivery(handlerSpec.call) : handlerSpec.call;
    const { process } = this.#processing.createNonTransactional({ ...handlerSpec, call });
    return new ShareContainer({ ...container, limits, stuckAfterMs, process });
  }

  get #containers(): readonly Container[] {
    return [this.#source, ...(this.#retries?.all ?? [])];
  }

  *#unprocessed(): Iterable<Delivery> {
    for (const container of this.#containers) yield* container.unprocessed();
  }

  #load(): ListenerLoad {
    const loads = this.#containers.map((each) => each.load());
    return {
      // Only the source topics' container isolates keys.
      ...loads[0],
      runningHandlers: loads.reduce((sum, each) => sum + each.runningHandlers, 0),
      waitingRecords: loads.reduce((sum, each) => sum + each.waitingRecords, 0),
      limitedPartitions: loads.flatMap((each) => each.limitedPartitions),
    };
  }

  async #prepareRetries(): Promise<void> {
    await this.#retries?.prepare();
    await this.#retries?.addObsoleteTopics((container) => {
      if (this.#source instanceof ListenerContainer) container.copyPausesOf(this.#source);
      else if (this.#source.isPaused) container.pause();
    });
  }

  async #checkTopicsExist(): Promise<void> {
    const found = new Set((await this.#kafka.admin().listTopics()).map(({ name }) => name));
    const missing = this.settings.topics.names.filter((name) => !found.has(name));
    if (missing.length === 0) return;

    const names = missing.join(", ");
    throw new Error(`listener '${this.id}' cannot start because there is no topic ${names}.`);
  }
}

function topicPartitionOf({ topic, partition }: TopicPartition): TopicPartition {
  return { topic, partition };
}
