// The waits that a listener publishes in its offset metadata.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withWait, type PartitionWait } from "@naru/client/parts";
import type { GroupSummary } from "../findings.ts";
import { ModelledGroup } from "../modelled-group.fixture.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";

const DELAY_MS = 15 * MINUTE_MS;
const QUIET = { in: 0, out: 0, commitEverySeconds: Infinity };
const ARRIVING = { ...QUIET, in: 10 };

function commit(model: ModelledGroup, offset: number, wait: Partial<PartitionWait>): void {
  const whole = { delayMs: 0, dueMs: 0, lateMs: 0, ...wait };
  model.commit(offset, withWait({ offset, metadata: "" }, whole));
}

/** Receives ten records a second, and commits every five seconds. */
function run(model: ModelledGroup, minutes: number, onCommit: () => void): GroupSummary {
  for (let step = 0; step < minutes * 12; step += 1) {
    model.simulate(5 / 60, ARRIVING);
    onCommit();
  }
  return model.group.summary!;
}

/** Runs a punctual listener that delays each record by 15 minutes. */
function remind(model: ModelledGroup, minutes: number, kind: "delay" | "hold"): GroupSummary {
  const firstDueMs = model.nowMs + DELAY_MS;
  const waitOf = () =>
    kind === "delay" ? { delayMs: DELAY_MS } : { dueMs: Math.max(firstDueMs, model.nowMs) };

  commit(model, 0, waitOf());
  return run(model, minutes, () => {
    if (model.nowMs > firstDueMs) commit(model, (model.nowMs - firstDueMs) / 100, waitOf());
  });
}

/** Returns the minutes after which a group that no longer commits is stopped, and alerts. */
function minutesToReport(model: ModelledGroup, members: number): [string, number, number] {
  let [stoppedAfter, minutes] = [0, 0];
  for (; model.alerts.length === 0 && minutes < 60; minutes += 0.5) {
    const { health } = model.simulate(0.5, { ...ARRIVING, members });
    if (health === "stalled" || health === "down") stoppedAfter ||= minutes + 0.5;
  }
  return [model.alertLog.join(), stoppedAfter, minutes];
}

for (const isFollowed of [true, false]) {
  for (const kind of ["delay", "hold"] as const) {
    const how = `a ${kind}, ${isFollowed ? "with" : "without"} commit times`;

    test(`a punctual listener is ok and raises no alert with ${how}`, () => {
      for (const alertAfter of [[], ["30s"]]) {
        const model = new ModelledGroup({ isFollowed, alertAfter, retentionMs: HOUR_MS });
        const { lag, waitingMs, cause } = remind(model, 60, kind);

        assert.deepEqual([[...model.healths], model.alertLog], [["ok"], []]);
        assert.deepEqual([Math.round(lag! / 1_000), cause.kind], [9, "delayed"]);
        assert.ok(waitingMs! <= 10_000, `${waitingMs}`);
      }
    });

    test(`a listener that hangs or dies is reported from the due time with ${how}`, () => {
      for (const [members, health] of [
        [1, "stalled"],
        [0, "down"],
      ] as const) {
        for (const minutes of [15, 40]) {
          const model = new ModelledGroup({ isFollowed });
          remind(model, minutes, kind);

          const [alerts, stoppedAfter, alertedAfter] = minutesToReport(model, members);
          assert.equal(alerts, `began ${health}`);
          assert.ok(stoppedAfter >= 2 && stoppedAfter <= 2.5, `${stoppedAfter}`);
          assert.ok(alertedAfter >= 5 && alertedAfter <= 5.5, `${alertedAfter}`);
        }
      }
    });
  }
}

test("the reason says when the next record is due", () => {
  const { reason } = remind(new ModelledGroup(), 5, "hold");
  assert.equal(
    reason,
    "The listener is delaying records in orders-0. The next one is due in 10 min.",
  );
});

