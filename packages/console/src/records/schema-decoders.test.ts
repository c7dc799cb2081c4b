import assert from "node:assert/strict";
import { test } from "node:test";
import avsc from "avsc";
import fc from "fast-check";
import { jsonOf } from "./plain-formats.ts";
import { schemaDecoders } from "./schema-decoders.ts";

async function decoderOf(type: string, ...texts: string[]): Promise<(hex: string) => string> {
  const decode = (await schemaDecoders(new Map([[1, { type, texts }]]))).get(1)!;
  return (hex) => decode(Buffer.from(hex.replaceAll(" ", ""), "hex")).text;
}

test("Avro that avsc has written is read as it was meant", async () => {
  const types = {
    id: "long",
    paid: "boolean",
    price: "double",
    weight: "float",
    blob: "bytes",
    kind: { type: "enum", name: "other.Kind", symbols: ["A", "B"] },
    kinds: { type: "array", items: "other.Kind" },
    hash: { type: "fixed", name: "Hash", size: 2 },
    notes: { type: "map", values: ["null", "string", "int"] },
    parent: ["null", "Order"],
  };
  const schema = JSON.stringify({
    type: "record",
    name: "Order",
    namespace: "shop",
    fields: Object.entries(types).map(([name, type]) => ({ name, type })),
  });
  const bytes = (minLength: number): fc.Arbitrary<Buffer> =>
    fc.uint8Array({ minLength, maxLength: 2 }).map((each) => Buffer.from(each));
  const kind = fc.constantFrom("A", "B");
  const { order } = fc.letrec((tie) => ({
    order: fc.record({
      id: fc.integer({ min: -(2 ** 51), max: 2 ** 51 }),
      paid: fc.boolean(),
      price: fc.double(),
      weight: fc.float(),
      blob: bytes(0),
      kind,
      kinds: fc.array(kind),
      hash: bytes(2),
      notes: fc.dictionary(
        fc.string(),
        fc.oneof(fc.constant(null), fc.constant("서울"), fc.integer()),
      ),
      parent: fc.option(tie("order"), { maxDepth: 2 }),
    }),
  }));
  const [theirs, ours] = [avsc.Type.forSchema(JSON.parse(schema)), await decoderOf("AVRO", schema)];
  fc.assert(
    fc.property(order, (value) =>
      assert.equal(ours(theirs.toBuffer(value).toString("hex")), jsonOf(value)),
    ),
    { numRuns: 50 },
  );
});

test("Avro's long numbers and decimals keep every digit, and blocks may tell their size", async () => {
  assert.equal(
    (await decoderOf("AVRO", '"long"'))("feffffffffffffffff01"),
    '"9223372036854775807"',
  );
  assert.equal(
    (await decoderOf("AVRO", '{"type":"bytes","logicalType":"decimal","scale":2}'))("02 fb"),
    '"-0.05"',
  );
  assert.equal(
    (await decoderOf("AVRO", '{"type":"array","items":"int"}'))("03 04 02 04 00"),
    "[1,2]",
  );
});

test("Avro that announces a billion values, or more bytes than it has, is refused", async () => {
  const [nulls, text] = [
    await decoderOf("AVRO", '{"type":"array","items":"null"}'),
    await decoderOf("AVRO", '"string"'),
  ];
  assert.throws(() => nulls("feffffff07"), /more than 200000 values/);
  assert.throws(() => text("feffffff07 61"), /bytes, but only 1 remain/);
});

test("Protobuf finds its message by the indexes before it, with imports and well-known types", async () => {
  const decode = await decoderOf(
    "PROTOBUF",
    'syntax = "proto3"; package a.b; message Money { int64 cents = 1; }',
    `syntax = "proto3"; package a.b; import "money.proto"; import "google/protobuf/timestamp.proto";
     enum Kind { NEW = 0; } message First { string city_name = 1; Kind kind = 2; }
     message Second { message Inner { Money price = 1; google.protobuf.Timestamp at = 2; } }`,
  );
  assert.equal(decode("00 0a0161"), '{"city_name":"a","kind":"NEW"}');
  assert.equal(
    decode("040200 0a020807 12020809"),
    '{"price":{"cents":7},"at":{"seconds":9,"nanos":0}}',
  );
  assert.throws(() => decode("0208"), /no message number 4/);
});
