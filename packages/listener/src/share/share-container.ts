import type { Kafka, TopicPartition } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import type { Timer } from "@naru/runtime";
import type { Delivery } from "../delivery/delivery.ts";
import {
  CLOSE_TIMEOUT_MS,
  type Container,
  type PartitionState,
} from "../delivery/listener-container.ts";
import { HandlerSlots } from "./handler-slots.ts";
import type { ShareContainerOptions } from "./share-deliveries.ts";
import { prepareShareGroup } from "./share-group-setup.ts";
import { ShareListenerConsumer } from "./share-listener-consumer.ts";

/**
 * Feeds a listener from a share group. A paused container leaves the group, so that its partitions
 * and records go to the other members.
 */
export class ShareContainer implements Container {
  isPaused = false;
  readonly #options: ShareContainerOptions;
  readonly #slots: HandlerSlots;
  /** The current member, and earlier ones whose handlers are still running. */
  readonly #consumers = new Set<ShareListenerConsumer>();
  #current: ShareListenerConsumer | undefined;
  /** Keeps the process alive from `start` to `close`, even while there is no member. */
  #running: Timer | undefined;
  #closeCount = 0;

  constructor(options: ShareContainerOptions) {
    this.#options = options;
    this.#slots = new HandlerSlots(options.concurrency, () => this.#current?.wake());
  }

  get failure(): Error | undefined {
    return this.#current?.failure;
  }

  get workers(): PartitionState[] {
    const { isPaused } = this;
    return (this.#current?.assignment ?? []).map((place) => ({ ...place, isPaused, position: -1 }));
  }

  async start(): Promise<void> {
    const { kafka, consumer, deliveryLimit, name } = this.#options;
    const closeCount = this.#closeCount;
    await Promise.all([prepareShareGroup(kafka, consumer), deliveryLimit?.refresh()]);
    if (closeCount === this.#closeCount) {
      this.#running ??= keepAliveWhileOpen(kafka);
      if (!this.isPaused) await this.#join();
    }
    if (closeCount !== this.#closeCount)
      throw new Error(`listener ${name}: closed before it had started.`);
    if (this.failure !== undefined) throw this.failure;
  }

  pause(partitions?: readonly TopicPartition[]): void {
    this.#checkNoPartitions(partitions);
    this.isPaused = true;
    this.#current?.stop();
  }

  resume(partitions?: readonly TopicPartition[]): void {
    this.#checkNoPartitions(partitions);
    this.isPaused = false;
    if (this.#running !== undefined) void this.#join();
  }

  *open(): Iterable<Delivery> {
    for (const { deliveries } of this.#consumers) yield* deliveries.open;
  }

  async close({ timeoutMs = CLOSE_TIMEOUT_MS } = {}): Promise<void> {
    const running = this.#running;
    this.#running = undefined;
    this.#closeCount += 1;
    await Promise.all(Array.from(this.#consumers, (each) => each.close(timeoutMs)));
    running?.cancel();
  }

  #join(): Promise<void> {
    if (this.#current?.isStopping === false) return this.#current.joined;
    const consumer = new ShareListenerConsumer(this.#options, this.#slots);
    this.#current = consumer;
    this.#consumers.add(consumer);
    void consumer.closed.finally(() => {
      this.#consumers.delete(consumer);
      if (this.failure === undefined) return;
      this.#running?.cancel();
      this.#running = undefined;
    });
    return consumer.joined;
  }

  #checkNoPartitions(partitions: readonly TopicPartition[] | undefined): void {
    if (partitions === undefined) return;
    throw new TypeError(
      `listener ${this.#options.name}: a member of a share group does not own partitions. ` +
        "Call pause and resume without arguments.",
    );
  }
}

/** Keeps the process alive until the result is cancelled or `kafka` is closed. */
function keepAliveWhileOpen(kafka: Kafka): Timer {
  const { clients } = clusterBehind(kafka);
  const alive = kafka.runtime.clock.keepAlive();
  const client = { close: () => Promise.resolve(cancel()) };
  const cancel = (): void => {
    if (clients.delete(client)) alive.cancel();
  };
  clients.add(client);
  return { cancel };
}
