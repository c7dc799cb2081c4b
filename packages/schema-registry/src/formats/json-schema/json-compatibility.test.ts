// Goal: each rule accepts a wider schema, and reports the reverse change with its kind and path.
// Every narrowing has a witness: a document that Ajv accepts only under the wider schema.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { Ajv2019 } from "ajv/dist/2019.js";
import { JsonSchema } from "./json-schema.ts";

const parse = (schema: unknown): JsonSchema => new JsonSchema({ text: JSON.stringify(schema) });
const report = (reader: unknown, writer: unknown, options = {}): string =>
  parse(reader)
    .problemsReading(parse(writer), options)
    .map(({ kind, path }) => `${kind} ${path}`.trim())
    .join(", ");

const ajv = new Ajv2019({ strict: false, validateSchema: false, code: { optimize: false } });

type Widening = [narrow: object, wide: object, witness: unknown, expected: string];

function assertWidenings(rows: Widening[]): void {
  for (const [narrow, wide, witness, expected] of rows) {
    assert.deepEqual(
      {
        verdicts: [ajv.validate(narrow, witness), ajv.validate(wide, witness)],
        reports: [report(narrow, wide), report(wide, narrow), report(narrow, narrow)],
      },
      { verdicts: [false, true], reports: [expected, "", ""] },
      JSON.stringify({ narrow, wide, reports: [report(narrow, wide), report(wide, narrow)] }),
    );
  }
}

function assertReports(
  rows: [reader: unknown, writer: unknown, expected: string][],
  options = {},
): void {
  assert.deepEqual(
    rows.map(([reader, writer]) => [reader, writer, report(reader, writer, options)]),
    rows,
  );
}

const [string, integer, number, array, object] = [
  "string",
  "integer",
  "number",
  "array",
  "object",
].map((type) => ({ type })) as [object, object, object, object, object];
const closed = { additionalProperties: false };
const withA = { properties: { a: string } };

describe("value keywords", () => {
  test("a stricter type or list of values is rejected", () => {
    assertWidenings([
      [integer, number, 1.5, "TYPE_CHANGED"],
      [string, { type: ["string", "null"] }, null, "TYPE_CHANGED"],
      [string, {}, 1, "TYPE_CHANGED"],
      [{ const: 2 }, { enum: [1, 2] }, 1, "ENUM_ARRAY_NARROWED"],
      [{ const: "a" }, string, "b", "CONST_ADDED"],
      [{ enum: ["a"] }, string, "b", "ENUM_ADDED"],
    ]);
  });

  test("enum and const imply the types of their values, and the key order of an object value is ignored", () => {
    const values = { integer: 1, number: 1.5, null: null, array: [], object: {}, boolean: true };
    for (const [type, value] of Object.entries(values))
      assertReports([
        [{ type }, { const: value }, ""],
        [string, { const: value }, "TYPE_CHANGED"],
      ]);
    assertReports([
      [integer, { enum: [1, 1.5] }, "TYPE_CHANGED"],
      [{ const: { a: 1, b: 2 } }, { const: { b: 2, a: 1 } }, ""],
    ]);
  });

  test("a stricter bound is rejected", () => {
    assertWidenings([
      [{ minLength: 1 }, {}, "", "MIN_LENGTH_ADDED"],
      [{ maxLength: 1 }, { maxLength: 2 }, "aa", "MAX_LENGTH_NARROWED"],
      [{ minItems: 2 }, { minItems: 1 }, [1], "MIN_ITEMS_NARROWED"],
      [{ maxProperties: 0 }, {}, { a: 1 }, "MAX_PROPERTIES_ADDED"],
      [{ minimum: 2 }, { minimum: 1 }, 1, "MINIMUM_NARROWED"],
      [{ maximum: -1 }, {}, 0, "MAXIMUM_ADDED"],
      [{ exclusiveMaximum: 1 }, { maximum: 1 }, 1, "EXCLUSIVE_MAXIMUM_ADDED"],
      [{ maximum: 1 }, { exclusiveMaximum: 2 }, 1.5, "MAXIMUM_ADDED"],
      [{ maximum: 1, exclusiveMaximum: 3 }, { maximum: 2 }, 2, "MAXIMUM_NARROWED"],
      [{ minimum: 0, exclusiveMinimum: 1 }, { minimum: 1 }, 1, "EXCLUSIVE_MINIMUM_ADDED"],
      [{ multipleOf: 0.3 }, { multipleOf: 0.1 }, 0.1, "MULTIPLE_OF_NARROWED"],
      [{ multipleOf: 2, minimum: 0 }, {}, -1, "MINIMUM_ADDED, MULTIPLE_OF_ADDED"],
      [{ pattern: "a" }, {}, "b", "PATTERN_ADDED"],
      [{ uniqueItems: true }, { uniqueItems: false }, [1, 1], "UNIQUE_ITEMS_NARROWED"],
    ]);
  });

  test("draft 4 makes a bound exclusive with a boolean", () => {
    assertReports([
      [{ minimum: 0, exclusiveMinimum: true }, { minimum: 0 }, "EXCLUSIVE_MINIMUM_ADDED"],
      [{ minimum: 0, exclusiveMinimum: true }, { exclusiveMinimum: 0 }, ""],
      [{ minimum: 0, exclusiveMinimum: false }, { minimum: 0 }, ""],
      [{ exclusiveMinimum: true }, {}, ""],
    ]);
  });

  test("a reader's keyword is checked only if the writer allows the type that the keyword constrains", () => {
    const keywords = {
      string: [{ minLength: 1 }, { pattern: "a" }],
      integer: [{ minimum: 1 }],
      array: [{ minItems: 1 }, { uniqueItems: true }, { items: false }, { contains: {} }],
      object: [{ minProperties: 1 }, { required: ["a"] }],
    };
    for (const [type, readers] of Object.entries(keywords))
      for (const reader of readers)
        for (const written of [...Object.keys(keywords), "null"])
          assert.equal(report(reader, { type: written }) !== "", written === type);
    assert.equal(report({ minimum: 1 }, number), "MINIMUM_ADDED");
  });
});

