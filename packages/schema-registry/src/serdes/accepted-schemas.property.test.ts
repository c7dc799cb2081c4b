// Every Avro schema and JSON Schema that the registry's parsers accept is usable by its serde.
import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import * as fc from "fast-check";
import { keywords } from "../formats/json-schema/keywords.ts";
import { parseJson } from "../formats/exact-json.ts";
import { InvalidSchemaError } from "../formats/invalid-schema-error.ts";
import { loadFormat, type SchemaType } from "../formats/parse-schema.ts";
import { avroFormat } from "./avro/avro-codec.ts";
import { codecRig } from "./codec.fixture.ts";
import { jsonFormat } from "./json/json-codec.ts";

const RUNS = { numRuns: bySize({ small: 30, medium: 300 }) };

async function acceptance(type: SchemaType): Promise<(schema: unknown) => boolean> {
  const format = await loadFormat(type);
  return (schema) => {
    try {
      format.parse({ text: JSON.stringify(schema) });
      return true;
    } catch (error) {
      if (error instanceof InvalidSchemaError) return false;
      throw error;
    }
  };
}

/** An Avro type, and a value of it. */
type Sample = readonly [type: unknown, value: unknown];

test("the serde can write and read a value with any Avro schema that the registry accepts", async () => {
  const isAccepted = await acceptance("AVRO");
  const name = fc.constantFrom("a", "b", "größe", "이름", "constructor", "__proto__", "record");
  const fallback = fc.option(fc.constantFrom<unknown>(null, 1, "NaN", "0.00", "", {}, []), {
    nil: undefined,
    freq: 2,
  });
  const leaf = fc.constantFrom<Sample>(
    ["double", 0.5],
    [{ type: "long", logicalType: 5 }, 1n],
    [{ type: "bytes", logicalType: "decimal", precision: 2, scale: 1 }, "1.5"],
    [{ type: "bytes", logicalType: "decimal", precision: 0 }, "1"],
    [{ type: "fixed", name: "F", size: 1 }, Buffer.of(1)],
    [{ type: "enum", name: "E", symbols: ["é"], aliases: ["not-a-name"] }, "é"],
    [["null", "a", { type: "enum", name: "Empty", symbols: [] }], null],
    [{ type: "array", items: [] }, []],
  );
  const { record } = fc.letrec<{ any: Sample; record: Sample }>((tie) => ({
    any: fc.oneof(
      { maxDepth: 3 },
      leaf,
      tie("record"),
      tie("any").map(([type, value]): Sample => [[type, "null"], value]),
      tie("any").map(([values, key]): Sample => [{ type: "map", values }, { key }]),
    ),
    record: fc
      .tuple(
        name,
        fc.array(fc.tuple(name, tie("any"), fallback, fc.array(name, { maxLength: 1 })), {
          minLength: 1,
          maxLength: 3,
        }),
      )
      .map(([name, members]): Sample => {
        const fields = members.map(([name, [type], defaultValue, aliases]) => ({
          name,
          type,
          aliases,
          default: defaultValue,
        }));
        return [
          { type: "record", name, fields },
          Object.fromEntries(members.map(([name, [, value]]) => [name, value])),
        ];
      }),
  }));
  await fc.assert(
    fc.property(
      record.filter(([type]) => isAccepted(type)),
      ([type, value]) => {
        const text = `/* comment */ ${JSON.stringify(type)}`;
        const { write, writeFrom, read } = codecRig(avroFormat, text);
        assert.deepEqual(read(write(value)), value);
        assert.deepEqual(read(writeFrom(text, value), text), value);
      },
    ),
    RUNS,
  );
});

test("with any JSON Schema that the registry accepts, the serde writes a value or names the violated constraint", async () => {
  const isAccepted = await acceptance("JSON");
  const drafts = ["draft-04", "draft-07", "2019-09", "2020-12"];
  const constants = [
    true,
    false,
    0,
    2,
    0.5,
    "string",
    "a",
    "#/$defs/a",
    [],
    ["a", "a"],
    ["null", "null"],
    { a: ["b"] },
  ];
  const names = [
    ...keywords.keys(),
    "id",
    "nullable",
    "$async",
    "format",
    "discriminator",
    "$dynamicAnchor",
  ];
  const { schema } = fc.letrec<{ schema: object; value: unknown }>((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      { arbitrary: fc.constantFrom<unknown>(...constants), weight: 4 },
      tie("schema"),
      fc.tuple(tie("schema")),
      fc.record({ a: tie("schema") }),
    ),
    schema: fc
      .array(fc.tuple(fc.constantFrom(...names), tie("value")), { maxLength: 7 })
      .map((entries) =>
        Object.fromEntries(
          entries.filter(
            ([name, value]) =>
              keywords.get(name)?.accepts(parseJson(JSON.stringify(value))) ?? true,
          ),
        ),
      ),
  }));
  const document = fc
    .tuple(schema, fc.constantFrom(...drafts))
    .map(([body, $schema]) => ({ ...body, $schema, $defs: { a: {} } }));
  await fc.assert(
    fc.property(
      document.filter(isAccepted),
      fc.constantFrom<unknown>(...constants),
      (accepted, value) => {
        const { write, read } = codecRig(jsonFormat, `/* comment */ ${JSON.stringify(accepted)}`);
        try {
          assert.deepEqual(read(write(value)), value);
        } catch (error) {
          assert.match(String(error), /^TypeError: .*, but /);
        }
      },
    ),
    RUNS,
  );
});
