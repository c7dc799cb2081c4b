import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Serde } from "@naru/client";
import { StreamsBuilder, type TableJoined } from "@naru/streams";
import { input, output, StreamsFixture, text } from "./test-cluster.ts";

const PARTITION_COUNT = 3;
const keys = Array.from({ length: 45 }, (_, at) => `k${at}`);
const rows = topic("rows", text);
const byNumber = (key: string): number => Number(key.slice(1)) % PARTITION_COUNT;
const first = (value: string): string => value;

/** Returns the table's topic with a serde that prefixes each key with a schema ID. */
function rowsWithId(id: number) {
  const key: Serde<string> = {
    serialize: (plain) => `${id}${plain}`,
    deserialize: (bytes) => String(bytes).slice(1),
  };
  return topic(rows.name, { ...text, key });
}

type Build = (builder: StreamsBuilder) => void;
type Partitioner = typeof byNumber;

function built(build: Build): StreamsBuilder {
  const builder = new StreamsBuilder();
  build(builder);
  return builder;
}

function onForeignKey(from = rows, options: TableJoined<string, string, string> = {}): Build {
  return (builder) =>
    builder.table(input).join(builder.table(from), first, first, options).toStream().to(output);
}

const onKey: Build = (builder) => builder.stream(input).join(builder.table(rows), first).to(output);

interface Input {
  readonly written?: typeof rows;
  readonly left?: Partitioner;
  readonly right?: Partitioner;
}

async function write(
  fixture: StreamsFixture,
  { written = rows, left, right }: Input,
): Promise<void> {
  await fixture.kafka.admin().createTopic({
    name: rows.name,
    numPartitions: PARTITION_COUNT,
    configs: { "cleanup.policy": "compact" },
  });
  const producer = fixture.kafka.producer();
  await producer.send(
    keys.map((key) => ({ topic: written, key, value: key, partition: right?.(key) })),
  );
  await fixture.sim.clock.after(10);
  await producer.send(
    keys.map((key) => ({ topic: input, key, value: key, partition: left?.(key) })),
  );
}

const cases: Record<string, Input & { build: Build; failure?: RegExp }> = {
  "a foreign table with another schema ID": {
    build: onForeignKey(rowsWithId(2)),
    written: rowsWithId(1),
    failure: /topic rows.*other bytes.*exact key schema/,
  },
  "a foreign table with another partitioner": {
    build: onForeignKey(),
    right: byNumber,
    failure: /topic rows.*librdkafka.*pass otherPartitioner/,
  },
  "a wrong otherPartitioner": {
    build: onForeignKey(rows, { otherPartitioner: () => 0 }),
    failure: /topic rows.*Make otherPartitioner/,
  },
  "a repartitioned stream and a table with another partitioner": {
    build: (builder) =>
      builder.stream(input).repartition().join(builder.table(rows), first).to(output),
    right: byNumber,
    failure: /topic rows.*librdkafka.*To fix it, read/,
  },
  "a table with another partitioner than the stream": {
    build: onKey,
    right: byNumber,
    failure: /topic rows.*not co-partitioned with t\./,
  },
  "two streams with different partitioners": {
    build: (builder) =>
      builder
        .stream(input)
        .join(builder.stream(rows), first, { withinMs: 1_000, graceMs: 0 })
        .to(output),
    left: byNumber,
    failure: /topic t\..*not co-partitioned with rows/,
  },
  "two topics that share another partitioner": { build: onKey, left: byNumber, right: byNumber },
  "a left table with another partitioner": { build: onForeignKey(), left: byNumber },
  "another schema ID with the right otherPartitioner": {
    build: onForeignKey(rowsWithId(2), { otherPartitioner: (_topic, key) => byNumber(key) }),
    written: rowsWithId(1),
    right: byNumber,
  },
  "a stream that is repartitioned to match the table": {
    build: (builder) =>
      builder
        .stream(input)
        .repartition({ partitioner: (_topic, _key, value) => byNumber(value!) })
        .join(builder.table(rows), first)
        .to(output),
    right: byNumber,
  },
  "a table that is repartitioned as the error advises": {
    build: (builder) =>
      builder
        .table(input)
        .join(builder.stream(rowsWithId(2)).repartition().toTable(), first, first)
        .toStream()
        .to(output),
    written: rowsWithId(1),
    right: byNumber,
  },
  "a global table with another partitioner": {
    build: (builder) =>
      builder
        .stream(input)
        .join(builder.globalTable(rows), (key) => key, first)
        .to(output),
    right: byNumber,
  },
};

