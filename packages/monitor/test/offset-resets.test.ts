// An offset reset is a commit without a member. It must not pass for a running consumer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { HOUR_MS, MINUTE_MS } from "@naru/monitor/words";
import { withSimulatedFixture } from "./simulated-fixture.ts";

test("a stopped group stays down after resets", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(100, { ageMs: HOUR_MS });
    await fixture.commit(10);
    await fixture.watch();
    await (await fixture.join()).close();
    await clock.after(3 * MINUTE_MS);

    const seen = new Set<string>();
    for (const offset of [40, 90, 5, 60]) {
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

test("a commit is progress in a group that never had members", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(100, { ageMs: HOUR_MS });
    await fixture.commit(0);
    await clock.after(11 * MINUTE_MS);
    await fixture.commit(10);

    assert.equal((await fixture.watch()).health, "behind");
  }));
