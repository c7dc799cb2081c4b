import assert from "node:assert/strict";
import { test } from "node:test";
import { payloadOf } from "./payload.ts";

test("strings, bytes and null are sent unchanged, and other values as JSON", () => {
  const bytes = new Uint8Array([1, 2]);
  assert.equal(payloadOf("t", "a"), "a");
  assert.equal(payloadOf("t", bytes), bytes);
  assert.equal(payloadOf("t", null), null);
  const others: [unknown, string][] = [
    [{ total: 12 }, '{"total":12}'],
    [{}, "{}"],
    [[], "[]"],
    [12, "12"],
    [false, "false"],
  ];
  for (const [value, text] of others) assert.equal(payloadOf("t", value), text);
});

test("a value that JSON cannot represent is rejected with its type", () => {
  const circle: Record<string, unknown> = {};
  circle["self"] = circle;
  const refused: [unknown, RegExp][] = [
    [
      undefined,
      /the value is of type Undefined, which cannot be serialized as JSON\. Expected a string/,
    ],
    [Promise.resolve(1), /of type Promise/],
    [new Map([["a", 1]]), /of type Map/],
    [() => 1, /of type Function/],
    [Number.NaN, /the value is NaN/],
    [{ toJSON: () => null }, /of type Object/],
    [
      circle,
      /^topic t: the value is of type Object, which .* circular structure to JSON\. Expected/,
    ],
  ];
  for (const [value, message] of refused) {
    assert.throws(() => payloadOf("t", value), { name: "TypeError", message });
  }
});

test("a nested value that JSON would corrupt is rejected with its path", () => {
  assert.throws(() => payloadOf("t", { items: [{ total: NaN }] }), /value.items\[0\].total is NaN/);
  assert.throws(() => payloadOf("t", { user: Promise.resolve() }), /value.user is a Promise/);
});

test("an error names lossyJson exactly if that option makes the value acceptable", () => {
  const lossy = { lossyJson: true };
  for (const value of [NaN, new Map([[1, 2]]), { mean: NaN }]) {
    assert.throws(() => payloadOf("t", value), /lossyJson: true/);
    assert.equal(payloadOf("t", value, lossy), JSON.stringify(value));
  }
  for (const value of [undefined, Symbol("s")])
    assert.throws(() => payloadOf("t", value, lossy), /^(?!.*lossyJson).*cannot be serialized/);
});

test("a bigint is written as a JSON number, as serdes.json reads it", () => {
  assert.equal(payloadOf("t", { id: 1234567890123456789n }), '{"id":1234567890123456789}');
});
