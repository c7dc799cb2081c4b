/* oxlint-disable no-restricted-globals -- dates are test data */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig, type CodecRig } from "../codec.fixture.ts";
import type { SchemaOptions } from "../serde-options.ts";
import { generatedSchema } from "./generated-schema.ts";
import { ProtoFile } from "./proto-file.ts";
import { protobufFormat, protobufJsonDecoder } from "./protobuf-codec.ts";

const money = 'syntax = "proto3"; package a; message Money { int64 cents = 1; }';
const schema = `syntax = "proto3"; package a;
  import "money.proto"; import "google/protobuf/timestamp.proto"; import "google/type/date.proto";
  import "google/protobuf/any.proto"; import "google/protobuf/wrappers.proto";
  import "google/protobuf/struct.proto";
  enum Kind { NEW = 0; OLD = 1; }
  message First {
    string city_name = 1; Kind kind = 2; repeated Money prices = 3; oneof by { uint64 card = 4; }
  }
  message Second {
    map<string, int32> counts = 1;
    message Inner {
      Money price = 1; google.protobuf.Timestamp at = 2; google.type.Date day = 3;
      google.protobuf.Any any = 4; google.protobuf.Int64Value limit = 5;
      google.protobuf.Struct extra = 6;
    }
  }`;
const rig = (message?: string) =>
  codecRig(protobufFormat(message), schema, {
    references: [{ name: "money.proto", schema: money }],
  });

test("message indexes follow the order in which the schema text declares its messages", () => {
  assert.deepEqual(
    [undefined, "Second", "a.Second.Inner"].map((name) => rig(name).write({})),
    ["00", "0202", "040200"],
  );
  assert.equal(rig().readJson("0200 0a0161"), '{"city_name":"a","kind":"NEW","prices":[]}');
  for (const withoutIndexes of ["0208", "0a024142", "0805", ""])
    assert.throws(() => rig().read(withoutIndexes), /message indexes .* are missing or invalid/);
  assert.throws(() => rig().read("feffffff07"), /missing or invalid/);
  assert.throws(() => rig().read("0202", schema), /is a.Second, expected a.First/);
  assert.throws(() => rig("Third"), /Choose from a.First, a.Second, a.Second.Inner/);
});

test("imports, built-in types and 64-bit integers survive JSON text", () => {
  const { writeJson, readJson, write, read } = rig("Second.Inner");
  const json =
    '{"price":{"cents":"9223372036854775807"},"at":"1970-01-01T00:00:09Z",' +
    '"day":{"year":1,"month":2,"day":3},"limit":"1","extra":{"a":[null]}}';
  assert.equal(readJson(write(read(writeJson(json.replace(/"(\d{19})"/, "$1"))))), json);
  assert.equal(
    readJson(write({ any: { typeUrl: "x/y" } })),
    '{"any":{"type_url":"x/y","value":""}}',
  );
});

test("JSON text can have a timestamp as databases export it, and other strings are unchanged", () => {
  const { writeJson, readJson } = rig("Second.Inner");
  const at = "1970-01-01 09:00:09+09";
  assert.deepEqual(JSON.parse(readJson(writeJson(JSON.stringify({ at, extra: { at } })))), {
    at: "1970-01-01T00:00:09Z",
    extra: { at },
  });
  assert.throws(() => writeJson('{"at":"1970-01-01 09:00:09"}'), /Timestamp/);
});

test("an invalid or misspelled field is rejected with its path", () => {
  const cases: [unknown, RegExp][] = [
    [
      { city_name: "a" },
      /city_name is a string, expected only the fields cityName, kind, prices, by/,
    ],
    [{ cityName: 5 }, /cityName is a number, expected string/],
    [{ kind: "NOW" }, /kind is a string, expected one of NEW, OLD/],
    [{ prices: [{ cents: 2 ** 53 }] }, /prices\[0\].cents is a number, expected int64/],
    [{ by: { case: "card", value: -1n } }, /by.value is a bigint, expected uint64/],
    [{ by: { card: 1n } }, /by is an object, expected \{ case, value \}/],
    ["text", /the value is a string, expected a.First/],
  ];
  for (const [value, problem] of cases) assert.throws(() => rig().write(value), problem);
});

