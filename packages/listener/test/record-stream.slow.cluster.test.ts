import assert from "node:assert/strict";
import { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { test } from "node:test";
import { serdes, topic, type Kafka, type Topic } from "@naru/client";
import { withSimulatedBroker, BROKER, clientOn } from "@naru/harness/simulation/simulated-broker";
import { RecordStream, type OpenRecord, type RecordStreamOptions } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import type { SimulatedRuntime } from "@naru/runtime/simulated";

type Source = string | Topic;

interface Scene {
  readonly sim: SimulatedRuntime;
  readonly kafka: Kafka;
  readonly warnings: string[];
  readonly create: (
    options?: Partial<RecordStreamOptions>,
    source?: Source,
  ) => RecordStream<Source>;
  readonly committed: () => Promise<number | undefined>;
}

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => from + at);
const offsetsOf = (all: readonly OpenRecord[]) => all.map(({ record }) => record.offset);

/** Runs a program with a partition of 150 records. */
function withRecords(program: (scene: Scene) => Promise<void>): Promise<void> {
  return withSimulatedBroker(1, async (sim, other) => {
    await other.producer().send(range(0, 150).map((at) => ({ topic: "t", value: String(at) })));

    const warnings: string[] = [];
    const warn = (line: string) => void warnings.push(line);
    const kafka = clientOn(sim.node("app"), { ...silentLogger, warn, error: warn });
    const defaults = { groupId: "g", consumer: { autoOffsetReset: "earliest" } } as const;
    await program({
      sim,
      kafka,
      warnings,
      create: (options, source = "t") =>
        new RecordStream(kafka, source, { ...defaults, ...options }),
      committed: async () => (await other.admin().listConsumerGroupOffsets("g"))[0]?.offset,
    });
  });
}

function collect(stream: RecordStream<Source>, all: OpenRecord[] = []): OpenRecord[] {
  stream.on("data", (open: OpenRecord) => all.push(open));
  return all;
}

test("read-ahead is bounded, and no commit passes an open record", () =>
  withRecords(async ({ sim, create, committed }) => {
    const all = collect(create());
    await sim.clock.after(10_000);
    assert.deepEqual(offsetsOf(all), range(0, 100));

    for (const at of [0, 1, 1, 3]) all[at]!.done();
    await sim.clock.after(2_000);
    assert.deepEqual([all.length, await committed()], [103, 2]);
  }));

test("destroying the stream commits only the acknowledged records", () =>
  withRecords(async ({ sim, create, warnings }) => {
    const stream = create({ maxOpenRecords: 4 });
    const all = collect(stream);
    await sim.clock.after(10_000);

    for (const at of [0, 2]) all[at]!.done();
    all[1]!.record.signal.addEventListener("abort", all[3]!.done);
    await stream[Symbol.asyncDispose]();

    const next = collect(create({ maxOpenRecords: 3 }));
    await sim.clock.after(10_000);
    assert.deepEqual(
      all.map(({ record }) => record.signal.aborted),
      [false, true, false, true],
    );
    assert.deepEqual([offsetsOf(next), warnings], [[1, 3, 4], []]);
  }));

test("a failed pipeline commits what its sink wrote", () =>
  withRecords(async ({ sim, create, committed }) => {
    const sink = new Writable({
      objectMode: true,
      write({ record, done }: OpenRecord, _encoding, next) {
        if (record.offset < 7) done();
        sim.clock.schedule(500, () => next(record.offset < 7 ? null : new Error("disk full")));
      },
    });
    const run = async () => {
      await using stream = create();
      await pipeline(stream, sink);
    };

    await assert.rejects(run, { message: "disk full" });
    assert.equal(await committed(), 7);
  }));

test("a rebalance waits drainTimeoutMs for open records, and ignores a late done", () =>
  withRecords(async ({ sim, create, committed, warnings }) => {
    const options = { maxOpenRecords: 2, drainTimeoutMs: 20_000 };
    const all = collect(create(options));
    await sim.clock.after(10_000);

    collect(create(options), all);
    await sim.clock.after(19_000);
    all[1]!.done();
    await sim.clock.after(6_000);
    all[0]!.done();
    await sim.clock.after(2_000);

    assert.deepEqual([offsetsOf(all), await committed()], [[0, 1, 0, 2], 0]);
    assert.equal(all[0]!.record.signal.aborted, true);
    assert.match(warnings.join(), /t-0 at offset 0 was not acknowledged within 20000 ms/);
  }));

test("a queue that outlasts drainTimeoutMs repeats no write", () =>
  withRecords(async ({ sim, create, warnings }) => {
    const written: number[] = [];
    const write = async ({ record, done }: OpenRecord) => {
      if (!record.signal.aborted)
        await sim.clock.after(700).then(() => written.push(record.offset));
      done();
    };

    for (const _ of range(0, 3)) {
      let queue = Promise.resolve();
      create().on("data", (open: OpenRecord) => void (queue = queue.then(() => write(open))));
      await sim.clock.after(40_000);
    }

    assert.deepEqual([written, warnings], [range(0, 150), []]);
  }));

