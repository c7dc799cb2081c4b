// Determines whether a group member has started to fetch a partition, and from which offset.
//
// A Fetch request names neither a group nor a member, and clients often share a default client ID.
// A connection can belong to a member if it has the member's client ID, first fetched the partition
// after the group's first assignment, and last fetched it after the member's latest assignment.
// Each owner of the partition must match a different connection.
//
// Not detected: a consumer without a group that has a member's client ID and starts to fetch the
// same partition between that member's assignment and its first fetch.
import type { InterceptedRequest } from "@naru/broker/tools";
import type { FetchRequest } from "@naru/protocol/messages/fetch";

/** A member to which a partition is assigned. */
export interface Owner {
  readonly groupId: string;
  readonly memberId: string;
  readonly clientId: string;
}

/** The fetches of one partition on one connection. */
interface PartitionFetches {
  readonly clientId: string;
  readonly startOffset: number;
  readonly lowestOffset: number;
  readonly lastOffset: number;
  readonly firstTime: number;
  lastTime: number;
  isInSession: boolean;
}

/** Records the assignments and fetches that the brokers of a test receive. */
export class FetchTracker {
  /** Keyed by connection ID, and then by partition name. */
  readonly #readers = new Map<string, Map<string, PartitionFetches>>();
  readonly #groupAssignedTimes = new Map<string, number>();
  readonly #memberAssignedTimes = new Map<string, number>();
  /** The client IDs of past and present members, by group ID. */
  readonly #groupClientIds = new Map<string, Set<string>>();
  /** A logical clock, which advances with each assignment. */
  time = 0;

  recordAssignment({ groupId, memberId, clientId }: Owner): void {
    this.#groupClientIds.set(groupId, new Set(this.#groupClientIds.get(groupId)).add(clientId));
    this.time += 1;
    if (!this.#groupAssignedTimes.has(groupId)) this.#groupAssignedTimes.set(groupId, this.time);
    this.#memberAssignedTimes.set(memberId, this.time);
  }

  recordFetch(request: InterceptedRequest): void {
    const fetch = request.body as FetchRequest;
    if (isSecondaryFetch(fetch)) return;
    const { topics, forgottenTopicsData, sessionEpoch } = fetch;
    const { connectionId, clientId } = request.context;
    const readers = this.#readers.get(connectionId) ?? new Map<string, PartitionFetches>();
    this.#readers.set(connectionId, readers);
    const nameOf = (topicRef: { topic: string; topicId: string }, partition: number): string =>
      `${topicRef.topic || request.topicNameOf(topicRef.topicId)}-${partition}`;
    // An incremental fetch omits the partitions that have not changed (KIP-227).
    const forgotten = forgottenTopicsData.flatMap((topic) =>
      topic.partitions.map((each) => nameOf(topic, each)),
    );
    for (const [name, reader] of readers) {
      reader.isInSession &&= sessionEpoch > 0 && !forgotten.includes(name);
      if (reader.isInSession) reader.lastTime = this.time;
    }
    for (const topic of topics) {
      for (const { partition, fetchOffset: startOffset } of topic.partitions) {
        const name = nameOf(topic, partition);
        const first = readers.get(name) ?? {
          clientId: clientId ?? "",
          startOffset,
          lowestOffset: startOffset,
          firstTime: this.time,
        };
        readers.set(name, {
          ...first,
          lowestOffset: Math.min(first.lowestOffset, startOffset),
          lastOffset: startOffset,
          lastTime: this.time,
          isInSession: true,
        });
      }
    }
  }

  /**
   * Returns the offset at which each of a partition's owners started to fetch, or undefined if any
   * has not started. Among indistinguishable owners, the first gets the lowest offset.
   */
  startOffsets(partitionName: string, owners: readonly Owner[]): Map<Owner, number> | undefined {
    const readers = [...this.#readers.values()]
      .flatMap((each) => each.get(partitionName) ?? [])
      .toSorted((a, b) => a.startOffset - b.startOffset);
    const choices = owners
      .map((owner) => ({
        owner,
        candidates: readers.filter((each) => this.#mayBelong(each, owner)),
      }))
      .toSorted((a, b) => a.candidates.length - b.candidates.length);
    const matchedReaders = new Set<PartitionFetches>();
    const offsets = new Map<Owner, number>();
    for (const { owner, candidates } of choices) {
      const reader = candidates.find((each) => !matchedReaders.has(each));
      if (reader === undefined) return undefined;
      matchedReaders.add(reader);
      offsets.set(owner, reader.startOffset);
    }
    return offsets;
  }

  /** Returns the fetches of a partition that can have come from any past or present member. */
  readersOf(groupId: string, partitionName: string): PartitionFetches[] {
    const clientIds = this.#groupClientIds.get(groupId);
    const assignedTime = this.#groupAssignedTimes.get(groupId) ?? 0;
    return [...this.#readers.values()]
      .flatMap((each) => each.get(partitionName) ?? [])
      .filter(({ clientId, firstTime }) => clientIds?.has(clientId) && firstTime >= assignedTime);
  }

  #mayBelong(reader: PartitionFetches, { groupId, memberId, clientId }: Owner): boolean {
    // A member that joined before a restart of the broker has no recorded assignment.
    return (
      reader.clientId === clientId &&
      reader.firstTime >= (this.#groupAssignedTimes.get(groupId) ?? 0) &&
      reader.lastTime >= (this.#memberAssignedTimes.get(memberId) ?? 0)
    );
  }
}

/**
 * Detects the extra fetches that Naru's consumer sends on a second connection. That connection must
 * not count as another member.
 */
function isSecondaryFetch({ sessionEpoch, minBytes, maxWaitMs }: FetchRequest): boolean {
  return sessionEpoch === -1 && minBytes === 0 && maxWaitMs === 0;
}
