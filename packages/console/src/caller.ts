import type { Admin, Kafka } from "@naru/client";
import { clusterBehind, offsetFetchCall } from "@naru/client/tools";
import type { Sight } from "@naru/monitor";
import { errorByCode } from "@naru/protocol";
import { BrokerScraper } from "./broker-scraper.ts";
import { DiskUsage } from "./disk-usage.ts";

/** A right that is withdrawn stops to work on the page within this time. */
const SIGHT_MS = 3_000;
/** For every call to Kafka: a person waits. */
export const IN_TIME = { timeoutMs: 10_000 } as const;
/** A broker gives these only after it has checked the right. */
const grantedAnswers = new Set([
  "NONE",
  "NOT_COORDINATOR",
  "COORDINATOR_LOAD_IN_PROGRESS",
  "GROUP_ID_NOT_FOUND",
]);

/** Whoever sends a request. All that the request does in Kafka, it does through this client. */
export class Caller {
  readonly kafka: Kafka;
  readonly admin: Admin;
  readonly disks: DiskUsage;
  readonly scraper: BrokerScraper;
  /** null for those who act as the console's own user. */
  readonly user: string | null;
  #sight: { readonly untilMs: number; readonly found: Promise<Sight> } | undefined;

  constructor(kafka: Kafka, user: string | null) {
    this.kafka = kafka;
    this.user = user;
    this.admin = kafka.admin();
    this.disks = new DiskUsage(kafka);
    this.scraper = new BrokerScraper(kafka.runtime.clock);
  }

  /** Which of the monitor's findings the caller may see, as Kafka says; undefined for all. */
  async sight(): Promise<Sight | undefined> {
    if (this.user === null) return undefined;
    const nowMs = this.kafka.runtime.clock.monotonicMs();
    if (this.#sight === undefined || nowMs > this.#sight.untilMs)
      this.#sight = { untilMs: nowMs + SIGHT_MS, found: this.#askSight() };
    return this.#sight.found;
  }

  /** After a change of the caller's own, such as a new topic. */
  forgetSight(): void {
    this.#sight = undefined;
  }

  async #askSight(): Promise<Sight> {
    const topics = await this.admin.listTopics({ listInternal: true, ...IN_TIME });
    // Who may describe the cluster is told the names of all groups, but not their offsets.
    const listed = (await this.admin.listGroups(IN_TIME)).map(({ groupId }) => ({
      groupId,
      topics: [],
    }));
    const told =
      listed.length === 0
        ? []
        : (await clusterBehind(this.kafka).requestAny(offsetFetchCall, { groups: listed })).groups;
    const groups = told.filter(({ errorCode }) => grantedAnswers.has(errorByCode(errorCode)));
    return {
      topics: new Set(topics.map(({ name }) => name)),
      groups: new Set(groups.map(({ groupId }) => groupId)),
    };
  }
}
