import assert from "node:assert/strict";
import { test } from "node:test";
import { consumerSettings } from "./consumer-settings.ts";

test("invalid session options are rejected", () => {
  const pauseWithoutSession = "false" as never;
  assert.throws(() => consumerSettings({ pauseWithoutSession }), /expected a boolean/);
  assert.throws(() => consumerSettings({ assumedSessionTimeoutMs: 0 }), /a positive integer/);
  assert.throws(() => consumerSettings({ assumedSessionTimeoutMs: 1 }), /needs groupProtocol/);
});

for (const [options, message] of [
  [{ autoOffsetReset: "oldest" }, /oldest, expected earliest, latest, none or by_duration/],
  [{ sessionTimeoutMs: 3_000 }, /heartbeatIntervalMs is 3000, expected less than sessionTimeoutMs/],
  [{ groupRemoteAssignor: "uniform" }, /groupRemoteAssignor needs groupProtocol consumer/],
  [{ partitionAssignmentStrategy: "stiky" }, /has stiky, expected range, roundrobin, sticky/],
  [{ groupProtocol: "consumer", sessionTimeoutMs: 9_000 }, /sessionTimeoutMs cannot .* broker/],
  [{ groupProtocol: "consumer", partitionAssignmentStrategy: "range" }, /Set groupRemoteAssignor/],
] as const) {
  test(`${JSON.stringify(options)} is rejected with the valid alternative`, () => {
    assert.throws(() => consumerSettings(options), { name: "ConfigError", message });
  });
}
