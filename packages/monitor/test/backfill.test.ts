import assert from "node:assert/strict";
import { test } from "node:test";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "@naru/monitor/words";
import { withSimulatedFixture } from "./simulated-fixture.ts";

test("a backfill from before the monitor's start has no forecast of data loss", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create(1, { "retention.ms": `${7 * HOUR_MS}`, "segment.ms": `${HOUR_MS}` });
    await fixture.commit(0);
    await fixture.write(10, { ageMs: 10 * HOUR_MS });
    await clock.after(10 * MINUTE_MS);

    const { health, firstLossInMs, unread } = await fixture.watch();
    assert.notEqual(health, "losing");
    assert.deepEqual([firstLossInMs, unread], [null, 10]);
  }));

test("the loss of a backfill that the monitor has seen is forecast from its arrival", () =>
  withSimulatedFixture(async (fixture) => {
    await fixture.create(1, { "retention.ms": `${7 * DAY_MS}` });
    await fixture.commit(0);
    await fixture.watch();
    await fixture.write(10, { ageMs: 30 * DAY_MS });

    const { health, firstLossInMs } = await fixture.until((lag) => lag.firstLossInMs !== null);
    assert.deepEqual([health, Math.round(firstLossInMs! / DAY_MS)], ["behind", 7]);
  }));
