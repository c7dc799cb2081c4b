import assert from "node:assert/strict";
import { test } from "node:test";
import { describeThrown, isErrorNamed, isMarkedRetriable, messageOf, toError } from "./is-error.ts";

test("a thrown value is described by its most useful text", () => {
  const cases: [unknown, string, string][] = [
    [Object.assign(new Error("x"), { message: { detail: "gone" } }), "Error", '{"detail":"gone"}'],
    [Object.assign(new Error("x"), { name: 404 }), "404", "x"],
    [Object.assign(Object.create(null), { message: "gone" }), "Error", "gone"],
    [{ status: 503 }, "Error", '{"status":503}'],
    [{ id: 1n }, "Error", "an object with the keys id"],
    [new AggregateError([new Error("a"), new Error("b")]), "AggregateError", "a; b"],
    [Symbol("s"), "Error", "Symbol(s)"],
    [undefined, "Error", "undefined"],
  ];
  for (const [thrown, name, message] of cases) {
    const described = describeThrown(thrown);
    assert.deepEqual([described.name, described.message], [name, message]);
  }
});

test("an unreadable value is converted to an error, and a well-formed error is returned unchanged", () => {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  assert.equal(messageOf(proxy), "an unreadable object");
  assert.equal(toError(proxy).message, "an unreadable object");
  assert.deepEqual([isErrorNamed(proxy, "Error"), isMarkedRetriable(proxy)], [false, false]);
  const error = new RangeError("kept");
  assert.equal(toError(error), error);
});

test("the description of a huge error is bounded", () => {
  const { message, stack } = describeThrown(new Error("x".repeat(5_000_000)));
  assert.deepEqual([message.length, stack.length], [8_192, 16_384]);
});
