import type { Kafka, Topic, TopicPartition } from "@naru/client";
import { BatchCall } from "./batches/batch-call.ts";
import { HandlerCall, type AnyHandler } from "./delivery/handler-call.ts";
import type { ContainerOptions } from "./delivery/container-options.ts";
import type { Delivery } from "./delivery/delivery.ts";
import { inTime } from "./delivery/in-time.ts";
import { ListenerContainer } from "./delivery/listener-container.ts";
import { RetryInPlace } from "./delivery/retry-in-place.ts";
import type { Call } from "./delivery/tries.ts";
import { Emitter, type ListenerEvents } from "./events.ts";
import { Processes, type Work } from "./processes.ts";
import { RetryContainers } from "./retry-topics/retry-containers.ts";
import { topicChain } from "./retry-topics/topic-chain.ts";
import type { ListenerSettings } from "./settings/listener-settings.ts";
import { ListenerWatch } from "./telemetry/listener-watch.ts";
import { traced } from "./telemetry/traced-call.ts";
import { Replier } from "./template/replier.ts";
import { ModuleHandler } from "./workers/module-handler.ts";

/** One `listen`: a handler, and the members of groups that bring it its records. */
export class Listener {
  /** Its options, with the defaults filled in. */
  readonly settings: ListenerSettings;
  readonly #kafka: Kafka;
  readonly #events: Emitter<ListenerEvents>;
  readonly #watch: ListenerWatch;
  /** Where the handler is a module. */
  readonly #module: ModuleHandler | undefined;
  readonly #source: ListenerContainer;
  readonly #processes: Processes;
  readonly #retries: RetryContainers | undefined;
  #stopCount = 0;

  constructor(kafka: Kafka, settings: ListenerSettings, handler: AnyHandler | URL) {
    const { topics, consumer, groupId, retry, batch: isBatch = false } = settings;
    const { logger, runtime } = kafka;
    const { clock, random } = runtime;
    const events = new Emitter<ListenerEvents>(logger);
    this.settings = settings;
    this.#kafka = kafka;
    this.#events = events;
    this.#processes = new Processes(kafka, settings);
    const open = (): Iterable<Delivery> => this.#open();
    this.#watch = new ListenerWatch({ ...settings, clock, logger, events, open });
    const container = {
      ...limitsOf(settings),
      name: settings.id,
      kafka,
      consumer: { ...consumer, groupId, topics: topics.pattern ?? topics.names },
      isBatch,
      transactions: this.#processes.transactions,
      events,
    };
    const typed = typedTopics(settings);
    this.#module =
      typeof handler === "function"
        ? undefined
        : new ModuleHandler({ ...settings, url: handler, workers: runtime.workers, topics: typed });
    const handled = { handler: this.#module?.handle ?? (handler as AnyHandler), topics: typed };
    const handlerCall = isBatch ? new BatchCall(handled) : new HandlerCall(handled);
    const attended = (each: Call): Call =>
      this.#watch.watched(traced(inTime(each, clock, settings.handlerTimeoutMs), settings, clock));
    const call = attended((delivery) => handlerCall.call(delivery));
    this.#retries =
      settings.retryableTopic === undefined
        ? undefined
        : new RetryContainers({
            container,
            settings,
            call,
            attended,
            processes: this.#processes,
          });
    const policy =
      this.#retries?.policy ?? new RetryInPlace({ ...retry, clock, random, logger, events });
    const work = { call, isBatch, policy };
    const process = this.#processes.of(settings.reply === true ? answered(container, work) : work);
    this.#source = new ListenerContainer({ ...container, process });
  }

  get id(): string {
    return this.settings.id;
  }

  /** Hears what happens from now on: `listener.on("dead", ({ record, error }) => ...)`. */
  on<Name extends keyof ListenerEvents>(
    name: Name,
    heard: (event: ListenerEvents[Name]) => void,
  ): this {
    this.#events.on(name, heard);
    return this;
  }

  off<Name extends keyof ListenerEvents>(
    name: Name,
    heard: (event: ListenerEvents[Name]) => void,
  ): this {
    this.#events.off(name, heard);
    return this;
  }

  /** Resolves when it has joined its groups, and the topics of its chain are there. */
  async start(): Promise<void> {
    const stopCount = this.#stopCount;
    const throwIfStopped = (): void => {
      if (this.#stopCount === stopCount) return;
      throw new Error(`listener ${this.settings.id}: closed before it had started.`);
    };
    if (this.settings.missingTopicsFatal) await this.#findTopics();
    throwIfStopped();
    await Promise.all([
      this.#module?.start(),
      this.#retries?.prepare(),
      this.#processes.transactions?.check(),
    ]);
    throwIfStopped();
    this.#watch.start();
    await Promise.all([this.#source.start(), this.#retries?.start()]);
  }

  /** Begins with the dead letters, which `start` does unless `autoStartDltHandler` is false. */
  async startDltHandler(): Promise<void> {
    await this.#retries?.startDltHandler();
  }

  async stop(options: { readonly timeoutMs?: number } = {}): Promise<void> {
    this.#stopCount += 1;
    await Promise.all(this.#containers.map((each) => each.close(options)));
    this.#watch.stop();
    await Promise.all([this.#module?.close(), this.#processes.close()]);
  }

  /** Works on nothing until `resume`: of these partitions, or of all. No rebalance follows. */
  pause(...partitions: readonly TopicPartition[]): void {
    const places = partitions.length === 0 ? undefined : partitions;
    for (const each of this.#containers) each.pause(places);
  }

  resume(...partitions: readonly TopicPartition[]): void {
    const places = partitions.length === 0 ? undefined : partitions;
    for (const each of this.#containers) each.resume(places);
  }

  get #containers(): readonly ListenerContainer[] {
    return [this.#source, ...(this.#retries?.all ?? [])];
  }

  *#open(): Iterable<Delivery> {
    for (const container of this.#containers) yield* container.open();
  }

  async #findTopics(): Promise<void> {
    const found = new Set((await this.#kafka.admin().listTopics()).map(({ name }) => name));
    const missing = this.settings.topics.names.filter((name) => !found.has(name));
    if (missing.length === 0) return;
    const names = missing.join(", ");
    throw new Error(`listener '${this.id}' cannot start, for there is no topic ${names}.`);
  }
}

type Limit = "concurrency" | "ordering" | "commitIntervalMs" | "maxBufferedBytes";

function limitsOf(settings: ListenerSettings): Pick<ContainerOptions, Limit> {
  const { concurrency, ordering, commitIntervalMs, maxBufferedBytes, retryableTopic } = settings;
  // The other half is for what comes after the source.
  const share = retryableTopic === undefined ? 1 : 0.5;
  return { concurrency, ordering, commitIntervalMs, maxBufferedBytes: maxBufferedBytes * share };
}

/** Topics with serdes, by name; what is tried again is read as at first. */
function typedTopics({ topics, retryableTopic }: ListenerSettings): Map<string, Topic> {
  const retries = retryableTopic === undefined ? [] : topicChain(retryableTopic).retries;
  const suffixes = ["", ...retries.map(({ suffix }) => suffix)];
  const typed = [...topics.serdes.values()];
  return new Map(typed.flatMap((topic) => suffixes.map((suffix) => [topic.name + suffix, topic])));
}

/** The same work, whose results go to whoever asked. */
function answered({ kafka, events }: Pick<ContainerOptions, "kafka" | "events">, work: Work): Work {
  const replier = new Replier(kafka, events);
  return { ...work, call: replier.answering(work.call), policy: replier };
}
