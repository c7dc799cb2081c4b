import { topic } from "@naru/client";
import type { Random } from "@naru/runtime";
import { StreamsBuilder } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import {
  results,
  sourceRecord,
  stringSerdes,
  type Application,
  type SourceRecord,
} from "./application.ts";

const sources = {
  orders: topic("orders", stringSerdes),
  payments: topic("payments", stringSerdes),
  clicks: topic("clicks", stringSerdes),
  prices: topic("prices", stringSerdes),
};

/**
 * The test topology: a join, a count of two topics, a count after a repartition, windows with late
 * records, and a grouped table.
 */
const builder = new StreamsBuilder();
const orders = builder.stream(sources.orders);
const payments = builder.stream(sources.payments);
orders
  .join(payments, (item, paid) => `${item} ${paid}`, {
    withinMs: 600_000,
    graceMs: 0,
  })
  .selectKey((id) => `joined ${id}`)
  .to(results);
// While this task waits for one of its topics, it has a backlog. Only a commit flushes its cache.
orders
  .merge(payments)
  .groupByKey()
  .count()
  .toStream((id) => `count events-${id}`)
  .mapValues(String)
  .to(results);
const counts = orders.groupBy((_id, item) => item).count({ store: "counts" });
counts
  .toStream((item) => `count ${item}`)
  .mapValues(String)
  .to(results);
builder
  .stream(sources.clicks)
  .groupByKey()
  .windowedBy({ sizeMs: 1_000, graceMs: 200 })
  .count({ store: { name: "clicks", type: "memory" } })
  .suppress({ until: "windowCloses" })
  .toStream(({ key, window }) => `window ${key} ${window.start}`)
  .mapValues(String)
  .to(results);
builder
  .table(sources.prices)
  .groupBy((_item, price) => ["total", Number(price)])
  .reduce(
    (sum, price) => sum + price,
    (sum, price) => sum - price,
  )
  .toStream()
  .mapValues(String)
  .to(results);

export const shop: Application = {
  sourceTopics: Object.keys(sources),
  repartitionCount: 2,
  builder: () => builder,
  // Late clicks are dropped as in the test driver only once their tasks have committed a horizon.
  firstRecords: (nowMs) => [0, 1].map((id) => sourceRecord("clicks", id, "click", nowMs)),
  records: shopRecords,
  expectedResults: faultFreeResults,
};

/**
 * Returns the input records of one step. A payment may precede its order, and a click may be late.
 */
function shopRecords(random: Random, index: number, nowMs: number): SourceRecord[] {
  const record = (name: string, id: number, value: string, timestamp = nowMs): SourceRecord =>
    sourceRecord(name, id, value, timestamp);
  return [
    record("orders", index, `item-${random.integer(5)}`),
    record("payments", index ^ 3, String(random.integer(100))),
    record("clicks", random.integer(4), "click", nowMs - random.integer(2) * random.integer(3_000)),
    record("prices", random.integer(6), String(random.integer(100))),
  ];
}

/**
 * Returns the final value of each result key without faults, computed with `TopologyTestDriver`.
 */
function faultFreeResults(records: readonly SourceRecord[]): Map<string | null, string | null> {
  // Each partition of `clicks` has its own stream time.
  const parts = Map.groupBy(records, (record) =>
    record.topic === "clicks" ? record.partition : -1,
  );
  return new Map(
    [...parts.values()].flatMap((part) => {
      using driver = new TopologyTestDriver(builder);
      for (const record of part)
        driver.inputTopic(topic(record.topic, stringSerdes)).pipeRecord(record);
      return driver.outputTopic(results).readKeyValuesToList();
    }),
  );
}
