// The serdes in the streams test driver. The simulated network has no registry.
import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic, type Serde } from "@naru/client";
import { simulatedRuntime } from "@naru/runtime/simulated";
import {
  avro,
  protobuf,
  SchemaRegistryClient,
  typedJsonSchema,
} from "@naru/schema-registry/serdes";
import { StreamsBuilder } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { z } from "zod";

const registry = new SchemaRegistryClient({
  url: "http://registry",
  runtime: simulatedRuntime({ seed: 1 }).node("test"),
});
const recordOf = (...fields: object[]) =>
  avro<object>(registry, { schema: { type: "record", name: "Row", fields } });
const v1 = recordOf({ name: "n", type: "long" });
const v2 = recordOf({ name: "n", type: "long" }, { name: "unit", type: "string", default: "kg" });
const rows = (name: string, value: Serde<unknown>) => topic(name, { key: serdes.string, value });

/** Returns the value that a topology receives. */
function received(
  value: object,
  { writer, reader }: Record<"writer" | "reader", Serde<unknown>>,
): unknown {
  let found: unknown;
  const builder = new StreamsBuilder();
  builder.stream(rows("in", reader)).foreach((_key, each) => void (found = each));

  using driver = new TopologyTestDriver(builder);
  driver.inputTopic(rows("in", writer)).pipeInput("k", value);
  return found;
}

for (const [format, key] of Object.entries({
  Avro: recordOf({ name: "shop", type: "string" }, { name: "item", type: "string" }),
  Protobuf: protobuf<object>(registry, {
    schema: 'syntax = "proto3"; message Place { string shop = 1; string item = 2; }',
  }),
})) {
  test(`${format} keys join regardless of the order of their properties`, () => {
    const stock = topic("stock", { key, value: serdes.string });
    const [orders, out] = [rows("orders", serdes.string), rows("out", serdes.string)];
    const builder = new StreamsBuilder();
    const [left, right] = [builder.table(orders), builder.table(stock)];
    left
      .toStream((shop, item) => ({ item, shop }), { key })
      .join(right, (_item, count) => count)
      .selectKey(() => "stream")
      .to(out);
    left
      .join(
        right,
        (item, shop) => ({ item, shop }),
        (_item, count) => count,
      )
      .toStream(() => "table")
      .to(out);

    using driver = new TopologyTestDriver(builder);
    driver.inputTopic(stock).pipeInput({ shop: "north", item: "tea" }, "7");
    driver.inputTopic(orders).pipeInput("north", "tea");
    driver.inputTopic(stock).pipeInput({ shop: "north", item: "tea" }, "6");
    assert.deepEqual(driver.outputTopic(out).readKeyValuesToList().map(String), [
      "stream,7",
      "table,7",
      "table,6",
    ]);
  });
}

test("input is validated, and converted to the reader's schema", () => {
  assert.deepEqual(received({ n: 1, extra: 2 }, { writer: v1, reader: v2 }), { n: 1n, unit: "kg" });
  assert.deepEqual(received({ n: 1 }, { writer: v1, reader: avro(registry) }), { n: 1n });
  assert.throws(() => received({}, { writer: v1, reader: v1 }), { code: "INVALID_VALUE" });
  assert.throws(
    () => received(Buffer.from([0, 0, 0, 0, 1, 2]), { writer: serdes.bytes, reader: v1 }),
    { code: "DESERIALIZATION_FAILED", message: /schema 1: the test driver has no registry/ },
  );
});

test("a value passes through if its writer has no schema, or if a serde is customized", () => {
  const custom = { ...v1, deserialize: () => assert.fail("the serde was called") };
  for (const [writer, reader] of [
    [avro(registry), v1],
    [custom, custom],
    [v1, custom],
  ] as const)
    assert.deepEqual(received({ n: 1 }, { writer, reader }), { n: 1 });
});

test("an invalid result goes to the production exception handler", () => {
  const builder = new StreamsBuilder();
  builder.stream(rows("in", serdes.json())).to(rows("out", v2));

  using driver = new TopologyTestDriver(builder, { productionExceptionHandler: "continue" });
  driver.inputTopic(rows("in", serdes.json())).pipeValueList([{ n: "one" }, { n: 2 }]);
  assert.deepEqual(driver.outputTopic(rows("out", v2)).readValuesToList(), [{ n: 2n, unit: "kg" }]);
});

test("a validator transforms input once, and not again for a store", () => {
  const schema = z.object({ n: z.number().overwrite((n) => 2 * n) });
  const input = rows("in", typedJsonSchema(registry, { schema }));
  const builder = new StreamsBuilder();
  const table = builder.table(input, { store: "rows" });

  using driver = new TopologyTestDriver(builder);
  driver.inputTopic(input).pipeInput("k", { n: 1 });
  assert.deepEqual(driver.getKeyValueStore(table).get("k"), { n: 2 });
});

test("skipRegistrySerdes passes values unchanged through topics, repartitioning and stores", () => {
  const [input, output] = [rows("in", v2), rows("out", v2)];
  const builder = new StreamsBuilder();
  const table = builder.stream(input).repartition().toTable({ store: "rows" });
  table.toStream().to(output);

  using skipping = new TopologyTestDriver(builder, { skipRegistrySerdes: true });
  const values = [{ n: 1 }, { undeclared: 2n }];
  for (const value of values) skipping.inputTopic(input).pipeInput("k", value);
  assert.deepEqual(skipping.outputTopic(output).readValuesToList(), values);
  assert.deepEqual(skipping.getKeyValueStore(table).get("k"), { undeclared: 2n });

  using running = new TopologyTestDriver(builder);
  running.inputTopic(input).pipeInput("k", { n: 1 });
  assert.deepEqual(running.outputTopic(output).readValue(), { n: 1n, unit: "kg" });
});

test("skipRegistrySerdes applies to the keys of a foreign-key join", () => {
  const stock = topic("stock", { key: v1, value: v1 });
  const orders = topic("orders", { key: serdes.string, value: v1 });
  const output = rows("out", v1);
  const builder = new StreamsBuilder();
  builder
    .table(orders)
    .join(
      builder.table(stock),
      (order) => order,
      (_order, row) => row,
    )
    .toStream()
    .to(output);

  using driver = new TopologyTestDriver(builder, { skipRegistrySerdes: true });
  driver.inputTopic(stock).pipeInput({ item: "tea" }, { count: 7 });
  driver.inputTopic(stock).pipeInput({ item: "rice" }, { count: 8 });
  driver.inputTopic(orders).pipeInput("k", { item: "tea" });
  assert.deepEqual(driver.outputTopic(output).readValuesToList(), [{ count: 7 }]);
});
