import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic } from "@naru/client";
import { stores, StreamsBuilder, type AsyncMapped, type KStream } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { atLeastOnce, exactlyOnce, input, output, StreamsFixture, text } from "./test-cluster.ts";

type Texts = KStream<string | null, string | null>;

const deadLetters = {
  deserializationExceptionHandler: "continue",
  processingExceptionHandler: "continue",
  errorsDeadLetterQueueTopicName: "dead",
} as const;

/** A topology whose lookup takes as many milliseconds as the record's value. */
class Lookups {
  readonly builder = new StreamsBuilder();
  readonly signals: AbortSignal[] = [];
  inFlightMax = 0;
  #inFlightCount = 0;

  constructor(
    { sim }: StreamsFixture,
    options: AsyncMapped<string> = {},
    source = (builder: StreamsBuilder): Texts => builder.stream(input),
  ) {
    source(this.builder)
      .mapValuesAsync(async (value, _key, { signal }) => {
        this.signals.push(signal);
        if (value === "bad") throw new Error("no such row");
        this.inFlightMax = Math.max(this.inFlightMax, (this.#inFlightCount += 1));
        await sim.clock.after(Number(value));
        this.#inFlightCount -= 1;
        return value!;
      }, options)
      .to(output);
  }

  get aborted(): boolean[] {
    return this.signals.map(({ aborted }) => aborted);
  }
}

function deduplicated(builder: StreamsBuilder): Texts {
  const seen = stores.keyValue("seen");
  return builder.stream(input).processValues(
    (context) => ({
      process(record) {
        if (context.getStateStore(seen).putIfAbsent(record.key!, 1) === null)
          context.forward(record);
      },
    }),
    { stores: [seen] },
  );
}

/** Returns records whose keys are their indexes. */
function numbered(...values: (number | string)[]): [string, string][] {
  return values.map((value, index) => [String(index), String(value)]);
}

function repeated(length: number, value: number): number[] {
  return Array.from({ length }, () => value);
}

async function committedOffset({ kafka }: StreamsFixture): Promise<number | undefined> {
  return (await kafka.admin().listConsumerGroupOffsets("app"))[0]?.offset;
}

async function keysOf(fixture: StreamsFixture, name: string = output.name): Promise<string> {
  return (await fixture.records(name)).map(({ key }) => String(key)).join();
}

test("all partitions share the concurrency, and a free slot is used at once", () =>
  StreamsFixture.run(3, async (fixture) => {
    const lookups = new Lookups(fixture, { concurrency: 4 });
    await fixture.start(lookups.builder);
    await fixture.send(numbered(...repeated(180, 40)));
    assert.deepEqual([lookups.signals.length, lookups.inFlightMax], [180, 4]);
  }));

test("a slow call limits the read-ahead and the committed offset, and outlasts transactions", () =>
  StreamsFixture.run(1, async (fixture) => {
    const lookups = new Lookups(fixture, { concurrency: 2 });
    const records = numbered(1, 25_000, ...repeated(30, 1));
    await fixture.start(lookups.builder, exactlyOnce);
    await fixture.send(records);
    assert.deepEqual(
      [await keysOf(fixture), await committedOffset(fixture), lookups.signals.length],
      ["0", 1, 9],
    );

    await fixture.sim.clock.after(25_000);
    assert.deepEqual(
      await fixture.results(),
      records.map((record) => record.join("=")),
    );
    assert.deepEqual([await committedOffset(fixture), fixture.warnings], [32, []]);
  }));

test("close aborts the calls in flight, and the next start repeats them with their stream time", () =>
  StreamsFixture.run(1, async (fixture) => {
    const times: number[] = [];
    const lookups = new Lookups(fixture, { concurrency: 1 }, (builder) => {
      builder
        .stream(input)
        .process((context) => ({ process: () => times.push(context.currentStreamTimeMs()) }));
      return builder.stream(input);
    });
    const streams = await fixture.start(lookups.builder, exactlyOnce);
    await fixture.send([
      ["a", "1", 10],
      ["b", "5000", 20],
      ["c", "1", 30],
    ]);
    await streams.close();
    assert.deepEqual(lookups.aborted, [false, true]);

    await fixture.start(lookups.builder, exactlyOnce);
    await fixture.sim.clock.after(6_000);
    assert.deepEqual([await keysOf(fixture), times], ["a,b,c", [10, 20, 30]]);
  }));

test("a rebalance aborts only the calls of the task that moves", () =>
  StreamsFixture.run(2, async (fixture) => {
    const [first, second] = [new Lookups(fixture), new Lookups(fixture)];
    await fixture.start(first.builder, exactlyOnce);
    await fixture.send(numbered(...repeated(8, 20_000)));
    await fixture.start(second.builder, exactlyOnce, "two");
    await fixture.sim.clock.after(25_000);

    assert.deepEqual(new Set(first.aborted), new Set([true, false]));
    assert.equal(second.signals.length, first.aborted.filter(Boolean).length);
    assert.equal((await keysOf(fixture)).split(",").sort().join(""), "01234567");
  }));

test("a rejection and a timeout go to the exception handler in the order of their records", () =>
  StreamsFixture.run(1, async (fixture) => {
    const lookups = new Lookups(fixture, { timeoutMs: 500 });
    await fixture.start(lookups.builder, deadLetters);
    await fixture.send(numbered(1_000, "bad", 1));
    assert.deepEqual([await keysOf(fixture), await keysOf(fixture, "dead")], ["2", "0,1"]);
    assert.deepEqual(lookups.aborted, [true, false, false]);
    assert.match(fixture.warnings[0]!, /offset 0.*within 500 ms/);
  }));

test("with at-least-once, a rejection stops the instance after the results of earlier records", () =>
  StreamsFixture.run(1, async (fixture) => {
    const streams = await fixture.start(new Lookups(fixture).builder, atLeastOnce);
    const ended = assert.rejects(streams.ended, { code: "PROCESSING_FAILED", message: /offset 1/ });
    await fixture.send(numbered(100, "bad", 1));
    await ended;
    assert.equal(await keysOf(fixture), "0");
  }));

const parsed = (builder: StreamsBuilder): Texts =>
  builder
    .stream(topic(input.name, { ...text, value: serdes.json() }))
    .mapValues<string | null>(String);

test("an unreadable record behind a call is dead-lettered once, although it is read twice", () =>
  StreamsFixture.run(1, async (fixture) => {
    const { builder } = new Lookups(fixture, {}, parsed);
    const streams = await fixture.start(builder, { ...exactlyOnce, ...deadLetters });
    await fixture.send(numbered(1, 3_000, "{", 1));
    await streams.close();
    await fixture.start(builder, { ...exactlyOnce, ...deadLetters });
    await fixture.sim.clock.after(4_000);
    assert.deepEqual(
      [await keysOf(fixture), await keysOf(fixture, "dead"), await committedOffset(fixture)],
      ["0,1,3", "2", 4],
    );
  }));

test("the records before an unreadable one are committed when it stops the instance", () =>
  StreamsFixture.run(1, async (fixture) => {
    const streams = await fixture.start(new Lookups(fixture, {}, parsed).builder, exactlyOnce);
    const ended = assert.rejects(streams.ended, { code: "DESERIALIZATION_FAILED" });
    await fixture.send(numbered(100, "{", 1));
    await ended;
    assert.deepEqual([await keysOf(fixture), await committedOffset(fixture)], ["0", 1]);
  }));

test("with at-least-once, upstream state is not logged before the result of its record", () =>
  StreamsFixture.run(1, async (fixture) => {
    const { builder } = new Lookups(fixture, {}, deduplicated);
    await fixture.start(builder, atLeastOnce);
    await fixture.send(numbered(4_000));
    fixture.kill();
    await fixture.start(builder, atLeastOnce);
    await fixture.sim.clock.after(5_000);
    assert.equal(await keysOf(fixture), "0");
  }));

for (const [timeoutMs, expected] of [
  [5_000, "0"],
  [500, ""],
] as const) {
  test(`with upstream state, close waits up to ${timeoutMs} ms for a call`, () =>
    StreamsFixture.run(1, async (fixture) => {
      const lookups = new Lookups(fixture, {}, deduplicated);
      const streams = await fixture.start(lookups.builder, deadLetters);
      await fixture.send(numbered(4_000));
      await streams.close({ timeoutMs });
      assert.deepEqual(
        [await keysOf(fixture), await keysOf(fixture, "dead"), lookups.aborted],
        [expected, "", [expected === ""]],
      );
      assert.equal((await committedOffset(fixture)) ?? 0, expected.length);
    }));
}

test("with upstream state, a call times out after 30 s by default", () =>
  StreamsFixture.run(1, async (fixture) => {
    await fixture.start(new Lookups(fixture, {}, deduplicated).builder, {
      ...exactlyOnce,
      ...deadLetters,
    });
    await fixture.send(numbered(25_000, 60_000, 1));
    await fixture.sim.clock.after(30_000);
    assert.deepEqual([await keysOf(fixture), await keysOf(fixture, "dead")], ["0,2", "1"]);
  }));

test("an upstream cache does not collect more calls than fit into a transaction", () =>
  StreamsFixture.run(1, async (fixture) => {
    const lookups = new Lookups(fixture, { concurrency: 2 }, (builder) =>
      builder.table(input, { store: "rows" }).toStream((key): string | null => key),
    );
    await fixture.send(numbered(...repeated(60, 1_000)));
    await fixture.start(lookups.builder, exactlyOnce);
    await fixture.sim.clock.after(45_000);
    assert.deepEqual([(await fixture.results()).length, fixture.warnings], [60, []]);
  }));

test("a wall-clock punctuator upstream is subject to backpressure", () =>
  StreamsFixture.run(1, async (fixture) => {
    let count = 0;
    const lookups = new Lookups(fixture, { concurrency: 1 }, (builder) =>
      builder.stream(input).process<string | null, string | null>((context) => {
        context.schedule(10, "wallClockTime", () =>
          context.forward({ key: String(count++), value: "1000" }),
        );
        return { process() {} };
      }),
    );
    await fixture.start(lookups.builder, atLeastOnce);
    await fixture.sim.clock.after(3_500);
    assert.deepEqual([count, await keysOf(fixture)], [5, "0,1,2"]);
  }));

test("the test driver rejects an early read, and continues after a failure", async () => {
  const builder = new StreamsBuilder();
  builder
    .stream(input)
    .mapValuesAsync((value) => Promise.resolve(value!.toUpperCase()))
    .to(output);
  using driver = new TopologyTestDriver(builder);

  driver.inputTopic(input).pipeValueList(["a", null]);
  assert.throws(() => driver.outputTopic(output).isEmpty(), /await driver.settled/);
  await assert.rejects(driver.settled(), { code: "PROCESSING_FAILED" });

  driver.inputTopic(input).pipeInput("b");
  await driver.settled();
  assert.deepEqual(driver.outputTopic(output).readValuesToList(), ["A", "B"]);
});

test("invalid limits are rejected, and so is a store on both sides of a call", () => {
  const stream = new StreamsBuilder().stream(input);
  assert.throws(() => stream.mapValuesAsync(String, { concurrency: 0 }), /concurrency is 0/);
  assert.throws(() => stream.mapValuesAsync(String, { timeoutMs: 0.5 }), /timeoutMs is 0.5/);

  const build = (between: (mapped: KStream<string, string>) => typeof mapped): string => {
    const builder = new StreamsBuilder();
    const rows = builder.table(input, { store: "rows" });
    between(rows.toStream().mapValuesAsync(String)).join(rows, String);
    return builder.build().describe();
  };
  assert.throws(() => build((mapped) => mapped), {
    code: "INVALID_TOPOLOGY",
    message: /store rows/,
  });
  assert.match(
    build((mapped) => mapped.repartition()),
    /KSTREAM-JOIN/,
  );
});
