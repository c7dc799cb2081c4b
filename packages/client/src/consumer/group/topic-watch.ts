import { ProtocolError } from "@naru/protocol";
import type { Timer } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicView } from "../../cluster/cluster-view.ts";
import type { MetadataFollower } from "../../cluster/metadata-updates.ts";
import { ErrorReporter } from "../../error-reporter.ts";
import { OutageLog } from "../../outage-log.ts";
import { loggerOf, type ConsumerSettings } from "../consumer-settings.ts";
import { actionFor, errorRules } from "../error-rules.ts";
import type { Subscription } from "./group-member.ts";

export interface TopicWatchOptions {
  readonly cluster: Cluster;
  readonly settings: Pick<
    ConsumerSettings,
    "allowAutoCreateTopics" | "excludeInternalTopics" | "listenerLogger"
  >;
  /** Called after each update of the metadata. */
  readonly onUpdate: () => void;
  /** Called if a topic that was subscribed to by name is unauthorized or invalid. */
  readonly onError: (error: ProtocolError) => void;
}

/** Metadata refresh interval while a subscribed topic is missing. */
const MISSING_TOPIC_MS = 1_000;

/** Number of lookups before a warning, because a new topic takes time to reach every broker. */
const LOOKUPS_BEFORE_WARNING = 3;

/** Follows the topics of a subscription in the cluster's metadata. */
export class TopicWatch implements MetadataFollower {
  readonly #options: TopicWatchOptions;
  readonly #errorReporter: ErrorReporter;
  readonly #outages: OutageLog;
  #subscription: Subscription = { kind: "topics", topics: [] };
  #extraTopics: readonly string[] = [];
  #refreshTimer: Timer | undefined;
  #isWatching = false;
  readonly #rejectedTopics = new Set<string>();
  /** Number of consecutive lookups that did not find a topic, by topic name. */
  readonly #missCounts = new Map<string, number>();

  constructor(options: TopicWatchOptions) {
    const { runtime } = options.cluster;
    const logger = loggerOf(options);
    this.#options = options;
    this.#errorReporter = new ErrorReporter(logger, "consumer", runtime.clock);
    this.#outages = new OutageLog(logger);
  }

  get followedTopics(): Iterable<string> | "all" {
    const subscription = this.#subscription;
    if (subscription.kind === "regexp") return "all";
    return subscription.kind === "topics"
      ? [...subscription.topics, ...this.#extraTopics]
      : this.#extraTopics;
  }

  /** The existing topics that match the subscription. Empty for a broker-side pattern. */
  get topics(): TopicView[] {
    const { metadata } = this.#options.cluster;
    const subscription = this.#subscription;
    if (subscription.kind === "topics") {
      return subscription.topics.flatMap((name) => metadata.topic(name) ?? []);
    }
    if (subscription.kind === "pattern") return [];
    const { excludeInternalTopics } = this.#options.settings;
    return [...metadata.topics.values()].filter(
      ({ name, isInternal }) =>
        !(isInternal && excludeInternalTopics) && matches(subscription.pattern, name),
    );
  }

  /** Whether the metadata shows which of the subscribed topics exist. */
  get isResolved(): boolean {
    const { metadata } = this.#options.cluster;
    if (this.#subscription.kind !== "topics") return metadata.brokers.size > 0;
    return this.#subscription.topics.every(
      (name) => this.#exists(name) || metadata.errorOf(name) !== undefined,
    );
  }

  get isByName(): boolean {
    return this.#subscription.kind !== "regexp";
  }

  /** The topic names to send to the coordinator, including named topics that do not exist yet. */
  get names(): readonly string[] {
    return this.#subscription.kind === "topics"
      ? this.#subscription.topics
      : this.topics.map(({ name }) => name);
  }

  /** Returns whether a topic is subscribed to by name or by RegExp, whether or not it exists. */
  includes(topic: string): boolean {
    const subscription = this.#subscription;
    return subscription.kind === "regexp"
      ? matches(subscription.pattern, topic)
      : this.names.includes(topic);
  }

  /** Returns whether a subscribed topic may still exist, although its last lookup failed. */
  mayStillExist(topic: string): boolean {
    const error = this.#options.cluster.metadata.errorOf(topic);
    return error !== undefined && error !== "UNKNOWN_TOPIC_OR_PARTITION" && this.includes(topic);
  }

  /** Returns whether a topic's last lookup failed without showing that it is gone or forbidden. */
  #isUnavailable(topic: string): boolean {
    const error = this.#options.cluster.metadata.errorOf(topic);
    if (error === undefined || error === "UNKNOWN_TOPIC_OR_PARTITION") return false;
    return actionFor(errorRules.metadataTopic, error) === "retry";
  }

