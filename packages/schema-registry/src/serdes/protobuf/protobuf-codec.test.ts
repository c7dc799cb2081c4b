import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig } from "../codec-rig.test.ts";
import { generatedSchema } from "./generated-schema.ts";
import { ProtoFile } from "./proto-file.ts";
import { protobufFormat } from "./protobuf-codec.ts";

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

test("message indexes count the messages that the text declares", () => {
  assert.deepEqual(
    [undefined, "Second", "a.Second.Inner"].map((name) => rig(name).write({})),
    ["00", "0202", "040200"],
  );
  assert.equal(rig().readJson("0200 0a0161"), '{"city_name":"a","kind":"NEW","prices":[]}');
  assert.throws(() => rig().read("0208"), /no message has the indexes \[4\]/);
  assert.throws(() => rig().read("feffffff07"), /expected 1 to 100/);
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

test("an invalid or misspelled field is rejected with its path", () => {
  const cases: [unknown, RegExp][] = [
    [{ city_name: "a" }, /city_name is "a", expected only the fields cityName, kind, prices, by/],
    [{ cityName: 5 }, /cityName is 5, expected string/],
    [{ kind: "NOW" }, /kind is "NOW", expected one of NEW, OLD/],
    [{ prices: [{ cents: 2 ** 53 }] }, /prices\[0\].cents is 9007199254740992, expected int64/],
    [{ by: { case: "card", value: -1n } }, /by.value is -1, expected uint64/],
    [{ by: { card: 1n } }, /by is an object, expected \{ case, value \}/],
    ["text", /the value is "text", expected a.First/],
  ];
  for (const [value, problem] of cases) assert.throws(() => rig().write(value), problem);
});

test("a generated message schema supplies its text, its name and its imports", () => {
  const file = new ProtoFile({
    type: "PROTOBUF",
    text: schema,
    references: [{ name: "money.proto", text: money }],
  });
  const { message, ...options } = generatedSchema({ schema: file.named("Second.Inner").type })!;
  assert.deepEqual(
    options.references.map(({ name }) => name),
    ["money.proto"],
  );
  assert.equal(
    codecRig(protobufFormat(message), options.schema, options).write({ price: { cents: 7 } }),
    "0402000a020807",
  );
});
