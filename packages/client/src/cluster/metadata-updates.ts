import { isError, messageOf, type Clock, type Logger, type Timer } from "@naru/runtime";
import { ErrorReporter } from "../error-reporter.ts";
import type { ClusterView } from "./cluster-view.ts";
import type { Metadata } from "./metadata.ts";

/** A producer or consumer whose topics are included in every metadata refresh. */
export interface MetadataFollower {
  /** The topics that it currently uses, or "all" for a pattern subscription. */
  readonly followedTopics: Iterable<string> | "all";
  /** Called after each update, whether it succeeded or failed. */
  metadataChanged?(): void;
}

export interface MetadataUpdatesOptions {
  readonly metadata: Metadata;
  readonly clock: Clock;
  readonly logger: Logger;
  /** `metadata.max.age.ms`: the interval at which followed topics are refreshed. */
  readonly metadataMaxAgeMs: number;
  /** `retry.backoff.ms`: the minimum time between two requests for known topics. */
  readonly retryBackoffMs: number;
  /** Sends one Metadata request. Null requests all topics. */
  requestMetadata(
    topics: readonly string[] | null,
    options: { readonly allowAutoTopicCreation: boolean },
  ): Promise<ClusterView>;
}

/** Delay before a failed refresh is retried, if no caller requests an update sooner. */
const RETRY_MS = 10_000;

/** The topics of the next metadata update, and the promise that its callers await. */
class PendingUpdate {
  readonly names = new Set<string>();
  /** The topics that their callers allow the broker to create. */
  readonly creatable = new Set<string>();
  readonly done: Promise<void>;
  resolve!: () => void;

  constructor() {
    this.done = new Promise((resolve) => {
      this.resolve = resolve;
    });
  }
}

/**
 * Keeps the metadata fresh. Only one update is in flight at a time, and the next one covers all
 * topics requested in the meantime. Hundreds of sends to new topics therefore cost two requests.
 */
