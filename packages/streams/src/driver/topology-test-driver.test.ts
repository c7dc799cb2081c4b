import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic, type Serde } from "@naru/client";
import { stores, StreamsBuilder, type ProcessorSupplier } from "../index.ts";
import { TopologyTestDriver } from "../testing.ts";

const text = { key: serdes.string, value: serdes.string };
const input = topic("in", text);
const output = topic("out", { ...text, value: serdes.json<unknown>() });

function mapping(mapper: (value: string | null) => unknown): StreamsBuilder {
  const builder = new StreamsBuilder();
  builder.stream(input).mapValues(mapper, { name: "mapper" }).to(output);
  return builder;
}

test("input topics assign timestamps, and output topics support each read method", () => {
  using driver = new TopologyTestDriver(mapping(String));
  const records = driver.inputTopic(input, { startMs: 100, advanceMs: 10 });
  const results = driver.outputTopic(output);
  records.pipeInput("a");
  records.advanceTime(5);
  records.pipeValueList(["b"]);
  records.pipeValueList(["c", "d"], { startMs: 7, advanceMs: 1 });
  assert.deepEqual(
    results.readRecordsToList().map(({ timestamp }) => timestamp),
    [100, 115, 7, 8],
  );
  records.pipeKeyValueList([
    ["k", "1"],
    ["k", "2"],
    ["k", "3"],
  ]);
  assert.deepEqual(
    [results.readKeyValue(), results.getQueueSize(), results.readKeyValuesToMap()],
    [["k", "1"], 2, new Map([["k", "3"]])],
  );
  assert.throws(() => results.readValue(), /Topic out is empty/);
  assert.throws(() => driver.inputTopic(output).pipeInput(1), /does not read topic out/);
});

test("promises and values that do not survive a JSON round trip are rejected", () => {
  const rejections: [unknown, RegExp][] = [
    [{ tags: [new Set()] }, /value\.tags\[0\] is a Set/],
    [{ mean: Number.NaN }, /value\.mean is NaN/],
    [Promise.resolve(), /functions in a topology are synchronous/],
  ];
  for (const [value, message] of rejections) {
    assert.throws(
      () => new TopologyTestDriver(mapping(() => value)).inputTopic(input).pipeInput("a"),
      message,
    );
  }
});

test("asynchronous serdes are never called", () => {
  const value: Serde<string> = {
    async: true,
    serialize: () => assert.fail(),
    deserialize: () => assert.fail(),
  };
  const from = topic("from", { value });
  const to = topic("to", { value });
  const builder = new StreamsBuilder();
  builder
    .stream(from)
    .mapValues((each) => `${each}!`)
    .to(to);
  using driver = new TopologyTestDriver(builder);
  driver.inputTopic(from).pipeInput("a");
  assert.equal(driver.outputTopic(to).readValue(), "a!");
});

test("an exception handler is called once per failure, with the node and offset", () => {
  const calls: unknown[] = [];
  using driver = new TopologyTestDriver(
    mapping((value) => assert.fail(value!)),
    {
      processingExceptionHandler: ({ message }, { processorNodeId, offset }) => {
        calls.push([message, processorNodeId, offset]);
        return message === "mild" ? "continue" : "fail";
      },
    },
  );
  assert.throws(() => driver.inputTopic(input).pipeValueList(["mild", "grave"]), {
    code: "PROCESSING_FAILED",
  });
  assert.deepEqual(calls, [
    ["mild", "mapper", 0],
    ["grave", "mapper", 1],
  ]);
  assert.equal(driver.metrics()["dropped-records-total"], 1);
});

test("stores are accessible through their tables, with timestamps from a timestampExtractor", () => {
  const builder = new StreamsBuilder();
  const grouped = builder
    .stream(input, { timestampExtractor: ({ value }) => Number(value) })
    .groupByKey();
  const all = grouped.count();
  const windows = grouped.windowedBy({ sizeMs: 10, graceMs: 0 }).count();
  const sessions = grouped.windowedBy({ inactivityGapMs: 5, graceMs: 0 }).count();
  using driver = new TopologyTestDriver(builder);
  for (const time of ["8", "-1", "12"]) driver.inputTopic(input).pipeInput("k", time);
  assert.deepEqual(driver.getTimestampedKeyValueStore(all).get("k"), { value: 2, timestamp: 12 });
  assert.deepEqual(driver.getWindowStore(windows).fetch("k", 0, 10), [
    [0, 1],
    [10, 1],
  ]);
  assert.deepEqual(driver.getSessionStore(sessions).fetch("k"), [
    [{ key: "k", window: { start: 8, end: 12 } }, 2],
  ]);
  assert.throws(() => driver.getSessionStore(windows), /it is a window store/);
});

