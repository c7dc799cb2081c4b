/* oxlint-disable no-restricted-globals -- dates are test data */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig, record, type CodecRig } from "../codec.fixture.ts";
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

test("values encode to the bytes in the Avro specification, and round-trip through JSON text", () => {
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
    [[kind, { type: "array", items: "Kind" }], ["B"], "02020200"],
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
  assert.equal(rig(["int", "double"]).write(-0), "020000000000000080");
  assert.equal(rig(["float", "long"]).write(2), "0204");
  assert.deepEqual(rig({ type: "array", items: "int" }).read("03 04 02 04 00"), [1, 2]);
});

test("an invalid value is rejected with its path, and never rounded", () => {
  const cases: [unknown, unknown, string][] = [
    ["double", "ten", "is a string, expected double"],
    ["string", undefined, "is missing, expected string"],
    ["long", 2 ** 53, "is a number, expected long"],
    ["long", 2n ** 63n, "is a bigint, expected long"],
    [money, "1.005", "is a string, expected a decimal string with precision 4 and scale 2"],
    [money, 100, "is a number, expected a decimal"],
    [logical("int", "date"), "2026-02-30", "is a string, expected a date"],
    [logical("long", "timestamp-millis"), new Date(NaN), "is a Date, expected"],
    [logical("long", "timestamp-micros"), "2026-02-30T00:00:00Z", "is a string, expected"],
    ["float", 1e39, "is a number, expected float"],
    [kind, "constructor", "is a string, expected one of A, B"],
    [["int", "string"], true, "is a boolean, expected int or string"],
    [{ type: "map", values: "int" }, new Map([["a", 1]]), "is a Map, expected map"],
    [record("Inner", { a: "int" }, { a: 1 }), "x", "is a string, expected Inner"],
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
  assert.throws(() => rig("int").read("8080808010"), /more than 32 bits/);
  assert.throws(() => rig("long").read("80808080808080808002"), /more than 64 bits/);
  assert.throws(() => rig("string").read("01"), /negative/);
  assert.equal(rig("int").read("0202"), 1);
  assert.throws(
    () => codecRig(avroFormat, "int", { avroFailOnTrailingData: true }).read("0202"),
    /1 trailing/,
  );
});

test("a schema file may have a byte order mark and CRLF", () => {
  const text = '\uFEFF{\r\n"type": "int"\r\n}';
  for (const schema of [text, Buffer.from(text)]) assert.equal(rig(schema).write(1), "02");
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

test("a mismatch between reader and writer schemas fails only the records that use the mismatched part", () => {
  const array = (items: unknown) => ({ type: "array", items });
  const cases: [unknown, unknown, unknown, unknown, RegExp][] = [
    [kind, { ...kind, symbols: ["A"] }, "A", "B", /at R.x, .*no symbol B/],
    [["null", "int"], "int", 1, null, /at R.x, the reader's int cannot read the writer's null/],
    [array("int"), array("string"), [], [1], /cannot read/],
    [["null", record("S", {})], ["null", record("S", { a: "int" })], null, {}, /at S.a, /],
    [events, events[0], { id: 1 }, { $type: "a.Sent", id: 1 }, /cannot read the writer's a.Sent/],
  ];
  for (const [writer, reader, fitting, other, message] of cases) {
    const { write, read } = rig(record("R", { x: writer }));
    const tag = writer === events && { $type: "a.Paid" };
    const written = write({ x: tag ? { ...tag, id: 1 } : fitting });
    assert.deepEqual(read(written, record("R", { x: reader })), { x: fitting });
    assert.throws(() => read(write({ x: other }), record("R", { x: reader })), message);
  }
});

test("reader and writer record names may differ, unless the name is needed to select a union branch", () => {
  const { read } = rig(record("Other", { n: "int" }));
  const fields = [
    { name: "id", aliases: ["n"], type: "int" },
    { name: "n", type: "long" },
  ];
  assert.deepEqual(read("02", { type: "record", name: "R", fields }), { id: 1, n: 1n });
  assert.throws(() => rig(record("Other", { id: "int" })).read("02", events), /no branch/);
});

test("resolution does not round, rescale or change the unit of a value", () => {
  assert.equal(rig("int").read("82808010", "float"), 2 ** 24 + 1);
  assert.equal(rig(money).read("05", { ...money, scale: 3 }), "0.05");
  assert.throws(
    () => rig(logical("int", "time-millis")).read("02", logical("long", "time-micros")),
    /cannot read time-millis/,
  );
});

test("defaults are fully expanded and copied, and an invalid default fails only when it is used", () => {
  const inner = record("In", { at: logical("long", "timestamp-millis") }, { at: 0 });
  const reader = {
    type: "array",
    items: record("R", { a: "double", b: inner }, { a: "NaN", b: {} }),
  };
  const items = rig({ type: "array", items: record("R", {}) }).read("0400", reader) as {
    b: object;
  }[];
  assert.deepEqual(items[0], { a: NaN, b: { at: new Date(0) } });
  assert.notEqual(items[0].b, items[1]!.b);
  const { write } = rig(record("R", { price: money, kind }, { price: "0.00", kind: "C" }));
  assert.equal(write({ price: "0.01", kind: "B" }), "020102");
  assert.throws(() => write({ kind: "B" }), /price is/);
  assert.throws(() => write({ price: "0.01" }), /default of field kind/);
});

test("generated code handles any field name as data", () => {
  for (const name of ["größe", "a-b", "__proto__", "constructor", '"]`\\\n', "1"]) {
    const { write, read } = rig(record("my-db.2024.R", { [name]: "int" }, { [name]: 2 }));
    assert.deepEqual(read(write({ [name]: 1 })), { [name]: 1 });
    assert.equal(write({}), "04");
  }
});

test("a serde's schema may use the dialect of avsc", () => {
  const fields = [
    { name: "a", type: { type: "int", name: "Count" }, aliases: "old" },
    { name: "b", type: "Count" },
  ];
  assert.equal(rig({ type: "record", fields }).write({ a: 1, b: 2 }), "0204");
  for (const namespace of ["b", null]) {
    const schema = {
      ...record("a.R", { x: kind, y: `${namespace ?? ""}.Kind`, z: ".int" }),
      namespace,
    };
    assert.equal(rig(schema).write({ x: "A", y: "B", z: 2 }), "000204");
  }
  assert.equal(rig('{"type": "fixed", "size": 1.0}').write(Buffer.of(1)), "01");
});

test("a writer's aliases do not affect reading without a reader schema", () => {
  const fields = [
    { name: "a", type: "int", aliases: ["b"] },
    { name: "b", type: "int" },
  ];
  assert.deepEqual(rig({ type: "record", name: "R", fields }).read("0204"), { a: 1, b: 2 });
});

test("a getter may serialize another value", () => {
  const value = {
    a: 1,
    get b() {
      return rig("int").write(3);
    },
  };
  assert.equal(rig(record("R", { a: "int", b: "string" })).write(value), "02043036");
});
