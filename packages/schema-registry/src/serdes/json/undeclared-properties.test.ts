import assert from "node:assert/strict";
import { test } from "node:test";
import { codecRig } from "../codec.fixture.ts";
import { jsonFormat } from "./json-codec.ts";

test("only a strict check reports the properties that no subschema mentions", () => {
  const { unknownFields } = codecRig(jsonFormat, {
    allOf: [{ properties: { id: {} } }],
    patternProperties: { "^x-": {} },
    properties: {
      children: { items: { $ref: "#" } },
      free: { type: "object" },
      open: { properties: { id: {} }, additionalProperties: true },
    },
  });
  const typo = { id: 1, di: 1 };
  const json = { ...typo, "x-trace": 1, children: [typo], free: typo, open: typo };

  assert.deepEqual(unknownFields(json, { isStrict: true }), ["di", "children.*.di"]);
  assert.deepEqual(unknownFields(json), []);
});
