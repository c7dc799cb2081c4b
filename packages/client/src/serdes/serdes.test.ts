import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { NO_HEADERS } from "../records/headers.ts";
import type { Serde, SerdeContext } from "./serde.ts";
import type { StandardSchema } from "./json/standard-schema.ts";
import { serdes } from "./serdes.ts";

const context: SerdeContext = { topic: "orders", isKey: false, headers: NO_HEADERS };

/** Asserts that a value deserializes to `out`, and returns its serialized bytes in hexadecimal. */
async function written<In, Out>(serde: Serde<In, Out>, value: In, out: unknown): Promise<string> {
  const payload = await serde.serialize(value, context);
  assert.ok(payload !== null);
  const bytes = Buffer.from(payload as string);
  assert.deepEqual(await serde.deserialize(bytes, context), out);
  return bytes.toString("hex");
}

describe("serdes", () => {
  test("produce the same bytes as Java's serializers of the same names", async () => {
    assert.equal(await written(serdes.string, "é", "é"), "c3a9");
    assert.equal(await written(serdes.short, -2, -2), "fffe");
    assert.equal(await written(serdes.integer, 258, 258), "00000102");
    assert.equal(await written(serdes.bigint, 258, 258n), "0000000000000102");
    assert.equal(await written(serdes.long, -(2 ** 40) - 1, -(2 ** 40) - 1), "fffffeffffffffff");
    assert.throws(() => serdes.long.deserialize(Buffer.alloc(8, 0x7f), context), /serdes.bigint/);
    assert.equal(await written(serdes.float, 1.5, 1.5), "3fc00000");
    assert.equal(await written(serdes.double, 1.5, 1.5), "3ff8000000000000");
    assert.equal(await written(serdes.bytes, Buffer.of(255, 0), Buffer.of(255, 0)), "ff00");
  });

  test("reject bytes of the wrong length", () => {
    const deserialize = (): unknown => serdes.long.deserialize(Buffer.alloc(4), context);
    assert.throws(deserialize, { message: /^found 4 bytes, expected 8/ });
  });

  test("name the field of each schema issue", () => {
    const issues = [
      { message: "missing", path: ["customer", "postcode"] },
      { message: "negative", path: [{ key: "items" }, { key: 0 }, { key: "price" }] },
    ];
    const serde = serdes.json({
      "~standard": { version: 1, vendor: "test", validate: () => ({ issues }) },
    });
    assert.throws(
      () => serde.serialize({}, context),
      /customer\.postcode: missing; items\[0\]\.price: negative$/,
    );
  });

  test("validate JSON against a schema when serializing and deserializing", async () => {
    const positive: StandardSchema<number> = {
      "~standard": {
        version: 1,
        vendor: "test",
        validate: (value) =>
          Number(value) > 0 ? { value: Number(value) } : { issues: [{ message: "too small" }] },
      },
    };
    const serde = serdes.json(positive);
    assert.equal(await written(serde, 7, 7), Buffer.from("7").toString("hex"));
    const expected = { message: /^topic orders: the value does not match its schema\. too small/ };
    assert.throws(() => serde.serialize(0, context), expected);
    assert.throws(() => serde.deserialize(Buffer.from("-1"), context), expected);
  });
});

describe("JSON with integers beyond 2^53", () => {
  const text =
    '{"id":1234567890123456789,"all":[-9007199254740993,9007199254740991,0.12345678901234566],' +
    '"bigint1":"\\" 1234567890123456789"}';
  const bytes = Buffer.from(text);

  test("is exact by default", () => {
    const serde = serdes.json();
    const value = serde.deserialize(bytes, context);
    assert.deepEqual(value, {
      id: 1234567890123456789n,
      all: [-9007199254740993n, 9007199254740991, 0.12345678901234566],
      bigint1: '" 1234567890123456789',
    });
    assert.equal(serde.serialize(value, context), text);
  });

  test("is rounded with largeIntegers: number", () => {
    const serde = serdes.json({ largeIntegers: "number" });
    assert.deepEqual(serde.deserialize(bytes, context), JSON.parse(text));
  });
});

test("an error does not quote the value", () => {
  const card = "4111111111111111111111";
  const calls = [
    () => serdes.json().deserialize(Buffer.from(`{"card":'${card}'}`), context),
    () => serdes.long.serialize(Number(card), context),
    () => serdes.long.deserialize(Buffer.from("390d0b4a4b0e71c7", "hex"), context),
    () => serdes.integer.serialize(4111111111, context),
    () => serdes.bigint.serialize(BigInt(card), context),
    () => serdes.bigint.serialize(`x${card}` as never, context),
  ];
  for (const call of calls)
    assert.throws(call, (error: Error) => !/\d[._]?\d\d/.test(error.message) && !error.cause);

  assert.throws(() => serdes.json().deserialize(Buffer.from("[1 2]"), context), /at position 3$/);
});
