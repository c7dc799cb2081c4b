// Which groups alert without any configuration.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { AlertState, MonitorOptions } from "@naru/monitor";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { AlertText } from "../src/alerts/alert-message.ts";
import type { HistoryRow } from "../src/history.ts";
import { INTERVAL_MS, startAlertingMonitor } from "./alerting-monitor.fixture.ts";
import { ScriptedCluster, type ScriptedGroup } from "./scripted-cluster.fixture.ts";

/** Records consumed per poll. One record arrives per poll. */
const speeds: Record<string, number> = { run: Infinity, console: Infinity, slow: 3 };

/**
 * Plays steps such as "run 10", with a duration in minutes. "restart" stops the monitor for that
 * time, and "rewind" moves the group back by over 1,000 records. "idle" is a "stop" without
 * new records. In "hang", the member commits nothing.
 */
async function play(script: string, options?: MonitorOptions) {
  const sim = simulatedRuntime({ seed: 1 });
  const cluster = new ScriptedCluster();
  const log = (cluster.logs[0] = Array.from({ length: 1_000 }, () => sim.clock.nowMs()));
  const offsets = new Map([
    [0, log.length],
    [1, 0],
  ]);
  const group: ScriptedGroup = {
    groupId: "shop",
    coordinatorId: 1,
    isManual: false,
    offsets,
    memberId: undefined,
    assigned: [0, 1],
  };
  cluster.groups.push(group);

  const steps = script.split(", ").map((step) => step.split(" ") as [string, string?]);
  const apply = (action: string) => {
    if (action === "rewind") offsets.set(0, 0);
    else if (action === "offline") cluster.offlineId = 2;
    else if (action === "underMinIsr") cluster.underMinIsr = 0;
    else if (action === "stop" || action === "idle") group.memberId = undefined;
    else group.memberId = group.clientId = action === "console" ? "console-consumer" : "app";
  };
  const [notes, alerts] = [new Map<string, string>(), [] as AlertText[]];
  let lastRows: readonly HistoryRow[] = [];
  const start = () =>
    startAlertingMonitor(
      cluster.connect(sim),
      (sent) => alerts.push(...sent),
      notes,
      options,
      (_, rows) => {
        lastRows = rows;
      },
    );

  return sim.run(async () => {
    apply(steps[0]![0]);
    let monitor = await start();

    for (const [action, minutes = 0] of steps) {
      const durationMs = Number(minutes) * 60_000;
      if (action === "restart") {
        await monitor.close();
        monitor = await sim.clock.after(durationMs).then(start);
        continue;
      }

      apply(action);
      for (let leftMs = durationMs; leftMs > 0; leftMs -= INTERVAL_MS) {
        if (cluster.isReadable(0) && action !== "idle") log.push(sim.clock.nowMs());
        offsets.set(0, Math.min(log.length, offsets.get(0)! + (speeds[action] ?? 0)));
        await monitor.nextLook();
      }
    }

    await monitor.close();
    const fired = alerts.filter(({ isOver }) => !isOver);
    return {
      fired,
      lastRows,
      state: monitor.alertStatus("shop")!.state,
      lag: monitor.group("shop")!,
    };
  });
}

const cases: [script: string, alertCount: number, state: AlertState, options?: MonitorOptions][] = [
  ["run 1", 0, "withinLimit"],
  ["run 1, stop 4", 0, "pending"],
  ["run 1, stop 7", 1, "firing"],
  ["stop 7", 1, "firing"],
  ["run 1, stop 4, restart, stop 3", 1, "firing"],
  ["run 1, stop 7, restart 600, stop 1", 2, "firing"],
  ["run 1, stop 4, run 1", 0, "withinLimit"],
  ["run 1, stop 7, run 3, stop 7", 2, "firing"],
  ["run 1, idle 20", 0, "withinLimit"],
  ["run 1, stop 1, restart 5000, stop 7", 0, "abandoned"],
  ["console 2, stop 7", 0, "consoleConsumer"],
  ["console 2, stop 1, restart, stop 7", 0, "consoleConsumer"],
  ["console 1, run 1, stop 7", 1, "firing"],
  ["run 1, console 1, stop 7", 1, "firing"],
  ["rewind, slow 7", 1, "firing"],
  ["run 6, rewind, slow 4", 0, "pending"],
  ["run 6, rewind, slow 7", 1, "firing"],
  ["run 1, hang 9", 1, "firing"],
  ["run 1, hang 9", 0, "withinLimit", { lateAfterMs: 1_800_000 }],
  ["run 1, hang 9", 0, "withinLimit", { alertAfter: ["sh*=30m"] }],
  ["stop 7", 0, "muted", { mute: ["shop"] }],
];

for (const [script, alertCount, state, options] of cases) {
  const name = `${[script, ...Object.keys(options ?? {})].join(" with ")}: ${state}`;
  test(name, async () => {
    const result = await play(script, options);
    assert.deepEqual([result.fired.length, result.state], [alertCount, state]);
  });
}

test("an alert for a backfill has the forecast, the topic and the flag that raises the limit", async () => {
  const { title, health, why } = (await play("run 6, rewind, slow 7")).fired[0]!;
  assert.deepEqual([title, health], ["shop is catching up slowly", "behind"]);
  assert.match(why, /will catch up in .* Topic: orders\. Alert limit: 5 min\./);
  assert.match(why, /--alert-after PATTERN=TIME/);
});

test("a partition below min.insync.replicas is unknown, and so is its group", async () => {
  const { lag, state } = await play("run 1, underMinIsr 8");
  assert.deepEqual(
    [state, lag.health, ...lag.partitions.map(({ health }) => health)],
    ["firing", "unknown", "unknown", "ok"],
  );
});

test("the lag history continues below min.insync.replicas, but not without a leader", async () => {
  const { lastRows } = await play("run 1, underMinIsr, run 2");
  assert.deepEqual(
    lastRows.map(({ topic }) => topic),
    ["", "orders"],
  );

  const offline = await play("run 1, offline, run 2");
  assert.deepEqual([offline.lag.cause.kind, offline.lastRows], ["noLeader", []]);
});