test("a generated message schema supplies its text, its name and its imports", () => {
  const file = ProtoFile.of({
    type: "PROTOBUF",
    text: schema,
    references: [{ name: "money.proto", text: money }],
  });
  const { message, ...options } = generatedSchema({
    schema: file.messageByName("Second.Inner").type,
  })!;
  assert.deepEqual(
    options.references.map(({ name }) => name),
    ["money.proto"],
  );
  assert.equal(
    codecRig(protobufFormat(message), options.schema, options).write({ price: { cents: 7 } }),
    "0402000a020807",
  );
});

const proto3 = (body: string): string => `syntax = "proto3";
  import "google/protobuf/struct.proto"; import "google/protobuf/any.proto"; message M { ${body} }`;
const rigOf = (text: string, options?: SchemaOptions): CodecRig =>
  codecRig(protobufFormat(undefined), text, options);

test("data with an unexpected wire type is kept as an unknown field, and written back", () => {
  for (const [field, hex, json] of [
    ["int32 b = 2;", "12020828", ',"b":0'],
    ["string b = 2;", "1002", ',"b":""'],
    ["double b = 2;", "1508280828", ',"b":0'],
    ["M b = 2;", "13082814", ""],
    ["repeated fixed32 b = 2;", "1001", ',"b":[]'],
    ["oneof o { bool b = 2; }", "12020828", ""],
    ["map<int32, int32> b = 2;", "1206080112020828", ',"b":{}'],
  ]) {
    const { read, readJson, write } = rigOf(proto3(`int32 a = 1; ${field}`));
    assert.equal(readJson(`000805${hex}`), `{"a":5${json}}`);
    assert.equal(write(read(`000805${hex}`)), `000805${hex}`);
  }
});

test("a value cannot extend beyond its enclosing message, list or map entry", () => {
  const { read } = rigOf(
    proto3("int32 a = 1; M m = 2; repeated int32 l = 3; map<int32, M> e = 4;"),
  );
  for (const hex of ["120108 05", "1a0180 05", "220108 05"])
    assert.throws(() => read(`00${hex}`), /exceeds the length of its enclosing field/);
  assert.throws(() => read("00 7a 8080808010"), /length exceeds 32 bits/);
});

test("messages can be nested 100 levels deep", () => {
  const { read, write } = rigOf(proto3("M m = 1;"));
  const nested = (depth: number): object => ({
    $typeName: "M",
    ...(depth > 0 && { m: nested(depth - 1) }),
  });
  assert.deepEqual(read(write(nested(100))), nested(100));
  assert.throws(() => read(write(nested(101))), /more than 100 levels/);
  assert.throws(() => read(`00${"7b".repeat(101)}`), /more than 100 levels/);
});

test("each kind of allocation counts against protobuf.max.decoded.bytes", () => {
  const text = proto3(
    "repeated M m = 1; repeated bytes b = 2; repeated bool l = 3; map<bool, M> e = 4;",
  );
  const { read } = rigOf(text, { protobufMaxDecodedBytes: 10_000 });
  for (const item of ["0a00", "1200", "1a0101", "2200", "7800"]) {
    read(`00${item.repeat(10)}`);
    assert.throws(() => read(`00${item.repeat(2_000)}`), /raise protobuf.max.decoded.bytes/);
  }
});

test("the default memory limit allows a megabyte of small rows", () => {
  const columns = Array.from({ length: 30 }, (_, index) => `string c${index} = ${index + 1};`);
  const { read } = rigOf(proto3(`repeated Row rows = 1; message Row { ${columns.join(" ")} }`));
  const { rows } = read(`00${`0a0e0a0c${"61".repeat(12)}`.repeat(65_536)}`) as { rows: unknown[] };
  assert.equal(rows.length, 65_536);
});

