import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { StreamsBuilder, type StreamsOptions } from "@naru/streams";
import { atLeastOnce, exactlyOnce, input, output, StreamsFixture, text } from "./test-cluster.ts";

const prices = topic("prices", text);
const HOUR = 3_600_000;

/** Joins the input with prices, whose values such as "tea:3" must be repartitioned. */
function pricedOrders(lookUp = async (row: string) => row): StreamsBuilder {
  const builder = new StreamsBuilder();
  const table = builder
    .stream(prices)
    .mapValuesAsync((row) => lookUp(row!), { ...text, timeoutMs: HOUR })
    .map((_key, row) => row.split(":") as [string, string], text)
    .toTable({ store: "prices" });
  builder
    .stream(input)
    .leftJoin(table, (_order, price) => `${price}`)
    .to(output);
  return builder;
}

function withPrices(program: (fixture: StreamsFixture) => Promise<void>): Promise<void> {
  return StreamsFixture.run(1, async (fixture) => {
    await fixture.kafka.admin().createTopic({ name: prices.name, numPartitions: 1 });
    await program(fixture);
  });
}

/** Changes the price 10 ms before each order, and returns the right results. */
async function sendOrders({ kafka, sim }: StreamsFixture, pauseMs: number, ageMs = 0) {
  await using producer = kafka.producer();
  const time = () => ({ timestamp: Math.floor(sim.clock.nowMs()) - ageMs });
  const expected = [];
  for (let price = 0; price < 20; price += 1) {
    await producer.send({ topic: prices, key: "shop", value: `tea:${price}`, ...time() });
    await sim.clock.after(10);
    await producer.send({ topic: input, key: "tea", value: "order", ...time() });
    await sim.clock.after(pauseMs);
    expected.push(`tea=${price}`);
  }
  return expected;
}

const guarantees: Partial<StreamsOptions>[] = [exactlyOnce, atLeastOnce];
for (const options of guarantees) {
  for (const pauseMs of [10, 20_000]) {
    test(`${options.processingGuarantee}: an order gets the price of its time, every ${pauseMs} ms`, () =>
      withPrices(async (fixture) => {
        await using _ = await fixture.start(pricedOrders(), options);
        const expected = await sendOrders(fixture, pauseMs);
        await fixture.sim.clock.after(2_000);

        assert.deepEqual(await fixture.results(), expected);
      }));
  }

  test(`${options.processingGuarantee}: a backlog of orders waits for its prices`, () =>
    withPrices(async (fixture) => {
      const expected = await sendOrders(fixture, 5_000);
      await using _ = await fixture.start(pricedOrders(), options);
      await fixture.sim.clock.after(3_000);

      assert.deepEqual(await fixture.results(), expected);
    }));
}

test("live orders with old event times wait for their prices", () =>
  withPrices(async (fixture) => {
    await using _ = await fixture.start(pricedOrders());
    const expected = await sendOrders(fixture, 700, 2 * HOUR);
    await fixture.sim.clock.after(2_000);

    assert.deepEqual(await fixture.results(), expected);
  }));

test("a join with the stream's own count does not end the wait for another table", () =>
  withPrices(async (fixture) => {
    const builder = new StreamsBuilder();
    const orders = builder.stream(input).repartition();
    const counted = orders.leftJoin(
      orders.groupByKey().count({ store: "counts" }),
      (order) => order,
    );
    const table = builder
      .stream(prices)
      .map((_key, row) => row!.split(":") as [string, string], text)
      .mapValuesAsync((price) => fixture.sim.clock.after(300).then(() => price), text)
      .toTable({ store: "prices" });
    counted.leftJoin(table, (_order, price) => `${price}`).to(output);
    await using _ = await fixture.start(builder);

    const expected = await sendOrders(fixture, 700);
    await fixture.sim.clock.after(2_000);
    assert.deepEqual(await fixture.results(), expected);
  }));

test("a backlog misses no row of a table that several partitions write", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.kafka.admin().createTopic({ name: prices.name, numPartitions: 3 });
    const startMs = fixture.sim.clock.nowMs() - 60_000;
    const records = Array.from({ length: 1_500 }, (_, at) => [
      { topic: prices, partition: at % 3, value: `item${at}:1`, timestamp: startMs + 2 * at },
      { topic: input, key: `item${at}`, value: "order", timestamp: startMs + 2 * at + 1 },
    ]);
    await fixture.kafka.producer().send(records.flat());

    await using _ = await fixture.start(pricedOrders(), { bufferedRecordsPerPartition: 100 });
    await fixture.sim.clock.after(5_000);

    const results = await fixture.results();
    assert.equal(results.filter((each) => each.endsWith("=1")).length, 1_500);
  }));

test("a quiet table delays orders by under a second, also with timestamps in the future", () =>
  withPrices(async (fixture) => {
    await using _ = await fixture.start(pricedOrders());
    await fixture.send([["shop", "tea:3"]], prices.name);

    const timestamp = fixture.sim.clock.nowMs() + HOUR / 2;
    const order = { topic: input, key: "tea", value: "order", timestamp };
    await fixture.kafka.producer().send(Array.from({ length: 5_000 }, () => order));
    await fixture.sim.clock.after(1_000);

    assert.equal((await fixture.results()).length, 5_000);
  }));

test("orders wait for a stalled table, which is logged, unless maxTaskIdleMs is -1", async () => {
  for (const [maxTaskIdleMs, expected] of [
    [0, "tea=3"],
    [-1, "tea=null"],
  ] as const) {
    await withPrices(async (fixture) => {
      const { clock } = fixture.sim;
      const slowly = (row: string) => clock.after(70_000).then(() => row);
      await using _ = await fixture.start(pricedOrders(slowly), { maxTaskIdleMs });
      await fixture.send([["shop", "tea:3"]], prices.name);
      await fixture.send([["tea", "order"]]);
      await clock.after(70_000);

      assert.deepEqual(await fixture.results(), [expected]);
      const isLogged = /a join with a table is waiting for prices-0/.test(fixture.warnings.join());
      assert.equal(isLogged, maxTaskIdleMs === 0);
    });
  }
});

test("a stream does not wait for a table that is computed from its own later records", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    const stream = builder.stream(input);
    const counts = stream.groupBy((_key, value) => value).count({ store: "counts" });
    stream.leftJoin(counts, (_value, count) => `${count}`).to(output);
    await using _ = await fixture.start(builder);

    await fixture.send([["a", "b"]]);
    await fixture.send([["b", "c"]]);
    assert.deepEqual(await fixture.results(), ["a=null", "b=1"]);
  }));

test("two joins do not wait for each other's tables", () =>
  withPrices(async (fixture) => {
    const builder = new StreamsBuilder();
    const streams = [builder.stream(input), builder.stream(prices)];
    const counts = streams.map((each, at) =>
      each.groupBy((_key, value) => value).count({ store: `counts-${at}` }),
    );
    for (const [at, stream] of streams.entries())
      stream.leftJoin(counts[1 - at]!, (_value, count) => `${count}`).to(output);
    await fixture.send([["a", "b"]]);
    await fixture.send([["c", "d"]], prices.name);

    await using _ = await fixture.start(builder);
    await fixture.sim.clock.after(2_000);
    assert.deepEqual((await fixture.results()).toSorted(), ["a=null", "c=null"]);
  }));
