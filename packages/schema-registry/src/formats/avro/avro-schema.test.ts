import assert from "node:assert/strict";
import { test } from "node:test";
import { AvroSchema } from "./avro-schema.ts";

const parse = (type: unknown): AvroSchema => new AvroSchema({ text: JSON.stringify(type) });
const record = (...fields: object[]): object => ({ type: "record", name: "a.R", fields });

test("canonical text keeps 64-bit defaults, and normalized text qualifies names", () => {
  const field = '{"name":"n","type":"long","default":9223372036854775807}';
  const schema = new AvroSchema({
    text: `/* c */ {"z":1, "2":1.50, "fields":[${field}], "name":"a.R", "type":"record"}`,
  });
  assert.equal(
    schema.canonical(),
    `{"type":"record","name":"R","namespace":"a","fields":[${field}],"z":1,"2":1.5}`,
  );
  assert.equal(
    schema.normalized(),
    `{"name":"a.R","type":"record","fields":[${field}],"2":1.5,"z":1}`,
  );
});

test("an invalid schema is rejected with its location", () => {
  for (const [field, message] of [
    [{ type: "string", default: null }, /'a.R.f': the default 'null'.*Use a union/],
    [{ type: "int", default: 2 ** 31 }, /does not match the type int/],
    [{ type: "array", items: "int" }, /Nest the definition/],
    [{ type: ["int", "int"] }, /'int' appears twice/],
    [{ type: record() }, /already defined/],
  ] as const)
    assert.throws(() => parse(record({ name: "f", ...field })), message);
  assert.throws(() => new AvroSchema({ text: '{\n "type": int}' }), /Line 2, column 10/);
});
