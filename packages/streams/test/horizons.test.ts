import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { StreamsBuilder, stores, type KStream, type StreamsOptions } from "@naru/streams";
import { input, output, StreamsFixture, text } from "./test-cluster.ts";

const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000];
type Texts = KStream<string, string>;
type Fixture = StreamsFixture;

/** Counts the records of each key. The results are keyed by key and window number. */
function finalCounts(stream: Texts, originMs: number, sizeMs = MINUTE): Texts {
  return stream
    .groupByKey()
    .windowedBy({ sizeMs, graceMs: 0 })
    .count({ store: `counts-${sizeMs}` })
    .suppress({ until: "windowCloses" })
    .toStream(({ key, window }) => `${key}${(window.start - originMs) / sizeMs}`)
    .mapValues<string>(String, { value: text.value });
}

function startWith(
  fixture: Fixture,
  define: (stream: Texts, builder: StreamsBuilder) => Texts,
  options?: Partial<StreamsOptions>,
) {
  const builder = new StreamsBuilder();
  define(builder.stream(input) as Texts, builder).to(output);
  return fixture.start(builder, options);
}

/** Advances the clock to the next full hour, and returns that time. */
function nextHour({ sim: { clock } }: Fixture): number {
  const atMs = Math.ceil(clock.nowMs() / HOUR) * HOUR;
  clock.jumpWall(atMs - clock.nowMs());
  return atMs;
}

function send(
  fixture: Fixture,
  records: { timestamp?: number; partition?: number; key?: string }[],
) {
  return fixture.kafka
    .producer()
    .send(records.map((record) => ({ topic: input.name, key: "k", value: "v", ...record })));
}

for (const processingGuarantee of ["exactly_once_v2", "at_least_once"] as const) {
  test(`${processingGuarantee}: a final result follows soon, and an idle instance looks up nothing`, async () => {
    const requests = new Set<string>();
    const program = async (fixture: Fixture): Promise<void> => {
      const { clock } = fixture.sim;
      const originMs = nextHour(fixture);
      await using _ = await startWith(
        fixture,
        (stream) => finalCounts(stream.repartition(), originMs),
        {
          processingGuarantee,
          ...(processingGuarantee === "at_least_once" && { commitIntervalMs: HOUR }),
        },
      );
      await send(fixture, [{ partition: 0 }, { partition: 1 }]);
      await clock.after(MINUTE);
      await send(fixture, [{ partition: 0 }]);
      await clock.after(processingGuarantee === "at_least_once" ? 2 * SECOND : 700);
      assert.deepEqual(await fixture.results(), ["k0=2"]);

      // One window is still open, but no record has closed it.
      await clock.after(MINUTE);
      requests.clear();
      await clock.after(3 * MINUTE);
      assert.deepEqual([...requests].sort(), ["Fetch", "Heartbeat", "Metadata"]);
    };
    await StreamsFixture.run(2, program, {}, (request) => {
      if (request.api !== "ApiVersions") requests.add(request.api);
      return request.handle();
    });
  });
}

test("a future timestamp closes a window only when the clock has passed it, with no lookups before", async () => {
  let lookupCount = 0;
  const program = async (fixture: Fixture): Promise<void> => {
    const originMs = nextHour(fixture);
    await using _ = await startWith(fixture, (stream) => finalCounts(stream, originMs));
    await send(fixture, [{}, { timestamp: originMs + 50 * MINUTE }, {}]);
    await fixture.sim.clock.after(30 * SECOND);
    assert.deepEqual(await fixture.results(), []);
    await fixture.sim.clock.after(30 * SECOND);
    assert.deepEqual(await fixture.results(), ["k0=2"]);

    await fixture.sim.clock.after(10 * SECOND);
    lookupCount = 0;
    await fixture.sim.clock.after(5 * MINUTE);
    assert.equal(lookupCount, 0);
  };
  await StreamsFixture.run(1, program, {}, (request) => {
    if (request.api === "ListOffsets") lookupCount += 1;
    return request.handle();
  });
});

test("timestamps in the past close windows at once, and a late record is dropped", () =>
  StreamsFixture.run(1, async (fixture) => {
    const originMs = nextHour(fixture) - HOUR;
    await using streams = await startWith(fixture, (stream) => finalCounts(stream, originMs));
    await fixture.sim.clock.after(SECOND);
    await fixture.send([0, 10 * MINUTE, 0].map((ms) => ["k", "v", originMs + ms]));
    assert.deepEqual(await fixture.results(), ["k0=1"]);
    assert.equal(streams.metrics()["dropped-records-total"], 1);
  }));

