import assert from "node:assert/strict";
import { test } from "node:test";
import { failureOf } from "./failure.ts";

test("a failure's stack includes its causes, up to a limit if they are circular", () => {
  const cause = new RangeError("the server is busy");
  const error = new TypeError("no email was sent", { cause });
  const { name, message, stack = "" } = failureOf(error);
  assert.deepEqual([name, message], ["TypeError", "no email was sent"]);
  assert.match(
    stack,
    /^TypeError: no email was sent\n.*\nCaused by: RangeError: the server is busy\n/s,
  );
  cause.cause = error;
  assert.equal(failureOf(error).stack?.match(/Caused by/g)?.length, 10);
  assert.equal(failureOf("no error at all").message, "no error at all");
});
