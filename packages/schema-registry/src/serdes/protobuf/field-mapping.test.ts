import assert from "node:assert/strict";
import { test } from "node:test";
import { registrySettings } from "../../client/registry-options.ts";
import type { SchemaSource } from "../../client/schema-source.ts";
import { serdeSettings } from "../serde-options.ts";
import { protobufFormat } from "./protobuf-codec.ts";

const settings = serdeSettings(registrySettings({ url: "http://localhost" }), {});
const source = (body: string): SchemaSource => ({
  type: "PROTOBUF",
  text: `syntax = "proto3"; message M { ${body} }`,
  references: [],
});

/** Writes a value of a serde's own schema with the selected schema. */
function write(own: string, selected: string, value: object): string {
  const { encode } = protobufFormat(undefined)
    .codec(source(own), settings)
    .encoder(source(selected));
  return encode(value, Buffer.alloc(0)).toString("hex");
}

const [a, ab] = ["int32 a = 1;", "int32 a = 1; int32 b = 2;"];
const caseA = { o: { case: "a", value: 5 } };

test("a field is matched by number, even if its name or oneof has changed", () => {
  assert.equal(write(a, "int32 x = 1;", { a: 5 }), "0805");
  assert.equal(write(ab, "int32 b = 1; int32 a = 2;", { a: 5, b: 6 }), "08051006");
  assert.equal(write(a, "int32 old = 1; int32 a = 2;", { a: 5 }), "0805");
  assert.equal(write(`${a} M m = 2;`, "int32 x = 1; M n = 2;", { m: { a: 5 } }), "12020805");
  assert.equal(write(`oneof o { ${a} }`, "oneof p { int32 x = 1; }", caseA), "0805");
  assert.equal(write(`oneof o { ${a} }`, a, caseA), "0805");
  assert.equal(write(ab, `oneof o { ${ab} }`, { a: 5, b: 0 }), "0805");
});

test("fields that only one of the schemas declares are written", () => {
  assert.equal(write(a, ab, { a: 5, b: 6 }), "08051006");
  assert.equal(write(ab, a, { a: 5, b: 6 }), "08051006");
  assert.equal(
    write(`M m = 2; ${a}`, "N m = 2; message N { int32 b = 1; int32 a = 2; }", { m: { a: 5 } }),
    "12021005",
  );
  assert.equal(write(a, "int32 a = 2;", { a: 5 }), "1005");
  assert.equal(write(a, "int32 old = 1; int32 a = 2;", { old: 5, a: 6 }), "08051006");
});

test("a value is converted to the selected type if nothing is lost", () => {
  const withEnum = (name: string): string => `E a = 1; enum E { Z = 0; ${name} = 1; }`;
  assert.equal(write(withEnum("OLD"), withEnum("NEW"), { a: "OLD" }), "0801");
  assert.equal(write("int64 a = 1;", a, { a: 5n }), "0805");
  assert.equal(write("bool a = 1;", a, { a: true }), "0801");
  assert.equal(write("string a = 1;", "repeated bytes a = 1;", { a: "a" }), "0a0161");
  assert.equal(write("repeated bytes a = 1;", "string a = 1;", { a: [Buffer.of(97)] }), "0a0161");
});

test("a value that cannot be mapped to the selected schema is rejected", () => {
  const cases: [string, string, object, RegExp][] = [
    ["int64 a = 1;", a, { a: 2n ** 40n }, /a is a bigint, expected int32/],
    [a, "bool a = 1;", { a: 2 }, /a is a number, expected bool/],
    ["bytes a = 1;", "string a = 1;", { a: Buffer.of(255) }, /expected string/],
    [`repeated ${a}`, a, { a: [1, 2] }, /expected at most one item/],
    [ab, `oneof o { ${ab} }`, { a: 5, b: 6 }, /b is a number, .* a sets the same field or oneof/],
    [a, "int32 x = 1;", { a: 5, x: 6 }, /sets the same field/],
    [a, "double x = 1;", { a: 5 }, /a is a number, expected only the fields x/],
  ];
  for (const [own, selected, value, error] of cases)
    assert.throws(() => write(own, selected, value), error);
});