test("long waits do not teach the monitor to excuse a stall", () => {
  const model = new ModelledGroup();
  commit(model, 0, { delayMs: DELAY_MS });
  for (let offset = 60; offset <= 300; offset += 60) {
    model.simulate(0.1, ARRIVING);
    model.simulate(15, QUIET);
    commit(model, offset, { delayMs: DELAY_MS });
  }

  assert.equal(model.simulate(17.5, ARRIVING).health, "stalled");
});

test("a backlog behind short holds is behind, and alerts", () => {
  const model = new ModelledGroup();
  const startMs = model.nowMs;
  const { health, cause, waitingMs } = run(model, 20, () => {
    const lateMs = (model.nowMs - startMs) / 2;
    commit(model, lateMs / 100, { dueMs: model.nowMs + 6_000, lateMs });
  });

  assert.deepEqual([health, cause.kind, model.alertLog], ["behind", "rates", ["began behind"]]);
  assert.equal(Math.round(waitingMs! / MINUTE_MS), 10);
});

test("a late record is behind during its hold, and stalled only after it", () => {
  const model = new ModelledGroup();
  model.simulate(1, ARRIVING);
  commit(model, 1, { dueMs: model.nowMs + DELAY_MS, lateMs: 0 });
  model.simulate(3, ARRIVING);
  commit(model, 1, { dueMs: model.nowMs + DELAY_MS, lateMs: 3 * MINUTE_MS });

  const held = model.simulate(14, ARRIVING);
  assert.deepEqual([held.health, held.cause.kind], ["behind", "delayed"]);
  assert.equal(model.simulate(2.5, ARRIVING).health, "behind");

  const hung = model.simulate(1, ARRIVING);
  assert.deepEqual([hung.health, hung.cause.kind], ["stalled", "standsStill"]);
});

test("a commit that only drops an old hold is no progress", () => {
  const model = new ModelledGroup();
  remind(model, 15, "hold");
  assert.equal(model.simulate(3, ARRIVING).health, "stalled");

  commit(model, 0, {});
  assert.equal(model.simulate(0.5, ARRIVING).health, "stalled");
});

test("the time to catch up excludes the records that are not due", () => {
  const model = new ModelledGroup();
  remind(model, 15, "delay");
  model.simulate(30, ARRIVING);

  let offset = 0;
  const found = run(model, 15, () => commit(model, (offset += 100), { delayMs: DELAY_MS }));
  assert.deepEqual([found.health, Math.round(found.caughtUpInMs! / MINUTE_MS)], ["catchingUp", 15]);
});

for (const kind of ["delay", "hold"] as const) {
  test(`a ${kind} is losing if retention ends before or shortly after the due time`, () => {
    for (const minutes of [10, 16]) {
      const model = new ModelledGroup({ retentionMs: minutes * MINUTE_MS });
      const { health, cause, firstLossInMs } = remind(model, 2, kind);
      assert.deepEqual([health, cause.kind], ["losing", "delayed"]);
      assert.equal(Math.round(firstLossInMs! / MINUTE_MS), minutes - 2);
    }
  });

  test(`a ${kind} is losing only if retention.bytes cannot hold the waiting records`, () => {
    const healths = [5_000, 12_000].map((retentionBytes) => {
      const model = new ModelledGroup({ retentionBytes });
      model.topic.logs[0]!.bytesPerRecord = 1;
      remind(model, retentionBytes === 5_000 ? 2 : 40, kind);
      return model.healths.has("losing");
    });
    assert.deepEqual(healths, [true, false]);
  });
}

test("a record that is held again and again is losing hours before retention ends", () => {
  const model = new ModelledGroup({ retentionMs: 24 * HOUR_MS });
  model.simulate(1, ARRIVING);
  const healths = Array.from({ length: 23 }, () => {
    commit(model, 0, { dueMs: model.nowMs + HOUR_MS });
    return model.simulate(60, QUIET).health;
  });
  assert.deepEqual([healths[19], healths[21]], ["ok", "losing"]);
});
