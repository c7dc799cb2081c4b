// Goal: every lasting outage alerts, every alert resolves, and nothing else alerts.
// Method: run the whole monitor through random histories of a scripted cluster. A model that knows
// what each application is doing, but nothing of health states, checks the alerts at every step.
import assert from "node:assert/strict";
import { test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { bySize } from "@naru/harness/test-size";
import { simulatedRuntime } from "@naru/runtime/simulated";
import * as fc from "fast-check";
import type { AlertText } from "../src/alerts/alert-message.ts";
import { INTERVAL_MS, startAlertingMonitor } from "./alerting-monitor.fixture.ts";
import { ScriptedCluster, type ScriptedGroup } from "./scripted-cluster.fixture.ts";

const STEPS_PER_MINUTE = 2;
/** Minutes: the limit is 5, messages are batched for 1, and a restart can add to both. */
const [ALERTS_WITHIN, QUIET_FOR, RESOLVES_WITHIN] = [8, 4, 3];

type Mode = "working" | "stopped" | "hung" | "crashing";

/** An application, and what the rule demands of its alert. */
class Application implements ScriptedGroup {
  readonly groupId: string;
  readonly coordinatorId: number;
  readonly isManual: boolean;
  readonly offsets = new Map<number, number>();
  memberId: string | undefined;
  assigned: number[] = [];
  mode: Mode = "working";
  isFiring = false;
  readonly #cluster: ScriptedCluster;
  readonly #minutes = { problem: 0, outage: 0, fine: 0 };
  /** A new member may skip the records that precede its assignment. */
  readonly #assignedAt = new Map<number, number>();
  #startCount = 0;

  constructor(groupId: string, cluster: ScriptedCluster) {
    this.groupId = groupId;
    this.coordinatorId = 1 + (cluster.groups.push(this) % 3);
    this.isManual = groupId === "manual" || groupId === "partial";
    this.#cluster = cluster;
    this.become("working");
  }

  /** Like kafka-go, an application finds new partitions only when it starts. */
  become(mode: Mode) {
    this.mode = mode;
    if (mode === "hung" && this.memberId !== undefined) return;
    this.memberId = mode === "stopped" ? undefined : `m${(this.#startCount += 1)}`;
    this.assigned = this.#expected;

    for (const each of mode === "stopped" ? [] : this.assigned)
      if (!this.#assignedAt.has(each)) this.#assignedAt.set(each, this.#cluster.logs[each]!.length);
  }

  step(step: number) {
    const cluster = this.#cluster;
    if (this.mode === "crashing" && step % 6 === 0) this.become("crashing");
    else if (this.mode === "crashing") this.memberId = undefined;

    if (this.mode !== "working" || this.groupId === "neverCommits") return;
    if (cluster.offlineId === this.coordinatorId) return;
    for (const partition of this.assigned.filter((each) => cluster.isReadable(each)))
      this.offsets.set(partition, cluster.logs[partition]!.length);
  }

  check(wasFiring: boolean, context: string) {
    const minutes = this.#minutes;
    const count = (before: number, holds: boolean) => (holds ? before + 1 / STEPS_PER_MINUTE : 0);
    const hasProblem = this.#isBlocked || this.#isWaiting;
    minutes.problem = count(minutes.problem, hasProblem);
    minutes.fine = count(minutes.fine, !hasProblem);
    minutes.outage = count(minutes.outage, this.#isBlocked || this.#isLate);

    if (minutes.outage >= ALERTS_WITHIN) assert.ok(this.isFiring, `no alert: ${context}`);
    if (minutes.fine >= RESOLVES_WITHIN) assert.ok(!this.isFiring, `unresolved: ${context}`);
    if (!this.isFiring || wasFiring) return;

    assert.ok(!hasProblem || minutes.problem >= QUIET_FOR, `too early: ${context}`);
  }

  get #expected() {
    return this.groupId === "partial" ? [0] : [...this.#cluster.logs.keys()];
  }

  get #isBlocked() {
    const cluster = this.#cluster;
    const isReadable = this.#expected.every((each) => cluster.isReadable(each));
    return !isReadable || cluster.offlineId === this.coordinatorId;
  }

  get #isWaiting() {
    const isUnread = (each: number) =>
      (this.offsets.get(each) ?? 0) < this.#cluster.logs[each]!.length;
    return this.groupId !== "neverCommits" && this.#expected.some(isUnread);
  }

  get #isLate() {
    const lagOf = (each: number) =>
      this.#cluster.logs[each]!.length -
      (this.offsets.get(each) ?? this.#assignedAt.get(each) ?? 0);
    return this.#isWaiting && this.#expected.some((each) => lagOf(each) > 2 * STEPS_PER_MINUTE);
  }
}

const event = fc.record({
  action: fc.constantFrom(
    ...(["working", "working", "stopped", "hung", "crashing"] as const),
    ...(["addPartition", "offline", "underMinIsr", "repair", "repair", "restart"] as const),
  ),
  target: fc.nat(5),
  minutes: fc.constantFrom(1, 2, 4, 7, 15, 25),
});
type Event = typeof event extends fc.Arbitrary<infer Value> ? Value : never;

async function runHistory(events: readonly Event[]) {
  const sim = simulatedRuntime({ seed: 1 });
  const cluster = new ScriptedCluster();
  const names = ["service", "manual", "partial", "neverCommits"];
  const apps = names.map((name) => new Application(name, cluster));
  const [notes, received] = [new Map<string, string>(), [] as AlertText[]];
  const start = () =>
    startAlertingMonitor(cluster.connect(sim), (alerts) => received.push(...alerts), notes);
  let monitor = await sim.run(start());
  let step = 0;

  const run = async (minutes: number) => {
    for (const end = step + minutes * STEPS_PER_MINUTE; step < end; step += 1) {
      for (const [partition, log] of cluster.logs.entries())
        if (cluster.isReadable(partition)) log.push(sim.clock.nowMs());
      for (const app of apps) app.step(step);
      await monitor.nextLook();
      await sim.clock.after(INTERVAL_MS / 2);
      assert.equal(monitor.status.failure, null);

      const alerts = received.splice(0);
      for (const app of apps) {
        const wasFiring = app.isFiring;
        for (const { groupId, isOver } of alerts)
          if (groupId === app.groupId) app.isFiring = !isOver;
        const { health, reason } = monitor.group(app.groupId) ?? {};
        assert.ok(wasFiring || !app.isFiring || health !== "ok", `${app.groupId} alerts but is ok`);
        app.check(wasFiring, `${app.groupId} at step ${step} is ${health}. ${reason}`);
      }
    }
  };
  const apply = async ({ action, target }: Omit<Event, "minutes">) => {
    if (action === "addPartition") cluster.logs.push([]);
    else if (action === "offline") cluster.offlineId ??= 1 + (target % 3);
    else if (action === "underMinIsr") cluster.underMinIsr ??= target % cluster.logs.length;
    else if (action === "repair") cluster.offlineId = cluster.underMinIsr = undefined;
    else if (action === "restart") monitor = await monitor.close().then(start);
    else apps[target % 2]!.become(action);
  };

  await sim.run(async () => {
    await run(3);
    for (const each of events) await apply(each).then(() => run(each.minutes));

    await apply({ action: "repair", target: 0 });
    for (const app of apps) app.become("working");
    await run(22);
    await monitor.close();
  });
  assert.deepEqual(
    apps.filter(({ isFiring }) => isFiring),
    [],
  );
}

for (const seed of seedsOfTest({ first: 1, count: bySize({ small: 1, medium: 3, large: 6 }) })) {
  test(`every lasting outage alerts, and every alert resolves (seed ${seed})`, async () => {
    const events = await fc.sample(fc.noBias(event), { seed, numRuns: 12 });
    await runHistory(events).catch((error: unknown) => {
      const history = events.map((each) => `${each.action} ${each.target} (${each.minutes} min)`);
      assert.fail(`${String(error)}\n${history.join(", ")}`);
    });
  });
}
