import type { Kafka, ProducerOptions } from "@naru/client";
import { table, type Column } from "../table.ts";
import { PARTITION_COUNT } from "./shop.ts";

const TOPIC = "order-events";
const orderIds = Array.from({ length: 20 }, (_, index) => `order-${index + 1}`);

const producers = [
  { partitionerClass: "default" },
  { partitionerClass: "consistentRandom" },
  { partitionerClass: "roundRobin" },
  { partitionerClass: "uniformSticky" },
  { partitionerClass: "random" },
] as const satisfies ProducerOptions[];

interface Row {
  readonly partitioner: string;
  /** For each order, the partitions of its events. */
  readonly orders: readonly (readonly number[])[];
}

const columns: readonly Column<Row>[] = [
  { title: "PARTITIONER", cell: ({ partitioner }) => partitioner },
  ...orderIds.slice(0, 4).map((title, index) => ({
    title,
    cell: ({ orders }: Row) => orders[index]!.join(" "),
  })),
  {
    title: "ON ONE PARTITION",
    isNumber: true,
    cell: ({ orders }) =>
      `${orders.filter((partitions) => new Set(partitions).size === 1).length} of ${orders.length} orders`,
  },
];

/** Sends the same events with each partitioner, and returns a table of their partitions. */
export async function comparePartitioners(kafka: Kafka): Promise<string[]> {
  await kafka.admin().createTopic({ name: TOPIC, numPartitions: PARTITION_COUNT });

  const rows: Row[] = [];
  for (const options of producers) {
    await using producer = kafka.producer(options);
    const orders = orderIds.map((): number[] => []);
    for (const value of ["placed", "paid", "shipped"]) {
      const sent = await Promise.all(
        orderIds.map((key) => producer.send({ topic: TOPIC, key, value })),
      );
      sent.forEach(({ partition }, index) => orders[index]!.push(partition));
    }
    rows.push({ partitioner: options.partitionerClass, orders });
  }

  return table(columns, rows);
}
