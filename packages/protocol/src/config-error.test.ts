import assert from "node:assert/strict";
import { test } from "node:test";
import { ConfigError, wrongValue } from "./config-error.ts";

test("a ConfigError lists all invalid keys at once", () => {
  const error = new ConfigError([
    { key: "port", problem: "`port` is 'x', expected a number.", source: "--set" },
    wrongValue({ key: "node.id", value: "-1", rule: "a number of at least 0" }),
  ]);
  assert.equal(error.problems.length, 2);
  assert.equal(
    error.message,
    [
      "configuration: found 2 problems.",
      "  --set: `port` is 'x', expected a number.",
      "  node.id is '-1', expected a number of at least 0.",
    ].join("\n"),
  );
});