export class MetadataUpdates {
  readonly #options: MetadataUpdatesOptions;
  readonly #followers = new Set<MetadataFollower>();
  readonly #errorReporter: ErrorReporter;
  /** The TLS or SASL error of a failed update, such as a wrong password. Cleared on success. */
  refusal: Error | undefined;
  #next: PendingUpdate | undefined;
  /** The topics that the last update covered. */
  #refreshed: ReadonlySet<string> = new Set();
  #isInFlight = false;
  #hasFailed = false;
  #lastRequestMs = Number.NEGATIVE_INFINITY;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(options: MetadataUpdatesOptions) {
    this.#options = options;
    this.#errorReporter = new ErrorReporter(options.logger, "metadata", options.clock);
  }

  follow(follower: MetadataFollower): void {
    this.#followers.add(follower);
  }

  unfollow(follower: MetadataFollower): void {
    this.#followers.delete(follower);
  }

  /** Returns whether a producer or consumer uses any of these topics. */
  followsAny(topics: readonly string[]): boolean {
    return [...this.#followers].some(({ followedTopics }) =>
      followedTopics === "all"
        ? topics.length > 0
        : [...followedTopics].some((topic) => topics.includes(topic)),
    );
  }

  /**
   * Refreshes `topics` and all followed topics. Resolves when a request that started after this
   * call has completed or failed. Callers then read the result from `Metadata`.
   */
  update(
    topics: Iterable<string> = [],
    options: { readonly allowAutoTopicCreation?: boolean } = {},
  ): Promise<void> {
    if (this.#isClosed) return Promise.resolve();
    const pending = (this.#next ??= new PendingUpdate());
    for (const topic of topics) {
      pending.names.add(topic);
      if (options.allowAutoTopicCreation === true) pending.creatable.add(topic);
    }
    this.#startNextUpdate();
    return pending.done;
  }

  /** Returns whether the last update covered a topic. If not, its cached error may be outdated. */
  hasRefreshed(topic: string): boolean {
    return this.#refreshed.has(topic);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#next?.resolve();
    this.#next = undefined;
  }

  /** Starts the next request, immediately or after the backoff. */
  #startNextUpdate(): void {
    if (this.#isInFlight || this.#next === undefined || this.#isClosed) return;
    const { clock, metadata, retryBackoffMs } = this.#options;
    const isNew = (name: string): boolean =>
      metadata.topic(name) === undefined && metadata.errorOf(name) === undefined;
    const hasNewTopic = [...this.#next.names].some((name) => isNew(name));
    const skipsBackoff = hasNewTopic && !this.#hasFailed;
    const waitMs = skipsBackoff ? 0 : this.#lastRequestMs + retryBackoffMs - clock.monotonicMs();
    this.#timer?.cancel();
    if (waitMs > 0) this.#timer = this.#backOff(waitMs);
    else void this.#runUpdate(this.#next);
  }

  /** Also keeps the process alive for the waiting caller, because there may be no open socket. */
  #backOff(waitMs: number): Timer {
    const { clock } = this.#options;
    const timers = [clock.keepAlive(), clock.schedule(waitMs, () => this.#startNextUpdate())];
    return { cancel: () => timers.forEach((timer) => timer.cancel()) };
  }

  async #runUpdate(pending: PendingUpdate): Promise<void> {
    const { clock, metadataMaxAgeMs } = this.#options;
    this.#next = undefined;
    this.#isInFlight = true;
    this.#lastRequestMs = clock.monotonicMs();

    try {
      await this.#request(pending);
      this.refusal = undefined;
      this.#hasFailed = false;
      this.#errorReporter.recovered();
    } catch (error) {
      if (isSecurityError(error)) this.refusal = error;
      this.#hasFailed = true;
      this.#refreshed = new Set();
      // An error code here is not routine, because it comes from the connection setup.
      if (!this.#isClosed) this.#errorReporter.failed(messageOf(error));
    }

    this.#isInFlight = false;
    pending.resolve();
    for (const follower of this.#followers) follower.metadataChanged?.();

    if (this.#next !== undefined) this.#startNextUpdate();
    else if (!this.#isClosed) {
      const isRetry = this.#hasFailed && this.refusal === undefined;
      const waitMs = isRetry ? Math.min(metadataMaxAgeMs, RETRY_MS) : metadataMaxAgeMs;
      this.#timer?.cancel();
      this.#timer = clock.schedule(waitMs, () => void this.#refreshFollowedTopics());
    }
  }

  async #refreshFollowedTopics(): Promise<void> {
    if (this.#followers.size > 0) await this.update();
  }

  /** Auto-creation applies to a whole request, so the topics that allow it get their own. */
  async #request(pending: PendingUpdate): Promise<void> {
    const { metadata } = this.#options;
    const followed = Array.from(this.#followers, ({ followedTopics }) => followedTopics);
    const followsAll = followed.includes("all");
    const used = followed.flatMap((each) => (each === "all" ? [] : [...each]));
    // A known topic may have been deleted since, and must not be recreated by a refresh.
    const creatable = [...pending.creatable].filter((name) => metadata.topic(name) === undefined);
    // A request for all topics does not report a missing one, so the named topics come first.
    const others = new Set(pending.names);
    if (!followsAll) for (const name of used) others.add(name);
    for (const name of creatable) others.delete(name);
    const requests: Promise<ClusterView>[] = [];
    if (creatable.length > 0)
      requests.push(this.#options.requestMetadata(creatable, { allowAutoTopicCreation: true }));
    if (others.size > 0 || (creatable.length === 0 && !followsAll))
      requests.push(this.#options.requestMetadata([...others], { allowAutoTopicCreation: false }));
    for (const view of await Promise.all(requests)) metadata.merge(view);
    if (followsAll) await this.#requestAll(used);

    this.#refreshed = new Set([...pending.names, ...used]);
  }

  /** The response omits deleted and forbidden topics alike, so used ones are requested by name. */
  async #requestAll(used: readonly string[]): Promise<void> {
    const { metadata } = this.#options;
    const options = { allowAutoTopicCreation: false };
    const all = await this.#options.requestMetadata(null, options);

    const omitted = [...new Set(used)].filter(
      (name) => !all.topics.has(name) && metadata.errorOf(name) !== "UNKNOWN_TOPIC_OR_PARTITION",
    );
    const omittedMetadata =
      omitted.length > 0 ? await this.#options.requestMetadata(omitted, options) : all;
    metadata.mergeAll({ ...all, topics: new Map([...all.topics, ...omittedMetadata.topics]) });
  }
}

/** Errors that persist until the client's security settings change. */
const securityErrorCodes = new Set<unknown>([
  "TLS_FAILED",
  "SASL_AUTHENTICATION_FAILED",
  "UNSUPPORTED_SASL_MECHANISM",
  "ILLEGAL_SASL_STATE",
]);

export function isSecurityError(error: unknown): error is Error {
  return isError(error) && "code" in error && securityErrorCodes.has(error.code);
}
