import assert from "node:assert/strict";
import { test } from "node:test";

import { ProtocolError, TimeoutError } from "./error-classes.ts";
import { errorsPage } from "./errors-page.ts";
import { codeOf, errorByCode, errors, isRetriable } from "./errors.ts";

// The codes for which the exception in Kafka 4.3.1's Errors class is a RetriableException.
const kafkaRetriable = [
  2, 3, 5, 6, 7, 9, 13, 14, 15, 16, 19, 20, 41, 51, 56, 70, 71, 72, 74, 75, 78, 80, 83, 84, 88, 89,
  100, 103, 106, 122, 123, 133,
];

test("the table has each Kafka 4.4.0 error code from -1 to 136 exactly once", () => {
  const codes = Object.values(errors).map(({ code }) => code as number);
  assert.deepEqual(
    codes.toSorted((a, b) => a - b),
    Array.from({ length: 138 }, (_, index) => index - 1),
  );
});

test("the retriable errors match those of Kafka's clients", () => {
  const retriable = Object.values(errors).filter((error) => error.retriable);
  assert.deepEqual(
    retriable.map(({ code }) => code as number).toSorted((a, b) => a - b),
    kafkaRetriable,
  );
  assert.equal(isRetriable("NOT_LEADER_OR_FOLLOWER"), true);
  assert.equal(isRetriable("INVALID_RECORD"), false);
});

test("names and codes round-trip, and an unknown code maps to UNKNOWN_SERVER_ERROR", () => {
  for (const name of Object.keys(errors) as (keyof typeof errors)[]) {
    assert.equal(errorByCode(codeOf(name)), name);
  }
  assert.equal(codeOf("NONE"), 0);
  assert.equal(errorByCode(9999), "UNKNOWN_SERVER_ERROR");
});

test("the reference page has a row for each error", () => {
  const page = errorsPage();
  for (const [name, { code, description }] of Object.entries(errors)) {
    assert.ok(page.includes(`| ${code} | \`${name}\` |`), name);
    assert.ok(page.includes(description), name);
  }
});

test("a ProtocolError takes its retriable flag from the error table", () => {
  const cause = new Error("below");
  const error = new ProtocolError("NOT_COORDINATOR", null, { cause, hint: "look elsewhere" });
  assert.equal(error.code, "NOT_COORDINATOR");
  assert.equal(error.retriable, true);
  assert.equal(error.abortable, false);
  assert.equal(error.cause, cause);
  assert.equal(error.hint, "look elsewhere");
  assert.match(error.message, /^NOT_COORDINATOR: /);
  assert.equal(new TimeoutError("too late").code, "TIMED_OUT");
  assert.equal("cause" in new TimeoutError("too late"), false);
});
