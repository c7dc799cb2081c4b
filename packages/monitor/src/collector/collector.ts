import { worstFirst, type Notice } from "../findings.ts";
import { ABANDONED_AFTER_MS, STANDSTILL_AFTER_MS } from "../rules/health.ts";
import { oldestUnreadOffset, waitingTime } from "../rules/waiting-time.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { unknownFigures, type Position } from "../watched/position.ts";
import { OFFSETS_TOPIC } from "../watched/watched-cluster.ts";
import type { WatchedLog, WatchedTopic } from "../watched/watched-topic.ts";
import { CommitLog } from "./commit-log.ts";
import { readCommittedOffsets } from "./committed-offsets.ts";
import { listGroups } from "./group-listing.ts";
import { readMembers } from "./group-members.ts";
import { markAges, readEndOffsets, readStartOffsets } from "./log-offsets.ts";
import { Look, type LookParts } from "./look.ts";
import { readOpenTransactions } from "./open-transactions.ts";
import { isUnprobed, probe } from "./probes.ts";
import { readRecordSizes, readTopicLimits } from "./topic-limits.ts";

/** Members, topics and configurations are asked for each minute or sixth look, and on a change. */
const LOOKS_PER_SURVEY_MAX = 6;
const FETCHES_PER_LOOK = 8;
/** `naru lag --once` has no second look. */
const FETCHES_AT_FIRST_LOOK = 64;
const MARKERS_LIKELY = 2;
const DENIALS_MAX = 20;
const markedAgesMs = [STANDSTILL_AFTER_MS, 10 * MINUTE_MS, HOUR_MS, ABANDONED_AFTER_MS];

interface WatcherParts extends Omit<LookParts, "onDenied"> {
  /** Further ages for which it must be certain whether a record has them. */
  readonly agesMs: readonly number[];
}

/** Asks a cluster for all that the rules need. It joins no group, commits and creates nothing. */
export class Watcher {
  readonly #parts: WatcherParts;
  readonly #commitLog = new CommitLog();
  // What was refused, or asked for, since the last survey: brokers log each refusal.
  readonly #denials = new Set<string>();
  readonly #unreadable = new Set<string>();
  readonly #configured = new Set<WatchedTopic>();
  #lookCount = 0;
  #isSurveyDue = true;

  constructor(parts: WatcherParts) {
    this.#parts = parts;
  }

