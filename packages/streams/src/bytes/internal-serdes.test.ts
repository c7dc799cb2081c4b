// oxlint-disable no-restricted-globals -- the dates here are data, not the clock
import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { TopologyTestDriver } from "../driver/topology-test-driver.ts";
import { StreamsBuilder } from "../dsl/streams-builder.ts";
import { NO_HEADERS } from "../stream-record.ts";
import { changeSerde } from "./change-serde.ts";
import type { AnySerde } from "./codec.ts";
import { inheritedSerdes, adaptExplicitSerde, withJsonLossWarning } from "./internal-serdes.ts";
import { typedJson } from "./typed-json.ts";

const context = { topic: "t", isKey: false, headers: NO_HEADERS };

/** Returns a JSON serde whose schema is `parse`. A value is invalid if `parse` throws. */
function parsing(parse: (input: never) => unknown): AnySerde {
  const validate = (input: unknown) => {
    try {
      return { value: parse(input as never) };
    } catch {
      return { issues: [{ message: "invalid" }] };
    }
  };
  return serdes.json({ "~standard": { version: 1, vendor: "test", validate } });
}

/** Returns the value after it has passed through a repartition topic and a store. */
function stored(value: AnySerde, json: string): unknown {
  const builder = new StreamsBuilder();
  let seen: unknown;
  builder
    .stream(topic("in", { key: serdes.string, value }))
    .groupBy(() => "all")
    .reduce((first) => first, { store: "first" })
    .toStream()
    .foreach((_key, each) => void (seen = each));
  using driver = new TopologyTestDriver(builder);
  const input = driver.inputTopic(topic("in", { key: serdes.string, value: serdes.string }));
  input.pipeValueList([json, json]);
  return seen;
}

test("a schema's transform is applied once, and the Date that it produces survives a store", () => {
  const order = parsing(({ price, at }: { price: number; at: string }) => ({
    price: price * 100,
    at: new Date(at),
  }));
  assert.deepEqual(stored(order, '{"price":2,"at":0}'), { price: 200, at: new Date(0) });
  const words = parsing((text: string) => text.split(" "));
  assert.deepEqual(stored(words, '"a b"'), ["a", "b"]);
});

test("dates required by a topic's schema survive a store, and an explicit serde keeps plain JSON", () => {
  const dated = parsing((row: { at: Date }) => ({ at: new Date(row.at.getTime()) }));
  const json = '{"at":"1970-01-01T00:00:00.000Z"}';
  assert.deepEqual(stored(dated, json), { at: new Date(0) });
  assert.equal(adaptExplicitSerde(dated).serialize({ at: new Date(0) }, context), json);
  assert.deepEqual(
    adaptExplicitSerde(dated).deserialize(Buffer.from(json), context),
    JSON.parse(json),
  );
});

test("storing a schema's output throws if it cannot be restored from JSON, as with a Set", () => {
  const tags = parsing((text: string) => new Set(text.split(" ")));
  assert.throws(() => stored(tags, '"a b"'), /value is a Set/);
});

const anything = parsing((value) => value);
const stateSerdes = [serdes.json(), anything].flatMap((value) => [
  adaptExplicitSerde(value),
  inheritedSerdes({ key: value, value }).value,
]);

test("state rejects the values that an output topic rejects, also inside a table's change", () => {
  for (const part of [new Set([1]), new Map(), Number.NaN, new Date(Number.NaN), new Error("")]) {
    const value = { part };
    assert.throws(() => serdes.json().serialize(value, context), /value\.part is /);
    for (const serde of stateSerdes) {
      assert.throws(() => serde.serialize(value, context), /value\.part is .*lossy: true/);
      const change = { newValue: value, oldValue: null };
      assert.throws(() => changeSerde(serde).serialize(change, context), /value\.part is /);
    }
  }
});

