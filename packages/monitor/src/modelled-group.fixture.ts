// Shared fixture for the rule and alert tests. It models one group's traffic second by second,
// without a broker. A simulated day takes a few milliseconds.
import { alertLimitsOf, type AlertLimits } from "./alert-limits.ts";
import { AlertRules, type Alert } from "./alerts/alert-rules.ts";
import type { GroupSummary, Health } from "./findings.ts";
import { evaluateGroup } from "./rules/evaluate-group.ts";
import { DAY_MS } from "./time-units.ts";
import { GroupState } from "./state/group-state.ts";
import {
  unknownLimits,
  PartitionState,
  type TopicLimits,
  type TopicState,
} from "./state/topic-state.ts";

const START_MS = 1_800_000_000_000;
const PACE = { intervalMs: 10_000, lateAfterMs: 60_000, stepMs: 60_000 };

export interface Traffic {
  /** Records produced per second, as one rate for every partition or as a rate per partition. */
  readonly in: number | readonly number[];
  /** Maximum records that the group can process per second. */
  readonly out: number | readonly number[];
  /** Default: 5. Use Infinity for a group that does not commit. */
  readonly commitEverySeconds?: number;
  /** Default: one per partition. */
  readonly members?: number;
  /** Whether the members are assigned none of the topic's partitions. */
  readonly isUnassigned?: boolean;
  readonly metadata?: (second: number, offset: number) => string;
}

export class ModelledGroup {
  readonly group = new GroupState("billing", START_MS);
  readonly topic: TopicState;
  readonly alerts: (Alert & { readonly minute: number })[] = [];
  readonly healths = new Set<Health>();
  readonly #rules = new AlertRules();
  readonly #alertLimits: AlertLimits;
  readonly #isFollowed: boolean;
  readonly #truths: { end: number; done: number; offset: number; metadata: string }[];
  #second = 0;

  constructor({
    partitions = 1,
    isFollowed = true,
    backlog = 0,
    members = 0,
    alertAfter,
    ...limits
  }: Partial<TopicLimits> & {
    partitions?: number;
    isFollowed?: boolean;
    backlog?: number;
    members?: number;
    alertAfter?: string[];
  } = {}) {
    this.#alertLimits = alertLimitsOf(alertAfter);
    this.#isFollowed = isFollowed;
    this.topic = {
      name: "orders",
      topicId: "id",
      recreatedMs: undefined,
      logs: [],
      limits: { ...unknownLimits, retentionMs: 7 * DAY_MS, ...limits },
    };
    this.#truths = Array.from({ length: partitions }, (_, index) => {
      const view = {
        index,
        error: "NONE" as const,
        leaderId: 1,
        leaderEpoch: 0,
        replicas: [1, 2],
        isr: [1],
      };
      this.topic.logs.push(new PartitionState(this.topic, view));
      return { end: backlog, done: 0, offset: 0, metadata: "" };
    });
    this.group.hasFetchedOffsets = true;
    this.group.hasCommitted = true;
    this.group.followedSinceMs = isFollowed ? START_MS : undefined;
    this.#join(members);
    this.#poll();
  }

  get nowMs(): number {
    return START_MS + this.#second * 1_000;
  }

  /** The alerts so far, each in the form `began behind`. */
  get alertLog(): string[] {
    return this.alerts.map(({ change, summary }) => `${change} ${summary?.health}`);
  }

  /** Simulates traffic for `minutes`, and returns the summary of the last poll. */
  simulate(minutes: number, traffic: Traffic): GroupSummary {
    const { commitEverySeconds = 5, members = this.#truths.length } = traffic;
    const rateOf = (rates: Traffic["in"], index: number): number =>
      typeof rates === "number" ? rates : rates[index]!;
    this.#join(members);
    if (traffic.isUnassigned) for (const each of this.group.positions.values()) each.member = null;
    for (let left = minutes * 60; left > 0; left -= 1) {
      this.#second += 1;
      for (const [index, truth] of this.#truths.entries()) {
        truth.end += rateOf(traffic.in, index);
        truth.done = Math.min(truth.end, truth.done + rateOf(traffic.out, index));
        // The two-second offset keeps commits from coinciding with polls.
        if ((this.#second + 2) % commitEverySeconds === 0)
          this.#commit(index, traffic.metadata?.(this.#second, Math.floor(truth.done)) ?? "");
      }
      if (this.#second % 10 === 0) this.#poll();
    }
    return this.group.summary!;
  }

  /** Commits the first partition, as a listener with its own schedule does. */
  commit(offset: number, metadata: string): void {
    this.#truths[0]!.done = offset;
    this.#commit(0, metadata);
  }

  /** Advances the time without traffic or polls. */
  skip(durationMs: number): void {
    this.#second += durationMs / 1_000;
  }

  #join(count: number): void {
    const { group } = this;
    group.members = Array.from({ length: count }, (_, id) => ({
      memberId: `m${id}`,
      clientId: `c${id}`,
      host: "/10.0.0.1",
    }));
    group.state = count > 0 ? "Stable" : "Empty";
    group.isAssigned = count > 0;
    for (const log of this.topic.logs)
      group.positionIn(log).member = group.members[log.view.index % count] ?? null;
  }

  #commit(index: number, metadata: string): void {
    const commit = { offset: Math.floor(this.#truths[index]!.done), metadata, timeMs: this.nowMs };
    Object.assign(this.#truths[index]!, commit);
    if (this.#isFollowed)
      this.group.positionIn(this.topic.logs[index]!).committed(commit, this.nowMs);
  }

  #poll(): void {
    const { group, nowMs } = this;
    for (const log of this.topic.logs) {
      const { end, offset, metadata } = this.#truths[log.view.index]!;
      group
        .positionIn(log)
        .seen(
          { offset, metadata, timeMs: nowMs },
          { ...PACE, followedSinceMs: group.followedSinceMs },
        );
      log.endOffset = Math.floor(end);
      log.ends.add({ timeMs: nowMs, offset: log.endOffset }, PACE.intervalMs / 2);
    }
    evaluateGroup(group, { ...PACE, nowMs, alertLimits: this.#alertLimits });
    this.healths.add(group.summary!.health);
    const alerts = this.#rules.evaluate(
      { groups: [{ summary: group.summary!, outage: group.outage }], isComplete: true },
      nowMs,
    );
    this.alerts.push(
      ...alerts.map((alert) => ({ ...alert, minute: Math.floor(this.#second / 60) })),
    );
  }
}

export const KEEPING_UP: Traffic = { in: 100, out: 1_000 };
export const GONE: Traffic = { in: 100, out: 0, members: 0, commitEverySeconds: Infinity };
