// An offset reset is a commit without a member. It must not pass for a running consumer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { HOUR_MS, MINUTE_MS } from "@naru/monitor/words";
import { withSimulatedFixture } from "./simulated-fixture.ts";

for (const { hadMembers, offsets } of [
  { hadMembers: true, offsets: [40, 90, 5, 60] },
  { hadMembers: false, offsets: [40, 90] },
]) {
  test(`a stopped group ${hadMembers ? "that had" : "without"} members stays down after resets`, () =>
    withSimulatedFixture(async (fixture, { clock }) => {
      await fixture.create();
      await fixture.write(100, { ageMs: HOUR_MS });
      await fixture.commit(10);
      await fixture.watch();
      if (hadMembers) await (await fixture.join()).close();
      await clock.after(3 * MINUTE_MS);

      const seen = new Set<string>();
      for (const offset of offsets) {
        await fixture.commit(offset);
        for (let polls = 0; polls < 3; polls += 1) {
          await fixture.monitor.nextLook();
          const { health, cause, caughtUpInMs } = fixture.monitor.group("orders")!;
          seen.add(`${health} ${cause.kind} ${caughtUpInMs}`);
        }
      }
      assert.deepEqual([...seen], ["down noMembers null"]);

      await fixture.commit(100);
      await fixture.until(({ health }) => health === "ok");
    }));
}

test("a monitor that starts after a reset reports the stopped group as down", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(100, { ageMs: HOUR_MS });
    await fixture.commit(10);
    await (await fixture.join()).close();
    await clock.after(10_000);
    await fixture.commit(50);

    assert.equal((await fixture.watch()).health, "down");
  }));

test("a consumer that keeps committing without a member is catching up from its third commit", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(100, { ageMs: HOUR_MS });
    await fixture.commit(0);
    await fixture.watch();
    await clock.after(3 * MINUTE_MS);

    for (const offset of [10, 20, 30]) {
      await fixture.commit(offset);
      await clock.after(20_000);
    }
    assert.equal(fixture.monitor.group("orders")!.health, "catchingUp");
  }));
