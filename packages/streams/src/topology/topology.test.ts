import assert from "node:assert/strict";
import { test } from "node:test";
import { recordHeaders, serdes, topic } from "@naru/client";
import { StreamsBuilder, type KStream } from "../index.ts";
import { repartitionBytes, topicsRead } from "../tools.ts";

const sales = topic("sales", { key: serdes.string, value: serdes.string });
const isTenth = (key: string): boolean => key === "0";
type Below = (rekeyed: KStream<string, string | null>, builder: StreamsBuilder) => unknown;

function belowKeyChange(below: Below): StreamsBuilder {
  const builder = new StreamsBuilder();
  below(
    builder.stream(sales).selectKey((_key, sale) => sale!.charAt(0)),
    builder,
  );
  return builder;
}

/** Returns the repartition topic count and bytes for none, all and naru, given ten records. */
function costs(below: Below): Promise<string[]> {
  const record = {
    topic: sales.name,
    partition: 0,
    timestamp: 0,
    headers: recordHeaders([]),
    key: null,
  };
  const records = Array.from({ length: 10 }, (_, offset) => ({
    ...record,
    offset,
    value: Buffer.alloc(100, String(offset)),
  }));
  const built = ["none", "all", "naru"].map((topologyOptimization) =>
    belowKeyChange(below).build({ topologyOptimization }),
  );
  return Promise.all(
    built.map(
      async (each) =>
        `${topicsRead(each).repartitions.length}: ${await repartitionBytes(each, records)}`,
    ),
  );
}

function countTwice(stream: KStream<string, string | null>): void {
  for (const store of ["a", "b"]) stream.groupByKey().count({ store });
}

test('"all" moves a repartition above its filter, and "naru" does not', async () => {
  assert.deepEqual(await costs((stream) => stream.filter(isTenth).groupByKey().count()), [
    "1: 101",
    "1: 1010",
    "1: 101",
  ]);
  assert.deepEqual(await costs((stream) => countTwice(stream.filter(isTenth))), [
    "2: 202",
    "1: 1010",
    "1: 101",
  ]);
});

test('"naru" does not merge if the value has only the default serde, and explains why', () => {
  const builder = belowKeyChange((stream) => {
    const common = stream.mapValues((sale) => new Set(sale));
    for (const store of ["a", "b"])
      common
        .mapValues(({ size }) => size)
        .groupByKey()
        .count({ store });
  });
  assert.equal(topicsRead(builder.build({ topologyOptimization: "naru" })).repartitions.length, 2);
  assert.match(
    builder.build().explain()[0]!.naru.text,
    /^not merged, because the value of mapValues .* give it \{ value/,
  );
});

test("no optimizer moves a repartition across processValues", () => {
  const builder = belowKeyChange((stream) => {
    stream
      .processValues(() => ({ process() {} }), { name: "own" })
      .groupByKey()
      .count({ store: "a" });
    stream.groupByKey().count({ store: "b" });
  });
  const { all, naru } = builder.build().explain()[0]!;
  for (const outcome of [all, naru])
    assert.deepEqual(outcome, {
      topic: "a-repartition",
      text: "not merged, because processValues (own) stands between",
    });
});

test('"all" moves a repartition above a global table join, and uses the upstream serde', async () => {
  const joining: Below = (stream, builder) =>
    stream
      .leftJoin(
        builder.globalTable(topic("prices", sales)),
        (key) => key,
        () => 1,
        { value: serdes.long },
      )
      .groupByKey()
      .count();
  assert.deepEqual(await costs(joining), ["1: 90", "1: 1010", "1: 90"]);
});

test('"all" moves both inputs of a merge after the topic, even if the second has mapValues', async () => {
  const merging: Below = (stream) => {
    stream.groupByKey().count();
    stream.merge(stream.mapValues(String)).groupByKey().count();
  };
  assert.deepEqual(await costs(merging), ["2: 3030", "1: 1010", "2: 3030"]);
});

test("toMermaid draws nodes, stores and topics", () => {
  const builder = new StreamsBuilder();
  builder.table(sales, { name: "end", store: "sales" });
  assert.deepEqual(builder.build().toMermaid().trim().split(/\n */), [
    "flowchart TD",
    'subgraph s0 ["Sub-topology 0"]',
    'n0("end-source")',
    'n1("end")',
    'n2[("sales")]',
    "end",
    'n3[["sales"]] --> n0',
    "n0 --> n1",
    "n1 -.- n2",
  ]);
});

test("an invalid topology is rejected with a specific error", () => {
  const rejections: [Below, RegExp][] = [
    [
      (stream) => stream.peek(() => {}, { name: "a" }).print({ name: "a" }),
      /Two nodes are named a/,
    ],
    [
      (stream) => stream.toTable({ store: "a" }).mapValues(String, { store: "a" }),
      /Two stores are named a/,
    ],
    [(stream) => stream.toTable({ store: "../a" }), /"\.\.\/a" is invalid/],
    [(stream) => stream.split({ a: "rest", b: isTenth }), /Put "rest" last/],
    [
      (stream) => new StreamsBuilder().stream(sales).merge(stream),
      /belongs to another StreamsBuilder/,
    ],
    [
      (stream) => stream.toTable({ value: { ...serdes.string, async: true } }),
      /serde is asynchronous/,
    ],
    [(stream) => stream.groupByKey().windowedBy({ sizeMs: 1 } as never), /graceMs is undefined/],
    [(stream) => stream.toTable().suppress({ until: 5 } as never), /suppress by time: not yet/],
    [
      (stream) => stream.toTable().outerJoin(stream.toTable(), String, String as never),
      /outerJoin does not support a foreign key/,
    ],
  ];
  for (const [below, message] of rejections)
    assert.throws(() => belowKeyChange(below).build(), message);
});
