import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig, record } from "../codec.fixture.ts";
import { avroFormat } from "./avro-codec.ts";

const cancelled = record("shop.Cancelled", { id: "string" });
const paid = record("shop.Paid", { id: "string", amount: "double" });
const noted = record("shop.Noted", { note: ["null", "string"] });

function roundTrip(schema: object, value: unknown): unknown {
  const { write, read } = codecRig(avroFormat, schema);
  return read(write(value));
}

test("a value with an extra property is written as the record that keeps the most of it", () => {
  for (const schema of [
    [cancelled, paid],
    [paid, cancelled],
  ]) {
    const payment = { id: "1", amount: 2 };
    assert.deepEqual(roundTrip(schema, { ...payment, row: 7 }), { $type: "shop.Paid", ...payment });
    for (const extra of [{ row: 7 }, { amount: undefined }])
      assert.deepEqual(roundTrip(schema, { id: "1", ...extra }), {
        $type: "shop.Cancelled",
        id: "1",
      });
  }
});

test("a mistyped value fails instead of becoming another record, unless $type names that record", () => {
  for (const amount of ["12.50", null]) {
    assert.throws(
      () => roundTrip(record("R", { event: [cancelled, paid] }), { event: { id: "1", amount } }),
      /event is .*not a valid shop.Paid, and shop.Cancelled would drop .* set \$type/,
    );
    const $type = "shop.Cancelled";
    assert.deepEqual(roundTrip([cancelled, paid], { $type, id: "1", amount }), { $type, id: "1" });
  }
});

test("envelopes with the same fields are compared by their nested records", () => {
  const schema = [record("A", { data: cancelled }), record("B", { data: ["null", paid] })];
  const data = { id: "1", amount: 2 };
  assert.deepEqual(roundTrip(schema, { data, row: 7 }), { $type: "B", data });
  assert.deepEqual(roundTrip(schema, { data: { id: "1", row: 7 } }), {
    $type: "A",
    data: { id: "1" },
  });
  assert.throws(() => roundTrip(schema, { data: { id: "1", amount: "2" } }), /\$type/);
});

test("a record that lacks a required field does not compete", () => {
  const refunded = record("shop.Refunded", { id: "string", amount: "double", reason: "string" });
  assert.deepEqual(roundTrip([cancelled, refunded], { id: "1", amount: 2, row: 7 }), {
    $type: "shop.Cancelled",
    id: "1",
  });
});

test("a record does not compete if an enum symbol or a nested $type rules it out", () => {
  const tagged = (name: string, data: object) =>
    record(name, { kind: { type: "enum", name: `${name}Kind`, symbols: [name] }, data });
  const schema = [tagged("A", cancelled), tagged("B", paid)];
  const data = { id: "1", amount: 2 };
  assert.deepEqual(roundTrip(schema, { kind: "A", data }), {
    $type: "A",
    kind: "A",
    data: { id: "1" },
  });

  const untagged = record("A", { kind: "string", data: cancelled });
  assert.throws(() => roundTrip([untagged, schema[1]], { kind: "b", data }), /not a valid B/);

  const envelopes = [record("A", { data: ["null", cancelled] }), record("B", { data: paid })];
  assert.deepEqual(
    roundTrip(envelopes, { data: { $type: "shop.Cancelled", id: "1", amount: "2" } }),
    { $type: "A", data: { id: "1" } },
  );
});

test("an enum symbol in a nested record also rules a record out", () => {
  const meta = (name: string) =>
    record(`${name}Meta`, { kind: { type: "enum", name: `${name}Kind`, symbols: [name] } });
  const schema = [
    record("A", { meta: meta("A") }),
    record("B", { meta: meta("B"), name: "string" }),
  ];
  assert.deepEqual(roundTrip(schema, { meta: { kind: "A" }, name: "n" }), {
    $type: "A",
    meta: { kind: "A" },
  });
});

test("enums with a common symbol do not rule a record out", () => {
  const channel = (name: string, symbols: string[]) => ({ type: "enum", name, symbols });
  const schema = [
    record("A", { channel: channel("Any", ["WEB", "APP"]) }),
    record("B", { channel: channel("Web", ["WEB"]), amount: "double" }),
  ];
  assert.throws(() => roundTrip(schema, { channel: "APP", amount: 2 }), /not a valid B/);
});

