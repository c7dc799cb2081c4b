import assert from "node:assert/strict";
import { test } from "node:test";
import { JsonSchema } from "./json-schema.ts";

const parse = (schema: unknown): JsonSchema => new JsonSchema({ text: JSON.stringify(schema) });
const kinds = (reader: unknown, writer: unknown): string =>
  parse(reader)
    .problemsReading(parse(writer), {})
    .map(({ kind }) => kind)
    .join();
const string = { type: "string" };
const withA = { properties: { a: string } };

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
