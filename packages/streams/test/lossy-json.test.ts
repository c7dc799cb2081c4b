// A stream computes 0/0 for one of three records, and writes the result with each kind of serde.
import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic, type Serde, type StandardSchema } from "@naru/client";
import { StreamsBuilder, type KStream } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { input, output, StreamsFixture, text } from "./test-cluster.ts";

interface Mean {
  readonly mean: number;
}

const records = [
  ["a", '{"mean":3}'],
  ["b", '{"mean":0}'],
  ["c", '{"mean":7}'],
] as const;

const finite: StandardSchema<Mean> = {
  "~standard": {
    version: 1,
    vendor: "test",
    validate: (value) =>
      Number.isFinite((value as Mean).mean)
        ? { value: value as Mean }
        : { issues: [{ message: "not finite" }] },
  },
};

const values = {
  "the default serde": undefined,
  "serdes.json": serdes.json<Mean>(),
  lossy: serdes.json<Mean>({ lossy: true }),
  "a schema": serdes.json<Mean>(finite),
  "a lossy schema": serdes.json<Mean>(finite, { lossy: true }),
};

const divide = (value: Mean | null): Mean => ({ mean: value!.mean ** 2 / value!.mean });
const source = (builder: StreamsBuilder, value = serdes.json<Mean>()) =>
  builder.stream(topic(input.name, { ...text, value }));
const sink = (value?: Serde<Mean>) => topic(output.name, { ...text, value: value! });
const print = <Key, Value extends Mean | null>(means: KStream<Key, Value>) =>
  means.map((key, value) => [String(key), `{"mean":${value?.mean}}`]).to(output);

const locations = {
  "a sink": (builder, value) => source(builder).mapValues(divide).to(sink(value)),
  "a sink after a cache": (builder, value) =>
    source(builder).mapValues(divide).toTable({ store: "means" }).toStream().to(sink(value)),
  "a repartition topic": (builder, value) =>
    print(
      source(builder)
        .mapValues(divide)
        .repartition(value && { value }),
    ),
  "a store": (builder, value) =>
    print(
      source(builder)
        .mapValues(divide)
        .toTable({ store: "means", ...(value && { value }) })
        .toStream(),
    ),
  "a store that inherits its serde": (builder, value) => {
    const once = source(builder, value);
    const twice = once.merge(once.filter(() => true));
    print(twice.groupByKey().reduce(divide, { store: "means" }).toStream());
  },
} satisfies Record<string, (builder: StreamsBuilder, value?: Serde<Mean>) => void>;

type Row<Outcome> = readonly [keyof typeof locations, keyof typeof values, Outcome];

function topology(location: keyof typeof locations, serde: keyof typeof values): StreamsBuilder {
  const builder = new StreamsBuilder();
  locations[location](builder, values[serde]);
  return builder;
}

const options = { commitIntervalMs: 500 };
const [first, second, third] = records.map((record) => record.join("="));

const written: Row<{ mean: string }>[] = [
  ["a sink", "lossy", { mean: "null" }],
  ["a sink after a cache", "lossy", { mean: "null" }],
  ["a repartition topic", "the default serde", { mean: "NaN" }],
  ["a repartition topic", "lossy", { mean: "null" }],
  ["a store", "the default serde", { mean: "NaN" }],
  ["a store", "lossy", { mean: "null" }],
  ["a store that inherits its serde", "a lossy schema", { mean: "null" }],
];

for (const [location, serde, { mean }] of written) {
  test(`0/0 in ${location} with ${serde} is written as ${mean}`, () =>
    StreamsFixture.run(1, async (fixture) => {
      await fixture.start(topology(location, serde), options);
      await fixture.send(records);

      assert.deepEqual(await fixture.results(), [first, `b={"mean":${mean}}`, third]);
      assert.deepEqual(fixture.warnings, []);
    }));
}

const rejected: Row<{ handler: string; message: RegExp; keepsOldValue?: true }>[] = [
  ["a sink", "serdes.json", { handler: "production", message: /lossy: true/ }],
  ["a sink", "a lossy schema", { handler: "production", message: /not finite/ }],
  ["a sink after a cache", "serdes.json", { handler: "production", message: /lossy: true/ }],
  ["a repartition topic", "a schema", { handler: "production", message: /not finite/ }],
  ["a repartition topic", "serdes.json", { handler: "production", message: /is NaN.*lossy: true/ }],
  ["a store", "serdes.json", { handler: "processing", message: /is NaN.*lossy: true/ }],
  ["a store", "a schema", { handler: "processing", message: /not finite/ }],
  [
    "a store that inherits its serde",
    "a schema",
    { handler: "processing", message: /lossy: true/, keepsOldValue: true },
  ],
];

for (const [location, serde, { handler, message, keepsOldValue }] of rejected) {
  test(`0/0 in ${location} with ${serde} goes to the ${handler} exception handler`, () =>
    StreamsFixture.run(1, async (fixture) => {
      const failing = await fixture.start(topology(location, serde), options);
      const code = `${handler.toUpperCase()}_FAILED`;
      await Promise.all([assert.rejects(failing.ended, { code, message }), fixture.send(records)]);

      await fixture.start(topology(location, serde), {
        ...options,
        [`${handler}ExceptionHandler`]: "continue",
        errorsDeadLetterQueueTopicName: "dead",
      });
      await fixture.sim.clock.after(5_000);

      const expected = keepsOldValue ? [first, second, third] : [first, third];
      assert.deepEqual(new Set(await fixture.results()), new Set(expected));
      const letters = await fixture.records("dead");
      assert.deepEqual(
        letters.map(({ key, value }) => [key, value].join("=")),
        [second],
      );
    }));
}

for (const location of ["a sink", "a repartition topic", "a store"] as const) {
  test(`the test driver accepts 0/0 in ${location} only with lossy`, () => {
    const run = (serde: keyof typeof values) => {
      using driver = new TopologyTestDriver(topology(location, serde));
      driver.inputTopic(input).pipeInput(...records[1]);
      return driver.outputTopic(output).readValuesToList();
    };
    assert.throws(() => run("serdes.json"), /lossy: true/);
    assert.match(JSON.stringify(run("lossy")), /mean.*:null/);
  });
}
