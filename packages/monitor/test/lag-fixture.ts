import assert from "node:assert/strict";
import type { Admin, ConsumerKeyOptions, Kafka, Producer } from "@naru/client";
import { startMonitor, type GroupLag, type Monitor, type MonitorOptions } from "@naru/monitor";
import { monitorApp } from "@naru/monitor/server/parts";

/** More polls than any scenario needs, even on a busy machine. */
const POLLS_MAX = 200;

/** A topic and a group with the same name. Works with any broker, in real or virtual time. */
export class LagFixture implements AsyncDisposable {
  readonly kafka: Kafka;
  readonly name: string;
  readonly admin: Admin;
  readonly #producer: Producer;
  readonly #options: MonitorOptions;
  #monitor: Monitor | undefined;

  /** The fixture closes `kafka` when it is disposed. */
  constructor(kafka: Kafka, name: string, options: MonitorOptions = {}) {
    this.kafka = kafka;
    this.name = name;
    this.admin = kafka.admin();
    this.#producer = kafka.producer();
    this.#options = options;
  }

  get monitor(): Monitor {
    return this.#monitor!;
  }

  async create(numPartitions = 1, configs: Record<string, string> = {}): Promise<void> {
    await this.admin.createTopic({ name: this.name, numPartitions, configs });
  }

  /** Starts the monitor, and returns the first result for the group. */
  async watch(): Promise<GroupLag> {
    this.#monitor = await startMonitor(this.kafka, this.#options);
    return this.until(() => true);
  }

  async write(count: number, { ageMs = 0, partition = 0, bytes = 1 } = {}): Promise<void> {
    const record = {
      topic: this.name,
      partition,
      value: "x".repeat(bytes),
      timestamp: this.kafka.runtime.clock.nowMs() - ageMs,
    };
    await this.#producer.send(Array.from({ length: count }, () => record));
  }

  /** Commits without being a member, as Flink does. */
  async commit(
    offset: number,
    { partition = 0, groupId = this.name, metadata = "" } = {},
  ): Promise<void> {
    const offsets = [{ topic: this.name, partition, offset, metadata }];
    for (let attempts = 1; ; attempts += 1) {
      try {
        return await this.admin.alterConsumerGroupOffsets(groupId, offsets);
      } catch (error) {
        // In Apache Kafka, a broker sees a new topic shortly after the controller has responded.
        if (attempts === POLLS_MAX || !String(error).includes("UNKNOWN_TOPIC_OR_PARTITION"))
          throw error;
        await this.kafka.runtime.clock.after(100);
      }
    }
  }

  /** Adds a member that is assigned partitions but never commits. */
  async join(
    options: ConsumerKeyOptions = {},
    topic = this.name,
  ): Promise<{ close(): Promise<void> }> {
    const consumer = this.kafka.consumer({
      groupId: this.name,
      topics: [topic],
      enableAutoCommit: false,
      ...options,
    });
    while (consumer.assignment().length === 0) await consumer.poll({ timeoutMs: 100 });
    return consumer;
  }

  /** Polls until the group satisfies a condition, and returns the group. */
  async until(holds: (group: GroupLag) => boolean): Promise<GroupLag> {
    for (let polls = 0; polls < POLLS_MAX; polls += 1) {
      const group = this.monitor.group(this.name);
      if (group !== undefined && holds(group)) return group;
      await this.monitor.nextLook();
    }
    assert.fail(
      `never ${String(holds)}: ${JSON.stringify([this.monitor.status, this.monitor.group(this.name)])}`,
    );
  }

  async request(path: string, method = "GET"): Promise<Response> {
    return monitorApp(this.monitor, {}).request(path, { method, headers: { host: "localhost" } });
  }

  /** Burrow's status of the group's first partition. */
  async burrowStatus(): Promise<string> {
    const response = await this.request(`/v3/kafka/default/consumer/${this.name}/lag`);
    const { status } = (await response.json()) as { status: { partitions: { status: string }[] } };
    return status.partitions[0]!.status;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#monitor?.close();
    await this.kafka.close();
  }
}