test("state accepts a Date and a class instance, as an output topic does", () => {
  const value = {
    at: new Date(0),
    point: new (class {
      x = 1;
    })(),
    none: undefined,
  };
  for (const serde of stateSerdes)
    assert.equal(serde.serialize(value, context), serdes.json().serialize(value, context));
});

test("a Map that a schema creates from an object is not stored as an empty one", () => {
  const prices = parsing((row: object) => new Map(Object.entries(row)));
  assert.throws(() => stored(prices, '{"tea":2}'), /value is a Map/);
  assert.deepEqual(stored(prices, "{}"), new Map());
});

test("the default serde rejects only the objects that it would write as {}", () => {
  const write = (value: unknown) => typedJson.serialize(value, context);
  assert.throws(() => write({ at: new Date(0), cause: new Error("") }), /field cause .* an Error/);
  assert.throws(() => write(/a/), /value is a RegExp/);

  const kept = { empty: {}, list: [], tags: new Set(), bytes: Buffer.alloc(0), at: new Date(0) };
  assert.deepEqual(typedJson.deserialize(Buffer.from(write(kept) as string), context), kept);
});

test("a previously stored value gets the defaults of a newer schema", () => {
  const value = parsing((row: object) => ({ currency: "EUR", ...row }));
  const inherited = inheritedSerdes({ key: value, value }).value;
  assert.deepEqual(inherited.deserialize(Buffer.from('{"price":2}'), context), {
    price: 2,
    currency: "EUR",
  });
});

test("an operator's explicit schema validates writes and does not transform stored values", () => {
  const serde = adaptExplicitSerde(parsing((text: string) => `${text.trim()}!`));
  assert.throws(() => serde.serialize(1, context), /does not match its schema/);
  assert.equal(serde.deserialize(Buffer.from('"a"'), context), "a");
});

test("a value that is read back as another type is logged once", () => {
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
  const [named, byDefault] = [adaptExplicitSerde(serdes.json()), typedJson].map((each) =>
    withJsonLossWarning(each, logger),
  );
  for (const serde of [named!, named!, byDefault!])
    void serde.serialize({ at: new Date(0) }, context);
  void byDefault!.serialize(new Map([["a", new URL("https://example.com")]]), context);
  assert.equal(warnings.length, 2);
  assert.match(warnings[0]!, /value\.at is a Date, which does not survive a JSON round trip/);
  assert.match(warnings[1]!, /is a URL/);
});

test("large integers stay exact through a repartition topic and a store", () => {
  const validate = (value: unknown) => ({ value });
  const schema = { "~standard": { version: 1, vendor: "test", validate } } as const;
  const exact = { largeIntegers: "bigint" } as const;
  const all = [serdes.json(), serdes.json(schema), serdes.json(exact), serdes.json(schema, exact)];
  for (const serde of all) {
    for (const id of [1234567890123456789n, 10n ** 18n])
      assert.deepEqual(stored(serde, `{"id":${id},"mass":1e20}`), {
        id,
        mass: all.indexOf(serde) < 2 ? 1e20 : 10n ** 20n,
      });
  }
});

test("a stored double stays a number, although it is written as a large integer", () => {
  const value = { mass: 1.2345678901234568e20 };
  const json = [serdes.json(), parsing((row) => row)];
  const inherited = json.map((each) => inheritedSerdes({ key: each, value: each }).value);

  for (const serde of [typedJson, ...inherited, ...json.map(adaptExplicitSerde)]) {
    assert.equal(serde.serialize(value, context), JSON.stringify(value));
    assert.deepEqual(serde.deserialize(Buffer.from(JSON.stringify(value)), context), value);
  }
});

test("a stored key has the bytes of the topic's key, and state keeps undeclared fields", () => {
  const key = adaptExplicitSerde(serdes.json());
  assert.equal(key.serialize(10n ** 18n, { ...context, isKey: true }), "1000000000000000000");

  const value = adaptExplicitSerde(parsing(({ a }: { a: number }) => ({ a })));
  assert.equal(value.serialize({ a: 1, b: 2 }, context), '{"a":1,"b":2}');
});
