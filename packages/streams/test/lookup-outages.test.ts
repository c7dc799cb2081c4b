import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { StreamsBuilder, type AsyncMapped, type KStream } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { exactlyOnce, input, output, StreamsFixture } from "./test-cluster.ts";

type Source = (builder: StreamsBuilder) => KStream<string | null, string>;

const skipping = { ...exactlyOnce, processingExceptionHandler: "continue" } as const;
const refused = Object.assign(new Error("fetch failed", { cause: new Error("refused") }), {
  retriable: true,
});

const stateless: Source = (builder) => builder.stream(input).mapValues(String);
const counted: Source = (builder) =>
  builder
    .stream(input)
    .groupByKey()
    .count({ store: "counts" })
    .toStream((key): string | null => key)
    .mapValues(String);

/** A topology that looks up each record in a database. */
class Database {
  readonly builder = new StreamsBuilder();
  callCount = 0;
  latencyMs = 10;
  /** The calls after this many fail. */
  failsAfter = Infinity;

  constructor({ sim }: StreamsFixture, source: Source, options: AsyncMapped<string> = {}) {
    const lookUp = async (value: string): Promise<string> => {
      this.callCount += 1;
      if (this.callCount > this.failsAfter) throw refused;
      await sim.clock.after(this.latencyMs);
      return value;
    };
    source(this.builder)
      .mapValuesAsync(lookUp, { name: "lookup", ...options })
      .to(output);
  }
}

function ones(length: number): [string, string][] {
  return Array.from({ length }, (_, index) => [String(index).padStart(3, "0"), "1"]);
}

async function assertEachOnce(fixture: StreamsFixture, count: number): Promise<void> {
  const expected = ones(count).map((record) => record.join("="));
  assert.deepEqual((await fixture.results()).sort(), expected);
}

for (const [kind, source] of Object.entries({ stateless, counted })) {
  test(`${kind}: an outage outlasts the transaction timeout and the poll interval`, () =>
    StreamsFixture.run(2, async (fixture) => {
      const database = new Database(fixture, source);
      database.failsAfter = 5;
      await fixture.start(database.builder, {
        ...skipping,
        consumer: { maxPollIntervalMs: 8_000 },
      });
      await fixture.send(ones(60));
      await fixture.sim.clock.after(25_000);
      assert.ok(database.callCount < 350, "each slot retries about once per second");

      database.failsAfter = Infinity;
      await fixture.sim.clock.after(3_000);
      await assertEachOnce(fixture, 60);
      assert.equal(fixture.warnings.length, 1);
      assert.match(fixture.warnings[0]!, /node lookup failed.*\(cause: refused\)\nStack trace/);
    }));

  test(`${kind}: the handler receives the error after taskTimeoutMs`, () =>
    StreamsFixture.run(1, async (fixture) => {
      const database = new Database(fixture, source);
      database.failsAfter = 0;
      const streams = await fixture.start(database.builder, {
        ...exactlyOnce,
        taskTimeoutMs: 3_000,
      });
      const ended = assert.rejects(streams.ended, { code: "PROCESSING_FAILED", cause: refused });
      await fixture.send(ones(1));
      assert.equal(streams.state(), "RUNNING");

      await fixture.sim.clock.after(1_500);
      assert.equal(streams.state(), "ERROR");
      await ended;
    }));

  test(`${kind}: a rebalance and close do not wait for the end of an outage`, () =>
    StreamsFixture.run(4, async (fixture) => {
      const { clock } = fixture.sim;
      const database = new Database(fixture, source);
      database.failsAfter = 5;
      const first = await fixture.start(database.builder, skipping);
      await fixture.send(ones(40));

      const beganMs = clock.monotonicMs();
      const second = await fixture.start(database.builder, skipping, "two");
      await first.close();
      assert.ok(clock.monotonicMs() - beganMs < 15_000);
      await clock.after(5_000);
      assert.deepEqual([second.state(), second.tasks().length], ["RUNNING", 4]);

      database.failsAfter = Infinity;
      await clock.after(3_000);
      await assertEachOnce(fixture, 40);
    }));
}

