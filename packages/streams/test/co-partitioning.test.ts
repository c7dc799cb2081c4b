// A stream joins a table while its keys arrive, with and without misplaced keys.
import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { StreamsBuilder } from "@naru/streams";
import { input, output, StreamsFixture, text } from "./test-cluster.ts";

const PARTITION_COUNT = 4;
const partitions = [0, 1, 2, 3];
const rows = topic("rows", text);
const failure = { code: "NOT_CO_PARTITIONED", message: /copartitionCheckExclude: \["rows"\]/ };

type Keys = readonly { readonly key: string; readonly partition?: number }[];

const named = (prefix: string, length: number): Keys =>
  Array.from({ length }, (_, at) => ({ key: `${prefix}${at}` }));
const inTurn = (keys: Keys): Keys =>
  keys.map(({ key }, at) => ({ key, partition: at % PARTITION_COUNT }));
const inAll = (keys: Keys): Keys =>
  keys.flatMap(({ key }) => partitions.map((partition) => ({ key, partition })));
const inFirst = (keys: Keys): Keys => keys.map(({ key }) => ({ key, partition: 0 }));
const usual = named("k", 200);

function join(): StreamsBuilder {
  const builder = new StreamsBuilder();
  builder
    .stream(input)
    .join(builder.table(rows), (value) => value)
    .to(output);
  return builder;
}

function withTable(program: (fixture: StreamsFixture) => Promise<void>): Promise<void> {
  return StreamsFixture.run(PARTITION_COUNT, async (fixture) => {
    const configs = { "cleanup.policy": "compact" };
    await fixture.kafka
      .admin()
      .createTopic({ name: rows.name, numPartitions: PARTITION_COUNT, configs });
    await program(fixture);
  });
}

async function send(
  fixture: StreamsFixture,
  to: typeof rows | typeof input,
  keys: Keys,
): Promise<void> {
  await using producer = fixture.kafka.producer();
  await producer.send(keys.map((each) => ({ ...each, topic: to, value: "v" })));
  await fixture.sim.clock.after(2_000);
}

const hot = Array.from({ length: 300 }, () => named("hot", 1)).flat();
const heartbeats = inAll(named("heartbeat", 3));
const accepted: Record<string, { table: Keys; stream: Keys; exclude?: string[] }> = {
  "a few stray keys that come first": {
    table: [...inFirst(named("a", 19)), ...usual],
    stream: usual,
  },
  "many stray keys with a small share": {
    table: [...usual, ...inTurn(named("z", 40))],
    stream: usual,
  },
  "one hot stray key": { table: usual, stream: [...inTurn(hot), ...usual] },
  "heartbeats in every partition": {
    table: [...heartbeats, ...usual],
    stream: [...heartbeats, ...usual],
  },
  "a shared partitioner": { table: inTurn(usual), stream: inTurn(usual) },
  "a shared partitioner and heartbeats": {
    table: [...inTurn(usual), ...heartbeats],
    stream: [...heartbeats, ...inTurn(usual)],
  },
  "a shared partitioner that moves only some keys": {
    table: [...inFirst(named("vip", 90)), ...usual.slice(0, 100)],
    stream: [...inFirst(named("vip", 6)), ...usual.slice(0, 100)],
  },
  "excluded rows in every partition": { table: inAll(usual), stream: usual, exclude: [rows.name] },
};

for (const [name, { table, stream, exclude = [] }] of Object.entries(accepted)) {
  test(`neither a running nor a joining instance fails for ${name}`, () =>
    withTable(async (fixture) => {
      const options = { copartitionCheckExclude: exclude };
      const first = await fixture.start(join(), options);
      await send(fixture, rows, table);
      await send(fixture, input, stream);

      const second = await fixture.start(join(), options, "two");
      await fixture.sim.clock.after(10_000);
      await send(fixture, input, stream);
      assert.deepEqual([first.state(), second.state()], ["RUNNING", "RUNNING"]);
    }));
}

test("rows in every partition fail the start unless their topic is excluded", () =>
  withTable(async (fixture) => {
    await send(fixture, rows, inAll(usual));
    await send(fixture, input, usual);
    await assert.rejects(fixture.start(join()), failure);
  }));

test("another partitioner is detected despite stray keys, and without a key in both samples", () =>
  withTable(async (fixture) => {
    await send(fixture, rows, inTurn(usual));
    await send(fixture, input, [...named("other", 200), ...inFirst(named("stray", 8))]);
    await assert.rejects(fixture.start(join()), failure);
  }));

test("a running instance fails despite its exception handlers, and so does its restart", () =>
  withTable(async (fixture) => {
    const options = { deserializationExceptionHandler: "continue", commitIntervalMs: 100 } as const;
    const streams = await fixture.start(join(), options);
    streams.ended.catch(() => {});
    await send(fixture, input, usual);
    await send(fixture, rows, inTurn(usual));
    assert.equal(streams.state(), "ERROR");
    await assert.rejects(streams.ended, failure);

    // The stream's records, which prove the default partitioning, are committed.
    await assert.rejects(fixture.start(join(), options), failure);
  }));

test("an instance starts although the latest keys cannot be read", () => {
  let isAvailable = false;
  return StreamsFixture.run(
    PARTITION_COUNT,
    async (fixture) => {
      await fixture.kafka.admin().createTopic({ name: rows.name, numPartitions: PARTITION_COUNT });
      await send(fixture, rows, usual);
      fixture.sim.clock.schedule(20_000, () => (isAvailable = true));
      await fixture.start(join());
      await fixture.sim.clock.after(30_000);

      await send(fixture, input, usual);
      assert.equal((await fixture.results()).length, usual.length);
    },
    {},
    (request) =>
      request.api === "ListOffsets" && !isAvailable
        ? request.fail("LEADER_NOT_AVAILABLE")
        : request.handle(),
  );
});

test("misplaced records that the application has already committed do not fail the start", () =>
  withTable(async (fixture) => {
    await send(fixture, rows, usual);
    await send(fixture, input, inTurn(usual));
    const admin = fixture.kafka.admin();
    const ends = await admin.listOffsets(
      partitions.map((partition) => ({ topic: input.name, partition })),
    );
    await admin.alterConsumerGroupOffsets("app", ends);

    await fixture.start(join());
    await send(fixture, input, usual);
    assert.equal((await fixture.results()).length, usual.length);
  }));
