import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig, record } from "../codec.fixture.ts";
import { avroFormat } from "./avro-codec.ts";

const address = record("shop.Address", { city: ["null", "string"] }, { city: null });
const strings = { type: "map", values: "string" };
const price = { type: "bytes", logicalType: "decimal", precision: 20, scale: 2 };

function write(schema: object, json: unknown): string {
  return codecRig(avroFormat, schema).writeJson(JSON.stringify(json));
}

test("a union wrapper selects its branch", () => {
  const cases: [object, unknown, string][] = [
    [["null", address], { "shop.Address": { city: { string: "a" } } }, "02020261"],
    [["null", address], { Address: { city: "a" } }, "02020261"],
    [
      ["null", record("R", { a: ["null", address] })],
      { a: { Address: { city: "a" } } },
      "0202020261",
    ],
    [["int", "long"], { long: 1 }, "0202"],
    [["int", "float"], { float: 1 }, "020000803f"],
    [["string", { type: "enum", name: "E", symbols: ["A"] }], { E: "A" }, "0200"],
    [[record("A", {}), record("B", {})], { B: {} }, "02"],
    [["null", strings], { map: { a: "b" } }, "02020261026200"],
    [{ type: "array", items: ["null", "int"] }, [null, { int: 1 }], "0400020200"],
  ];
  for (const [schema, json, hex] of cases) assert.equal(write(schema, json), hex);

  assert.throws(() => write(["int", "string"], { int: "a" }), /is a string, expected int/);
});

test("plain JSON that resembles a wrapper keeps its meaning", () => {
  assert.equal(write(["int", record("R", { int: "int" })], { int: 1 }), "0202");
  const tagged = record("R", { tags: ["null", strings] });
  assert.equal(write(tagged, { tags: { map: "a" } }), "0202066d6170026100");
});

test("bytes and decimals follow the encoding of the document's unions", () => {
  const schema = record("R", { id: ["null", "int"], data: "bytes", price });
  const wrapped = { id: { int: 1 }, data: "abcd", price: "\u0007\u00cf" };

  assert.equal(write(schema, wrapped), write(schema, { id: 1, data: "YWJjZA==", price: "19.99" }));
  assert.equal(write(schema, wrapped), write(schema, { ...wrapped, price: 19.99 }));
  assert.throws(() => write(schema, { ...wrapped, price: "19.99" }), /ambiguous/);
  assert.throws(() => write(schema, { ...wrapped, data: "서울" }), /expected bytes/);
});

test("an unknown field is rejected at every depth", () => {
  const { writeJson } = codecRig(
    avroFormat,
    record("R", {
      home: ["null", address],
      past: { type: "array", items: "shop.Address" },
      named: { type: "map", values: "shop.Address" },
    }),
  );
  const typo = { ctiy: "a" };

  const write = (json: object): string =>
    writeJson(JSON.stringify({ home: null, past: [], named: {}, ...json }));

  for (const [json, name] of [
    [{ hmoe: null }, "hmoe"],
    [{ home: typo }, "home.ctiy"],
    [{ home: { "shop.Address": typo } }, "home.ctiy"],
    [{ past: [{ city: "a" }, typo] }, "past[1].ctiy"],
    [{ named: { a: typo } }, "named.a.ctiy"],
  ] as const)
    assert.throws(() => write(json), { message: `the schema has no field ${name}` });
  assert.equal(
    write({ home: { $type: "shop.Address", city: "a" } }),
    write({ home: { city: "a" } }),
  );
});

test("an ISO timestamp is written exactly, or rejected", () => {
  const cases = [
    ["micros", "1970-01-01T00:00:01.123456Z", 1_123_456],
    ["micros", "1970-01-01T09:00:00.0009+09:00", 900],
    ["micros", "1969-12-31T23:59:59.999999Z", -1],
    ["nanos", "1970-01-01T00:00:00.000000001Z", 1],
    ["millis", "1970-01-01T00:00:01.123000Z", 1_123],
    ["millis", "1970-01-01T00:00:01.123456Z", undefined],
    ["micros", "1970-01-01T00:00:01.1234567Z", undefined],
    ["micros", "1970-01-01T00:00:01.123456", undefined],
    ["micros", "1970-01-01 00:00:01.123456+00", 1_123_456],
    ["millis", "1970-01-01 05:30:01 +0530", 1_000],
    ["millis", "1970-01-01 00:00:01 UTC", 1_000],
    ["millis", "1970-01-01 00:00:01", undefined],
    ["millis", "1970-02-30 00:00:01Z", undefined],
  ] as const;
  for (const [unit, text, stored] of cases) {
    const schema = { type: "long", logicalType: `timestamp-${unit}` };
    if (stored === undefined) assert.throws(() => write(schema, text), /ISO 8601 time in whole/);
    else assert.equal(write(schema, text), write(schema, stored), text);
  }
});
