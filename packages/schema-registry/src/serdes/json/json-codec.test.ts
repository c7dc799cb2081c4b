import assert from "node:assert/strict";
import { test } from "node:test";
import { z } from "zod";
import { z as zod3 } from "zod/v3";
import { codecRig } from "../codec.fixture.ts";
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

test("$schema selects the draft, and unknown keywords are ignored", () => {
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

test("a validation error names the field, even if the field is in a referenced schema", () => {
  for (const base of [{}, { $id: "https://shop.example/list.json" }]) {
    const { write } = codecRig(
      jsonFormat,
      { ...base, items: { $ref: "order.json" } },
      { references: [{ name: "order.json", schema: order }] },
    );
    assert.throws(() => write([{ id: "1" }]), /\[0\].id is a string, but must be integer/);
    assert.throws(() => write([{}]), /\[0\].id is missing/);
    assert.throws(() => write([{ id: 1, x: 2 }]), /\[0\].x is a number, but is not in the schema/);
    assert.throws(() => write([{ id: 1, price: NaN }]), /price is null/);
  }
});

test("jsonFailInvalidSchema can disable validation on write and enable it on read", () => {
  const invalid = codecRig(jsonFormat, order, { jsonFailInvalidSchema: false }).write({});
  assert.deepEqual(codecRig(jsonFormat, order).read(invalid), {});
  assert.throws(
    () => codecRig(jsonFormat, order, { jsonFailInvalidSchema: true }).read(invalid),
    /id is missing/,
  );
});

function assertVerdicts(
  schema: object,
  [valid, invalid]: [unknown, unknown],
  documents: Record<string, object> = {},
): void {
  const references = Object.entries(documents).map(([name, schema]) => ({ name, schema }));
  const { write, read } = codecRig(jsonFormat, schema, { references });
  assert.deepEqual(read(write(valid)), valid);
  assert.throws(() => write(invalid), /, but /);
}

test("validates the serialized JSON, not the original object", () => {
  const { write, read } = codecRig(jsonFormat, { items: { type: "object", required: ["id"] } });
  for (const item of [
    Object.create({ id: 1 }),
    Object.defineProperty({}, "id", { value: 1 }),
    { id: 1, toJSON: () => ({}) },
    { id: () => 1 },
  ])
    assert.throws(() => write([item]), /id is missing/);
  assert.deepEqual(read(write([{ toJSON: () => ({ id: 1 }) }])), [{ id: 1 }]);
  assertVerdicts({ required: ["valueOf"] }, [{ valueOf: 1 }, {}]);
});

test("converts a Zod object, and uses an already converted schema unchanged", () => {
  const user = z.object({ id: z.int() });
  assertVerdicts(user, [{ id: 1 }, { id: "1" }]);
  assertVerdicts({ "~standard": user["~standard"] }, [{ id: 1 }, { id: "1" }]);
  assertVerdicts(z.toJSONSchema(user, { io: "input" }), [{ id: 1, extra: 1 }, {}]);
  assert.throws(() => codecRig(jsonFormat, zod3.object({})), /validation library/);
});

test("multipleOf is accurate for large amounts and tolerates floating-point error", () => {
  for (let cents = 7; cents < 1e14; cents = cents * 3 + 1)
    assertVerdicts({ multipleOf: 0.01 }, [cents / 100, (10 * cents + 5) / 1_000]);
  assertVerdicts({ multipleOf: 0.01 }, [0.1 + 0.2, 0.301]);
  assertVerdicts({ multipleOf: 1e7 }, [2e7, 1e7 + 1]);
});

test("each document keeps its own draft and its own definitions", () => {
  const $schema = "http://json-schema.org/draft-04/schema#";
  assertVerdicts({ $ref: "old" }, [2, 1], { old: { $schema, minimum: 1, exclusiveMinimum: true } });
  const node = (type: string) => ({
    $id: "T0",
    anyOf: [{ type }, { type: "array", items: { $ref: "T0" } }],
  });
  assertVerdicts({ items: [node("string"), node("integer")] }, [
    [["a"], [1]],
    [[1], [1]],
  ]);
});

test("a relative $ref is resolved from the directory of its document", () => {
  const documents = {
    "a/main.json": { $ref: "./id.json" },
    "a/id.json": { type: "integer" },
    "id.json": { type: "string" },
    "b/main.json": { $ref: "./id.json" },
    "b/id.json": {},
  };
  assertVerdicts(
    { items: [{ $ref: "id.json" }, { $ref: "a/main.json" }] },
    [
      ["a", 1],
      ["a", "a"],
    ],
    documents,
  );
  const clashing = { items: [{ $ref: "a/main.json" }, { $ref: "b/main.json" }] };
  assert.throws(() => assertVerdicts(clashing, [[], []], documents), /refers to both/);
});

test("a dynamic reference resolves to the outermost anchor", () => {
  const head = { $schema: "https://json-schema.org/draft/2020-12/schema", $dynamicAnchor: "node" };
  const tree = { ...head, items: { $dynamicRef: "#node" } };
  assertVerdicts({ ...head, $ref: "tree", maxItems: 1 }, [[[1]], [[1, 2]]], { tree });
});

test("schemas with nonstandard keywords, patterns and references from other tools are accepted", () => {
  const text = { type: "string" };
  for (const schema of [
    { nullable: true, $async: true, allOf: [text] },
    { ...text, pattern: "(?i)^A$" },
    { ...text, $schema: "2019-09", dependentRequired: { a: {} } },
    { ...text, definitions: { unused: { $ref: "missing", required: true } } },
    { $ref: "Text", components: { schemas: { a: { $id: "Text", ...text } } } },
    { allOf: [{ id: "inner", $ref: "#/definitions/text" }], definitions: { text } },
    { ...text, $ref: "http://json-schema.org/draft-07/schema#" },
  ])
    assertVerdicts(schema, ["a", 1]);
  assertVerdicts({ ...text, nullable: true }, [null, 1]);
  const { write } = codecRig(jsonFormat, { items: { pattern: "a++" } });
  assert.equal(write([]), "5b5d");
  assert.throws(() => write(["a"]), /cannot compile the pattern a\+\+/);
  assert.throws(() => codecRig(jsonFormat, { $ref: "missing" }).write(1), /was not found/);
});

test("a validating reader accepts old data that lacks a required property with a default", () => {
  const reader = { properties: { unit: { default: "EUR" } }, required: ["unit"] };
  const readEmpty = (writer: object, own: object) =>
    codecRig(jsonFormat, writer, { jsonFailInvalidSchema: true }).read("7b7d", own);
  assert.deepEqual(readEmpty({}, reader), {});
  assert.throws(() => readEmpty(reader, reader), /unit is missing/);
  assert.throws(() => readEmpty({}, { required: ["unit"] }), /unit is missing/);
});

test("a large integer is exact at every position in the text", () => {
  const { write, read } = codecRig(jsonFormat, {});
  for (let length = 0; length < 40; length += 1) {
    const value = ["x".repeat(length), 123, 2n ** 53n + 1n];
    assert.deepEqual(read(write(value)), value);
  }
});