describe("objects", () => {
  const rest = (schema: unknown): object => ({ additionalProperties: schema });
  const pattern = (schema: unknown, text = "^a"): object => ({
    patternProperties: { [text]: schema },
  });

  test("a stricter property is rejected", () => {
    assertWidenings([
      [
        { properties: { a: integer } },
        { properties: { a: number } },
        { a: 0.5 },
        "TYPE_CHANGED /a",
      ],
      [withA, {}, { a: 1 }, "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL /a"],
      [withA, rest({}), { a: 1 }, "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL /a"],
      [
        { ...rest(number), properties: { a: integer } },
        rest(number),
        { a: 0.5 },
        "TYPE_CHANGED /a",
      ],
      [closed, { ...closed, ...withA }, { a: "" }, "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL /a"],
      [
        rest(integer),
        { ...rest(integer), properties: { a: number } },
        { a: 0.5 },
        "PROPERTY_REMOVED_FROM_PARTIALLY_OPEN_CONTENT_MODEL /a",
      ],
      [closed, {}, { a: 1 }, "ADDITIONAL_PROPERTIES_ADDED"],
      [{ unevaluatedProperties: false }, {}, { a: 1 }, "ADDITIONAL_PROPERTIES_ADDED"],
      [rest(integer), rest(number), { a: 0.5 }, "ADDITIONAL_PROPERTIES_NARROWED"],
      [{ required: ["a", "b"] }, { required: ["a"] }, { a: 1 }, "REQUIRED_ATTRIBUTE_ADDED /b"],
      [{ ...withA, required: ["a"] }, withA, {}, "REQUIRED_ATTRIBUTE_ADDED /a"],
      [{ propertyNames: { maxLength: 1 } }, {}, { aa: 1 }, "MAX_LENGTH_ADDED /propertyNames"],
    ]);
  });

  test("a property may become required if it has a default", () => {
    for (const value of [null, false, 0, ""])
      assert.equal(report({ properties: { a: { default: value } }, required: ["a"] }, {}), "");
  });

  test("a pattern constrains both declared and undeclared properties", () => {
    const declared = { ...closed, properties: { a: number } };
    const both = { ...closed, patternProperties: { "^a": number, a$: integer } };
    assertWidenings([
      [pattern(integer), pattern(number), { ab: 0.5 }, "TYPE_CHANGED /^a"],
      [pattern(integer), {}, { ab: 0.5 }, "TYPE_CHANGED /^a"],
      [closed, { ...closed, ...pattern(integer) }, { ab: 1 }, "SCHEMA_NARROWED /^a"],
    ]);
    assertReports([
      [{ ...declared, ...pattern(integer) }, declared, "TYPE_CHANGED /a"],
      [{ ...declared, ...pattern(integer, "^b") }, declared, ""],
      [{ ...declared, ...pattern(number) }, declared, ""],
      [{ ...declared, ...both }, { ...declared, ...both }, ""],
      [{ ...both, properties: { a: integer } }, both, ""],
      [{ ...closed, ...pattern(number) }, declared, ""],
      [{ ...closed, ...pattern(number, String.raw`^\p{Ll}`) }, declared, ""],
      [{ ...closed, ...pattern(number, String.raw`^a\_?`) }, declared, ""],
    ]);
  });

  test("a new dependency is rejected, whichever keyword states it", () => {
    const needsB = { dependentRequired: { a: ["b"] } };
    assertWidenings([
      [needsB, {}, { a: 1 }, "DEPENDENT_REQUIRED_ADDED"],
      [
        { dependentRequired: { a: ["b"], c: ["b"] } },
        needsB,
        { c: 1 },
        "DEPENDENT_REQUIRED_NARROWED",
      ],
      [{ dependencies: { a: ["b", "c"] } }, needsB, { a: 1, b: 1 }, "DEPENDENCIES_ADDED"],
      [
        { dependentSchemas: { a: { required: ["b", "c"] } } },
        needsB,
        { a: 1, b: 1 },
        "DEPENDENT_SCHEMAS_ADDED",
      ],
    ]);
  });

  test("the lenient policy allows adding and removing properties, but not changing them", () => {
    assertReports(
      [
        [withA, {}, ""],
        [closed, withA, ""],
        [{ properties: { a: integer } }, withA, "TYPE_CHANGED /a"],
        [withA, rest(integer), "TYPE_CHANGED /a"],
        [closed, rest(integer), "ADDITIONAL_PROPERTIES_NARROWED"],
      ],
      { isLenient: true },
    );
  });
});