test("a wall-clock punctuator is called once for missed intervals, until it is cancelled", () => {
  const builder = new StreamsBuilder();
  const rows = stores.keyValue("rows");
  builder
    .stream(input)
    .process(
      (context) => {
        const schedule = context.schedule(10, "wallClockTime", (now) =>
          context.forward({ key: String(now), value: context.getStateStore(rows).get("k") }),
        );
        return { process: () => schedule.cancel() };
      },
      { stores: [rows] },
    )
    .to(output);
  using driver = new TopologyTestDriver(builder);
  driver.getKeyValueStore(rows).put("k", "filled");
  for (const ms of [9, 26, 5]) driver.advanceWallClockTime(ms);
  driver.inputTopic(input).pipeInput("stop");
  driver.advanceWallClockTime(100);
  assert.deepEqual(driver.outputTopic(output).readKeyValuesToList(), [
    ["35", "filled"],
    ["40", "filled"],
  ]);
});

test("a left join emits each unmatched record once, and only after its window closes", () => {
  const builder = new StreamsBuilder();
  builder
    .stream(input)
    .leftJoin(builder.stream(topic("other", text)), (time) => Number(time), {
      withinMs: 200,
      graceMs: 0,
    })
    .to(output);
  using driver = new TopologyTestDriver(builder);
  const times = Array.from({ length: 600 }, (_, time) => time);
  for (const time of [...times, 1_000]) {
    driver.inputTopic(input).pipeInput("k", String(time), time);
    assert.ok(driver.outputTopic(output).getQueueSize() <= Math.max(0, time - 200));
  }
  assert.deepEqual(driver.outputTopic(output).readValuesToList(), times);
});

test("all invalid options are reported in one error", () => {
  const options = {
    numStreamThreads: 4,
    numStandbyReplicas: 1,
    groupProtocol: "streams",
    topologyOptimization: "most",
    consumer: { groupId: "g" },
  };
  assert.throws(
    () => new TopologyTestDriver(mapping(String), options as never),
    /found 5 problems.*start more processes/s,
  );
  assert.throws(
    () => new TopologyTestDriver(mapping(String).build(), { topologyOptimization: "all" }),
    /was built with 'none'/,
  );
});

test("a processor cannot change the key, write to a global table or forward during init", () => {
  const misuses: [ProcessorSupplier<string | null, unknown, string | null, unknown>, RegExp][] = [
    [
      (context) => ({ process: () => context.forward({ key: "other", value: 1 }) }),
      /a different key/,
    ],
    [
      (context) => ({ process: () => context.getStateStore(stores.keyValue("all")).put("k", "v") }),
      /belongs to a global table/,
    ],
    [
      (context) => ({ process: () => context.getStateStore(stores.keyValue("none")) }),
      /not connected/,
    ],
    [
      () => ({ init: (context) => context.forward({ key: null, value: 1 }), process() {} }),
      /while it is being created/,
    ],
  ];
  for (const [supplier, message] of misuses) {
    const builder = new StreamsBuilder();
    builder.globalTable(output, { store: "all" });
    builder.stream(input).processValues(supplier);
    assert.throws(() => new TopologyTestDriver(builder).inputTopic(input).pipeInput("a"), message);
  }
});

test("writes from a processor's close are discarded", () => {
  const builder = new StreamsBuilder();
  const rows = stores.keyValue("rows");
  builder
    .stream(input)
    .process(
      (context) => ({ process() {}, close: () => context.getStateStore(rows).put("k", "late") }),
      { stores: [rows] },
    );
  const driver = new TopologyTestDriver(builder);
  driver.close();
  assert.equal(driver.getKeyValueStore(rows).get("k"), null);
});

test("a processor cannot forward, write or commit from a callback that runs later", () => {
  const builder = new StreamsBuilder();
  const rows = stores.keyValue("rows");
  const callbacks: (() => void)[] = [];
  builder.stream(input).processValues(
    (context) => ({
      init: () => context.getStateStore(rows).put("k", "first"),
      process: (record) =>
        callbacks.push(
          () => context.forward(record),
          () => context.getStateStore(rows).put("k", "late"),
          () => context.commit(),
        ),
    }),
    { stores: [rows] },
  );
  using driver = new TopologyTestDriver(builder);
  driver.inputTopic(input).pipeInput("a");
  assert.equal(callbacks.length, 3);
  for (const callback of callbacks) assert.throws(callback, /outside of init, process/);
  assert.equal(driver.getKeyValueStore(rows).get("k"), "first");
});
