/**
 * An incremental fetch session (KIP-227). The broker caches the fetch position of each partition,
 * so a request lists only the partitions that changed.
 *
 *   epoch 0    full request: lists all partitions and creates a session
 *   epoch 1..  incremental request: lists changes, and the response omits unchanged partitions
 *
 * After any error, the next request is a full request.
 */
import type {
  FetchRequestDraft,
  FetchRequestFetchPartitionDraft as PartitionDraft,
  FetchResponse,
} from "@naru/protocol/messages/fetch";

/** A partition and its fetch position. */
export interface FetchedFrom {
  readonly topic: string;
  readonly topicId: string;
  readonly draft: PartitionDraft;
}

type SessionPart = Pick<
  FetchRequestDraft,
  "sessionId" | "sessionEpoch" | "topics" | "forgottenTopicsData"
>;

const EPOCH_MAX = 2_147_483_647;

/** The client's side of an incremental fetch session (KIP-227). */
export class FetchSession {
  #sessionId = 0;
  #epoch = 0;
  /** The partitions in the broker's session cache. */
  readonly #cached = new Map<string, FetchedFrom>();

  /** Whether the broker has a session, so that the next request lists only the changes. */
  get isIncremental(): boolean {
    return this.#epoch !== 0;
  }

  /** Returns the session fields and partitions of a request that fetches exactly `partitions`. */
  next(partitions: readonly FetchedFrom[]): SessionPart {
    if (!this.isIncremental) this.#cached.clear();
    return this.update({ put: partitions, removed: [...this.#cached.values()] });
  }

  /**
   * Like `next`, for a caller that tracks its changes. Other partitions are fetched as before, and
   * a partition in both lists stays.
   */
  update(changes: {
    readonly put: readonly FetchedFrom[];
    readonly removed: readonly FetchedFrom[];
  }): SessionPart {
    const removed = new Map(changes.removed.map((each) => [keyOf(each), each]));
    const changed: FetchedFrom[] = [];
    for (const each of changes.put) {
      const key = keyOf(each);
      if (!isSame(each, this.#cached.get(key))) changed.push(each);
      this.#cached.set(key, each);
      removed.delete(key);
    }

    const forgotten: FetchedFrom[] = [];
    for (const [key, each] of removed) if (this.#cached.delete(key)) forgotten.push(each);

    const session = { sessionId: this.#sessionId, sessionEpoch: this.#epoch };
    if (!this.isIncremental) return { ...session, topics: byTopic([...this.#cached.values()]) };
    return {
      ...session,
      topics: byTopic(changed),
      forgottenTopicsData: Array.from(groupByTopic(forgotten).values(), (topicPartitions) => ({
        topic: topicPartitions[0]!.topic,
        topicId: topicPartitions[0]!.topicId,
        partitions: topicPartitions.map(({ draft }) => draft.partition),
      })),
    };
  }

  /** Handles a fetch response. The broker may have declined to create a session. */
  answered({ sessionId }: FetchResponse): void {
    this.#sessionId = sessionId;
    if (sessionId === 0) this.#epoch = 0;
    else this.#epoch = this.#epoch === EPOCH_MAX ? 1 : this.#epoch + 1;
  }

  /** Makes the next request a full fetch that closes this session and creates a new one. */
  renew(): void {
    this.#epoch = 0;
  }

  /** Starts over without a session, because the broker's session state is unknown. */
  reset(): void {
    this.#epoch = 0;
    this.#sessionId = 0;
  }
}

/** Builds a sessionless fetch request, which leaves no state on the broker. */
export function singleRequest(partitions: readonly FetchedFrom[]): SessionPart {
  return { sessionId: 0, sessionEpoch: -1, topics: byTopic(partitions) };
}

/** Includes the name, because all topic ids are zero before Kafka 2.8. */
function keyOf({ topic, topicId, draft }: FetchedFrom): string {
  return `${topic} ${topicId} ${draft.partition}`;
}

function isSame({ draft }: FetchedFrom, before: FetchedFrom | undefined): boolean {
  return (
    before !== undefined &&
    draft.fetchOffset === before.draft.fetchOffset &&
    draft.logStartOffset === before.draft.logStartOffset &&
    draft.partitionMaxBytes === before.draft.partitionMaxBytes &&
    draft.currentLeaderEpoch === before.draft.currentLeaderEpoch &&
    draft.lastFetchedEpoch === before.draft.lastFetchedEpoch
  );
}

function groupByTopic(partitions: readonly FetchedFrom[]): Map<string, FetchedFrom[]> {
  const groups = new Map<string, FetchedFrom[]>();
  for (const each of partitions) {
    const group = groups.get(each.topic);
    if (group === undefined) groups.set(each.topic, [each]);
    else group.push(each);
  }
  return groups;
}

function byTopic(partitions: readonly FetchedFrom[]): FetchRequestDraft["topics"] {
  return Array.from(groupByTopic(partitions), ([topic, topicPartitions]) => ({
    topic,
    topicId: topicPartitions[0]!.topicId,
    partitions: topicPartitions.map(({ draft }) => draft),
  }));
}