describe("arrays", () => {
  test("a stricter item is rejected", () => {
    const tuple = { items: [string] };
    assertWidenings([
      [{ items: integer }, { items: number }, [0.5], "TYPE_CHANGED /items"],
      [{ unevaluatedItems: integer }, {}, [0.5], "TYPE_CHANGED /items"],
      [{ items: [string, integer] }, tuple, ["", ""], "TYPE_CHANGED /1"],
      [{ ...tuple, additionalItems: false }, tuple, ["", 1], "SCHEMA_NARROWED /items"],
      [{ items: integer }, { items: [number], additionalItems: integer }, [0.5], "TYPE_CHANGED /0"],
      [{ contains: integer }, { contains: number }, [0.5], "TYPE_CHANGED /contains"],
      [{ contains: {} }, {}, [], "MIN_CONTAINS_ADDED"],
    ]);
  });

  test("prefixItems in draft 2020-12 is equivalent to an items array in earlier drafts", () => {
    const earlier = { items: [string], additionalItems: integer };
    assertReports([
      [{ prefixItems: [string], items: integer }, earlier, ""],
      [earlier, { prefixItems: [string], items: number }, "TYPE_CHANGED /items"],
    ]);
  });

  test("with maxContains, a wider contains is rejected, because it counts more items", () => {
    const atMostOne = (contains: object): object => ({ contains, maxContains: 1 });
    assertReports([
      [atMostOne(number), atMostOne(integer), "CONTAINS_NARROWED"],
      [atMostOne(integer), atMostOne(number), "CONTAINS_NARROWED"],
      [atMostOne(integer), atMostOne(integer), ""],
    ]);
  });
});

