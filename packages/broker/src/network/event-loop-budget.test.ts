import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedClock } from "@naru/runtime/simulated";

import { EventLoopBudget } from "./event-loop-budget.ts";

const MIB = 1_048_576;

test("the budget is exhausted after 2 MiB, and renewed in the next event-loop iteration", async () => {
  const clock = new SimulatedClock();
  const budget = new EventLoopBudget(clock);
  budget.spend(2 * MIB - 1);
  assert.equal(budget.isSpent, false);
  budget.spend(1);
  assert.equal(budget.isSpent, true);
  await clock.settle();
  assert.equal(budget.isSpent, false);
});

test("waiting connections resume in FIFO order, a few per iteration, ahead of new work", async () => {
  const clock = new SimulatedClock();
  const budget = new EventLoopBudget(clock);
  const seen: string[] = [];
  budget.spend(2 * MIB);
  for (const name of ["a", "b", "c", "d", "e"]) {
    budget.wait({
      onBudgetRenewed() {
        seen.push(name);
        budget.spend(MIB / 2);
        if (budget.isSpent) clock.atEndOfTurn(() => seen.push(`spent: ${budget.isSpent}`));
      },
    });
  }
  await clock.settle();
  assert.deepEqual(seen, ["a", "b", "spent: true", "c", "d", "spent: true", "e"]);
  assert.equal(budget.isSpent, false);
});
