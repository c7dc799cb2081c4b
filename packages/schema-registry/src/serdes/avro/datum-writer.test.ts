// Writes values of a serde's own schema with another version, as useLatestVersion does.
/* oxlint-disable no-restricted-globals -- dates are test data */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig, record } from "../codec.fixture.ts";
import { avroFormat } from "./avro-codec.ts";

const event = (name: string, ...aliases: string[]) => ({ ...record(name, { id: "int" }), aliases });
const events = [event("Approved"), event("Declined", "Refused")];
const declined = { $type: "Declined", id: 1 };
const time = (unit: string) => ({ type: "long", logicalType: `timestamp-${unit}` });
const withFields = (...fields: object[]) => ({ type: "record", name: "R", fields });

function convert(value: unknown, own: unknown, target: unknown): unknown {
  const list = (items: unknown) => record("List", { items: { type: "array", items } });
  const { writeFrom, read } = codecRig(avroFormat, list(target));
  return (read(writeFrom(list(own), { items: [value] })) as { items: unknown[] }).items[0];
}

test("the serde's own schema selects the union branch, by name or by an alias in either schema", () => {
  for (const own of [event("Declined"), event("Refused"), event("No", "Declined")]) {
    assert.deepEqual(convert({ id: 1 }, own, events), declined);
    assert.deepEqual(convert({ id: 1 }, ["null", own], events), declined);
    assert.deepEqual(
      convert({ $type: (own as { name?: string }).name, id: 1 }, [events[0], own], events),
      declined,
    );
  }
  assert.deepEqual(convert(declined, events[0], events), declined);
  assert.equal(convert(1, "long", ["int", "long"]), 1n);
});

test("a record type that the target lacks is rejected, not written as a different record type", () => {
  for (const [own, target, value = { id: 1 }] of [
    [event("Lost"), events],
    [events[1], [events[0]]],
    [events.toReversed(), events[0], declined],
  ])
    assert.throws(() => convert(value, own, target), /items\[0\] .* no type or alias for/);
});

test("a renamed field keeps its value instead of getting the default", () => {
  const old = withFields({ name: "a", type: "int", default: 0 });
  const renamed = withFields({ name: "b", aliases: ["a"], type: "int", default: 0 });
  assert.deepEqual(convert({ a: 1 }, old, renamed), { b: 1 });
  assert.deepEqual(convert({ b: 1 }, renamed, old), { a: 1 });
  assert.deepEqual(convert({ b: 2 }, old, renamed), { b: 2 });
});

test("fields and union branches that exist only in the target schema are written", () => {
  const own = record("R", { a: "int", b: "int", c: "int", gone: "int" }, { b: 1, c: 1 });
  const target = record(
    "R",
    { a: ["int", "string"], b: "int", c: "int", d: "int" },
    { c: 2, d: 0 },
  );
  assert.deepEqual(convert({ a: "x", d: 3, gone: 1 }, own, target), { a: "x", b: 1, c: 2, d: 3 });
});

test("a scalar is converted only if it keeps its value", () => {
  assert.equal(convert(5n, "long", ["null", "double"]), 5);
  assert.deepEqual(convert("a", "string", "bytes"), Buffer.from("a"));
  assert.equal(convert(new Date(5), time("millis"), "long"), 5n);
  assert.equal(convert(new Date(5), time("millis"), time("micros")), 5_000n);
  assert.throws(() => convert(5, time("millis"), ["null", time("micros")]), /timestamp-millis as/);
  assert.throws(() => convert(2n ** 53n + 1n, "long", "double"), /expected double/);
  assert.throws(() => convert(Buffer.of(0xff), "bytes", "string"), /expected string/);
});
