// Goal: a group with a limit alerts when, and only when, the limit is exceeded.
// Method: run the whole monitor through random histories of a scripted cluster, and compare its
// notifications with the true arrival times, which the monitor cannot see.
import assert from "node:assert/strict";
import { test } from "node:test";
import { seedsOfTest } from "@naru/harness/seed";
import { bySize } from "@naru/harness/test-size";
import { DAY_MS, MINUTE_MS } from "@naru/monitor/words";
import { simulatedRuntime } from "@naru/runtime/simulated";
import * as fc from "fast-check";
import type { AlertText } from "../src/alerts/alert-message.ts";
import { INTERVAL_MS, startAlertingMonitor } from "./alerting-monitor.fixture.ts";
import { ScriptedCluster, type ScriptedGroup } from "./scripted-cluster.fixture.ts";

const LIMIT_MINUTES = { shop: 8, urgent: 2, report: 30 };
const OPTIONS = { alertAfter: ["8m", "urg*=2m", "report=30m"] };
/** Records committed per partition and poll. Up to three arrive. */
const SPEEDS = { fast: Infinity, slow: 1, hung: 0, stopped: 0, scaledToZero: Infinity };

interface Moment {
  readonly timeMs: number;
  /** Later than `timeMs` if no monitor was running. */
  readonly observedMs: number;
}

/** The cluster, and the facts that a broker does not report. */
class World extends ScriptedCluster {
  readonly arrivals: Moment[][] = [[], []];

  append(count: number, arrival: Moment, ageMs = 0): void {
    for (const [partition, log] of this.logs.entries()) {
      for (let index = 0; index < count && this.isReadable(partition); index += 1) {
        log.push(arrival.timeMs - ageMs);
        this.arrivals[partition]!.push(arrival);
      }
    }
  }
}

class Application implements ScriptedGroup {
  readonly groupId: string;
  readonly coordinatorId: number;
  readonly isManual = false;
  readonly assigned = [0, 1];
  readonly offsets = new Map(this.assigned.map((partition) => [partition, 0]));
  memberId: string | undefined;
  mode: keyof typeof SPEEDS = "stopped";
  isFiring = false;
  readonly #world: World;
  readonly #limitMs: number;
  readonly #offlineSince = new Map<string, Moment>();
  #exceededMs = -Infinity;
  /** A restarted monitor has no offsets until the coordinator responds. */
  #unknownUntilMs = -Infinity;
  #restartedMs = -Infinity;

  constructor(groupId: string, limitMinutes: number, world: World) {
    this.groupId = groupId;
    this.coordinatorId = world.groups.push(this);
    this.#world = world;
    this.#limitMs = limitMinutes * MINUTE_MS;
  }

  step(now: Moment): void {
    const world = this.#world;
    const isAsleep = this.mode === "scaledToZero" && this.#waitMs(now.timeMs) < 5 * MINUTE_MS;
    this.memberId = this.mode === "stopped" || isAsleep ? undefined : "member";

    const hasCoordinator = world.offlineId !== this.coordinatorId;
    this.#trackOffline("coordinator", !hasCoordinator, now);
    for (const [partition, offset] of this.offsets) {
      this.#trackOffline(`${partition}`, !world.isReadable(partition), now);
      if (isAsleep || !hasCoordinator || !world.isReadable(partition)) continue;
      const next = Math.min(world.logs[partition]!.length, offset + SPEEDS[this.mode]);
      this.offsets.set(partition, next);
    }
  }

