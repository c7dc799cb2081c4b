/* oxlint-disable no-restricted-globals -- dates are test data */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig, record, type CodecRig } from "../codec-rig.test.ts";
import type { SchemaInput } from "../serde-options.ts";
import { avroFormat } from "./avro-codec.ts";

const rig = (schema: SchemaInput): CodecRig => codecRig(avroFormat, schema);
const logical = (type: string, logicalType: string, rest = {}): object => ({
  type,
  logicalType,
  ...rest,
});
const money = logical("bytes", "decimal", { precision: 4, scale: 2 });
const kind = { type: "enum", name: "Kind", symbols: ["A", "B"] };
const events = [record("a.Paid", { id: "int" }), record("a.Sent", { id: "int" })];

test("values have the bytes of the specification, also through JSON text", () => {
  const vectors: [SchemaInput, unknown, string][] = [
    ["long", 2n ** 63n - 1n, "feffffffffffffffff01"],
    ["long", -(2n ** 52n) - 1n, "8180808080808010"],
    [logical("long", "timestamp-nanos"), -(2n ** 63n), "ffffffffffffffffff01"],
    [logical("long", "timestamp-millis"), new Date(1), "02"],
    [logical("long", "timestamp-millis"), 2n ** 63n - 1n, "feffffffffffffffff01"],
    [logical("int", "date"), "1969-12-31", "01"],
    [logical("int", "unknown"), 1, "02"],
    [["null", money], "-0.05", "0202fb"],
    [logical("fixed", "decimal", { name: "D", size: 3, precision: 4 }), "-2", "fffffe"],
    [
      logical("fixed", "uuid", { name: "U", size: 16 }),
      "11111111-1111-1111-1111-111111111111",
      "11".repeat(16),
    ],
    ["bytes", Buffer.from([4, 1, 2]), "040102"],
    [["null", "bytes"], Buffer.from([4]), "020204"],
    [["long", "float", "double"], 2, "040000000000000040"],
    [events, { $type: "a.Sent", id: 1 }, "0202"],
    [{ type: "map", values: "int" }, JSON.parse('{"__proto__":1}'), "02125f5f70726f746f5f5f0200"],
    [
      record("Node", { next: ["null", { type: "Node" }] }, { next: null }),
      { next: { next: null } },
      "0200",
    ],
    ["string", "a".repeat(100_000), `c09a0c${"61".repeat(100_000)}`],
  ];
  for (const [schema, value, hex] of vectors) {
    const { write, read, writeJson, readJson } = rig(schema);
    assert.equal(write(value), hex);
    assert.deepEqual(read(hex), value);
    assert.deepEqual(read(hex, schema), value);
    assert.equal(writeJson(readJson(hex)), hex);
  }
  assert.deepEqual(rig({ type: "array", items: "int" }).read("03 04 02 04 00"), [1, 2]);
});

test("an invalid value is rejected with its path, and never rounded", () => {
  const cases: [unknown, unknown, string][] = [
    ["double", "ten", 'is "ten", expected double'],
    ["string", undefined, "is missing, expected string"],
    ["long", 2 ** 53, "is 9007199254740992, expected long"],
    ["long", 2n ** 63n, "is 9223372036854775808, expected long"],
    [money, "1.005", 'is "1.005", expected a decimal string with precision 4 and scale 2'],
    [money, 100, "is 100, expected a decimal"],
    [logical("int", "date"), "2026-02-30", 'is "2026-02-30", expected a date'],
    [logical("long", "timestamp-millis"), new Date(NaN), "is a Date, expected"],
    [kind, "constructor", 'is "constructor", expected one of A, B'],
    [["int", "string"], true, "is true, expected int or string"],
    [{ type: "map", values: "int" }, new Map([["a", 1]]), "is a Map, expected map"],
    [record("Inner", { a: "int" }, { a: 1 }), "x", 'is "x", expected Inner'],
  ];
  for (const [type, x, problem] of cases) {
    const { write } = rig(
      record("R", { lines: ["null", { type: "array", items: record("Line", { x: type }) }] }),
    );
    assert.throws(() => write({ lines: [{ x }] }), new RegExp(`: lines\\[0\\]\\.x ${problem}`));
  }
});

test("a reader schema promotes types, fills in defaults and ignores namespaces", () => {
  const { write, read } = rig(
    record("old.R", { id: "int", gone: { type: "array", items: "long" }, price: money }),
  );
  const reader = record(
    "new.R",
    {
      id: ["null", "long"],
      price: { ...money, scale: 3 },
      note: ["null", "string"],
      max: "long",
      fee: money,
    },
    { note: "none", max: 2n ** 63n - 1n, fee: "\u0001" },
  );
  assert.deepEqual(read(write({ id: 1, gone: [1], price: "1.5" }), reader), {
    id: 1n,
    price: "1.50",
    note: "none",
    max: 2n ** 63n - 1n,
    fee: "0.01",
  });
  assert.throws(
    () => rig(logical("long", "timestamp-micros")).read("02", logical("long", "timestamp-millis")),
    /cannot read timestamp-micros/,
  );
});

test("a union branch that the reader lacks fails only the records that use it", () => {
  const { read } = rig([...events, "string"]);
  assert.deepEqual(read("0002", events), { $type: "a.Paid", id: 1 });
  assert.throws(() => read("0400", events), /no branch of the reader's union/);
});

test("data is readable although its schema has an invalid default", () => {
  assert.deepEqual(rig(record("R", { a: "int" }, { a: null })).read("02"), { a: 1 });
});

test("huge counts, truncation and trailing bytes are rejected", () => {
  for (const type of [
    { type: "array", items: "null" },
    { type: "map", values: "null" },
  ]) {
    const { read } = rig(record("R", { a: type }));
    assert.throws(() => read("feffffff07"), /more than 200000 values/);
    assert.throws(() => read("feffffff07", record("R", {})), /more than 200000 values/);
  }
  let doubling = record("R0", {});
  for (let level = 1; level < 40; level += 1)
    doubling = record(`R${level}`, { a: doubling, b: `R${level - 1}` });
  assert.throws(() => rig(doubling).read(""), /more than 200000 values/);
  assert.throws(() => rig(doubling).read("", record("R39", {})), /more than 200000 values/);
  assert.throws(() => rig("string").read("feffffff07 61"), /truncated/);
  assert.equal(rig("int").read("0202"), 1);
  assert.throws(
    () => codecRig(avroFormat, "int", { avroFailOnTrailingData: true }).read("0202"),
    /1 trailing/,
  );
});

test("a schema file may have a byte order mark, UTF-16 and CRLF", () => {
  const text = '\uFEFF{\r\n"type": "int"\r\n}';
  for (const schema of [text, Buffer.from(text), Buffer.from(text, "utf16le")])
    assert.equal(rig(schema).write(1), "02");
});

test("deeply nested unions are written, or rejected with the path", () => {
  const { write, read } = rig(
    record("Node", { next: ["int", "string", { type: "array", items: "Node" }] }),
  );
  const nested = (depth: number, leaf: unknown): object => ({
    next: depth === 0 ? leaf : [nested(depth - 1, leaf)],
  });
  assert.deepEqual(read(write(nested(60, 1))), nested(60, 1));
  assert.throws(() => write(nested(60, true)), /next is/);
});

test("a reader schema applies aliases and an enum's default", () => {
  const type = { ...kind, symbols: ["A"], default: "A" };
  const reader = {
    type: "record",
    name: "New",
    aliases: ["Old"],
    fields: [{ name: "b", aliases: ["a"], type }],
  };
  assert.deepEqual(rig(record("Old", { a: kind })).read("02", reader), { b: "A" });
});
