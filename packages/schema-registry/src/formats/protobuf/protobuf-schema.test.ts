import assert from "node:assert/strict";
import { test } from "node:test";
import { toBinary } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";
import { parseProto } from "./parse-proto.ts";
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

test("text and its descriptor have the same canonical form", () => {
  const schema = parse(proto3("package p; // c\r\nmessage M{.p.M b=2;map<string,M>a=1;}"));
  const expected =
    'syntax = "proto3";\npackage p;\n\nmessage M {\n  M b = 2;\n  map<string, M> a = 1;\n}\n';
  assert.equal(schema.canonical(), expected);
  assert.equal(parse(schema.formatted("serialized")!).canonical(), expected);
  assert.match(schema.normalized(), /map<string, .p.M> a = 1;\n {2}.p.M b = 2;/);
});

test("message indexes count a map entry only if the registered schema lists it", () => {
  const namesIn = (text: string): string =>
    parseProto(text)
      .messageType[0]!.nestedType.map(({ name }) => name)
      .join();
  const text = message("map<int32, A> m = 1; message A {}").canonical();
  assert.equal(namesIn(text), "A,MEntry");
  const file = parseProto(text);
  file.messageType[0]!.nestedType.reverse();
  const descriptor = parse(
    Buffer.from(toBinary(FileDescriptorProtoSchema, file)).toString("base64"),
  );
  assert.equal(namesIn(descriptor.canonical()), "MEntry,A");
  assert.equal(descriptor.normalized(), parse(text).normalized());
});

test("Confluent's options and Google's common types need no reference", () => {
  const schema = parse(
    proto3(`import "google/type/date.proto";
    message M { google.type.Date d = 1 [(confluent.field_meta).tags = "PII"]; }`),
  );
  assert.match(
    parse(schema.formatted("serialized")!).canonical(),
    /field_meta\) = \{\s+tags: "PII"/,
  );
  assert.doesNotMatch(schema.formatted("ignore_extensions")!, /PII/);
});

test("a file that a Protobuf runtime cannot load is rejected", () => {
  for (const [body, error] of [
    ["int32 a = 1 }", /Line 1, column 44: expected ';'/],
    ["X a = 1;", /'M.a' uses the unknown type 'X'/],
    ["int32 a = 1; int32 b = 1;", /field number '1' twice/],
    ["reserved 1 to 3; int32 a = 3;", /reserved/],
    ["required int32 a = 1;", /not allowed in proto3/],
    ["map<double, N> a = 1;", /integer, bool or string key/],
    ["enum F { A = 1; }", /number 0/],
    ["int32 a = 1 [(x) = 1];", /Option '\(x\)' is invalid/],
  ] as const)
    assert.throws(() => message(body), error);
  assert.throws(
    () => parse("enum E { A = 0; } message M { optional E e = 1 [default = B]; }"),
    /not a value of its enum/,
  );
  assert.throws(() => parse('import "a.proto";'), /add a reference/);
});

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
    ["", "oneof o { N a = 1; N b = 2; }", ""],
  ] as const)
    assert.equal(kinds(message(reader), message(writer)), expected, reader);
  assert.equal(kinds(parse("package a;"), parse("package b;")), "PACKAGE_CHANGED");
  assert.equal(
    kinds(parse("message M { required M a = 1; }"), parse("message M {}")),
    "REQUIRED_FIELD_ADDED",
  );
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