test("$type is required if several records could be meant", () => {
  const arrayOf = (items: object) => ({ type: "array", items });
  const data = { id: "1", amount: 2 };
  const cases: [a: object, b: object, value: object][] = [
    [{ id: "string" }, { id: "string" }, { id: "1" }],
    [{ id: "string" }, { id: "string" }, { id: "1", row: 7 }],
    [{ id: "string" }, { id: "string", note: ["null", "string"] }, { id: "1" }],
    [{ id: "string" }, { amount: "double" }, data],
    [
      { x: paid, y: cancelled },
      { x: "shop.Cancelled", y: "shop.Paid" },
      { x: data, y: data },
    ],
    [{ x: arrayOf(cancelled) }, { x: arrayOf(paid) }, { x: [{ id: "1", amount: "2" }] }],
  ];

  for (const [a, b, value] of cases) {
    const schema = [record("A", a), record("B", b)];
    assert.throws(() => roundTrip(schema, value), /could be A or B\. Set \$type/);
    assert.equal((roundTrip(schema, { ...value, $type: "A" }) as { $type: string }).$type, "A");
  }
});

test("a wrapped value fails instead of becoming a record of defaults", () => {
  for (const [schema, value] of [
    [[noted, paid], { "shop.Paid": { id: "1", amount: 2 } }],
    [[cancelled, paid], { Paid: { id: "1", amount: 2 } }],
    [["null", noted], { "shop.Noted": { note: "a" } }],
  ] as const)
    assert.throws(() => roundTrip(schema, value), /not wrapped.* \$type: "shop\./);
  assert.throws(() => roundTrip(["string", noted], { string: "a" }), /Pass the string itself$/);
});

test("a field or map key may have the name of a branch", () => {
  const value = { string: "a" };
  for (const branch of [record("R", { string: "string" }), { type: "map", values: "string" }])
    assert.deepEqual(roundTrip(["string", branch], value), value);
  assert.deepEqual(roundTrip(["null", noted], { other: 1 }), { note: null });
});

test("the serde's own union rejects a mistyped value, although the target lacks its record", () => {
  const { writeFrom } = codecRig(avroFormat, [cancelled, noted]);
  assert.throws(() => writeFrom([cancelled, paid], { id: "1", amount: "2" }), /\$type/);
});

test("JSON selects the record that fits after its strings are converted", () => {
  const counted = record("shop.Counted", { id: "string", count: "long" });
  const voided = record("shop.Voided", { id: "string", count: "double", reason: "string" });
  const { writeJson, read } = codecRig(avroFormat, [cancelled, voided, counted]);
  assert.deepEqual(read(writeJson('{"id": "1", "count": "2"}')), {
    $type: "shop.Counted",
    id: "1",
    count: 2n,
  });
  assert.throws(() => writeJson('{"id": "1", "count": "2", "row": 7}'), /no field row/);
});

test("JSON is converted inside the nested branch that keeps all of its properties", () => {
  const counted = record("shop.Counted", { id: "string", count: "long" });
  const arrayOf = (items: object) => ({ type: "array", items });
  const json = { id: "1", count: "2" };

  const optional = codecRig(avroFormat, ["null", record("R", { event: [cancelled, counted] })]);
  assert.deepEqual(optional.read(optional.writeJson(JSON.stringify({ event: json }))), {
    event: { $type: "shop.Counted", id: "1", count: 2n },
  });
  assert.throws(() => optional.writeJson(JSON.stringify({ event: json, row: 7 })), /no field row/);

  const { writeJson, read } = codecRig(avroFormat, [
    record("A", { data: arrayOf(cancelled) }),
    record("B", { data: arrayOf(counted) }),
  ]);
  assert.deepEqual(read(writeJson(JSON.stringify({ data: [json] }))), {
    $type: "B",
    data: [{ id: "1", count: 2n }],
  });
});

test("a JSON string stays a string if an equally close record accepts it", () => {
  const schema = [record("A", { code: "long" }), record("B", { code: "string" })];
  const { writeJson, read } = codecRig(avroFormat, schema);
  assert.deepEqual(read(writeJson('{"code": "2"}')), { $type: "B", code: "2" });
  assert.throws(() => writeJson('{"code": "2", "row": 7}'), /no field row/);
});

test("an array in a union drops the extra properties of its elements", () => {
  const lines = { type: "array", items: "shop.Line" };
  const schema = record("R", { lines: ["null", record("shop.Line", { sku: "string" }), lines] });

  const written = roundTrip(schema, { lines: [{ sku: "a" }, { sku: "b", row: 7 }] });
  assert.deepEqual(written, { lines: [{ sku: "a" }, { sku: "b" }] });

  assert.throws(() => roundTrip(schema, { lines: [{ sku: 1, row: 7 }] }), /lines is an array/);
});
