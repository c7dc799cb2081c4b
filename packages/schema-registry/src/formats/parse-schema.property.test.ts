// Goal: a parser either rejects its input with an InvalidSchemaError, or returns a schema whose
// printed forms round-trip. Method: mutate valid schemas by token and by byte.
import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import * as fc from "fast-check";
import { parseJson, printJson } from "./exact-json.ts";
import { InvalidSchemaError } from "./invalid-schema-error.ts";
import { loadFormat, type SchemaType } from "./parse-schema.ts";
import type { ParsedSchema, SchemaFormat } from "./schema-format.ts";

const RUNS = { numRuns: bySize({ small: 50, medium: 500 }) };
const samples: readonly (readonly [SchemaType, string])[] = [
  [
    "AVRO",
    `{"type":"record","name":"R","namespace":"a","aliases":["b.Q",".P"],"fields":[
    {"name":"u","type":["null","R",{"type":"map","values":"long"}],"default":null,"order":"ignore"},
    {"name":"e","type":{"type":"enum","name":"E","namespace":"","symbols":["A"],"default":"A"}},
    {"name":"d","type":"double","default":"1e3","doc":"E","__proto__":-0.0},
    {"name":"f","type":{"type":"array","items":{"type":"fixed","name":"F","size":2}}}]}`,
  ],
  [
    "JSON",
    `{"$id":"urn:a","type":["object","null"],"required":["a"],"additionalProperties":false,
    "properties":{"a":{"$ref":"#/$defs/b"},"__proto__":{"oneOf":[{"$ref":"#"},{"enum":[1e9]}]}},
    "$defs":{"b":{"items":[true],"multipleOf":0.5,"not":{"const":"a"}}},"dependencies":{"a":["b"]},
    "if":{"minimum":1},"then":{"anyOf":[{"allOf":[{"maxLength":2}]}]}}`,
  ],
  [
    "PROTOBUF",
    `syntax = "proto3"; package a.b; import "google/protobuf/any.proto";
    option java_package = "x\\n"; message M { map<string, N> m = 1; message N {} reserved 7 to 9;
    optional E e = 2 [json_name = "x", (confluent.field_meta) = { tags: ["t"] }];
    oneof o { google.protobuf.Any a = 3; .a.b.M b = 4; } } enum E { Z = 0; Y = -1; }
    service S { rpc R (stream M) returns (M.N); }`,
  ],
  [
    "PROTOBUF",
    `message M { required bytes b = 1 [default = "\\xff"]; extensions 10 to max;
    repeated group G = 2 { optional double d = 1 [default = -1e3]; } reserved "r";
    optional E e = 3 [default = A]; enum E { A = 1; } } extend M { optional sint64 x = 0x10; }`,
  ],
];
const index = fc.noBias(fc.nat());
const edits = fc.array(fc.tuple(index, index, fc.constantFrom(1, 1, 1, 0, 2, 4)), {
  minLength: 1,
  maxLength: 2,
});

function checkParser(format: SchemaFormat, text: string, original: ParsedSchema): void {
  let schema: ParsedSchema;
  try {
    // The registry prints a leniently parsed schema before it validates the schema.
    const lenient = format.parse({ text, isStored: true });
    lenient.canonical();
    lenient.problemsReading(original, {});
    original.problemsReading(lenient, {});
    schema = format.parse({ text });
  } catch (error) {
    if (error instanceof InvalidSchemaError) return;
    throw error;
  }
  for (const form of ["canonical", "normalized"] as const) {
    const reparsed = format.parse({ text: schema[form]() });
    assert.equal(reparsed[form](), schema[form]());
    assert.deepEqual(reparsed.problemsReading(schema, {}), []);
  }
}

for (const [number, [type, text]] of samples.entries()) {
  test(`mutated ${type} text is rejected or round-trips (sample ${number})`, async () => {
    const format = await loadFormat(type);
    const original = format.parse({ text });
    const tokens = text.match(/"[^"]*"|-?\d[\w.]*|\w+|\S/g)!;
    await fc.assert(
      fc.property(
        edits.map((changes) => {
          const mutated = [...tokens];
          for (const [at, from, count] of changes)
            mutated.splice(at % tokens.length, count, tokens[from % tokens.length]!);
          return mutated.join(" ");
        }),
        (mutated) => checkParser(format, mutated, original),
      ),
      RUNS,
    );
  });

  test(`mutated ${type} bytes are rejected or round-trip (sample ${number})`, async () => {
    const format = await loadFormat(type);
    const original = format.parse({ text });
    const descriptor = original.formatted("serialized");
    await fc.assert(
      fc.property(
        fc.tuple(edits, fc.boolean()).map(([changes, isBinary]) => {
          const encoding = isBinary && descriptor ? "base64" : "utf8";
          const bytes = Buffer.from(encoding === "base64" ? descriptor! : text, encoding);
          for (const [at, value] of changes) bytes[at % bytes.length] = value;
          return bytes.toString(encoding);
        }),
        (mutated) => checkParser(format, mutated, original),
      ),
      RUNS,
    );
  });
}

test("JSON survives parsing and printing", async () => {
  await fc.assert(
    fc.property(fc.json({ stringUnit: "binary" }), (text) => printJson(parseJson(text)) === text),
    RUNS,
  );
});

test("a deeply nested schema is rejected with an error that states the depth limit", async () => {
  for (const [type, start, level] of [
    ["AVRO", "", "["],
    ["JSON", "", '{"not":'],
    ["PROTOBUF", "", "message M {"],
    ["PROTOBUF", "option a = ", "{"],
  ] as const) {
    const format = await loadFormat(type);
    assert.throws(() => format.parse({ text: start + level.repeat(50_000) }), /\d+ levels/);
  }
});
