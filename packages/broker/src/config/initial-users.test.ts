import assert from "node:assert/strict";
import { test } from "node:test";
import { parseBrokerConfig } from "./parse-broker-config.ts";

test("malformed initial users are rejected without showing a password", () => {
  for (const value of ["ann=secret", '["secret"]', '{"":"secret"}', '{"ann":""}', '{"ann":1}']) {
    assert.throws(
      () => parseBrokerConfig([{ key: "naru.scram.initial.users", value, source: "test" }]),
      (error: Error) => error.message.includes("as JSON") && !error.message.includes("secret"),
    );
  }
});
