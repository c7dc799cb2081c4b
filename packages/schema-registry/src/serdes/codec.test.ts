import assert from "node:assert/strict";
import { test } from "node:test";
import * as v from "valibot";
import { avroFormat } from "./avro/avro-codec.ts";
import { codecRig, record } from "./codec.fixture.ts";
import { jsonFormat } from "./json/json-codec.ts";
import { parseWith } from "./json/standard-schema.ts";
import { protobufFormat } from "./protobuf/protobuf-codec.ts";
import { readSchemaId } from "./wire-format.ts";

function quotesNothing(error: unknown): boolean {
  if (!(error instanceof Error)) return true;
  assert.doesNotMatch(error.message, /4111|3431/);
  return quotesNothing(error.cause);
}

const proto = (type: string): string =>
  `syntax = "proto3"; import "google/protobuf/duration.proto";
   import "google/protobuf/struct.proto";
   message M { ${type} card = 1; } enum E { A = 0; }`;
const protoTypes = ["bool", "int32", "int64", "bytes", "E", "repeated bool", "map<string, bool>"];
const wellKnownTypes = ["google.protobuf.Duration", "google.protobuf.Struct"];

test("no error of any format quotes a value", () => {
  const rigs = [
    codecRig(avroFormat, record("R", { card: ["null", "int"] })),
    codecRig(jsonFormat, { properties: { card: { enum: [1] } } }, { jsonFailInvalidSchema: true }),
    ...[...protoTypes, ...wellKnownTypes].map((type) =>
      codecRig(protobufFormat(undefined), proto(type)),
    ),
  ];

  for (const { write, writeJson } of rigs) {
    for (const card of ['4111" 4111', 411111111111.5, ["4111"]]) {
      assert.throws(() => write({ card }), quotesNothing);
      assert.throws(() => writeJson(JSON.stringify({ card })), quotesNothing);
    }
    assert.throws(() => writeJson("{card:'4111'}"), quotesNothing);
  }
  assert.throws(() => rigs[1]!.read(Buffer.from("['4111']").toString("hex")), quotesNothing);
  assert.throws(() => readSchemaId(Buffer.from("4111 1111")), quotesNothing);
  assert.throws(() => parseWith(v.number(), "4111"), quotesNothing);
});

test("the error for a JSON Schema that is too wide names the cause and the remedies", () => {
  const entries = Array.from({ length: 3_000 }, (_, at) => [`c${at}`, { type: "string" }]);
  const schema = { properties: Object.fromEntries(entries) };

  assert.throws(() => codecRig(jsonFormat, schema).write({}), /too wide.*jsonFailInvalidSchema/);
  assert.equal(codecRig(jsonFormat, schema, { jsonFailInvalidSchema: false }).write({}), "7b7d");
});
