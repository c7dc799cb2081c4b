// The expected verdicts follow "Schema Resolution" in the Avro specification.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AvroSchema } from "./avro-schema.ts";

const parse = (type: unknown): AvroSchema => new AvroSchema({ text: JSON.stringify(type) });
const record = (...fields: object[]): object => ({ type: "record", name: "a.R", fields });
const choice = (...symbols: string[]): object => ({ type: "enum", name: "E", symbols });
const fixed = (size: number, name = "F"): object => ({ type: "fixed", name, size });
const array = (items: unknown): object => ({ type: "array", items });
const map = (values: unknown): object => ({ type: "map", values });

const report = (reader: unknown, writer: unknown): string =>
  parse(reader)
    .problemsReading(parse(writer))
    .map(({ kind, path }) => `${kind} ${path}`.trim())
    .join(", ");

function assertReports(rows: [reader: unknown, writer: unknown, expected: string][]): void {
  assert.deepEqual(
    rows.map(([reader, writer]) => [reader, writer, report(reader, writer)]),
    rows,
  );
}

test("a primitive type is readable as itself and as its promotions", () => {
  const promotions = {
    null: [],
    boolean: [],
    int: ["long", "float", "double"],
    long: ["float", "double"],
    float: ["double"],
    double: [],
    string: ["bytes"],
    bytes: ["string"],
  };
  for (const [writer, promoted] of Object.entries(promotions)) {
    const readers = Object.keys(promotions).filter((reader) => report(reader, writer) === "");
    assert.deepEqual(new Set(readers), new Set([writer, ...promoted]));
  }
});

const logical = (type: string, logicalType: string, rest = {}): object => ({
  type,
  logicalType,
  ...rest,
});
const decimal = (precision: number, scale?: number): object =>
  logical("bytes", "decimal", { precision, scale });
const [millis, micros] = [logical("long", "timestamp-millis"), logical("long", "timestamp-micros")];
const CHANGED = "LOGICAL_TYPE_MISMATCH";

test("a changed time unit, decimal scale or logical type is incompatible", () => {
  const money = (scale: number): object => ({ ...decimal(9, scale), ...fixed(16) });
  assertReports([
    [micros, millis, CHANGED],
    [millis, logical("long", "timestamp-nanos"), CHANGED],
    [logical("long", "local-timestamp-micros"), millis, CHANGED],
    [logical("long", "time-micros"), logical("int", "time-millis"), CHANGED],
    [logical("long", "time-micros"), micros, CHANGED],
    [millis, logical("int", "date"), CHANGED],
    [decimal(9, 4), decimal(9, 2), CHANGED],
    [decimal(9), decimal(9, 2), CHANGED],
    ["string", decimal(9, 2), CHANGED],
    [money(4), money(2), CHANGED],
    [{ ...fixed(16), logicalType: "uuid" }, money(2), CHANGED],
    [logical("bytes", "big-decimal"), decimal(9, 2), CHANGED],
  ]);
});

test("a changed logical type is found at any depth, and no other branch of a union hides it", () => {
  const nested = (type: object): object => record({ name: "f", type: array(map(["null", type])) });
  assert.match(report(nested(micros), nested(millis)), /^LOGICAL_TYPE_MISMATCH \/f\//);
  assertReports([
    [["double", micros], millis, CHANGED],
    [["string", decimal(9, 4)], decimal(9, 2), CHANGED],
    [[millis, "double"], logical("int", "date"), CHANGED],
    [[millis, logical("int", "date")], logical("int", "date"), ""],
  ]);
});

test("a change that keeps the meaning of stored values is compatible in both directions", () => {
  for (const [a, b] of [
    [decimal(9, 2), decimal(20, 2)],
    [decimal(9), decimal(9, 0)],
    [millis, "long"],
    [millis, logical("long", "local-timestamp-millis")],
    [millis, logical("long", "custom")],
    [logical("string", "uuid"), "string"],
    [logical("string", "timestamp-millis"), logical("string", "timestamp-micros")],
  ])
    assertReports([
      [a, b, ""],
      [b, a, ""],
    ]);
});

test("a new field needs a default, which may be null, false, zero or empty", () => {
  for (const [type, value] of [
    [["null", "string"], null],
    ["boolean", false],
    ["int", 0],
    ["string", ""],
    [array("int"), []],
  ])
    assertReports([
      [record({ name: "f", type, default: value }), record(), ""],
      [record({ name: "f", type }), record(), "READER_FIELD_MISSING_DEFAULT_VALUE /f"],
      [record(), record({ name: "f", type }), ""],
    ]);
});

test("fields are matched by name or by the reader's aliases, in any order", () => {
  const [a, b] = [
    { name: "a", type: "int" },
    { name: "b", type: "string" },
  ];
  const renamed = { name: "c", type: "int", aliases: ["a"] };
  assertReports([
    [record(b, a), record(a, b), ""],
    [record(renamed), record(a), ""],
    [record(a), record(renamed), "READER_FIELD_MISSING_DEFAULT_VALUE /a"],
    [record({ ...renamed, aliases: ["b"], default: 0 }), record(b), "TYPE_MISMATCH /c"],
    [record(renamed), record(a, { ...a, name: "c" }), "AMBIGUOUS_FIELD_ALIAS /c"],
  ]);
});

test("named types are matched by unqualified name or by the reader's aliases", () => {
  assertReports([
    [fixed(1, "a.F"), fixed(1, "b.F"), ""],
    [fixed(1, "G"), fixed(1), "NAME_MISMATCH"],
    [{ ...fixed(1, "G"), aliases: ["F"] }, fixed(1), ""],
    [fixed(1), { ...fixed(1, "G"), aliases: ["F"] }, "NAME_MISMATCH"],
    [fixed(2), fixed(1), "FIXED_SIZE_MISMATCH"],
    [choice("A"), fixed(1, "E"), "TYPE_MISMATCH"],
  ]);
});

test("an enum must have all the writer's symbols, or a default", () => {
  assertReports([
    [choice("B", "A"), choice("A"), ""],
    [choice("A"), choice("A", "B"), "MISSING_ENUM_SYMBOLS"],
    [{ ...choice("A"), default: "A" }, choice("A", "B"), ""],
  ]);
});

test("collections are compared by their elements", () => {
  assertReports([
    [array("long"), array("int"), ""],
    [array("int"), array("long"), "TYPE_MISMATCH /items"],
    [map("int"), map("long"), "TYPE_MISMATCH /values"],
    [array("int"), map("int"), "TYPE_MISMATCH"],
  ]);
});

test("each of the writer's union branches needs a readable branch in the reader", () => {
  const list = (type: string): object =>
    record({ name: "next", type: ["null", "R"] }, { name: "value", type });
  assertReports([
    [["null", "double"], "int", ""],
    ["long", ["int", "long"], ""],
    ["string", ["null", "string"], "TYPE_MISMATCH"],
    [["null", "int"], "long", "MISSING_UNION_BRANCH"],
    [[fixed(1)], "int", "MISSING_UNION_BRANCH"],
    [["null", fixed(1, "G")], fixed(1), "MISSING_UNION_BRANCH"],
    [[fixed(1, "G"), fixed(2)], fixed(1), "FIXED_SIZE_MISMATCH"],
    [["null", choice("A")], choice("A", "B"), "MISSING_ENUM_SYMBOLS"],
    [["null", array("int")], array("long"), "TYPE_MISMATCH /items"],
    [list("long"), list("int"), ""],
    [list("int"), list("long"), "TYPE_MISMATCH /value"],
  ]);
});
