/**
 * Commits the offsets of one group, and checks them against the documentation of
 * `offsets.retention.minutes`. The retention period of an offset starts:
 *
 * - when the group becomes empty, if the group subscribed to the topic
 * - at the last commit, if the group does not subscribe to the topic or never had members
 *
 * Deleting the group, the offset or the topic removes the offset immediately.
 */
import type { Consumer } from "@naru/client";
import { pick } from "../nemesis.ts";
import { longTimeouts } from "../workloads/workload.ts";
import { requiresKeeping, type Rule } from "./audit.ts";
import { HOUR_MS, isPast, isWithin, type RetentionWorkload, type Scenario } from "./scenario.ts";

export const OFFSETS_RETENTION_MS = 71 * HOUR_MS;

/** The protocol of the group's member. A standalone group has commits but no members. */
type GroupKind = "classic" | "consumer" | "standalone";

interface Commit {
  readonly offset: number;
  readonly atMs: number;
  rule: Rule | undefined;
}

/** A group with offsets for a topic that its member subscribes to, and for another topic. */
export class GroupWorkload implements RetentionWorkload {
  readonly #scenario: Scenario;
  readonly #groupId: GroupKind;
  readonly #subscribedTopic: string;
  readonly #unsubscribedTopic: string;
  readonly #commits = new Map<string, Commit>();
  #member: Consumer | undefined;
  #emptySinceMs = 0;

  constructor(scenario: Scenario, kind: GroupKind) {
    this.#scenario = scenario;
    this.#groupId = kind;
    this.#subscribedTopic = `${kind}-input`;
    this.#unsubscribedTopic = `${kind}-other`;
  }

  async prepare(): Promise<void> {
    for (const name of [this.#subscribedTopic, this.#unsubscribedTopic]) {
      await this.#scenario.kafka.admin().createTopic({ name, replicationFactor: 3 });
    }
  }

  async act(): Promise<void> {
    const { random } = this.#scenario;
    if (random.integer(6) === 0) await this.#changeMembership();
    if (random.integer(12) === 0) await this.#delete();

    // An offset is rarely committed again, so that it gets older than the retention period.
    for (const topic of [this.#subscribedTopic, this.#unsubscribedTopic]) {
      if (random.integer(this.#isKept(topic) ? 20 : 3) === 0) await this.#commit(topic);
    }
  }

  async check(): Promise<void> {
    const { kafka, audit } = this.#scenario;
    const listed = await kafka.admin().listConsumerGroupOffsets(this.#groupId);

    for (const [topic, commit] of this.#commits) {
      const found = listed.find((each) => each.topic === topic);
      // An offset that is gone keeps its rule until the next commit.
      if (this.#isKept(topic) || (commit.rule === undefined && found !== undefined))
        commit.rule = this.#ruleOf(topic, commit);

      const exists = this.#isKept(topic) ? found?.offset === commit.offset : found !== undefined;
      audit.check(`${topic} in group ${this.#groupId}`, commit.rule, { exists });
    }
  }

  #ruleOf(topic: string, { atMs }: Commit): Rule | undefined {
    const nowMs = this.#scenario.clock.nowMs();
    const isEmpty = this.#member === undefined;
    const isRecentlyEmptied = isWithin(nowMs - this.#emptySinceMs, OFFSETS_RETENTION_MS);

    if (isWithin(nowMs - atMs, OFFSETS_RETENTION_MS)) {
      // A commit by an operator does not extend the retention period of an empty group.
      const isAbandoned = isEmpty && this.#groupId !== "standalone" && !isRecentlyEmptied;
      return isAbandoned ? undefined : "offset within offsets.retention.minutes";
    }

    if (topic === this.#subscribedTopic) {
      if (!isEmpty) return "old offset of a subscribed topic";
      if (isRecentlyEmptied) return "old offset of a recently emptied group";
    }

    const sinceMs = isEmpty ? Math.max(atMs, this.#emptySinceMs) : atMs;
    const isExpired = isPast(nowMs - sinceMs, OFFSETS_RETENTION_MS);
    return isExpired ? "offset past offsets.retention.minutes" : undefined;
  }

  #isKept(topic: string): boolean {
    return requiresKeeping(this.#commits.get(topic)?.rule);
  }

  async #changeMembership(): Promise<void> {
    const { cluster, clock, report } = this.#scenario;
    const groupId = this.#groupId;
    if (groupId === "standalone") return;
    report(`a member ${this.#member === undefined ? "joins" : "leaves"} group ${groupId}`);

    if (this.#member !== undefined) {
      await this.#member.close();
      this.#member = undefined;
      this.#emptySinceMs = clock.nowMs();
      return;
    }

    this.#member = cluster.kafka("app", longTimeouts).consumer({
      groupId,
      groupProtocol: groupId,
      topics: [this.#subscribedTopic],
      enableAutoCommit: false,
      fetchMaxWaitMs: 4_000,
    });
    // The topic is empty, so this call polls until the consumer closes.
    void this.#member[Symbol.asyncIterator]().next();
    while (this.#member.assignment().length === 0) await clock.after(100);
  }

  async #commit(topic: string): Promise<void> {
    const { kafka, clock, random, report } = this.#scenario;
    const offset = random.integer(1_000_000);
    const offsets = [{ topic, partition: 0, offset }];
    report(`commit ${topic} in group ${this.#groupId}`);

    await (this.#member?.commit(offsets) ??
      kafka.admin().alterConsumerGroupOffsets(this.#groupId, offsets));
    const rule = "offset within offsets.retention.minutes";
    this.#commits.set(topic, { offset, atMs: clock.nowMs(), rule });
  }

  async #delete(): Promise<void> {
    const { kafka, random, report } = this.#scenario;
    const [admin, topic] = [kafka.admin(), this.#unsubscribedTopic];
    if (!this.#isKept(topic)) return;

    const target = pick(random, this.#member ? ["offset"] : ["offset", "topic", "group"]);
    report(`delete the ${target} of ${topic}`);
    this.#commits.get(topic)!.rule = "deleted offset";

    if (target === "offset") {
      await admin.deleteConsumerGroupOffsets(this.#groupId, [{ topic, partition: 0 }]);
    } else if (target === "topic") {
      await admin.deleteTopic(topic);
      await admin.createTopic({ name: topic, replicationFactor: 3 });
    } else {
      await admin.deleteConsumerGroups([this.#groupId]);
      for (const commit of this.#commits.values()) commit.rule = "deleted offset";
    }
  }
}
