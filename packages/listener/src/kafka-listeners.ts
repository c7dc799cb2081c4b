import type { Kafka, Topic } from "@naru/client";
import { declaredListeners, type HandlerOf } from "./decorators/declared-listeners.ts";
import { HandlerScope } from "./handler-scope.ts";
import type { BatchOptions } from "./listener-batch.ts";
import type { HandlerFor, ListenerOptions, ListenerTopics } from "./listener-options.ts";
import type { ListenerState } from "./listener-state.ts";
import { Listener } from "./listener.ts";
import { checkKafka } from "./settings/check-kafka.ts";
import type { Ordering } from "./ordering-key.ts";
import { resolveListenerSettings } from "./settings/read-listener.ts";
import { springListenerOptions } from "./settings/spring-listener.ts";
import { traceSends } from "./telemetry/traced-sends.ts";
import { markTransactional } from "./transactions/handler-transaction.ts";

/**
 * A set of listeners that are started and closed together.
 *
 * @example
 * ```ts
 * import { Kafka } from "naru/client";
 * import { KafkaListeners } from "naru/listener";
 *
 * const listeners = new KafkaListeners(new Kafka({ bootstrapServers: "localhost:9092" }));
 * const options = { groupId: "senders", retryableTopic: { attempts: 5 } };
 * listeners.listen("emails", options, (message) => console.log(message));
 * await listeners.start();
 * ```
 */
export class KafkaListeners implements AsyncDisposable {
  readonly #kafka: Kafka;
  /** Options from `spring.kafka` that apply to all listeners. */
  readonly #springOptions: ListenerOptions;
  readonly #listeners = new Map<string, Listener>();
  /** The scopes that adopt the async context of the first `start`. undefined afterwards. */
  #startupScopes: HandlerScope[] | undefined = [];

  constructor(kafka: Kafka) {
    checkKafka(kafka, "KafkaListeners");
    this.#kafka = kafka;
    this.#springOptions = springListenerOptions(kafka);
  }

  /**
   * Registers `handler` for each record of these topics. Consumption begins at `start`. For
   * CPU-bound work, pass the URL of a module, whose default export runs on `concurrency` worker
   * threads. Throws a ConfigError that lists every invalid option.
   */
  listen<
    const T extends string | Topic,
    const Batch extends boolean | BatchOptions = false,
    const Order extends Ordering = Batch extends true ? "partition" : Ordering,
  >(
    topics: ListenerTopics<T>,
    options: Omit<ListenerOptions, "batch" | "ordering"> & {
      readonly batch?: Batch | undefined;
      readonly ordering?: Order | undefined;
    },
    handler: HandlerFor<T, Batch, Order> | URL,
  ): Listener {
    const settings = resolveListenerSettings({
      kafka: this.#kafka,
      topics,
      options,
      handler,
      common: this.#springOptions,
      others: Array.from(this.#listeners.values(), (each) => each.settings),
    });

    if (settings.transactional === true) markTransactional(this.#kafka);

    const scope = new HandlerScope();
    const listener = new Listener(this.#kafka, settings, handler, scope);
    if (settings.autoStartup) this.#startupScopes?.push(scope);
    this.#listeners.set(listener.id, listener);
    return listener;
  }

  /**
   * Registers a listener for each `@KafkaListener` method of an object. A framework that invokes
   * methods itself passes `handlerOf`, and can pass a prototype instead of an instance.
   */
  register(consumer: object, handlerOf?: HandlerOf): Listener[] {
    return declaredListeners(consumer, handlerOf).map((declared) => this.listen(...declared));
  }

  /** Returns the listener with this id, if there is one. */
  get(id: string): Listener | undefined {
    return this.#listeners.get(id);
  }

  /** Returns the state of every listener, for a health check. */
  states(): ListenerState[] {
    return Array.from(this.#listeners.values(), (each) => each.state());
  }

  /** Starts all listeners with `autoStartup`, and resolves when they have joined their groups. */
  async start(): Promise<void> {
    traceSends();

    for (const scope of this.#startupScopes ?? []) scope.recapture();
    this.#startupScopes = undefined;

    const listeners = [...this.#listeners.values()].filter(({ settings }) => settings.autoStartup);
    await Promise.all(listeners.map((listener) => listener.start()));
  }

  /**
   * Shuts down gracefully: waits for running handlers, commits offsets and leaves the groups.
   * `kafka.close()` does this too.
   */
  async close(options: { readonly timeoutMs?: number } = {}): Promise<void> {
    await Promise.all(Array.from(this.#listeners.values(), (each) => each.stop(options)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
