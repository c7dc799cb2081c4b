import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig } from "../codec-rig.test.ts";
import { jsonFormat } from "./json-codec.ts";

const order = {
  id: "order",
  type: "object",
  properties: {
    id: { type: "integer", "connect.index": 0 },
    code: { type: "string", format: "custom", pattern: "^\\_" },
    price: { type: "number", multipleOf: 0.01 },
  },
  required: ["id"],
  additionalProperties: false,
};

test("the draft follows $schema, and foreign keywords are ignored", () => {
  const drafts: [string, object, unknown][] = [
    ["http://json-schema.org/draft-04/schema#", { minimum: 1, exclusiveMinimum: true }, 1],
    ["http://json-schema.org/draft-06/schema#", { exclusiveMinimum: 1 }, 1],
    ["https://json-schema.org/draft-07/schema", { items: [false] }, [1]],
    ["https://json-schema.org/draft/2019-09/schema", { unevaluatedProperties: false }, { a: 1 }],
    ["https://json-schema.org/draft/2020-12/schema", { prefixItems: [false] }, [1]],
  ];
  const value = { id: 2n ** 63n - 1n, code: "_", price: 19.99 };
  for (const [$schema, rule, invalid] of drafts) {
    const { write, read } = codecRig(
      jsonFormat,
      { $schema, ...order },
      { jsonFailInvalidSchema: true },
    );
    assert.deepEqual(read(write(value)), value);
    assert.throws(() => codecRig(jsonFormat, { $schema, ...rule }).write(invalid), /, but /);
  }
});

test("an error names the field, also in a referenced schema", () => {
  for (const base of [{}, { $id: "https://shop.example/list.json" }]) {
    const { write } = codecRig(
      jsonFormat,
      { ...base, items: { $ref: "order.json" } },
      { references: [{ name: "order.json", schema: order }] },
    );
    assert.throws(() => write([{ id: "1" }]), /\[0\].id is "1", but must be integer/);
    assert.throws(() => write([{}]), /\[0\].id is missing/);
    assert.throws(() => write([{ id: 1, x: 2 }]), /\[0\].x is 2, but is not in the schema/);
    assert.throws(() => write([{ id: 1, price: NaN }]), /price is null/);
  }
});

test("jsonFailInvalidSchema turns validation on or off in both directions", () => {
  const invalid = codecRig(jsonFormat, order, { jsonFailInvalidSchema: false }).write({});
  assert.deepEqual(codecRig(jsonFormat, order).read(invalid), {});
  assert.throws(
    () => codecRig(jsonFormat, order, { jsonFailInvalidSchema: true }).read(invalid),
    /id is missing/,
  );
});
