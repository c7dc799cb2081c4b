// Goal: a reader that is declared compatible accepts the writer's documents. Ajv is the oracle.
import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { Ajv } from "ajv";
import * as fc from "fast-check";
import { JsonSchema } from "./json-schema.ts";

const scalars = [null, true, 0, 1, 2, 1.5, "", "a", "bb", [], {}];
const documents = scalars.flatMap((a) => [
  a,
  [a],
  { a },
  { b: a },
  { c: a },
  ...scalars.flatMap((b) => [[a, b], { a, b }]),
]);
const keyword = (names: string, value: fc.Arbitrary<unknown>): fc.Arbitrary<[string, unknown]> =>
  fc.tuple(fc.constantFrom(...names.split(" ")), value);
const leaves = [
  keyword(
    "type",
    fc.subarray(["null", "integer", "number", "string", "array", "object"], { minLength: 1 }),
  ),
  keyword(
    "minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength maxItems minProperties",
    fc.constantFrom(1, 2),
  ),
  keyword("enum", fc.subarray(scalars, { minLength: 1 })),
  keyword("required", fc.subarray(["a", "b"])),
];

function schemaOf(depth: number): fc.Arbitrary<object> {
  const child = depth === 0 ? fc.boolean() : fc.oneof(fc.boolean(), schemaOf(depth - 1));
  const entry = fc.oneof(
    ...leaves,
    keyword(
      "items additionalItems additionalProperties propertyNames contains not if then else",
      child,
    ),
    keyword("allOf anyOf items", fc.array(child, { minLength: 1, maxLength: 2 })),
    keyword(
      "properties patternProperties dependencies",
      fc.dictionary(fc.constantFrom("a", "b"), child),
    ),
  );
  return fc.array(entry, { maxLength: 3 }).map(Object.fromEntries);
}

test("a compatible reader accepts every document that the writer accepts", async () => {
  const ajv = new Ajv({ strict: false, validateSchema: false, allErrors: true });
  const parse = (schema: object): JsonSchema => new JsonSchema({ text: JSON.stringify(schema) });
  await fc.assert(
    fc.property(schemaOf(2), schemaOf(2), schemaOf(2), (shared, left, right) => {
      const [reader, writer] = [
        { ...shared, ...left },
        { ...shared, ...right },
      ];
      assert.deepEqual(parse(reader).problemsReading(parse(reader), {}), []);
      if (parse(reader).problemsReading(parse(writer), {}).length > 0) return;
      const [reads, writes] = [ajv.compile(reader), ajv.compile(writer)];
      assert.equal(
        documents.find((document) => writes(document) && !reads(document)),
        undefined,
      );
    }),
    {
      numRuns: bySize({ small: 100, medium: 500 }),
      examples: [
        [
          { additionalProperties: false, properties: { a: {} } },
          { patternProperties: { a: false } },
          {},
        ],
      ],
    },
  );
});
