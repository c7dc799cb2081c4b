import type { ConsumerKeyOptions, Kafka } from "@naru/client";
import { KafkaListeners, type Handler, type ListenerOptions } from "@naru/listener";

export interface ScenarioContextOptions {
  /** A unique prefix for the scenario's topics and groups. */
  readonly name: string;
  /** Creates a separate client, which stands for another process. */
  readonly connect: () => Kafka;
  readonly consumer: ConsumerKeyOptions;
  /** A duration longer than any group timeout. */
  readonly beyondTimeoutsMs: number;
}

/** The environment of a scenario, on any broker, in real or virtual time. */
export class ScenarioContext implements AsyncDisposable {
  readonly kafka: Kafka;
  readonly beyondTimeoutsMs: number;
  readonly #options: ScenarioContextOptions;
  readonly #clients: Kafka[] = [];

  constructor(options: ScenarioContextOptions) {
    this.#options = options;
    this.beyondTimeoutsMs = options.beyondTimeoutsMs;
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

  /** Starts a listener with its own client. */
  async listen(
    topic: string,
    handler: Handler,
    options?: ListenerOptions,
  ): Promise<KafkaListeners> {
    const listeners = new KafkaListeners(this.connect());
    listeners.listen(topic, this.listenerOptions(options), handler);
    await listeners.start();
    return listeners;
  }

  /** Returns the options for a listener in the scenario's group. */
  listenerOptions(options?: ListenerOptions): ListenerOptions {
    const consumer = { autoOffsetReset: "earliest", ...this.#options.consumer } as const;
    return { groupId: this.groupId, ...options, consumer: { ...consumer, ...options?.consumer } };
  }

  /** Sends the messages to one partition, in order. */
  async send(topic: string, messages: readonly string[], partition = 0): Promise<void> {
    await this.kafka.producer().send(messages.map((value) => ({ topic, partition, value })));
  }

  after(ms: number): Promise<void> {
    return this.kafka.runtime.clock.after(ms);
  }

  /** Polls until the condition is true. The scenario's runner enforces the timeout. */
  async until(condition: () => boolean): Promise<void> {
    while (!condition()) await this.after(20);
  }

  /** Returns the sum of the group's committed offsets. */
  async committedOffsetSum(): Promise<number> {
    const offsets = await this.kafka.admin().listConsumerGroupOffsets(this.groupId);
    return offsets.reduce((sum, { offset }) => sum + offset, 0);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((kafka) => kafka.close()));
  }

  /** Creates another client, which is closed with the stage. */
  connect(): Kafka {
    const kafka = this.#options.connect();
    this.#clients.push(kafka);
    return kafka;
  }
}
