import type { ClientQuota } from "@naru/client";
import { worstFirst, type GroupLimitWarning, type Notice } from "../findings.ts";
import { ABANDONED_AFTER_MS, STALLED_AFTER_MS } from "../rules/health.ts";
import { oldestUnreadOffset, recordAge, timeLag, type Age } from "../rules/time-lag.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { unknownFigures, type Position } from "../state/position.ts";
import { OFFSETS_TOPIC } from "../state/cluster-state.ts";
import type { PartitionState, TopicState } from "../state/topic-state.ts";
import { readAssumedOffsets } from "./assumed-offsets.ts";
import { CommitLog } from "./commit-log.ts";
import { readCommittedOffsets } from "./committed-offsets.ts";
import { updateExpectedPartitions } from "./expected-partitions.ts";
import { selectGroups, type GroupLimits } from "./group-limit.ts";
import { listGroups } from "./group-listing.ts";
import { readMembers } from "./group-members.ts";
import { readAgeBounds, readEndOffsets, readStartOffsets } from "./log-offsets.ts";
import { Poll, type PollOptions } from "./poll.ts";
import { readOpenTransactions } from "./open-transactions.ts";
import { isUnprobed, probe } from "./probes.ts";
import { readConsumerQuotas } from "./quotas.ts";
import { readShareOffsets } from "./share-offsets.ts";
import { readSizeLimits, type SizeLimits } from "./size-limits.ts";
import { readRecordSizes, readTopicLimits } from "./topic-limits.ts";

/** Members, topics and configurations are fetched every minute or sixth poll, and on a change. */
const POLLS_PER_FULL_REFRESH_MAX = 6;
const FETCHES_PER_POLL = 8;
/** A higher limit for the first poll, because `naru lag --once` has no second one. */
const FETCHES_AT_FIRST_POLL = 64;
const MARKER_LAG_MAX = 2;
const DENIALS_MAX = 20;
const ageThresholdsMs = [STALLED_AFTER_MS, 10 * MINUTE_MS, HOUR_MS, ABANDONED_AFTER_MS];

interface CollectorOptions extends Omit<PollOptions, "onDenied" | "isFirst">, GroupLimits {
  readonly isIncluded: (groupId: string) => boolean;
  /** Extra age thresholds, for which the collector determines whether a record is older. */
  readonly agesMs: readonly number[];
  /** Called once the groups and their offsets are known, to add what an earlier run stored. */
  readonly restoreGroups: () => void;
}

/** Collects the data that the rules need. It never joins a group, commits or creates anything. */
export class Collector {
  readonly #options: CollectorOptions;
  readonly #commitLog = new CommitLog();
  // Cleared only at each full refresh, because brokers log every denied request.
  readonly #denials = new Set<string>();
  readonly #unreadableTopics = new Set<string>();
  readonly #topicsWithConfig = new Set<TopicState>();
  readonly #sizeLimits: SizeLimits = new Map();
  #quotas: readonly ClientQuota[] | undefined;
  #groupLimit: GroupLimitWarning | undefined;
  #pollCount = 0;
  #isFullRefreshDue = true;

  constructor(options: CollectorOptions) {
    this.#options = options;
  }

