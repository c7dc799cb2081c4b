import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedClock } from "@naru/runtime/simulated";

import { WriteScheduler } from "./log.ts";
import { LogRig, batch } from "./log.fixture.ts";

test("an append made from another log's callback is written before its own callback runs", async () => {
  const clock = new SimulatedClock();
  const scheduler = new WriteScheduler(clock);
  const first = await LogRig.open({ clock, scheduler });
  const second = await LogRig.open({ clock, scheduler, directory: "/data/payments-0" });
  const outcomes: [string, number][] = [];
  const append = (): void => {
    second.stage(batch(), {}, (outcome) => outcomes.push([outcome, second.log.writtenEndOffset]));
  };
  first.stage(batch(), {}, append);
  append();
  await clock.settle();
  assert.deepEqual(outcomes, [
    ["NONE", 1],
    ["NONE", 2],
  ]);
});
