import assert from "node:assert/strict";
import { test } from "node:test";
import { parseOffsetReset } from "./offset-reset.ts";

test("auto.offset.reset is one of three names, or a duration", () => {
  for (const name of ["earliest", "latest", "none"]) assert.equal(parseOffsetReset(name), name);
  assert.deepEqual(parseOffsetReset("by_duration:PT1H30M"), { agoMs: 5_400_000 });
  for (const invalid of ["smallest", "PT1H", "by_duration:1h", "not_by_duration:PT1H"])
    assert.equal(parseOffsetReset(invalid), undefined, invalid);
});
