import assert from "node:assert/strict";
import { test } from "node:test";
import { ProtobufSchema } from "./protobuf-schema.ts";

const proto3 = (text: string): string => `syntax = "proto3"; ${text}`;
const parse = (text: string): ProtobufSchema => new ProtobufSchema({ text });
const message = (body: string): ProtobufSchema =>
  parse(proto3(`message M { ${body} } message N {} enum E { Z = 0; }`));
const kinds = (reader: ProtobufSchema, writer: ProtobufSchema): string =>
  reader
    .problemsReading(writer)
    .map(({ kind }) => kind)
    .join();

test("fields are compared by number and wire encoding", () => {
  for (const [reader, writer, expected] of [
    ["E renamed = 1; bytes b = 2;", "int64 a = 1; repeated string b = 2; N c = 3;", ""],
    ["sint32 a = 1;", "int32 a = 1;", "FIELD_SCALAR_KIND_CHANGED"],
    ["map<string, float> a = 1;", "map<string, double> b = 1;", "FIELD_SCALAR_KIND_CHANGED"],
    ["N a = 1;", "bytes a = 1;", "FIELD_KIND_CHANGED"],
    ["N a = 1;", "M a = 1;", "FIELD_NAMED_TYPE_CHANGED"],
    ["optional int32 a = 1;", "repeated int32 a = 1;", "FIELD_NUMERIC_LABEL_CHANGED"],
    ["", "message Inner {}", "MESSAGE_REMOVED"],
    ["oneof o { N a = 1; N b = 2; }", "optional N a = 1;", ""],
    ["oneof o { N a = 1; N b = 2; }", "N a = 1; N b = 2;", "MULTIPLE_FIELDS_MOVED_TO_ONEOF"],
    [
      "oneof o { N a = 1; N b = 2; }",
      "oneof o { N a = 1; } N b = 2;",
      "FIELD_MOVED_TO_EXISTING_ONEOF",
    ],
    ["oneof o { N a = 1; }", "oneof o { N a = 1; N b = 2; }", "ONEOF_FIELD_REMOVED"],
    ["oneof renamed { N a = 1; }", "oneof o { N a = 1; N b = 2; }", "ONEOF_FIELD_REMOVED"],
    ["N a = 1;", "oneof o { N a = 1; N b = 2; }", "ONEOF_FIELD_REMOVED"],
    ["oneof o { N b = 2; }", "oneof o { N a = 1; }", "ONEOF_FIELD_REMOVED"],
    ["oneof o { N a = 1; } N b = 2;", "oneof o { N a = 1; N b = 2; }", ""],
    ["oneof o { N a = 1; } oneof p { N b = 2; }", "oneof o { N a = 1; N b = 2; }", ""],
    ["oneof o { N a = 1; N b = 2; }", "oneof o { N a = 1; }", ""],
    ["", "oneof o { N a = 1; N b = 2; }", ""],
  ] as const)
    assert.equal(kinds(message(reader), message(writer)), expected, reader);
  assert.equal(kinds(parse("package a;"), parse("package b;")), "PACKAGE_CHANGED");
});

test("a change in an imported message is detected", () => {
  const using = (type: string): ProtobufSchema =>
    new ProtobufSchema({
      text: proto3('import "n.proto"; message M { N n = 1; }'),
      references: [{ name: "n.proto", text: proto3(`message N { ${type} a = 1; N next = 2; }`) }],
    });
  assert.deepEqual(
    using("string")
      .problemsReading(using("int32"))
      .map(({ path }) => path),
    ["/M/n/a"],
  );
});

test("scalar types are compatible exactly if the Protobuf language guide says so", () => {
  const groups = [
    ["int32", "uint32", "int64", "uint64", "bool", "E"],
    ["sint32", "sint64"],
    ["string", "bytes"],
    ["fixed32", "sfixed32"],
    ["fixed64", "sfixed64"],
    ["float"],
    ["double"],
  ];
  const schemas = groups.flatMap((types, group) =>
    types.map((type) => ({ group, schema: message(`${type} a = 1;`) })),
  );
  for (const reader of schemas)
    for (const writer of schemas)
      assert.equal(kinds(reader.schema, writer.schema) === "", reader.group === writer.group);
});

test("a numeric field may change to or from repeated only if it is not labelled optional or required", () => {
  const proto2 = (body: string): ProtobufSchema => parse(`message M { ${body} }`);
  const changed = "FIELD_NUMERIC_LABEL_CHANGED";
  for (const [schemaOf, single, expected] of [
    [message, "int32 a = 1;", ""],
    [message, "optional int32 a = 1;", changed],
    [proto2, "optional int32 a = 1;", changed],
    [proto2, "required int32 a = 1;", changed],
    [proto2, "oneof o { int32 a = 1; }", ""],
  ] as const) {
    const repeated = schemaOf("repeated int32 a = 1;");
    assert.equal(kinds(schemaOf(single), repeated), expected, single);
    assert.equal(kinds(repeated, schemaOf(single)), expected, single);
    assert.equal(kinds(schemaOf(single), schemaOf(single)), "");
  }
  assert.equal(kinds(proto2("optional bytes a = 1;"), proto2("repeated string a = 1;")), "");
});

test("a required field may be neither added nor removed", () => {
  const [required, optional, empty] = ["required M a = 1;", "optional M a = 1;", ""].map((body) =>
    parse(`message M { ${body} }`),
  );
  assert.equal(kinds(empty!, required!), "REQUIRED_FIELD_REMOVED");
  assert.equal(kinds(required!, empty!), "REQUIRED_FIELD_ADDED");
  assert.equal(kinds(required!, required!), "");
  assert.equal(kinds(optional!, empty!) + kinds(empty!, optional!), "");
});

test("a message counts as removed if it became an enum or moved to an imported file", () => {
  const moved = new ProtobufSchema({
    text: proto3('import "n.proto";'),
    references: [{ name: "n.proto", text: proto3("message N {}") }],
  });
  const writer = parse(proto3("message N {}"));
  assert.equal(kinds(moved, writer), "MESSAGE_REMOVED");
  assert.equal(kinds(parse(proto3("enum N { Z = 0; }")), writer), "MESSAGE_REMOVED");
  assert.equal(kinds(writer, parse(proto3("message N {} enum E { Z = 0; }"))), "");
});

test("a change is reported once, with its path and both types", () => {
  const report = (reader: string, writer: string): string[] =>
    message(reader)
      .problemsReading(message(writer))
      .map(({ path, description }) => `${path}: ${description.split(". ")[0]}`);
  assert.deepEqual(report("repeated N a = 1;", "string a = 1;"), [
    "/M/a: Field 1 is repeated N in the reader and string in the writer",
  ]);
  assert.deepEqual(report("M m = 1; float a = 2;", "M m = 1; double a = 2;"), [
    "/M/a: Field 2 is float in the reader and double in the writer",
  ]);
  assert.deepEqual(
    report("I i = 1; message I { float a = 1; }", "I i = 1; message I { double a = 1; }"),
    ["/M.I/a: Field 1 is float in the reader and double in the writer"],
  );
  assert.equal(
    kinds(message("map<int32, N> a = 1;"), message("repeated N a = 1;")),
    "FIELD_KIND_CHANGED",
  );
});
