import assert from "node:assert/strict";
import { Kafka, type Admin, type Consumer } from "@naru/client";
import { untilPasses } from "@naru/harness/waiting";
import { silentLogger, type Logger } from "@naru/runtime";

/** Maximum wait for one condition. */
export const WAIT_LIMIT_MS = 60_000;

/** Consumer options for quick rebalances, and for reading a topic from its start. */
export const QUICK_CONSUMER = { autoOffsetReset: "earliest", heartbeatIntervalMs: 100 } as const;

/** The values that `seed` produces, alternating between two partitions. */
export const VALUES: readonly string[] = ["a", "b", "c", "d"];

/** A program that uses one feature of the libraries. */
export interface Scenario {
  /** The feature's name on the compatibility page. */
  readonly feature: string;
  /** The first release with the feature. On older ones, `run` must reject and name this release. */
  readonly since: string;
  readonly run: (context: ScenarioContext) => Promise<unknown>;
}

/** The client of one scenario, which shares its cluster with the other scenarios. */
export class ScenarioContext implements AsyncDisposable {
  readonly bootstrapServers: string;
  /** A unique name for the scenario's topic, group and transactional ID. */
  readonly name: string;
  readonly warnings: string[] = [];
  readonly logger: Logger;
  readonly kafka: Kafka;
  readonly admin: Admin;

  constructor(bootstrapServers: string, name: string) {
    const warn = (message: string): void => void this.warnings.push(message);
    this.bootstrapServers = bootstrapServers;
    this.name = name;
    this.logger = { ...silentLogger, warn, error: warn };
    this.kafka = new Kafka({ bootstrapServers, logger: this.logger });
    this.admin = this.kafka.admin();
  }

  /** Creates a topic with two partitions, and waits until their leaders respond. */
  async createTopic(topic = this.name): Promise<string> {
    await this.admin.createTopic({ name: topic, numPartitions: 2, replicationFactor: 1 });
    await eventually(() => this.admin.listOffsets(partitionsOf(topic)));
    return topic;
  }

  /** Creates a topic that contains `VALUES`. */
  async seed(topic = this.name): Promise<string> {
    await this.createTopic(topic);
    await using producer = this.kafka.producer();
    await producer.send(VALUES.map((value, at) => ({ topic, value, partition: at % 2 })));
    return topic;
  }

  /** Seeds the topic, and commits offset 1 of both partitions, which leaves a lag of 2. */
  async seedGroup(): Promise<void> {
    const offsets = partitionsOf(await this.seed()).map((each) => ({ ...each, offset: 1 }));
    await eventually(() => this.admin.alterConsumerGroupOffsets(this.name, offsets));
  }

  /** Returns at least `count` committed values from the start of a topic, sorted. */
  async read(topic: string, count: number): Promise<string[]> {
    await using consumer = this.kafka.consumer({
      ...QUICK_CONSUMER,
      isolationLevel: "read_committed",
    });
    await consumer.assign(partitionsOf(topic));
    return await pollValues(consumer, count);
  }

  /** Waits until the scenario's group has committed exactly these offsets. */
  untilCommitted(expected: readonly number[]): Promise<void> {
    return eventually(async () => {
      const committed = await this.admin.listConsumerGroupOffsets(this.name);
      assert.deepEqual(
        committed.map(({ offset }) => offset),
        expected,
      );
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kafka.close();
  }
}

/** Returns both partitions of a scenario's topic. */
export function partitionsOf(topic: string): { topic: string; partition: number }[] {
  return [0, 1].map((partition) => ({ topic, partition }));
}

/** Polls until at least `count` values have arrived, and returns them sorted. */
export async function pollValues(consumer: Consumer, count: number): Promise<string[]> {
  const values: string[] = [];
  const signal = AbortSignal.timeout(WAIT_LIMIT_MS);
  while (values.length < count)
    for (const { value } of await consumer.poll({ signal })) values.push(String(value));
  return values.toSorted();
}

/** Retries an assertion until it holds, because brokers apply metadata changes asynchronously. */
export async function eventually(assertion: () => unknown): Promise<void> {
  await untilPasses("the expected state", WAIT_LIMIT_MS, assertion);
}