  /** Records the facts that later checks need. */
  observe(now: Moment): void {
    if (this.#excessMs(now.timeMs, "timeMs") >= 0) this.#exceededMs = now.timeMs;
    if (now.observedMs > now.timeMs) this.#restartedMs = now.observedMs;
    if (this.#restartedMs >= (this.#offlineSince.get("coordinator")?.timeMs ?? Infinity))
      this.#unknownUntilMs = now.timeMs;
  }

  check(alerts: readonly AlertText[], nowMs: number): void {
    const context = `${this.groupId} at minute ${nowMs / MINUTE_MS}`;
    const marginMs = 2 * INTERVAL_MS + this.#limitMs / 30 + MINUTE_MS;

    for (const { isOver } of alerts.filter(({ groupId }) => groupId === this.groupId)) {
      if (!isOver) assert.equal(this.#exceededMs, nowMs, `a false alert: ${context}`);
      this.isFiring = !isOver;
    }

    const isKnown = nowMs - this.#unknownUntilMs >= this.#limitMs + marginMs;
    const excessMs = isKnown
      ? this.#excessMs(nowMs, "observedMs")
      : Math.min(
          this.#offlineExcessMs("coordinator", nowMs, "observedMs"),
          nowMs - this.#restartedMs,
        );
    if (excessMs >= marginMs) assert.ok(this.isFiring, `no alert: ${context}`);

    if (this.#offlineSince.size === 0 && nowMs - this.#exceededMs >= this.#limitMs + marginMs)
      assert.ok(!this.isFiring, `unresolved: ${context}`);
  }

  #trackOffline(name: string, isOffline: boolean, now: Moment) {
    if (!isOffline) this.#offlineSince.delete(name);
    else if (!this.#offlineSince.has(name)) this.#offlineSince.set(name, now);
  }

  #waitMs(nowMs: number, from: keyof Moment = "timeMs"): number {
    const oldest = [...this.offsets].map(([partition, at]) => this.#world.arrivals[partition]![at]);
    return Math.max(...oldest.map((arrival) => nowMs - (arrival?.[from] ?? nowMs)));
  }

  /** Returns the time by which a limit is exceeded. It is negative within the limits. */
  #excessMs(nowMs: number, from: keyof Moment): number {
    return Math.max(
      this.#waitMs(nowMs, from) - this.#limitMs,
      ...[...this.#offlineSince.keys()].map((name) => this.#offlineExcessMs(name, nowMs, from)),
    );
  }

  #offlineExcessMs(name: string, nowMs: number, from: keyof Moment): number {
    const offlineMs = nowMs - (this.#offlineSince.get(name)?.[from] ?? nowMs);
    return offlineMs - Math.min(this.#limitMs, 5 * MINUTE_MS);
  }
}

const event = fc.record({
  action: fc.constantFrom(
    ...(["fast", "fast", "slow", "hung", "stopped", "scaledToZero"] as const),
    ...(["import", "offline", "underMinIsr", "repair", "repair", "restart", "restart"] as const),
  ),
  target: fc.nat(5),
  minutes: fc.constantFrom(1, 2, 4, 7, 15),
  /** Records per poll. */
  rate: fc.nat(3),
  hasEventTimes: fc.boolean(),
});
type Event = typeof event extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns the number of notifications. */
async function runHistory(events: readonly Event[]): Promise<number> {
  const sim = simulatedRuntime({ seed: 1 });
  const { clock } = sim;
  const world = new World();
  const apps = Object.entries(LIMIT_MINUTES).map((each) => new Application(...each, world));
  const [notes, received] = [new Map<string, string>(), [] as AlertText[]];
  const start = () =>
    startAlertingMonitor(world.connect(sim), (sent) => received.push(...sent), notes, OPTIONS);
  let monitor = await sim.run(start());
  let checkedCount = 0;

  const apply = ({ action, target }: Event): void => {
    const timeMs = clock.nowMs();
    if (action === "import") world.append(40, { timeMs, observedMs: timeMs }, 30 * DAY_MS);
    else if (action === "offline") world.offlineId ??= 1 + (target % 3);
    else if (action === "underMinIsr") world.underMinIsr ??= target % 2;
    else if (action === "repair") world.offlineId = world.underMinIsr = undefined;
    else if (action !== "restart") apps[target % 3]!.mode = action;
  };

  /** Changes the world halfway between two polls, and waits for the next such time. */
  const step = async (now: Moment, { rate, hasEventTimes }: Event): Promise<void> => {
    world.append(rate, now, hasEventTimes ? DAY_MS : 0);
    for (const app of apps) app.step(now);
    for (const app of apps) app.observe(now);

    await clock.after(INTERVAL_MS / 2);
    if (now.observedMs === now.timeMs + INTERVAL_MS) monitor = await start();
    await clock.after(INTERVAL_MS / 2);
    if (clock.nowMs() < now.observedMs) return;

    for (const app of apps) app.check(received.slice(checkedCount), now.timeMs);
    checkedCount = received.length;
  };

  await sim.run(async () => {
    await clock.after(INTERVAL_MS / 2);
    for (const each of events) {
      const isRestart = each.action === "restart";
      const endMs = clock.nowMs() + each.minutes * MINUTE_MS;
      apply(each);
      if (isRestart) await monitor.close();

      for (let timeMs = clock.nowMs(); timeMs < endMs; timeMs += INTERVAL_MS)
        await step({ timeMs, observedMs: isRestart ? endMs : timeMs }, each);
    }
    await monitor.close();
  });
  return received.length;
}

for (const seed of seedsOfTest({ first: 1, count: bySize({ small: 1, medium: 3, large: 100 }) })) {
  test(`alerts agree with the true waits (seed ${seed})`, async () => {
    const events = await fc.sample(fc.noBias(event), { seed, numRuns: 25 });
    const count = await runHistory(events).catch((error: unknown) => {
      const history = events.map((each) => `${each.action} ${each.target} (${each.minutes} min)`);
      assert.fail(`${String(error)}\n${history.join(", ")}`);
    });
    assert.ok(count > 0);
  });
}
