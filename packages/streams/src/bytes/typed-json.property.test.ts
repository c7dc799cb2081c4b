// oxlint-disable no-restricted-globals -- the dates here are data, not the clock
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { NO_HEADERS } from "../stream-record.ts";
import { typedJson } from "./typed-json.ts";

const context = { topic: "t", isKey: false, headers: NO_HEADERS };
const write = (value: unknown): string => typedJson.serialize(value, context) as string;
const read = (text: string): unknown => typedJson.deserialize(Buffer.from(text), context);

const { value: typed } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<unknown>(null, true, 1.5, NaN, -Infinity, "Date", "Object", Buffer.of(0, 255)),
    fc.bigInt(),
    fc.date({ noInvalidDate: true }),
    fc.uint8Array(),
    fc.array(tie("value")),
    fc.array(tie("value")).map((items) => new Set(items)),
    fc.array(fc.tuple(tie("value"), tie("value"))).map((entries) => new Map(entries)),
    fc.dictionary(fc.constantFrom("a", "$type", "value"), tie("value"), { noNullPrototype: true }),
  ),
}));

test("values keep their types, including objects that look like tags", async () => {
  await fc.assert(
    fc.property(typed, (value) => assert.deepEqual(read(write(value)), value)),
    { numRuns: 500 },
  );
});

test("plain data is written as plain JSON, so existing state is read unchanged", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const text = JSON.stringify(value);
      assert.equal(write(value), text);
      assert.deepEqual(read(text), JSON.parse(text));
    }),
  );
  assert.deepEqual(read('{"$type":"Date","value":0}'), { $type: "Date", value: 0 });
});

test("the tagged format is stable", () => {
  assert.equal(
    write([new Date(5), new Set([1n])]),
    ' [{"$type":"Date","value":5},{"$type":"Set","value":[{"$type":"bigint","value":"1"}]}]',
  );
});

test("a cycle is an error", () => {
  const cycle: Record<string, unknown> = {};
  cycle["self"] = cycle;
  assert.throws(() => write(cycle), /circular/);
});
