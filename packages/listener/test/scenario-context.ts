import type { ConsumerKeyOptions, Kafka } from "@naru/client";
import { KafkaListeners, type Handler, type ListenerOptions } from "@naru/listener";

export interface StageOptions {
  /** Names the topics and groups of one scenario, and of no other. */
  readonly name: string;
  /** A client of its own, as another process has one. */
  readonly connect: () => Kafka;
  readonly consumer: ConsumerKeyOptions;
  /** Longer than any time limit of a group. */
  readonly longMs: number;
}

/** Where a scenario plays: beside a broker of any kind, in real or virtual time. */
export class Stage implements AsyncDisposable {
  readonly kafka: Kafka;
  readonly longMs: number;
  readonly #options: StageOptions;
  readonly #all: Kafka[] = [];

  constructor(options: StageOptions) {
    this.#options = options;
    this.longMs = options.longMs;
    this.kafka = this.connect();
  }

  get groupId(): string {
    return this.#options.name;
  }

  async topic(name: string, numPartitions: number): Promise<string> {
    const topic = `${this.#options.name}.${name}`;
    await this.kafka.admin().createTopic({ name: topic, numPartitions });
    return topic;
  }

  /** One process more with a listener. It has started when this resolves. */
  async listen(
    topic: string,
    handler: Handler,
    options?: ListenerOptions,
  ): Promise<KafkaListeners> {
    const listeners = new KafkaListeners(this.connect());
    listeners.listen(topic, this.membership(options), handler);
    await listeners.start();
    return listeners;
  }

  /** The options of a listener in the scenario's group. */
  membership(options?: ListenerOptions): ListenerOptions {
    const consumer = { autoOffsetReset: "earliest", ...this.#options.consumer } as const;
    return { groupId: this.groupId, ...options, consumer: { ...consumer, ...options?.consumer } };
  }

  /** Sends them to one partition, in this order. */
  async send(topic: string, messages: readonly string[], partition = 0): Promise<void> {
    await this.kafka.producer().send(messages.map((value) => ({ topic, partition, value })));
  }

  after(ms: number): Promise<void> {
    return this.kafka.runtime.clock.after(ms);
  }

  /** Waits for a state; who runs the scenario limits the time. */
  async until(isSo: () => boolean): Promise<void> {
    while (!isSo()) await this.after(20);
  }

  /** What the group has committed, over all partitions of all its topics. */
  async committed(): Promise<number> {
    const offsets = await this.kafka.admin().listConsumerGroupOffsets(this.groupId);
    return offsets.reduce((sum, { offset }) => sum + offset, 0);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#all.map((kafka) => kafka.close()));
  }

  /** The client of one process more. */
  connect(): Kafka {
    const kafka = this.#options.connect();
    this.#all.push(kafka);
    return kafka;
  }
}