test("a window stays closed after a restart on a machine whose clock is behind", () =>
  StreamsFixture.run(1, async (fixture) => {
    const originMs = nextHour(fixture);
    const define = (stream: Texts): Texts => finalCounts(stream, originMs);
    const first = await startWith(fixture, define);
    await fixture.send([["k", "v"]]);
    await fixture.sim.clock.after(MINUTE);
    await fixture.send([["k", "v"]]);
    await first.close();

    fixture.machine("one").clock.jumpWall(-30 * SECOND);
    await using second = await startWith(fixture, define);
    await fixture.send([["k", "v", originMs]]);
    assert.equal(second.metrics()["dropped-records-total"], 1);
    assert.deepEqual(await fixture.results(), ["k0=1"]);
  }));

test("during a backlog, state holds about an hour, and one wrong timestamp closes nothing", () =>
  StreamsFixture.run(1, async (fixture) => {
    const originMs = nextHour(fixture) - 1_000 * HOUR;
    const minutes = Array.from({ length: 1_200 }, (_, at) => at).with(100, 50_000);
    for (let at = 0; at < minutes.length; at += 20)
      await send(
        fixture,
        minutes.slice(at, at + 20).map((each) => ({ timestamp: originMs + each * MINUTE })),
      );

    const seen = stores.window("seen", { sizeMs: MINUTE, retentionMs: MINUTE });
    let rowCountMax = 0;
    await using streams = await startWith(fixture, (stream) => {
      // The calls make the backlog last for many commits.
      const slow = stream.mapValuesAsync(
        async (value) => (await fixture.sim.clock.after(10), value),
        { concurrency: 1 },
      );
      slow.processValues(
        (context) => ({
          process({ timestamp }) {
            const store = context.getStateStore(seen);
            store.put("k", 1, timestamp);
            rowCountMax = Math.max(rowCountMax, [...store.all()].length);
          },
        }),
        { stores: [seen] },
      );
      return finalCounts(slow, originMs);
    });
    await fixture.sim.clock.after(20 * SECOND);
    assert.equal((await fixture.results()).length, 1_199);
    assert.equal(streams.metrics()["dropped-records-total"], 0);
    assert.ok(rowCountMax > 60 && rowCountMax < 120, `${rowCountMax} rows`);
  }));

test("a stream-time punctuator runs only when all earlier records are processed", () =>
  StreamsFixture.run(3, async (fixture) => {
    const originMs = nextHour(fixture) - 30 * MINUTE;
    for (const partition of [0, 1, 2])
      await send(
        fixture,
        Array.from({ length: 30 }, (_, at) => ({ partition, timestamp: originMs + at * MINUTE })),
      );

    await using _ = await startWith(fixture, (stream) =>
      stream
        .repartition({ numberOfPartitions: 1 })
        .process<string, string>((context) => {
          let count = 0;
          context.schedule(MINUTE, "streamTime", (time) =>
            context.forward({
              key: `${Math.floor((time - originMs) / MINUTE)}`,
              value: `${count}`,
            }),
          );
          return { process: () => void (count += 1) };
        })
        .mapValuesAsync(async (value) => value),
    );
    await fixture.sim.clock.after(2 * SECOND);
    assert.equal((await fixture.results()).at(-1), "29=90");
    for (const line of (await fixture.results()).slice(0, -1)) assert.ok(parseInt(line) < 0, line);

    await fixture.send([["k", "v", originMs + 80 * MINUTE]]);
    assert.equal((await fixture.results()).at(-1), "30=91");
  }));

test("windows wait for the results of a quiet partition, but only for an hour of other input", () =>
  StreamsFixture.run(2, async (fixture) => {
    const originMs = nextHour(fixture);
    await using _ = await startWith(fixture, (stream) =>
      finalCounts(
        finalCounts(stream, originMs).selectKey(() => "all"),
        originMs,
        2 * MINUTE,
      ),
    );
    const run = async (minuteCount: number): Promise<string[]> => {
      for (let minute = 0; minute < minuteCount; minute += 1) {
        await send(fixture, [{ partition: 0, key: "busy" }]);
        await fixture.sim.clock.after(MINUTE);
      }
      return fixture.results();
    };

    await send(fixture, [{ partition: 1, key: "quiet" }]);
    assert.deepEqual(await run(6), []);
    assert.match(
      fixture.warnings.join(),
      /^streams: stream time is waiting for t-1\. Its task holds[^:]*$/,
    );

    await send(fixture, [{ partition: 1, key: "quiet" }]);
    assert.deepEqual(await run(4), ["all0=3", "all1=2"]);

    // A pause of all input does not end the wait.
    fixture.sim.clock.jumpWall(8 * HOUR);
    assert.deepEqual(await run(2), ["all0=3", "all1=2"]);
    for (let step = 0; step < 7; step += 1) {
      fixture.sim.clock.jumpWall(9 * MINUTE);
      await run(1);
    }
    assert.deepEqual((await fixture.results()).slice(2, 5), ["all2=2", "all3=2", "all4=2"]);
  }));