test("a timeout is retried if selected, and its late result is ignored", () =>
  StreamsFixture.run(1, async (fixture) => {
    const signals: AbortSignal[] = [];
    const builder = new StreamsBuilder();
    stateless(builder)
      .mapValuesAsync(
        async (_value, _key, { signal }) => {
          const attempt = signals.push(signal);
          await fixture.sim.clock.after(attempt === 1 ? 600 : 400);
          return `attempt ${attempt}`;
        },
        { timeoutMs: 500, retryIf: ({ name }) => name === "TimeoutError" },
      )
      .to(output);
    await fixture.start(builder);
    await fixture.send(ones(1));

    assert.deepEqual(await fixture.results(), ["000=attempt 2"]);
    assert.deepEqual(
      signals.map(({ aborted }) => aborted),
      [true, false],
    );
  }));

test("the test driver retries without waiting, as retryIf selects", async () => {
  const run = async (options: AsyncMapped<string>, failureCount: number): Promise<void> => {
    const builder = new StreamsBuilder();
    let count = 0;
    stateless(builder).mapValuesAsync(
      (value) => (count++ < failureCount ? Promise.reject(refused) : value),
      options,
    );
    using driver = new TopologyTestDriver(builder);
    driver.inputTopic(input).pipeInput("a");
    await driver.settled();
  };

  await run({}, 20);
  await assert.rejects(run({}, Infinity), { cause: refused });
  await assert.rejects(run({ retryIf: () => false }, 1), { cause: refused });
  await assert.rejects(run({ retryIf: () => assert.fail("a bug") }, 1), /a bug/);
  await assert.rejects(run({ retryIf: false as never }, 1), /expected a function/);
});

for (const fanOut of [1, 3]) {
  test(`12 partitions share one read-ahead budget, with a fan-out of ${fanOut}`, () =>
    StreamsFixture.run(12, async (fixture) => {
      const database = new Database(fixture, (builder) =>
        counted(builder).flatMapValues((count) => Array.from({ length: fanOut }, () => count)),
      );
      database.latencyMs = 3_000;
      await fixture.send(ones(150 / fanOut));
      await fixture.start(database.builder, exactlyOnce);

      for (let count = 0; count < 150;) {
        await fixture.sim.clock.after(12_500);
        const { length } = await fixture.results();
        assert.ok(length > count, `no commit after ${count} results`);
        count = length;
      }
      assert.deepEqual([database.callCount, fixture.warnings], [150, []]);
    }));
}

test("the budget lets the caches combine updates for fast calls", () =>
  StreamsFixture.run(12, async (fixture) => {
    const database = new Database(fixture, counted);
    await fixture.send(Array.from({ length: 20 }, () => ones(48)).flat());
    const streams = await fixture.start(database.builder, exactlyOnce);
    await fixture.sim.clock.after(2_000);

    assert.equal((await fixture.results()).filter((each) => each.endsWith("=20")).length, 48);
    assert.ok(database.callCount < 60 && streams.metrics()["commit-total"] < 6);
  }));

test("a transaction that is too large to buffer names its calls when it times out", slow, () =>
  StreamsFixture.run(1, async (fixture) => {
    const database = new Database(fixture, (builder) =>
      counted(builder).flatMapValues(() => Array.from({ length: 9 }, () => "x".repeat(1_000_000))),
    );
    database.failsAfter = 36;
    await fixture.start(database.builder, {
      ...skipping,
      producer: { compressionType: "lz4", transactionTimeoutMs: 10_000 },
    });
    await fixture.send(ones(5));
    await fixture.sim.clock.after(25_000);

    database.failsAfter = Infinity;
    await fixture.sim.clock.after(5_000);
    assert.match(fixture.warnings.join(), /was open for \d+ ms.*calls of lookup /);
    assert.equal((await fixture.records(output.name)).length, 45);
  }),
);
