import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import type { RunningBroker } from "@naru/harness/brokers/target";

const GROUP = "billing";
const ROUND_COUNT = 10;
const partitions = [0, 1].map((partition) => ({ topic: "orders", partition }));

type Broker = Pick<RunningBroker, "bootstrap">;

/** The acknowledged plain records, keyed values and a committed offset. */
export interface Ledger {
  /** The values of `orders` by `<partition>@<offset>`. */
  readonly orders: Map<string, string>;
  /** The current values of the compacted topic `prices`. */
  readonly prices: Map<string, string>;
  committedOffset: number;
}

/** Creates the topics, and writes to them. */
export async function openLedger(broker: Broker): Promise<Ledger> {
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
  const configs = {
    "cleanup.policy": "compact",
    "min.cleanable.dirty.ratio": "0",
    "segment.ms": "60000",
  };
  await kafka.admin().createTopic({ name: "orders", numPartitions: partitions.length });
  await kafka.admin().createTopic({ name: "prices", configs });

  const ledger = { orders: new Map(), prices: new Map(), committedOffset: 0 };
  await write(broker, ledger);
  return ledger;
}

/** Writes to all partitions at once, which uses the journal. A later timestamp rolls `prices`. */
export async function write(
  broker: Broker,
  ledger: Ledger,
  { minutesAhead = 0 } = {},
): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
  const producer = kafka.producer();
  const timestamp = Date.now() + minutesAhead * 60_000;

  for (let round = 0; round < ROUND_COUNT; round += 1) {
    const [key, value] = [`item ${round % 3}`, crypto.randomUUID()];
    const orders = partitions.map(async (topicPartition) => {
      const { offset } = await producer.send({ ...topicPartition, value });
      ledger.orders.set(`${topicPartition.partition}@${offset}`, value);
    });
    await Promise.all([...orders, producer.send({ topic: "prices", key, value, timestamp })]);
    ledger.prices.set(key, value);
  }

  ledger.committedOffset += ROUND_COUNT;
  await kafka
    .admin()
    .alterConsumerGroupOffsets(GROUP, [{ ...partitions[0]!, offset: ledger.committedOffset }]);
}

/** Asserts that the broker serves exactly the contents of the ledger. */
export async function verify(broker: Broker, ledger: Ledger): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
  const [committed] = await kafka.admin().listConsumerGroupOffsets(GROUP);
  const served = { orders: new Map(), prices: new Map(), committedOffset: committed?.offset };

  const consumer = kafka.consumer({ topics: ["orders", "prices"], autoOffsetReset: "earliest" });
  for await (const { topic, partition, offset, key, value } of consumer.records({ until: "end" })) {
    const text = Buffer.from(value!).toString();
    if (topic === "orders") served.orders.set(`${partition}@${offset}`, text);
    else served.prices.set(Buffer.from(key!).toString(), text);
  }

  assert.deepEqual(served, ledger);
}
