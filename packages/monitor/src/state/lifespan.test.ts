import assert from "node:assert/strict";
import { test } from "node:test";
import { MINUTE_MS } from "../time-units.ts";
import { extendLifespan, isService } from "./lifespan.ts";

test("two commits that are a usual long pause apart do not make a service", () => {
  const life = extendLifespan(extendLifespan(undefined, 0), 15 * MINUTE_MS, 30 * MINUTE_MS);
  assert.equal(isService(life), false);
});

test("a young service remains one after its first pause, but not after its second", () => {
  const returned = extendLifespan(
    { fromMs: 0, untilMs: 20 * MINUTE_MS, kind: "new" },
    26 * MINUTE_MS,
  );
  assert.equal(isService(returned), true);
  assert.equal(isService(extendLifespan(returned, 32 * MINUTE_MS)), false);
});
