import type { Admin, Kafka } from "@naru/client";
import { ANY_BROKER, clusterBehind, requestGroupOffsets } from "@naru/client/tools";
import type { Sight } from "@naru/monitor";
import { errorByCode } from "@naru/protocol";
import { BrokerScraper } from "./broker-scraper.ts";
import { DiskUsage } from "./disk-usage.ts";

/** How long a user's permissions are cached. A revoked ACL takes effect within this time. */
const PERMISSIONS_TTL_MS = 3_000;
/** The timeout for every Kafka call. It is short, because a user is waiting for the response. */
export const CALL_TIMEOUT = { timeoutMs: 10_000 } as const;
/** OffsetFetch results that a broker returns only after authorization has succeeded. */
const authorizedResults = new Set(["NONE", "NOT_COORDINATOR", "COORDINATOR_LOAD_IN_PROGRESS"]);

/** The identity of a request. All of the request's Kafka operations use this caller's client. */
export class Caller {
  readonly kafka: Kafka;
  readonly admin: Admin;
  readonly disks: DiskUsage;
  readonly scraper: BrokerScraper;
  /** The Kafka user name, or null if the caller uses the console's own credentials. */
  readonly user: string | null;
  #permissions: { readonly untilMs: number; readonly resources: Promise<Sight> } | undefined;

  constructor(kafka: Kafka, user: string | null) {
    this.kafka = kafka;
    this.user = user;
    this.admin = kafka.admin();
    this.disks = new DiskUsage(kafka);
    this.scraper = new BrokerScraper(kafka.runtime.clock);
  }

  /** Returns the topics and groups that the caller may describe, or undefined if unrestricted. */
  async visibleResources(): Promise<Sight | undefined> {
    if (this.user === null) return undefined;
    const nowMs = this.kafka.runtime.clock.monotonicMs();
    if (this.#permissions === undefined || nowMs > this.#permissions.untilMs)
      this.#permissions = {
        untilMs: nowMs + PERMISSIONS_TTL_MS,
        resources: this.#fetchPermissions(),
      };
    return this.#permissions.resources;
  }

  /** Clears the cached permissions after the caller makes a change, such as creating a topic. */
  invalidatePermissions(): void {
    this.#permissions = undefined;
  }

  async #fetchPermissions(): Promise<Sight> {
    const topics = await this.admin.listTopics({ listInternal: true, ...CALL_TIMEOUT });
    // DESCRIBE on the cluster lists every group, so check each group's own ACL with OffsetFetch.
    const listed = (await this.admin.listGroups(CALL_TIMEOUT)).map(({ groupId }) => ({
      groupId,
      partitions: [],
    }));
    const results = await requestGroupOffsets(clusterBehind(this.kafka), ANY_BROKER, {
      groups: listed,
    });
    const groups = [...results].filter(([, { errorCode }]) =>
      authorizedResults.has(errorByCode(errorCode)),
    );
    return {
      topics: new Set(topics.map(({ name }) => name)),
      groups: new Set(groups.map(([groupId]) => groupId)),
    };
  }
}
