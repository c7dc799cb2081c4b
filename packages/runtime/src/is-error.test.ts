import assert from "node:assert/strict";
import { test } from "node:test";
import {
  describeThrown,
  isErrorNamed,
  isMarkedRetriable,
  messageOf,
  reasonOf,
  toError,
} from "./is-error.ts";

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

test("the description of a huge error is bounded, and keeps its frames and its cause", () => {
  const cause = new Error("duplicate key");
  const { message, stack } = describeThrown(new Error("x".repeat(5_000_000), { cause }));
  const deep = Object.assign(new Error(), { stack: "\n    at f (f.js:1:1)".repeat(100_000) });

  assert.deepEqual([message.length, describeThrown(deep).stack.length], [8_192, 16_384]);
  assert.match(stack, /^Error: x+ \[\d+ characters omitted] x+\n {4}at [^]*Caused by: Error: dup/);
});

test("a reason names each cause and each part of an AggregateError once", () => {
  const refused = ["::1", "127.0.0.1"].map((host) => new Error(`connect ECONNREFUSED ${host}`));
  const aggregate = new AggregateError(refused, "");
  const both = "connect ECONNREFUSED ::1; connect ECONNREFUSED 127.0.0.1";
  const cyclic = new Error("a", { cause: new Error("b") });
  (cyclic.cause as Error).cause = cyclic;

  assert.equal(reasonOf(aggregate), both);
  assert.equal(reasonOf(new Error("failed", { cause: aggregate })), `failed (cause: ${both})`);
  assert.equal(reasonOf(new AggregateError(refused, "none left")), `none left (cause: ${both})`);
  assert.equal(reasonOf(new Error("save: locked", { cause: new Error("locked") })), "save: locked");
  assert.equal(reasonOf(cyclic), "a (cause: b)");
  assert.equal(reasonOf(new Error("a", { cause: { password: "secret" } })), "a");
  assert.equal(
    reasonOf(new Error("a", { cause: new Error("", { cause: { key: "secret" } }) })),
    "a",
  );
  assert.equal(reasonOf(Object.assign(new Error("a"), { errors: "Not Found" })), "a");
  assert.equal(reasonOf("text"), "text");
});

test("a reason omits the middle of a long query, and still names its cause", () => {
  const query = `Failed query: insert into t values ${"($1), ".repeat(5_000)}params: 7`;
  const reason = reasonOf(new Error(query, { cause: new Error("deadlock detected") }));

  assert.match(
    reason,
    /^Failed query: .* \[29044 characters omitted] .*params: 7 \(cause: deadlock/,
  );
  assert.ok(reason.length < 1_100);
});
