import assert from "node:assert/strict";
import { test } from "node:test";

import type { RecoveryReport } from "./recovery-report.ts";
import { describeRecoveries, describeRecovery } from "./recovery-report.ts";

const untouched: RecoveryReport = {
  wasClean: false,
  segmentsVerified: 1,
  bytesVerified: 1000,
  bytesTruncated: 0,
  truncatedFrom: undefined,
  skippedFrom: undefined,
  segmentsSetAside: 0,
  indexesRebuilt: 0,
  leftovers: [],
  elapsedMs: 1,
};

test("the recovery summary reports the verified bytes and that nothing was truncated", () => {
  assert.equal(
    describeRecoveries([untouched, untouched]),
    "Recovered from an unclean shutdown: checked 2 log(s) and verified 2000 bytes. " +
      "No data was truncated.",
  );
});

test("the recovery summary reports the truncated bytes and the number of affected logs", () => {
  const torn = { ...untouched, bytesTruncated: 70, truncatedFrom: 12 };
  assert.match(
    describeRecoveries([untouched, torn]),
    /Truncated 70 bytes .* from the end of 1 log/,
  );
});

test("no recovery message is logged after a clean shutdown", () => {
  const clean = { ...untouched, wasClean: true, segmentsVerified: 0, bytesVerified: 0 };
  assert.equal(describeRecovery("orders-0", clean), undefined);
  assert.match(describeRecovery("orders-0", untouched) ?? "", /^orders-0: .* unclean stop: 1 seg/);
});
