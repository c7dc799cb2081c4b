import assert from "node:assert/strict";
import { test } from "node:test";
import { MINUTE_MS } from "../time-units.ts";
import { extendLifespan, isService } from "./lifespan.ts";

test("two commits that are a usual long pause apart do not make a service", () => {
  const life = extendLifespan(extendLifespan(undefined, 0), 15 * MINUTE_MS, 30 * MINUTE_MS);
  assert.equal(isService(life), false);
});
