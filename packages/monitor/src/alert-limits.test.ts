import assert from "node:assert/strict";
import { test } from "node:test";
import { alertLimitsOf } from "./alert-limits.ts";
import { settingsOf } from "./monitor-options.ts";

test("the first matching pattern wins, wherever the bare time is", () => {
  const limits = alertLimitsOf(["15m", "report-eu=1h", "report-*=26h", "env=prod.*=10s"]);
  assert.equal(limits.defaultMs, 900_000);
  assert.deepEqual(["report-eu", "report-us", "env=prod.shop", "shop"].map(limits.patternMs), [
    3_600_000,
    93_600_000,
    10_000,
    undefined,
  ]);
});

test("the default limit is five minutes, or lateAfterMs if that is longer", () => {
  assert.equal(alertLimitsOf(["report=26h"], 60_000).defaultMs, 300_000);
  assert.equal(alertLimitsOf([], 1_800_000).defaultMs, 1_800_000);
  assert.equal(alertLimitsOf(["2m"], 1_800_000).defaultMs, 120_000);
});

test("the option alwaysAlert is rejected", () => {
  assert.throws(() => settingsOf({ alwaysAlert: ["shop"] } as never), /alwaysAlert/);
});

test("invalid limits are rejected", () => {
  for (const text of ["", "15", "0s", "-1m", "=5m", "shop=", "shop", "shop=soon"])
    assert.throws(() => settingsOf({ alertAfter: [text] }), /alertAfter is .*such as 15m/);

  assert.throws(() => settingsOf({ alertAfter: ["5m", "10m"] }), /more than one time/);
  assert.throws(() => settingsOf({ alertAfter: "5m" as never }), /must be a list/);
});
