import assert from "node:assert/strict";
import { test } from "node:test";
import { consumerSettings } from "./consumer-settings.ts";

test("a misspelled outOfRange is rejected", () => {
  assert.throws(() => consumerSettings({ outOfRange: "nearst" as never }), /reset or nearest/);
  assert.equal(consumerSettings({ outOfRange: "nearest" }).outOfRange, "nearest");
  assert.equal(consumerSettings({}).outOfRange, "reset");
});

test("invalid session options are rejected", () => {
  const pauseWithoutSession = "false" as never;
  assert.throws(() => consumerSettings({ pauseWithoutSession }), /expected a boolean/);
  assert.throws(() => consumerSettings({ assumedSessionTimeoutMs: 0 }), /a positive integer/);
  assert.throws(() => consumerSettings({ assumedSessionTimeoutMs: 1 }), /needs groupProtocol/);
});
