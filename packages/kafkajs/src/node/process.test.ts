import assert from "node:assert/strict";
import { test } from "node:test";
import { rootLogger } from "../root-logger.ts";

test("the default logger prints one line of JSON, even for an error with a circular reference", (context) => {
  const print = context.mock.method(console, "error", () => {});
  const error = new Error("down");
  rootLogger({}, { nowMs: () => 0 })
    .namespace("Runner")
    .error("Failed", { error: Object.assign(error, { error }) });
  assert.deepEqual(JSON.parse(print.mock.calls[0]!.arguments[0]), {
    level: "ERROR",
    timestamp: "1970-01-01T00:00:00.000Z",
    logger: "kafkajs",
    message: "[Runner] Failed",
    error: "Error: down",
  });
});