test("close waits at most twice drainTimeoutMs", () =>
  withRecords(async ({ sim, create, committed, warnings }) => {
    const stream = create();
    const all = collect(stream);
    await sim.clock.after(10_000);

    const [startMs, closed] = [sim.clock.monotonicMs(), stream.close()];
    all[0]!.done();
    await closed;

    assert.equal(Math.round((sim.clock.monotonicMs() - startMs) / 1_000), 10);
    assert.deepEqual([await committed(), warnings.length], [1, 1]);
  }));

test("a rebalance does not wait for unread records", () =>
  withRecords(async ({ sim, create, warnings }) => {
    const written: number[] = [];
    const run = async () => {
      for await (const { record, done } of create()) {
        await sim.clock.after(4_500);
        written.push(record.offset);
        done();
      }
    };

    for (const _ of range(0, 3)) await Promise.race([run(), sim.clock.after(20_000)]);

    assert.deepEqual([written.slice(0, 11), warnings], [range(0, 11), []]);
  }));

test("close ends the stream, so that a sink can flush before the commit", () =>
  withRecords(async ({ sim, create, committed, warnings }) => {
    const stream = create();
    const closed = sim.clock.after(10_000).then(() => stream.close());

    const buffered = [];
    for await (const open of stream) buffered.push(open);
    await sim.clock.after(4_000);
    for (const { done } of buffered) done();
    await closed;

    assert.deepEqual([await committed(), warnings, stream.closed], [100, [], true]);
  }));

test("closing the client ends the stream", () =>
  withRecords(async ({ kafka, create, committed }) => {
    let [count, closed] = [0, Promise.resolve()];
    for await (const { done } of create()) {
      done();
      count += 1;
      if (count === 5) closed = kafka.close();
    }
    await closed;

    assert.equal(await committed(), count);
  }));

test("a forgotten done is reported, but a slow queue is not", () =>
  withRecords(async ({ sim, create, warnings }) => {
    const all = collect(create());
    for (const at of [0, 1, 2, 4]) {
      await sim.clock.after(50_000);
      all[at]!.done();
    }
    assert.equal(warnings.length, 0);

    await sim.clock.after(11_000);
    assert.match(warnings.join(), /t-0 at offset 3 was not acknowledged within 60000 ms/);
  }));

test("the open records of a lost partition are aborted, and not reported as forgotten", () =>
  withRecords(async ({ sim, create, committed, warnings }) => {
    const stream = create({ maxOpenRecords: 1, stuckAfterMs: 100_000 });
    const all = collect(stream);
    await sim.clock.after(10_000);

    stream.on("data", ({ done }: OpenRecord) => done());
    sim.links.partition(["app"], [BROKER]);
    await sim.clock.after(60_000);
    sim.links.heal();
    await sim.clock.after(200_000);

    assert.equal(all[0]!.record.signal.aborted, true);
    assert.deepEqual([offsetsOf(all), await committed()], [[0, ...range(0, 150)], 150]);
    assert.doesNotMatch(warnings.join(), /not acknowledged/);
  }));

test("an asynchronous serde keeps the order, and its error fails the stream", () =>
  withRecords(async ({ sim, create, committed }) => {
    const deserialize = async (bytes: Buffer) => {
      const number = Number(bytes.toString());
      await sim.clock.after(200 - number);
      return number === 5 ? assert.fail("unreadable") : number;
    };
    const source = topic("t", { value: { ...serdes.json(), async: true, deserialize } });
    const values: unknown[] = [];
    const run = async () => {
      await using stream = create({}, source);
      for await (const { record, done } of stream) {
        values.push(record.value);
        done();
      }
    };

    await assert.rejects(run, /t-0 at offset 5: the value cannot be deserialized/);
    assert.deepEqual([values, await committed()], [range(0, 5), 5]);
  }));

test("the error of a synchronous serde fails the stream without waiting for a timeout", () =>
  withRecords(async ({ sim, create }) => {
    const stream = create({}, topic("t", { value: serdes.long }));
    const startMs = sim.clock.monotonicMs();

    await assert.rejects(stream.toArray(), /t-0 at offset 0: the value cannot be deserialized/);
    assert.ok(sim.clock.monotonicMs() - startMs < 5_000);
  }));

test("invalid options throw, and a failed start fails the stream", () =>
  withRecords(async ({ create }) => {
    assert.throws(() => create({ groupId: undefined } as never), /groupId is required/);
    assert.throws(() => create({ maxOpenRecords: 0 }), /maxOpenRecords is 0/);
    assert.throws(() => create({ retryableTopic: {} } as never), /not a known option/);

    const stream = create({ consumer: { autoOffsetReset: "none" } });
    await assert.rejects(stream.toArray(), { code: "OFFSET_OUT_OF_RANGE" });
  }));