  get notices(): Notice[] {
    const notices = Array.from(this.#denials, (subject): Notice => ({ kind: "denied", subject }));
    if (this.#commitLog.isDenied)
      notices.unshift({ kind: "noCommitTimes", subject: `READ on topic ${OFFSETS_TOPIC}` });
    if (!this.#parts.watched.isListed) notices.unshift({ kind: "unlisted", subject: "" });
    return notices;
  }

  /** Has the next look ask for topics, members and configurations, too. */
  surveyNext(): void {
    this.#isSurveyDue = true;
  }

  /**
   * Brings what is watched up to date; throws when no broker answers.
   *
   * Start offsets are read before the commits and end offsets after them. All three only grow, so
   * in this order no lag is negative, and no record seems lost that was deleted after its commit.
   */
  async look(): Promise<Look> {
    const look = new Look({ ...this.#parts, onDenied: (right) => this.#deny(right) });
    const { watched } = look;
    const looksPerMinute = Math.max(1, Math.floor(MINUTE_MS / this.#parts.intervalMs));
    const isSurvey =
      this.#isSurveyDue || this.#lookCount % Math.min(looksPerMinute, LOOKS_PER_SURVEY_MAX) === 0;
    // If this look fails, the next begins with the metadata.
    this.#isSurveyDue = true;
    await (isSurvey ? this.#survey(look) : this.#glance(look));
    this.#isSurveyDue = false;
    look.isMetadataStale = false;
    // Commits are read from an end on, and Burrow's lag of a commit needs one, too.
    if (watched.logs.some(({ ends, view }) => ends.sinceMs === undefined && view.leaderId >= 0))
      await readEndOffsets(look);
    if (isSurvey || !this.#commitLog.isDenied) await this.#commitLog.follow(look);
    await readCommittedOffsets(look);
    await readEndOffsets(look);
    await readMembers(
      look,
      [...watched.groups.values()].filter(({ hasChanged }) => isSurvey || hasChanged),
    );
    await this.#lookCloser(look);
    this.#lookCount += 1;
    this.#isSurveyDue ||= look.isMetadataStale;
    return look;
  }

  async #survey(look: Look): Promise<void> {
    for (const known of [this.#denials, this.#unreadable, this.#configured]) known.clear();
    await readMetadata(look);
    await listGroups(look);
    await readStartOffsets(look, look.watched.logs);
  }

  async #glance(look: Look): Promise<void> {
    const { watched } = look;
    const groupCount = watched.groups.size;
    await listGroups(look);
    await readStartOffsets(look, watched.logs);
    // A new group often reads a new topic.
    if (look.isMetadataStale || watched.groups.size > groupCount) await this.#survey(look);
  }

  /** Asks what only some partitions need: configurations, old records' ages, open transactions. */
  async #lookCloser(look: Look): Promise<void> {
    const { topics, unmarked, unprobed, standing } = await doubtsOf(look);
    const unconfigured = [...topics].filter((topic) => !this.#configured.has(topic));
    for (const topic of unconfigured) this.#configured.add(topic);
    await readTopicLimits(look, unconfigured);
    await markAges(look, unmarked, [
      look.moment.lateAfterMs,
      ...markedAgesMs,
      ...this.#parts.agesMs,
    ]);
    const readable = unprobed.filter(({ log }) => !this.#unreadable.has(log.topic.name));
    const fetchCount = this.#lookCount === 0 ? FETCHES_AT_FIRST_LOOK : FETCHES_PER_LOOK;
    for (const topic of await probe(look, readable, fetchCount)) this.#unreadable.add(topic);
    await readOpenTransactions(look, standing);
    await readRecordSizes(look, unconfigured);
  }

  #deny(right: string): void {
    if (this.#denials.size < DENIALS_MAX) this.#denials.add(right);
  }
}

async function readMetadata(look: Look): Promise<void> {
  const { watched, cluster } = look;
  try {
    const view = await look.inTime(cluster.refresh(null));
    await look.worked(Infinity);
    watched.update(view, look.moment.nowMs);
  } catch (error) {
    // The broker that was asked may hang while the others that are known answer.
    if (watched.brokers.size === 0) throw error;
  }
}

interface Doubts {
  /** Those that a group reads. */
  readonly topics: Set<WatchedTopic>;
  readonly unmarked: Map<WatchedLog, number>;
  /** Those that never were first, so that none starves; then those of the worst groups. */
  readonly unprobed: Position[];
  readonly standing: Position[];
}

async function doubtsOf(look: Look): Promise<Doubts> {
  const doubts: Doubts = { topics: new Set(), unmarked: new Map(), unprobed: [], standing: [] };
  const groups = [...look.watched.groups.values()].sort((a, b) =>
    worstFirst(a.summary ?? unknownFigures, b.summary ?? unknownFigures),
  );
  for (const { positions } of groups) {
    const { moment } = look;
    for (const position of positions.values()) {
      doubts.topics.add(position.log.topic);
      if (position.offset !== null && position.log.endOffset !== null)
        addDoubts(doubts, position, moment);
    }
    await look.worked(positions.size);
  }
  const { unprobed } = doubts;
  return {
    ...doubts,
    unprobed: [...unprobed.filter((each) => !each.probe), ...unprobed.filter((each) => each.probe)],
  };
}

function addDoubts(
  doubts: Doubts,
  position: Position,
  { nowMs, lateAfterMs }: Look["moment"],
): void {
  const { log, found } = position;
  const offset = oldestUnreadOffset(position);
  const unread = log.endOffset! - offset;
  if (unread <= 0) return;
  const { ms, isLonger } = waitingTime(position, nowMs);
  if (isLonger && log.marks.length === 0)
    doubts.unmarked.set(log, Math.min(offset, doubts.unmarked.get(log) ?? offset));
  const isSuspect =
    isLonger || mayBeMarkers(unread, ms / Math.min(lateAfterMs, STANDSTILL_AFTER_MS));
  const stands = isSuspect && (found.committedOffset ?? position.offset) === position.offset;
  if (stands) doubts.standing.push(position);
  if ((stands || isLonger) && isUnprobed(position, nowMs)) doubts.unprobed.push(position);
}

/** Little lag is looked into at once, and any other before it counts as late. */
function mayBeMarkers(unread: number, lateness: number): boolean {
  return unread <= MARKERS_LIKELY || lateness > 0.5;
}
