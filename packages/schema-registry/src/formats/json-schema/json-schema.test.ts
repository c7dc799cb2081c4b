import assert from "node:assert/strict";
import { test } from "node:test";
import { JsonSchema } from "./json-schema.ts";

const parse = (schema: unknown): JsonSchema => new JsonSchema({ text: JSON.stringify(schema) });
const kinds = (reader: unknown, writer: unknown, options = {}): string =>
  parse(reader)
    .problemsReading(parse(writer), options)
    .map(({ kind }) => kind)
    .join();
const [string, integer] = [{ type: "string" }, { type: "integer" }];
const closed = { additionalProperties: false };
const withA = { properties: { a: string } };

test("a wider schema reads a narrower one, but not the reverse", () => {
  for (const [wide, narrow, kind] of [
    [{ type: "number" }, integer, "TYPE_CHANGED"],
    [{ oneOf: [integer, string] }, string, "TYPE_CHANGED"],
    [{ anyOf: [integer, string] }, { oneOf: [string, integer] }, "COMBINED_TYPE_CHANGED"],
    [{ allOf: [string] }, { allOf: [string, { pattern: "a" }] }, "PATTERN_ADDED"],
    [{ maxLength: 5 }, { maxLength: 4 }, "MAX_LENGTH_NARROWED"],
    [{ minimum: 0 }, { minimum: 0, exclusiveMinimum: true }, "EXCLUSIVE_MINIMUM_ADDED"],
    [{ multipleOf: 0.1 }, { multipleOf: 0.3 }, "MULTIPLE_OF_NARROWED"],
    [{ enum: [1, 2] }, { const: 2 }, "ENUM_ARRAY_NARROWED"],
    [{}, { required: ["a"] }, "REQUIRED_ATTRIBUTE_ADDED"],
    [{}, closed, "ADDITIONAL_PROPERTIES_ADDED"],
    [{}, withA, "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL"],
    [{ ...closed, ...withA }, closed, "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL"],
    [
      { dependencies: { a: ["b"] } },
      { dependentRequired: { a: ["b", "c"] } },
      "DEPENDENT_REQUIRED_ADDED",
    ],
    [{ items: [string] }, { prefixItems: [string], items: false }, "SCHEMA_NARROWED"],
    [{ not: integer }, { not: { type: "number" } }, "NOT_NARROWED"],
  ])
    assert.deepEqual([kinds(wide, narrow), kinds(narrow, wide)], ["", kind]);
});

test("the lenient policy allows adding and removing properties, but not changing them", () => {
  const lenient = { isLenient: true };
  assert.equal(kinds(withA, {}, lenient), "");
  assert.equal(kinds(closed, withA, lenient), "");
  assert.equal(kinds({ properties: { a: integer } }, withA, lenient), "TYPE_CHANGED");
});

test("recursive and external references are followed", () => {
  const list = (type: string): JsonSchema =>
    new JsonSchema({
      text: JSON.stringify({
        $id: "https://example.com/list",
        properties: { next: { $ref: "#" }, item: { $ref: "item.json#/$defs/a~1b" } },
      }),
      references: [
        {
          name: "item.json",
          text: JSON.stringify({
            $defs: { "a/b": { $ref: "#leaf" }, c: { $anchor: "leaf", type } },
          }),
        },
      ],
    });
  assert.deepEqual(list("number").problemsReading(list("integer"), {}), []);
  assert.equal(list("integer").problemsReading(list("number"), {})[0]?.path, "/item");
});

test("an invalid schema is rejected with its location", () => {
  assert.throws(
    () => parse({ properties: { a: { type: "int" } } }),
    /'#\/properties\/a': "type" must be/,
  );
  assert.throws(() => parse({ $ref: "other.json" }), /add a schema reference/);
  assert.throws(
    () => kinds({ patternProperties: { "(": string } }, withA),
    /pattern '\(' is invalid/,
  );
});

test("a long chain of references hits the depth limit instead of overflowing the stack", () => {
  const chain = [
    ...Array.from({ length: 2_000 }, (_, index) => ({ items: { $ref: `#/chain/${index + 1}` } })),
    string,
  ];
  assert.throws(
    () => kinds({ chain, $ref: "#/chain/0" }, { chain, $ref: "#/chain/0" }),
    /exceeds the limit/,
  );
});