describe("combinators", () => {
  const short = { type: "string", maxLength: 1 };
  const when = (condition: object, then: object, otherwise = {}) => ({
    if: condition,
    // oxlint-disable-next-line unicorn/no-thenable -- `then` is a JSON Schema keyword.
    then,
    else: otherwise,
  });

  test("a stricter combination is rejected", () => {
    assertWidenings([
      [string, { oneOf: [integer, string] }, 1, "TYPE_CHANGED"],
      [{ anyOf: [string] }, { anyOf: [integer, string] }, 1, "TYPE_CHANGED"],
      [{ allOf: [string, { pattern: "a" }] }, { allOf: [string] }, "", "PATTERN_ADDED"],
      [{ oneOf: [number, integer] }, { anyOf: [integer, number] }, 1, "COMBINED_TYPE_CHANGED"],
      [{ anyOf: [integer, string] }, { type: ["string", "number"] }, 0.5, "TYPE_CHANGED"],
      [{ not: number }, { not: integer }, 0.5, "NOT_NARROWED"],
      [{ not: number }, {}, 1, "NOT_ADDED"],
      [when(string, short), {}, "aa", "IF_ADDED"],
      [when(string, short), when(string, string), "aa", "MAX_LENGTH_ADDED /then"],
      [when(string, {}, integer), when(string, {}, number), 0.5, "TYPE_CHANGED /else"],
    ]);
  });

  test("a rewrite that accepts the same documents or more is compatible", () => {
    const either = { anyOf: [integer, string] };
    assertReports([
      [either, { type: ["string", "integer"] }, ""],
      [{ oneOf: [string] }, { anyOf: [short, string] }, ""],
      [{ oneOf: [integer, string] }, { anyOf: [string] }, ""],
      [{ oneOf: [integer, string] }, { oneOf: [string, integer] }, ""],
      [{ oneOf: [array, either] }, either, ""],
      [{ anyOf: [array, { minLength: 0, ...either }] }, { minLength: 1, ...either }, ""],
      [
        { anyOf: [array, { allOf: [string, { minLength: 1 }] }] },
        { allOf: [string, { minLength: 1 }] },
        "",
      ],
      [string, { allOf: [{ minLength: 1 }, string] }, ""],
      [{ title: "Annotations constrain nothing" }, true, ""],
      [string, false, ""],
    ]);
  });

  test("a changed condition is rejected in both directions", () => {
    assertReports([
      [when(integer, { minimum: 1 }), when(number, { minimum: 1 }), "IF_NARROWED"],
      [when(number, { minimum: 1 }), when(integer, { minimum: 1 }), "IF_NARROWED"],
      [when({}, {}), {}, "IF_ADDED"],
    ]);
  });

  test("if no anyOf branch matches, the report uses the first branch with the fewest problems", () => {
    const [oneProblem, twoProblems] = [short, { ...short, minLength: 1 }];
    const changedA = { ...object, properties: { a: integer } };
    assertReports([
      [{ anyOf: [integer, twoProblems] }, string, "MIN_LENGTH_ADDED, MAX_LENGTH_ADDED"],
      [{ anyOf: [twoProblems, oneProblem, integer] }, string, "MAX_LENGTH_ADDED"],
      [{ anyOf: [oneProblem, { pattern: "a" }] }, string, "MAX_LENGTH_ADDED"],
      [{ anyOf: [integer, changedA] }, { ...object, ...withA }, "TYPE_CHANGED /a"],
    ]);
  });

  test("an anyOf branch is rejected if it depends on a recursive comparison that later fails", () => {
    const node = (type: object): object => ({
      properties: { child: { $ref: "#/$defs/child" }, id: type },
    });
    const child = { properties: { node: { $ref: "#/$defs/node" } } };
    const writer = { $defs: { child, node: node(integer) }, $ref: "#/$defs/node" };
    const reader = {
      $defs: { child, node: node(string) },
      anyOf: [{ $ref: "#/$defs/node" }, { properties: { child: { $ref: "#/$defs/child" } } }],
    };
    const witness = { child: { node: { id: 1 } } };
    assert.deepEqual([ajv.validate(writer, witness), ajv.validate(reader, witness)], [true, false]);
    assert.notEqual(report(reader, writer), "");
  });
});

describe("unevaluated members", () => {
  const ways: Record<string, (schema: object) => object> = {
    allOf: (schema) => ({ allOf: [schema] }),
    $ref: (schema) => ({ $defs: { base: { allOf: [schema] } }, $ref: "#/$defs/base" }),
    oneOf: (schema) => ({ oneOf: [schema] }),
  };
  for (const [name, via] of Object.entries(ways)) {
    test(`a property or item that is declared through ${name} is compared as if it were declared directly`, () => {
      const record = (properties: object) => ({
        ...via({ properties }),
        unevaluatedProperties: false,
      });
      const tuple = (...items: object[]) => ({ ...via({ items }), unevaluatedItems: false });
      for (const [narrow, wide, witness] of [
        [record({ a: integer }), record({ a: number }), { a: 0.5 }],
        [record({ a: string }), record({ a: string, b: string }), { b: "" }],
        [closed, record({ a: string }), { a: "" }],
        [
          closed,
          { ...via({ patternProperties: { a: {} } }), unevaluatedProperties: false },
          { a: 1 },
        ],
        [
          closed,
          { ...via({ additionalProperties: string }), unevaluatedProperties: false },
          { a: "" },
        ],
        [tuple(integer), tuple(number), [0.5]],
        [tuple(string), tuple(string, string), ["", ""]],
        [{ items: false }, { ...via({ items: string }), unevaluatedItems: false }, [""]],
      ] as const) {
        const row = JSON.stringify({ narrow, wide });
        assert.deepEqual(
          [ajv.validate(narrow, witness), ajv.validate(wide, witness)],
          [false, true],
          row,
        );
        assert.notEqual(report(narrow, wide), "", row);
        assert.equal(report(wide, narrow), "", row);
        assert.equal(report(wide, wide), "", row);
      }
    });
  }
});
