// Only type-checked, never run. Valid types must flow through a topology, and invalid ones fail.
import { serdes, topic } from "@naru/client";
import {
  stores,
  StreamsConfig,
  windowedSerdes,
  type KafkaStreams,
  type KStream,
  type KTable,
  type StreamsOptions,
} from "@naru/streams";
import { builder, counts, lines, wordCounts } from "./word-count.ts";

declare const streams: KafkaStreams;
const orders = builder
  .stream(topic("orders", { key: serdes.string, value: serdes.json<{ total: number }>() }))
  .filter((_key, order) => order !== null);
const within = { withinMs: 1, graceMs: 0 };

orders.split({ large: (_key, order) => order.total > 100, small: "rest" }).small satisfies KStream<
  string | null,
  { total: number }
>;
orders.map((key, order) => [key, order.total]).to(wordCounts);
orders.flatMap((_key, order) => [[order.total, "x"]], { key: serdes.long }) satisfies KStream<
  number,
  string
>;
orders.groupBy((_key, order) => order.total, { key: serdes.integer }).count() satisfies KTable<
  number,
  number
>;
orders.groupBy((_key, order) => (order.total > 1 ? "large" : "small"), {
  key: serdes.string,
  name: "size",
});
orders
  .groupByKey()
  .aggregate(
    () => 0,
    (_key, order, sum) => sum + order.total,
    { value: serdes.double },
  )
  .toStream()
  .to(wordCounts);
orders.groupByKey().aggregate(
  () => ({ sum: 0 }),
  (_key, order, { sum }) => ({ sum: sum + order.total }),
);
orders.leftJoin(counts, (order, count) => order.total + (count ?? 0)).to(wordCounts);
counts
  .toStream()
  .join(orders, (count, order, key) => key.length + count + order.total, within)
  .to(wordCounts);
orders.join(counts.toStream(), (order, count) => count + order.total, within).to(wordCounts);
orders
  .mapValues((order) => JSON.parse(String(order.total)))
  .to((key) => topic(`to-${key}`, wordCounts));
orders.peek((key) => console.log(key)).foreach((key) => [key].push(key));
const windows = orders.groupByKey().windowedBy({ sizeMs: 10, graceMs: 0 }).count();
windows
  .suppress({ until: "windowCloses" })
  .toStream()
  .to(topic("w", { key: windowedSerdes.time(serdes.string, 10), value: serdes.long }));
(await streams.store(counts).get("kafka")) satisfies number | null;
(await streams.store(stores.keyValue("s", { value: serdes.long })).get("k")) satisfies
  | number
  | null;
streams.store(windows).fetch("k", 0, 10);
({
  applicationId: "a",
  [StreamsConfig.TOPOLOGY_OPTIMIZATION]: StreamsConfig.OPTIMIZE,
}) satisfies StreamsOptions;

// @ts-expect-error -- a topic can hold null
builder.stream(lines).mapValues((line) => line.length);
// @ts-expect-error -- the topic takes text
counts.toStream().to(lines);
// @ts-expect-error -- the keys are windowed
windows.toStream().to(wordCounts);
// @ts-expect-error -- a non-string key requires a serde
orders.groupBy((_key, order) => order.total);
// @ts-expect-error -- a non-string key from map requires a serde
orders.map((key, order) => [order.total, key]);
// @ts-expect-error -- the serde does not match the key type
orders.selectKey((_key, order) => order.total, { key: serdes.string });
// @ts-expect-error -- the serde does not match the value type
orders.mapValues((order) => order.total, { value: serdes.string });
// @ts-expect-error -- the key types of the stream and the table differ
orders.join(windows, () => 1);
// @ts-expect-error -- the key types of the two streams differ
orders.join(windows.toStream(), () => 1, within);
// @ts-expect-error -- a left join may have no match
orders.leftJoin(counts, (_order, count) => count + 1);
// @ts-expect-error -- graceMs has no default
orders.join(orders, () => 1, { withinMs: 1 });
// @ts-expect-error -- windows also require graceMs
orders.groupByKey().windowedBy({ sizeMs: 10 });
// @ts-expect-error -- functions are synchronous
orders.mapValues(async (order) => order.total);
// @ts-expect-error -- joiners are synchronous
orders.join(counts, async () => 1);
// @ts-expect-error -- actions are synchronous
orders.foreach(async () => {});
// @ts-expect-error -- processors are synchronous
orders.process(() => ({ async process() {} }));
// @ts-expect-error -- suppress requires a windowed table
counts.suppress({ until: "windowCloses" });
// @ts-expect-error -- the store's keys are text
await streams.store(counts).get(1);