  get notices(): Notice[] {
    const notices = Array.from(this.#denials, (subject): Notice => ({ kind: "denied", subject }));
    if (this.#commitLog.isDenied)
      notices.unshift({ kind: "noCommitTimes", subject: `READ on topic ${OFFSETS_TOPIC}` });
    if (!this.#options.clusterState.isListed) notices.unshift({ kind: "unlisted", subject: "" });
    return notices;
  }

  get groupLimit(): GroupLimitWarning | undefined {
    return this.#groupLimit;
  }

  /** Makes the next poll also fetch topics, members and configurations. */
  requestFullRefresh(): void {
    this.#isFullRefreshDue = true;
  }

  /**
   * Updates the cluster state. Throws if no broker responds.
   *
   * Start offsets are read before the commits, and end offsets after them. All three only grow, so
   * in this order lag is never negative, and a record deleted after its commit never appears lost.
   */
  async poll(): Promise<Poll> {
    const poll = new Poll({
      ...this.#options,
      isFirst: this.#pollCount === 0,
      onDenied: (acl) => this.#recordDenial(acl),
    });
    const { clusterState } = poll;
    const pollsPerMinute = Math.max(1, Math.floor(MINUTE_MS / this.#options.intervalMs));

    const isFullRefresh =
      this.#isFullRefreshDue ||
      this.#pollCount % Math.min(pollsPerMinute, POLLS_PER_FULL_REFRESH_MAX) === 0;
    // If this poll fails, the next one starts with a metadata refresh.
    this.#isFullRefreshDue = true;
    await (isFullRefresh ? this.#fullRefresh(poll) : this.#quickRefresh(poll));
    this.#isFullRefreshDue = false;
    this.#groupLimit = await selectGroups(poll, this.#options);
    poll.isMetadataStale = false;
    // Reading `__consumer_offsets` and computing Burrow's per-commit lag both need an end offset.
    if (
      clusterState.logs.some(({ ends, view }) => ends.sinceMs === undefined && view.leaderId >= 0)
    )
      await readEndOffsets(poll);

    if (isFullRefresh || !this.#commitLog.isDenied) await this.#commitLog.readNewCommits(poll);
    await readCommittedOffsets(poll);
    await readEndOffsets(poll);
    await readShareOffsets(poll);
    await readMembers(
      poll,
      [...clusterState.groups.values()].filter(({ hasChanged }) => isFullRefresh || hasChanged),
    );

    this.#options.restoreGroups();
    await updateExpectedPartitions(poll);
    await readAssumedOffsets(poll);
    await this.#pollDetails(poll);

    this.#pollCount += 1;
    this.#isFullRefreshDue ||= poll.isMetadataStale;
    return poll;
  }

  async #fullRefresh(poll: Poll): Promise<void> {
    for (const cache of [this.#denials, this.#unreadableTopics, this.#topicsWithConfig])
      cache.clear();
    this.#quotas = undefined;
    await readMetadata(poll);
    await listGroups(poll, this.#options.isIncluded);
    await readStartOffsets(poll, poll.clusterState.logs);
  }

  async #quickRefresh(poll: Poll): Promise<void> {
    const { clusterState } = poll;
    const skippedCount = clusterState.skipped.size;
    await listGroups(poll, this.#options.isIncluded);
    await readStartOffsets(poll, clusterState.logs);
    // A new group often reads a new topic.
    if (poll.isMetadataStale || clusterState.skipped.size > skippedCount)
      await this.#fullRefresh(poll);
  }

  /** Fetches what only some partitions need: configurations, record ages and open transactions. */
  async #pollDetails(poll: Poll): Promise<void> {
    const { topics, withoutAgeBounds, delaysMs, unprobed, stalled, late } =
      await neededLookups(poll);
    const unconfigured = [...topics].filter((topic) => !this.#topicsWithConfig.has(topic));
    for (const topic of unconfigured) this.#topicsWithConfig.add(topic);
    await readTopicLimits(poll, unconfigured);
    const limitsMs = [poll.context.lateAfterMs, ...this.#options.agesMs];
    await readAgeBounds(poll, withoutAgeBounds, [
      ...limitsMs,
      ...ageThresholdsMs,
      ...[...delaysMs].flatMap((delayMs) => limitsMs.map((limitMs) => delayMs + limitMs)),
    ]);
    const readable = unprobed.filter(({ log }) => !this.#unreadableTopics.has(log.topic.name));
    const fetchCount = poll.isFirst ? FETCHES_AT_FIRST_POLL : FETCHES_PER_POLL;
    for (const topic of await probe(poll, readable, fetchCount)) this.#unreadableTopics.add(topic);
    await readOpenTransactions(poll, stalled);
    await readRecordSizes(poll, unconfigured);
    await readSizeLimits(poll, late, this.#sizeLimits);
    await this.#readQuotas(poll);
  }

  async #readQuotas(poll: Poll): Promise<void> {
    // The request can go to any broker, and must not wait for one that is down.
    if (poll.failures.size > 0) return;

    const { nowMs, lateAfterMs } = poll.context;
    const isLate = (position: Position): boolean => timeLag(position, nowMs).ms > lateAfterMs;
    for (const group of poll.clusterState.groups.values()) {
      if (group.hasMembers && [...group.positions.values()].some(isLate))
        group.quotas = this.#quotas ??= await readConsumerQuotas(poll);
    }
  }

  #recordDenial(acl: string): void {
    if (this.#denials.size < DENIALS_MAX) this.#denials.add(acl);
  }
}

async function readMetadata(poll: Poll): Promise<void> {
  const { clusterState, cluster } = poll;
  try {
    // Later polls rely on the client's periodic cross-check, but `naru lag --once` has only one.
    if (poll.isFirst) await poll.withTimeout(cluster.crossCheck.confirmBrokers());
    const view = await poll.withTimeout(cluster.refresh(null));
    await poll.yieldIfBusy(Infinity);
    clusterState.update(view, poll.context.nowMs);
  } catch (error) {
    // One broker may hang while the others respond, so continue with the cached metadata.
    if (clusterState.brokers.size === 0) throw error;
  }
}

interface Lookups {
  /** The topics that at least one group consumes. */
  readonly topics: Set<TopicState>;
  readonly withoutAgeBounds: Map<PartitionState, number>;
  /** The delays of the listeners whose records have no known age. */
  readonly delaysMs: Set<number>;
  /** Positions that were never probed come first, so that none starves. Then the worst groups. */
  readonly unprobed: Position[];
  readonly stalled: Position[];
  /** The partitions in which a record is late, or may soon be. */
  readonly late: Set<PartitionState>;
}

async function neededLookups(poll: Poll): Promise<Lookups> {
  const lookups: Lookups = {
    topics: new Set(),
    withoutAgeBounds: new Map(),
    delaysMs: new Set(),
    unprobed: [],
    stalled: [],
    late: new Set(),
  };
  const groups = [...poll.clusterState.groups.values()].sort((a, b) =>
    worstFirst(a.summary ?? unknownFigures, b.summary ?? unknownFigures),
  );

  for (const { positions, offsetsLog, alertAfterMs = Infinity, limitTimers } of groups) {
    const { context } = poll;
    // A limit must not expire on metadata that is a minute old.
    if (Object.keys(limitTimers?.unreadableSinceMs ?? {}).length > 0) poll.isMetadataStale = true;
    if (offsetsLog !== undefined && offsetsLog.view.isr.length < offsetsLog.view.replicas.length)
      lookups.topics.add(offsetsLog.topic);
    for (const position of positions.values()) {
      lookups.topics.add(position.log.topic);
      if (position.consumedOffset !== null && position.log.endOffset !== null)
        addLookups(lookups, position, context, alertAfterMs);
    }
    await poll.yieldIfBusy(positions.size);
  }

  const { unprobed } = lookups;
  return {
    ...lookups,
    unprobed: [...unprobed.filter((each) => !each.probe), ...unprobed.filter((each) => each.probe)],
  };
}

function addLookups(
  lookups: Lookups,
  position: Position,
  { nowMs, lateAfterMs }: Poll["context"],
  alertAfterMs: number,
): void {
  const { log } = position;
  const offset = oldestUnreadOffset(position);
  const unread = log.endOffset! - offset;
  if (unread <= 0) return;

  const age = recordAge(position, nowMs);
  const { ms, isLowerBound } = age;
  if (isLowerBound) addAgeLookup(lookups, position, offset);
  if (position.found.health !== "abandoned" && mayBeLate(age, Math.min(lateAfterMs, alertAfterMs)))
    lookups.late.add(log);

  // A marker, or a retry that is not due, must be found before an alert limit is reached.
  const isUrgent = mayBeLate(age, alertAfterMs);
  const isSuspect = isUrgent || mayBeMarkers(unread, ms / Math.min(lateAfterMs, STALLED_AFTER_MS));
  const isStalled = isSuspect && isUnmoved(position);
  if (isStalled) lookups.stalled.push(position);

  const needsRecord = isStalled || isUrgent || mayAwaitBackoff(log, ms / lateAfterMs);
  if (needsRecord && isUnprobed(position, nowMs)) lookups.unprobed.push(position);
}

/** Whether a record has used up half of a limit, or its age is unknown. */
function mayBeLate({ ms, isLowerBound }: Age, limitMs: number): boolean {
  return isLowerBound || ms > limitMs / 2;
}

function isUnmoved({ found, offset }: Position): boolean {
  return (found.committedOffset ?? offset) === offset;
}

function addAgeLookup(
  { withoutAgeBounds, delaysMs }: Lookups,
  { log, wait }: Position,
  offset: number,
): void {
  if (log.marks.length > 0) return;

  withoutAgeBounds.set(log, Math.min(offset, withoutAgeBounds.get(log) ?? offset));
  if (wait?.delayMs) delaysMs.add(wait.delayMs);
}

/** Whether a record that is about to be late may be in a retry topic, and not due yet. */
function mayAwaitBackoff({ topic }: PartitionState, lateness: number): boolean {
  return topic.backoffMs !== 0 && lateness > 0.5;
}

/**
 * Whether the lag may be only transaction markers. A small lag is probed immediately, and any other
 * lag before it counts as late.
 */
function mayBeMarkers(unread: number, lateness: number): boolean {
  return unread <= MARKER_LAG_MAX || lateness > 0.5;
}