  /** Sets the subscription. If the watch is running, resolves after a metadata refresh. */
  async subscribe(subscription: Subscription): Promise<void> {
    this.#subscription = subscription;
    this.#rejectedTopics.clear();
    if (this.#isWatching) await this.#refresh();
  }

  /** Sets additional topics to follow, such as those of other members. */
  setExtraTopics(topics: readonly string[]): void {
    this.#extraTopics = topics;
  }

  /** Starts watching, and resolves after the first metadata refresh. */
  start(): Promise<void> {
    this.#isWatching = true;
    this.#options.cluster.updates.follow(this);
    return this.#refresh();
  }

  stop(): void {
    this.#isWatching = false;
    this.#refreshTimer?.cancel();
    this.#options.cluster.updates.unfollow(this);
  }

  metadataChanged(): void {
    if (!this.#isWatching) return;
    this.#options.onUpdate();
    const { runtime, metadata, updates } = this.#options.cluster;
    this.#refreshTimer?.cancel();
    const topicNames = this.#subscription.kind === "topics" ? this.#subscription.topics : [];
    const missing = topicNames.filter((name) => !this.#exists(name));
    for (const name of topicNames) if (updates.hasRefreshed(name)) this.#reportError(name);
    this.#warnOfMissing(
      new Set(missing.filter((name) => metadata.errorOf(name) === "UNKNOWN_TOPIC_OR_PARTITION")),
    );
    if (missing.length > 0 || !this.isResolved) {
      this.#refreshTimer = runtime.clock.schedule(MISSING_TOPIC_MS, () => void this.#refresh());
    }
  }

  #exists(name: string): boolean {
    return this.#options.cluster.metadata.topic(name) !== undefined;
  }

  /** Logs a topic's lasting error, or passes on a fatal one, once per topic. */
  #reportError(topic: string): void {
    const error = this.#options.cluster.metadata.errorOf(topic);
    if (error === undefined) return this.#errorReporter.recovered(topic);

    const text = `topic ${topic}: the broker returned ${error}.`;
    if (this.#isUnavailable(topic))
      this.#errorReporter.failed(new ProtocolError(error, text), topic);
    else if (error !== "UNKNOWN_TOPIC_OR_PARTITION" && !this.#rejectedTopics.has(topic)) {
      this.#rejectedTopics.add(topic);
      this.#options.onError(
        new ProtocolError(error, `${text} The topic is not consumed.`, { topic }),
      );
    }
  }

  /** Warns once for each missing topic, because its name may be misspelled. */
  #warnOfMissing(missing: ReadonlySet<string>): void {
    for (const name of this.#missCounts.keys()) {
      if (missing.has(name)) continue;
      const subject = `consumer: topic ${name}`;
      if (!this.includes(name)) this.#outages.abandon(subject);
      // A new topic can have another error, such as LEADER_NOT_AVAILABLE, before it is usable.
      if (this.#exists(name)) this.#outages.recovered(subject);
      if (!this.#outages.has(subject)) this.#missCounts.delete(name);
    }

    for (const name of missing) {
      const count = (this.#missCounts.get(name) ?? 0) + 1;
      this.#missCounts.set(name, count);
      if (count !== LOOKUPS_BEFORE_WARNING || this.#rejectedTopics.has(name)) continue;
      const text = `consumer: topic ${name} does not exist. It will be consumed once it is created.`;
      this.#outages.failed(`consumer: topic ${name}`, text);
    }
  }

  #refresh(): Promise<void> {
    const { cluster, settings } = this.#options;
    const topicNames = this.#subscription.kind === "topics" ? this.#subscription.topics : [];
    return cluster.updates.update(topicNames, {
      allowAutoTopicCreation: settings.allowAutoCreateTopics,
    });
  }
}

/** Resets `lastIndex`, because a RegExp with the g or y flag would skip every other topic. */
function matches(pattern: RegExp, name: string): boolean {
  pattern.lastIndex = 0;
  return pattern.test(name);
}
