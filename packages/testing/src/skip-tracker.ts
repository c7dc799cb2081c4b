// Finds the records that a group skipped because it started at the latest offset.
//
// A consumer group has done so if it started at an offset that a lookup of the latest offset had
// returned to a member. A start at a committed offset, or at an earlier offset, is deliberate.
// A share group has skipped the records before the first one that it acquired, unless its start
// offset was set.
//
// Not detected: a skip while another consumer with the same client ID reads from an earlier offset.
import type { InterceptedRequest } from "@naru/broker/tools";
import type { AlterShareGroupOffsetsRequest } from "@naru/protocol/messages/alter-share-group-offsets";
import type {
  ListOffsetsRequest,
  ListOffsetsResponseDraft,
} from "@naru/protocol/messages/list-offsets";
import type {
  OffsetFetchRequest,
  OffsetFetchResponseDraft,
} from "@naru/protocol/messages/offset-fetch";
import type {
  ShareFetchRequest,
  ShareFetchResponseDraft,
} from "@naru/protocol/messages/share-fetch";
import type { FetchTracker } from "./fetch-tracker.ts";

const LATEST_TIMESTAMP = -1;

/** Records the requests that show where a group started. */
export class SkipTracker {
  readonly #fetches: FetchTracker;
  /** Partition names, each followed by a latest offset and the client ID that looked it up. */
  readonly #latestLookups = new Set<string>();
  /** Keyed by partition name and share group ID. */
  readonly #lowestAcquired = new Map<string, number>();
  /** The offset that a group had before it started, or -1. Keyed by partition name and group ID. */
  readonly #initialOffsets = new Map<string, number>();

  constructor(fetches: FetchTracker) {
    this.#fetches = fetches;
  }

  recordListOffsets(request: InterceptedRequest, { topics }: ListOffsetsResponseDraft): void {
    const latest = (request.body as ListOffsetsRequest).topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ timestamp }) => timestamp === LATEST_TIMESTAMP)
        .map(({ partitionIndex }) => `${name}-${partitionIndex}`),
    );

    for (const { name, partitions } of topics)
      for (const { partitionIndex, offset } of partitions)
        if (latest.includes(`${name}-${partitionIndex}`))
          this.#latestLookups.add(
            `${name}-${partitionIndex} ${offset} ${request.context.clientId ?? ""}`,
          );
  }

  recordOffsetFetch(request: InterceptedRequest, response: OffsetFetchResponseDraft): void {
    const { groupId: requestedId } = request.body as OffsetFetchRequest;
    const { groups = [], topics: ownTopics = [] } = response;

    for (const { groupId, topics } of [...groups, { groupId: requestedId, topics: ownTopics }]) {
      for (const topic of topics) {
        const name = topic.name || ("topicId" in topic && request.topicNameOf(topic.topicId!));
        for (const { partitionIndex, committedOffset, errorCode } of topic.partitions)
          if (errorCode === 0)
            this.#initialOffsets.getOrInsert(
              `${name}-${partitionIndex} ${groupId}`,
              committedOffset,
            );
      }
    }
  }

  recordShareOffsets({ groupId, topics }: AlterShareGroupOffsetsRequest): void {
    for (const { topicName, partitions } of topics)
      for (const { partitionIndex, startOffset } of partitions)
        this.#initialOffsets.set(`${topicName}-${partitionIndex} ${groupId}`, startOffset);
  }

  recordAcquired(request: InterceptedRequest, { responses }: ShareFetchResponseDraft): void {
    const { groupId } = request.body as ShareFetchRequest;
    for (const { topicId, partitions } of responses) {
      for (const { partitionIndex, acquiredRecords } of partitions) {
        const key = `${request.topicNameOf(topicId)}-${partitionIndex} ${groupId}`;
        const offset = acquiredRecords?.[0]?.firstOffset ?? Infinity;
        this.#lowestAcquired.set(key, Math.min(offset, this.#lowestAcquired.get(key) ?? Infinity));
      }
    }
  }

  /** Returns the offset before which a group has skipped all records of a partition, or 0. */
  skippedBefore(
    group: { groupId: string; isShare: boolean },
    name: string,
    committed: number | undefined,
  ): number {
    const key = `${name} ${group.groupId}`;
    const offset = group.isShare
      ? Math.min(committed ?? 0, this.#lowestAcquired.get(key) ?? Infinity)
      : this.#latestStart(group.groupId, name, committed);
    // A consumer group that starts below its commit has reset an out-of-range offset.
    const initial = this.#initialOffsets.get(key) ?? 0;
    return offset === initial || (group.isShare && offset < initial) ? 0 : offset;
  }

  /** Returns the offset at which a consumer group started if that was the latest one, or else 0. */
  #latestStart(groupId: string, name: string, committed: number | undefined): number {
    const readers = this.#fetches.readersOf(groupId, name);
    const offsets = readers.map(({ lowestOffset }) => lowestOffset);
    // Until the group commits, each new owner of the partition starts at the latest offset again.
    const offset = committed === undefined ? Math.max(...offsets) : Math.min(...offsets);

    const isLatest = readers.some(({ clientId }) =>
      this.#latestLookups.has(`${name} ${offset} ${clientId}`),
    );
    return isLatest ? offset : 0;
  }
}
