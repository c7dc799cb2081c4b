import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Serde } from "@naru/client";
import { seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { bySize, slow } from "@naru/harness/test-size";
import { StreamsBuilder, type KTable, type TableJoined } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { subscriptionSerde } from "../src/bytes/subscription-serdes.ts";
import { NO_HEADERS } from "../src/stream-record.ts";
import { exactlyOnce, input, output, StreamsFixture, text } from "./test-cluster.ts";

type Table = KTable<string, string>;
type Update = [key: string, value: string | null];

const customers = topic("customers", text);
const NO_CACHE = { statestoreCacheMaxBytes: 0 };

/** The first letter of an order is the key of its customer. */
function customerOf(order: string): string | null {
  if (order === "bad") throw new Error("malformed");
  return order.startsWith("-") ? null : order[0]!;
}

function joining(
  kind: "join" | "leftJoin",
  orders = (builder: StreamsBuilder): Table => builder.table(input),
  options: TableJoined<string, string, string> = {},
): StreamsBuilder {
  const builder = new StreamsBuilder();
  const left = orders(builder);
  left[kind as "leftJoin"](
    builder.table(customers),
    customerOf,
    (order, name) => `${order} ${name}`,
    options,
  )
    .toStream()
    .to(output);
  return builder;
}

function rowsOf(updates: readonly Update[]): Map<string, string | null> {
  return new Map([...new Map(updates)].filter(([, value]) => value !== null));
}

/** Returns the orders with a serde that never writes the same bytes twice, as encryption does. */
function saltedOrders(builder: StreamsBuilder): Table {
  let salt = 0;
  const value: Serde<string> = {
    serialize: (order) => `${order}#${(salt += 1)}`,
    deserialize: (bytes) => String(bytes).split("#")[0]!,
  };
  return builder.table(topic(input.name, { ...text, value }));
}

for (const kind of ["join", "leftJoin"] as const) {
  test(`${kind}: after concurrent updates across partitions, the result is the relational join`, async () => {
    for (const seed of seedsOfTest({ first: 0, count: bySize({ small: 1, medium: 4 }) }))
      await StreamsFixture.run(2, async (fixture) => {
        const random = new SeededRandom(seed);
        const letter = (): string => random.pick(["a", "b", "c", "d", "e", "f", "-"]);
        const updates = (length: number, key: () => string): Update[] =>
          Array.from({ length }, () => [
            key(),
            random.chance(0.3) ? null : letter() + random.below(2),
          ]);
        const [orders, names]: [Update[], Update[]] = [[], []];
        await fixture.kafka.admin().createTopic({ name: customers.name, numPartitions: 3 });
        const builder = joining(kind, seed % 4 < 2 ? undefined : saltedOrders);
        const streams = await fixture.start(builder, seed % 2 === 0 ? NO_CACHE : {});

        for (let round = 0; round < 4; round += 1) {
          orders.push(...updates(60, () => `order-${random.below(20)}`));
          names.push(...updates(6, letter));
          await Promise.all([
            fixture.send(orders.slice(-60)),
            fixture.send(names.slice(-6), customers.name),
          ]);

          const expected = [...rowsOf(orders)].map(([id, order]): Update => {
            const name = rowsOf(names).get(customerOf(order!)!) ?? null;
            return [id, name === null && kind === "join" ? null : `${order} ${name}`];
          });
          const results = (await fixture.records(output.name)).map(({ key, value }): Update => [
            String(key),
            value && String(value),
          ]);
          assert.deepEqual(rowsOf(results), rowsOf(expected), `seed ${seed}`);
        }

        const processedCount = streams.metrics()["process-total"];
        await fixture.sim.clock.after(1_000);
        assert.equal(streams.metrics()["process-total"], processedCount);
      });
  });
}

test("both tables may use another partitioner than murmur2", () =>
  StreamsFixture.run(3, async (fixture) => {
    const keys = ["a", "b", "c", "d"];
    await fixture.kafka.admin().createTopic({ name: customers.name, numPartitions: 3 });
    await fixture.kafka.producer().send(
      keys.flatMap((key) => [
        { topic: customers.name, partition: 2, key, value: "Kim" },
        { topic: input.name, partition: 1, key, value: key },
      ]),
    );
    await fixture.start(joining("join", undefined, { otherPartitioner: () => 2 }));
    await fixture.sim.clock.after(3_000);
    assert.deepEqual(
      new Set(await fixture.results()),
      new Set(keys.map((key) => `${key}=${key} Kim`)),
    );
  }));

test("serdes with a schema registry are prepared for the fields of the internal records", () =>
  StreamsFixture.run(1, async (fixture) => {
    const serde: Serde<string> = {
      ...text.key,
      async: true,
      synchronous: () => Promise.resolve(text.key),
    };
    const builder = new StreamsBuilder();
    const table = builder.table(topic(input.name, { key: serde, value: serde }));
    table
      .join(table, customerOf, (own, other) => `${own} ${other}`)
      .toStream()
      .to(output);
    await fixture.start(builder);
    await fixture.send([
      ["a", "-"],
      ["b", "a1"],
    ]);
    assert.deepEqual(await fixture.results(), ["b=a1 -"]);
  }));

test("a value whose extractor fails ends the old subscription, and does not fail the next value", () => {
  using driver = new TopologyTestDriver(joining("join"), {
    processingExceptionHandler: "continue",
  });
  driver.inputTopic(customers).pipeInput("a", "Kim");
  for (const order of ["a1", "bad", "a2"]) driver.inputTopic(input).pipeInput("k", order);
  assert.deepEqual(driver.outputTopic(output).readValuesToList(), ["a1 Kim", null, "a2 Kim"]);
  assert.equal(driver.metrics()["dropped-records-total"], 1);
});

for (const kind of ["join", "leftJoin"] as const) {
  test(`${kind}: a row whose hash never matches is joined after one resubscription`, () => {
    let count = 0;
    const unstable = (order: string): string => {
      assert.ok((count += 1) < 100);
      return order + count;
    };
    using driver = new TopologyTestDriver(
      joining(kind, (builder) => builder.table(input).mapValues(unstable)),
    );

    driver.inputTopic(customers).pipeInput("a", "Kim");
    driver.inputTopic(input).pipeInput("k", "a");
    driver.inputTopic(customers).pipeInput("a", "Lee");

    assert.match(driver.outputTopic(output).readValuesToList().join(), /^a\d+ Kim,a\d+ Lee$/);
    assert.equal(driver.metrics()["dropped-records-total"], 1);
  });

  test(`${kind}: after a function changes, each right update has one result per row`, () => {
    let map = (order: string): string | null => order;
    using driver = new TopologyTestDriver(
      joining(kind, (builder) => builder.table(input).mapValues((order) => map(order)!)),
    );
    const results = driver.outputTopic(output);
    driver.inputTopic(customers).pipeInput("a", "Kim");
    driver.inputTopic(input).pipeInput("k", "a");

    map = (order) => `${order}!`;
    for (const name of ["Lee", "Park"]) driver.inputTopic(customers).pipeInput("a", name);
    assert.deepEqual(results.readValuesToList(), ["a Kim", "a! Lee", "a! Park"]);
    assert.equal(driver.metrics()["dropped-records-total"], 1);

    map = () => null;
    driver.inputTopic(customers).pipeInput("a", "Choi");
    assert.deepEqual(results.readValuesToList(), [null]);
  });

  test(`${kind}: responses that overtake each other repeat no result`, slow, () =>
    StreamsFixture.run(1, async (fixture) => {
      const random = new SeededRandom(1);
      await fixture.kafka.admin().createTopic({ name: customers.name, numPartitions: 3 });
      await fixture.start(joining(kind), { ...NO_CACHE, ...exactlyOnce });
      await fixture.send(
        Array.from("abcd", (key) => [key, "Kim"]),
        customers.name,
      );

      const orders = Array.from({ length: 200 }, (_, version): Update => [
        `order-${version % 50}`,
        random.pick(["a", "a", "b", "c", "d", "missing"]) + version,
      ]);
      await fixture.send(orders);

      const results = (await fixture.results()).filter((result) => result.endsWith("Kim"));
      const matched = orders.slice(-50).filter(([, order]) => !order!.startsWith("missing"));
      assert.deepEqual(results.sort(), matched.map(([id, order]) => `${id}=${order} Kim`).sort());
    }),
  );

  test(`${kind}: after a restart with a new format, each right update has one result`, slow, () =>
    StreamsFixture.run(1, async (fixture) => {
      await fixture.kafka.admin().createTopic({ name: customers.name, numPartitions: 1 });
      const before = await fixture.start(joining(kind), NO_CACHE);
      await fixture.send([["a", "Kim"]], customers.name);
      await fixture.send([["k", "a"]]);
      await before.close();

      await fixture.start(joining(kind, saltedOrders), NO_CACHE);
      for (const name of ["Lee", "Lee"]) await fixture.send([["a", name]], customers.name);
      assert.deepEqual(await fixture.results(), ["k=a Kim", "k=a Lee", "k=a Lee"]);
    }),
  );

  test(`${kind}: quick updates of a row cause no resubscription`, () =>
    StreamsFixture.run(1, async (fixture) => {
      await fixture.kafka.admin().createTopic({ name: customers.name, numPartitions: 1 });
      await fixture.start(joining(kind), NO_CACHE);
      await fixture.send([["a", "Kim"]], customers.name);

      await fixture.send(["a1", "a2", "a3"].map((order) => ["k", order]));
      assert.deepEqual(await fixture.results(), ["k=a3 Kim"]);
    }));
}

test("a subscription of version 0 is preserved, and unknown formats are rejected", () => {
  const context = { topic: "t", isKey: false, headers: NO_HEADERS };
  const read = (hex: string) => subscriptionSerde.deserialize(Buffer.from(hex, "hex"), context);
  const old = {
    instruction: "unsubscribe",
    hash: null,
    primaryKey: "k",
    primaryPartition: undefined,
  } as const;
  assert.deepEqual(read("80006b"), old);
  assert.deepEqual(subscriptionSerde.serialize(old, context), Buffer.from("80006b", "hex"));
  assert.throws(() => read("82006b"), /version 2/);
  assert.throws(() => read("80046b"), /instruction 4/);
});
