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

test("text and its descriptor have the same canonical form", () => {
  const schema = parse(proto3("package p; // c\r\nmessage M{.p.M b=2;map<string,M>a=1;}"));
  const expected =
    'syntax = "proto3";\npackage p;\n\nmessage M {\n  M b = 2;\n  map<string, M> a = 1;\n}\n';
  assert.equal(schema.canonical(), expected);
  assert.equal(parse(schema.formatted("serialized")!).canonical(), expected);
  assert.match(schema.normalized(), /map<string, .p.M> a = 1;\n {2}.p.M b = 2;/);
});

test("normalizing sorts options and the fields of their values by name", () => {
  const text = parse(
    proto3(`option java_package = "p"; option java_outer_classname = "C"; option go_package = "g";
    message M { int32 a = 1 [json_name = "b", deprecated = true,
      (confluent.field_meta) = { tags: ["z", "y"] rules: { name: "n" doc: "d" } }]; }`),
  ).normalized();

  assert.match(text, /go_package.*java_outer_classname.*java_package/s);
  assert.match(text, /field_meta.*rules.*doc.*name.*"z".*"y".*deprecated.*json_name/s);
  assert.equal(parse(text).normalized(), text);
});

test("normalizing ignores the order of oneofs, reservations and extension ranges", () => {
  const parts = [1, 2].map(
    (n) =>
      `oneof o${n} { int32 f${n} = ${n}; } reserved 1${n}; reserved "r${n}"; extensions 2${n};`,
  );
  const normalized = (body: string[]): string =>
    parse(`message M { ${body.join("")} }`).normalized();

  assert.equal(normalized(parts.toReversed()), normalized(parts));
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