for (const [name, { build, failure, ...scenario }] of Object.entries(cases)) {
  test(`${name}: ${failure ? "the start fails" : "all rows join without a warning"}`, () =>
    StreamsFixture.run(PARTITION_COUNT, async (fixture) => {
      await write(fixture, scenario);
      const start = fixture.start(built(build));
      await (failure
        ? assert.rejects(start, { code: "NOT_CO_PARTITIONED", message: failure })
        : start);
      await fixture.sim.clock.after(2_000);

      assert.equal(new Set(await fixture.results()).size, failure ? 0 : keys.length);
      assert.deepEqual(fixture.warnings, []);
    }));
}

test("restored rows in other partitions fail the start, although the topic has lost them", () =>
  StreamsFixture.run(PARTITION_COUNT, async (fixture) => {
    await write(fixture, { right: byNumber });
    const earlier = await fixture.start(built(onForeignKey()), {
      copartitionCheckExclude: [rows.name],
    });
    await fixture.sim.clock.after(2_000);
    await earlier.close();

    const admin = fixture.kafka.admin();
    await admin.incrementalAlterConfigs([
      { type: "topic", name: rows.name, set: { "cleanup.policy": "delete" } },
    ]);
    await admin.deleteRecords(
      [0, 1, 2].map((partition) => ({ topic: rows.name, partition, beforeOffset: -1 })),
    );
    await assert.rejects(fixture.start(built(onForeignKey())), {
      code: "NOT_CO_PARTITIONED",
      message: /topic rows.*key schema, partitioner/,
    });
  }));

test("restored rows with an earlier key schema cause a warning without new input", () =>
  StreamsFixture.run(PARTITION_COUNT, async (fixture) => {
    await write(fixture, { written: rowsWithId(1) });
    const table = (id: number) =>
      built((builder) => builder.table(rowsWithId(id), { store: "rows" }));
    const earlier = await fixture.start(table(1));
    await fixture.sim.clock.after(2_000);
    await earlier.close();

    const streams = await fixture.start(table(2));
    assert.match(fixture.warnings.join("\n"), /^.*store rows.*now serializes to other bytes.*$/);
    assert.equal(streams.metrics()["key-mismatch-total"], 1);
  }));

test("a query warns only if a row with another partitioner can be on another instance", () =>
  StreamsFixture.run(PARTITION_COUNT, async (fixture) => {
    await write(fixture, { right: byNumber });
    const builder = new StreamsBuilder();
    const tables = [builder.table(rows, { store: "rows" }), builder.table(input, { store: "t" })];
    const streams = await fixture.start(builder);
    const query = async (): Promise<void> => {
      await fixture.sim.clock.after(10_000);
      for (const table of tables)
        await Promise.allSettled([...keys, "none"].map((key) => streams.store(table).get(key)));
    };

    await query();
    assert.equal(fixture.warnings.join(), "");

    await fixture.start(builder, {}, "two");
    await query();
    assert.equal(fixture.warnings.length, 1);
    assert.match(fixture.warnings[0]!, /queries by key can miss rows of store rows/);
  }));

test("a small table with another partitioner warns, and a heartbeat in each partition does not", () =>
  StreamsFixture.run(PARTITION_COUNT, async (fixture) => {
    const small = topic("small", text);
    await fixture.kafka.admin().createTopic({
      name: small.name,
      numPartitions: PARTITION_COUNT,
      configs: { "cleanup.policy": "compact" },
    });
    const orders = topic("orders", text);
    await fixture.kafka.admin().createTopic({ name: orders.name, numPartitions: PARTITION_COUNT });
    await write(fixture, {});

    const producer = fixture.kafka.producer();
    for (const partition of [0, 1, 2])
      await producer.send({ topic: input, key: "heartbeat", value: "", partition });
    for (const key of keys.slice(0, 8)) {
      await producer.send({ topic: small, key, value: key, partition: byNumber(key) });
      await producer.send({ topic: orders, key, value: key });
    }

    const builder = built(onKey);
    builder.stream(orders).join(builder.table(small), first).to(output);
    await fixture.start(builder);
    await fixture.sim.clock.after(2_000);
    assert.match(
      fixture.warnings.join("\n"),
      /^.*topic small.*with orders.*maxTaskIdleMs.*streams reset.*$/,
    );
  }));