test("the horizon follows an output topic that the application reads again", () =>
  StreamsFixture.run(3, async (fixture) => {
    const originMs = nextHour(fixture) - 30 * MINUTE;
    const middle = topic("middle", text);
    await fixture.kafka.admin().createTopic({ name: middle.name, numPartitions: 1 });
    for (const partition of [0, 1, 2])
      await send(
        fixture,
        Array.from({ length: 30 }, (_, at) => ({ partition, timestamp: originMs + at * MINUTE })),
      );

    await using _ = await startWith(fixture, (stream, builder) => {
      stream
        .mapValuesAsync(async (value) => (await fixture.sim.clock.after(20), value), {
          concurrency: 1,
        })
        .to(middle);
      const again = builder.stream(middle) as Texts;
      // A cycle must not make the horizon wait for itself.
      again.filter(() => false).to(input);
      return finalCounts(again, originMs);
    });
    await fixture.sim.clock.after(5 * SECOND);
    assert.deepEqual(
      await fixture.results(),
      Array.from({ length: 29 }, (_, at) => `k${at}=3`),
    );
  }));

test("a task that reads its own repartitioned final results does not wait for itself", () =>
  StreamsFixture.run(1, async (fixture) => {
    const originMs = nextHour(fixture);
    await using _ = await startWith(fixture, (stream) =>
      stream.leftJoin(
        finalCounts(stream, originMs).selectKey(() => "k"),
        (_, count) => count ?? "none",
        {
          beforeMs: 0,
          afterMs: SECOND,
          graceMs: 0,
          value: text.value,
        },
      ),
    );
    for (const waitMs of [20 * SECOND, 40 * SECOND, 0]) {
      await fixture.send([["k", "v"]]);
      await fixture.sim.clock.after(waitMs);
    }
    assert.deepEqual((await fixture.results()).sort(), ["k=2", "k=none"]);
  }));

test("a left join waits for a punctual match, even if the left record arrives after its window", () =>
  StreamsFixture.run(1, async (fixture) => {
    const originMs = nextHour(fixture);
    const other = topic("other", text);
    await fixture.kafka.admin().createTopic({ name: other.name, numPartitions: 1 });
    const window = { withinMs: SECOND, graceMs: MINUTE, value: text.value };
    await using _ = await startWith(fixture, (stream, builder) =>
      stream.leftJoin(builder.stream(other), (_left, right) => right ?? "none", window),
    );

    await fixture.sim.clock.after(10 * SECOND);
    await fixture.send([["newer", "v"]], other.name);
    await fixture.send([["k", "v", originMs]]);
    await fixture.send([["k", "match", originMs]], other.name);
    assert.deepEqual(await fixture.results(), ["k=match"]);
  }));

test("on a source topic, punctuators run between the records of a backlog, despite a future one", () =>
  StreamsFixture.run(1, async (fixture) => {
    const originMs = nextHour(fixture) - 10 * MINUTE;
    await send(
      fixture,
      [0, 1, 50, 2, 3].map((minute) => ({ timestamp: originMs + minute * MINUTE })),
    );

    await using _ = await startWith(fixture, (stream) =>
      stream.process<string, string>((context) => {
        let count = 0;
        context.schedule(MINUTE, "streamTime", (time) =>
          context.forward({ key: `${Math.floor((time - originMs) / MINUTE)}`, value: `${count}` }),
        );
        return { process: () => void (count += 1) };
      }),
    );
    await fixture.sim.clock.after(2 * SECOND);
    assert.deepEqual(await fixture.results(), ["0=1", "1=2", "2=4", "3=5", "10=5"]);
  }));

test("the windows that the end of a backlog closes are emitted in several transactions", () =>
  StreamsFixture.run(1, async (fixture) => {
    const originMs = nextHour(fixture) - 50 * MINUTE;
    await send(
      fixture,
      Array.from({ length: 41 }, (_, at) => ({ timestamp: originMs + at * MINUTE })),
    );
    const slowly = async (value: string): Promise<string> => (
      await fixture.sim.clock.after(SECOND),
      value
    );
    await using _ = await startWith(fixture, (stream) =>
      finalCounts(stream, originMs).mapValuesAsync(slowly, { concurrency: 2, value: text.value }),
    );

    await fixture.sim.clock.after(14 * SECOND);
    assert.ok((await fixture.results()).length >= 5);
    await fixture.sim.clock.after(16 * SECOND);
    assert.deepEqual(
      await fixture.results(),
      Array.from({ length: 40 }, (_, at) => `k${at}=1`),
    );
  }));
