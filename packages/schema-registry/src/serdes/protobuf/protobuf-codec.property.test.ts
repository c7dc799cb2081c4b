import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { toError } from "@naru/runtime";
import * as fc from "fast-check";
import { InvalidSchemaError } from "../../formats/invalid-schema-error.ts";
import { ProtobufSchema } from "../../formats/protobuf/protobuf-schema.ts";
import { codecRig } from "../codec.fixture.ts";
import { protobufFormat } from "./protobuf-codec.ts";

/** The parser names the root file `default`. */
const paths = ["a.proto", "x/b.proto", "default", "d.proto", "root.proto"];
const builtIns = [
  { path: "google/protobuf/timestamp.proto", type: "google.protobuf.Timestamp" },
  { path: "google/protobuf/api.proto", type: "google.protobuf.Api" },
  { path: "google/type/interval.proto", type: "google.type.Interval" },
];
/** Unusual declarations, some of them invalid. `?` stands for the label of a singular field. */
const declarations = [
  "?int32 user_id = 20; ?string userId = 21;",
  "oneof the_id { int32 x = 22; } repeated bool theId = 23;",
  "?int32 __proto__ = 24; ?M constructor = 25; ?M hasOwnProperty = 26;",
  "enum E { A = 0; } ?E e = 27 [default = A];",
  "enum F { B = 0; } ?F f = 28 [default = NONE];",
  '?bytes raw = 29 [default = "\\377"]; ?float real = 30 [default = -inf];',
  "?int64 text = 31 [jstype = JS_STRING]; repeated string names = 32 [packed = true];",
  "map<bool, M> flags = 33; message Nested { ?Nested next = 1; }",
  "?group Part = 34 { ?M m = 1; }",
  '?string tagged = 35 [(confluent.field_meta).tags = "PII"];',
  "extensions 100 to max; extend M { ?int32 extra = 100; }",
];

/** A file may import any earlier files, in any order, and has a field for each import. */
const files = paths.map((name, index) =>
  fc
    .record({
      header: fc.constantFrom("", "", 'syntax = "proto3";', 'edition = "2023";'),
      modifier: fc.constantFrom("", "public"),
      imports: fc.shuffledSubarray([
        ...builtIns,
        ...paths.slice(0, index).map((path, at) => ({ path, type: `p${at}.M` })),
      ]),
      extras: fc.subarray(declarations, { maxLength: index < 3 ? 0 : 3 }),
    })
    .map(({ header, modifier, imports, extras }) => ({
      name,
      text: `${header} package p${index};
        ${imports.map(({ path }) => `import ${modifier} "${path}";`).join(" ")}
        message M {
          ?int32 id = 1; ${extras.join(" ")}
          ${imports.map(({ type }, at) => `?${type} f${at} = ${at + 2};`).join(" ")}
        }`.replaceAll("?", header === "" ? "optional " : ""),
      value: {
        id: 7,
        ...Object.fromEntries(imports.map(({ type }, at) => [`f${at}`, { $typeName: type }])),
      },
    })),
);

function registered(all: readonly { name: string; text: string }[]): ProtobufSchema[] {
  try {
    return all.map(
      ({ text }, index) => new ProtobufSchema({ text, references: all.slice(0, index) }),
    );
  } catch (error) {
    fc.pre(!(error instanceof InvalidSchemaError));
    throw error;
  }
}

test("the serde can use every schema that the registry accepts, with references in any order", async () => {
  await fc.assert(
    fc.property(
      fc.tuple(...files),
      fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 }),
      (all, order) => {
        const schemas = registered(all);
        const rigs = [
          all.map(({ text }) => text),
          schemas.map((schema) => schema.canonical()),
          schemas.map((schema) => schema.normalized()),
          schemas.map((schema) => schema.formatted("serialized")!),
        ].map((texts) =>
          codecRig(protobufFormat(undefined), texts.at(-1)!, {
            references: order.map((index) => ({ name: paths[index]!, schema: texts[index]! })),
          }),
        );
        const { value } = all.at(-1)!;
        const hex = rigs[0]!.write(value);
        for (const { read, write, readJson } of rigs) {
          assert.partialDeepStrictEqual(read(hex), value);
          assert.equal(write(read(hex)), hex);
          assert.match(readJson(hex), /"id":7/);
        }
      },
    ),
    { numRuns: bySize({ small: 10, medium: 100 }) },
  );
});

test("random Protobuf data is rejected or round-trips", async () => {
  const { read, write } = codecRig(
    protobufFormat(undefined),
    `message M { repeated sint64 a = 1; map<string, M> b = 2;
      oneof o { M c = 3; group D = 4 { optional E e = 1; } } } enum E { A = 0; }`,
  );
  // Mostly short lengths and the tags of the fields.
  const likely = fc.constantFrom(0, 0, 2, 2, 4, 8, 8, 10, 16, 18, 26, 35, 36);
  const byte = fc.oneof({ arbitrary: likely, weight: 12 }, fc.nat(255));
  let readCount = 0;
  await fc.assert(
    fc.property(fc.array(byte, { minLength: 2, maxLength: 10 }), (bytes) => {
      let value: unknown;
      try {
        value = read(`00${Buffer.from(bytes).toString("hex")}`);
      } catch (error) {
        return assert.notEqual(toError(error).name, "TypeError");
      }
      readCount += 1;
      assert.deepEqual(read(write(value)), value);
    }),
    { numRuns: 5_000 },
  );
  assert.ok(readCount > 100);
});
