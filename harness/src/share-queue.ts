import type { Kafka, ShareConsumer, ShareConsumerOptions, ShareRecord } from "@naru/client";

/** For scenarios that wait for a renewal or an expiry. A renewal may be 6 s late. */
export const SHORT_LOCK_MS = 9_000;
export const shortLocks = { "share.record.lock.duration.ms": String(SHORT_LOCK_MS) };

/** The broker settings that the scenarios need. */
export const shareBrokerSettings = {
  "group.share.min.record.lock.duration.ms": "1000",
  "group.initial.rebalance.delay.ms": "0",
  "share.coordinator.state.topic.num.partitions": "3",
};

/** A test that runs on any broker, in real or virtual time. Its runner limits the time. */
export type ShareScenario = (queue: ShareQueue) => Promise<void>;

/** A topic and a share group of the same name, for one scenario. */
export class ShareQueue implements AsyncDisposable {
  readonly name: string;
  readonly kafka: Kafka;

  constructor(name: string, kafka: Kafka) {
    this.name = name;
    this.kafka = kafka;
  }

  /** Creates the topic with one batch of records, and a group that starts at the beginning. */
  async create(values: readonly string[], configs: Record<string, string> = {}): Promise<void> {
    const { name } = this;
    const set = { "share.auto.offset.reset": "earliest", ...configs };
    await this.kafka.admin().incrementalAlterConfigs([{ type: "group", name, set }]);
    await this.kafka.admin().createTopic({ name });
    if (values.length > 0) await this.send(values);
  }

  async send(values: readonly string[]): Promise<void> {
    await using producer = this.kafka.producer();
    await producer.send(values.map((value) => ({ topic: this.name, value })));
  }

  consumer(options: Partial<ShareConsumerOptions> = {}): ShareConsumer {
    return this.kafka.shareConsumer({
      groupId: this.name,
      topics: [this.name],
      shareAcknowledgementMode: "implicit",
      ...options,
    });
  }

  explicitConsumer(options: Partial<ShareConsumerOptions> = {}): ShareConsumer {
    return this.consumer({ shareAcknowledgementMode: "explicit", ...options });
  }

  sleep(ms: number): Promise<void> {
    return this.kafka.runtime.clock.after(ms);
  }

  /** Waits for a condition, for at most two minutes. */
  async until(condition: () => boolean | Promise<boolean>): Promise<void> {
    for (let count = 0; count < 2_400; count += 1) {
      if (await condition()) return;
      await this.sleep(50);
    }
    throw new Error(`Timed out waiting for ${condition.toString()}`);
  }

  /** Waits until the broker reports that every record is accepted or archived. */
  untilDrained(): Promise<void> {
    return this.until(async () => {
      const offsets = await this.kafka.admin().listShareGroupOffsets(this.name);
      return offsets.length > 0 && offsets.every(({ lag }) => lag === 0);
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kafka.close();
  }
}

/** Polls until `count` records have arrived. */
export async function take(consumer: ShareConsumer, count: number): Promise<ShareRecord[]> {
  const records: ShareRecord[] = [];
  while (records.length < count) {
    const polled = await consumer.poll({ maxRecords: count - records.length, timeoutMs: 120_000 });
    if (polled.length === 0) throw new Error(`Received ${records.length} of ${count} records.`);
    records.push(...polled);
  }
  return records;
}

/** Formats records as `value#deliveryCount`, sorted. */
export function formatDeliveries(records: Iterable<ShareRecord>): string {
  return Array.from(records, (each) => `${String(each.value)}#${each.deliveryCount}`)
    .toSorted()
    .join(" ");
}

/** Returns the values "0", "1" and so on. */
export function numbers(count: number): string[] {
  return Array.from({ length: count }, (_, index) => String(index));
}

/** Reads an iterable to its end. */
export async function collect<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const all: Item[] = [];
  for await (const item of items) all.push(item);
  return all;
}