test("the decoded size limit includes the content of an Any that is converted to JSON", () => {
  const text = proto3("repeated M m = 1; google.protobuf.Any any = 2;");
  const decode = protobufJsonDecoder({ type: "PROTOBUF", text, references: [] }, 10_000);
  const json = (count: number): string => {
    const any = { typeUrl: "x/M", value: Buffer.from("0a00".repeat(count), "hex") };
    return decode(Buffer.from(`0000000001${rigOf(text).write({ any })}`, "hex"), undefined);
  };
  assert.equal(json(1), '{"m":[],"any":{"m":[{}],"@type":"x/M"}}');
  assert.throws(() => json(500), /more than 10000 bytes/);
});

test("a Struct stores a Date as text, and rejects values that JSON cannot represent", () => {
  const { read, write } = rigOf(proto3("google.protobuf.Struct s = 1;"));
  assert.deepEqual(read(write({ s: { at: [new Date(0)], count: 5n, none: undefined } })), {
    $typeName: "M",
    s: { at: ["1970-01-01T00:00:00.000Z"], count: 5, none: null },
  });
  for (const item of [new Date(NaN), 2n ** 53n, new Map(), new Set(), Buffer.from("a"), Symbol()])
    assert.throws(() => write({ s: { a: [item] } }), /s.a\[0\] is .*, expected a JSON value/);
});

test("map keys and list items are not coerced", () => {
  const { read, write } = rigOf(
    proto3("map<int32, bool> i = 1; map<bool, bool> b = 2; repeated string l = 3;"),
  );
  for (const key of ["1.5", "12a", "", "2147483648"])
    assert.throws(() => write({ i: { [key]: true } }), /expected int32 keys/);
  assert.throws(() => write({ b: { no: true } }), /expected bool keys, not 'no'/);
  assert.throws(() => write({ l: Object.assign([], { 1: "a" }) }), /l\[0\] is missing/);
  const value = {
    $typeName: "M",
    i: { 1000: true, [2 ** 30]: true, [2 ** 30 + 1]: false },
    b: {},
    l: [],
  };
  assert.deepEqual(read(write(value)), value);
});

test("fields with the same camel case name keep their declared names", () => {
  const { read, write } = rigOf(proto3("int32 user_id = 1; int32 userId = 2;"));
  assert.equal(write({ userId: 7 }), "001007");
  assert.deepEqual(read("0008051007"), { $typeName: "M", user_id: 5, userId: 7 });
});

test("differs from Google's runtimes in the documented ways", () => {
  const { read, readJson, write } = rigOf(`enum E { A = 0; } message M {
    required string s = 1; repeated E e = 2; map<string, int32> m = 3; optional float f = 4; }`);
  assert.equal(write({ s: "\ud800", e: [7] }), "000a03efbfbd1007");
  assert.equal(readJson("00 1007 1a07 0a01ff 1002 1803"), '{"e":[7],"m":{"\ufffd":2}}');
  assert.throws(() => write(read("00")), /s is missing, expected a value for the required field/);
  assert.throws(() => write({ s: "", f: 1e39 }), /expected float/);
});

test("if two references have the same import name, the first is used unless it lacks a required type", () => {
  const references = ["message A {}", "message A { optional bool b = 1; } message B {}"].map(
    (text) => ({ name: "a.proto", text }),
  );
  const fieldCounts = ["A", "B"].map((type) => {
    const text = `import "a.proto"; message M { optional ${type} x = 1; }`;
    return ProtoFile.of({ type: "PROTOBUF", text, references }).registry.getMessage("A")!.fields
      .length;
  });
  assert.deepEqual(fieldCounts, [0, 1]);
});
