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
  #cached: readonly FetchedFrom[] = [];

  /** Returns the session fields and partitions of the next fetch request. */
  next(partitions: readonly FetchedFrom[]): SessionPart {
    const before = this.#cached;
    this.#cached = [...partitions];
    const session = { sessionId: this.#sessionId, sessionEpoch: this.#epoch };
    if (this.#epoch === 0) return { ...session, topics: byTopic(partitions) };
    const { changed, forgotten } = difference(before, partitions);
    return {
      ...session,
      topics: byTopic(changed),
      forgottenTopicsData: Array.from(grouped(forgotten).values(), (ofTopic) => ({
        topic: ofTopic[0]!.topic,
        topicId: ofTopic[0]!.topicId,
        partitions: ofTopic.map(({ draft }) => draft.partition),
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

function difference(
  before: readonly FetchedFrom[],
  after: readonly FetchedFrom[],
): { changed: FetchedFrom[]; forgotten: FetchedFrom[] } {
  const isAligned = ({ topic, topicId, draft }: FetchedFrom, index: number): boolean =>
    topic === before[index]!.topic &&
    topicId === before[index]!.topicId &&
    draft.partition === before[index]!.draft.partition;
  // A follower lists the same partitions in the same order in almost every request.
  if (before.length === after.length && after.every(isAligned)) {
    return { changed: after.filter((each, index) => !isSame(each, before[index])), forgotten: [] };
  }
  const remaining = new Map(before.map((each) => [keyOf(each), each]));
  const changed = after.filter((each) => {
    const key = keyOf(each);
    const previous = remaining.get(key);
    remaining.delete(key);
    return !isSame(each, previous);
  });
  return { changed, forgotten: [...remaining.values()] };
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

function grouped(partitions: readonly FetchedFrom[]): Map<string, FetchedFrom[]> {
  const groups = new Map<string, FetchedFrom[]>();
  for (const each of partitions) {
    const group = groups.get(each.topic);
    if (group === undefined) groups.set(each.topic, [each]);
    else group.push(each);
  }
  return groups;
}

function byTopic(partitions: readonly FetchedFrom[]): FetchRequestDraft["topics"] {
  return Array.from(grouped(partitions), ([topic, ofTopic]) => ({
    topic,
    topicId: ofTopic[0]!.topicId,
    partitions: ofTopic.map(({ draft }) => draft),
  }));
}
