import assert from "node:assert/strict";
import { test } from "node:test";
import { datetimeMs } from "./reset-target.ts";

process.env["TZ"] = "Asia/Tokyo";

test("--to-datetime is in UTC unless it has a zone, whatever the local time zone", () => {
  for (const time of ["00:00:00.000", "00:00:00.000Z", "02:00:00.000+02:00", "02:00:00.000+02"]) {
    assert.equal(datetimeMs(`2020-01-01T${time}`), Date.UTC(2020, 0, 1), time);
  }
});
