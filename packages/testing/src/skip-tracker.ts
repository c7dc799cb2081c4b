// Finds the records that a group skipped because it started at the latest offset.
//
// A consumer group has done so if a member looked up the latest offset, and fetched no earlier one.
// Without that lookup, the group started at a committed offset or a seek, which is deliberate.
// A share group has skipped the records before the first one that it acquired.
//
// Not detected: a skip while another consumer with the same client ID reads from an earlier offset.
import type { InterceptedRequest } from "@naru/broker/tools";
import type { ListOffsetsRequest } from "@naru/protocol/messages/list-offsets";
import type {
  ShareFetchRequest,
  ShareFetchResponseDraft,
} from "@naru/protocol/messages/share-fetch";
import type { FetchTracker } from "./fetch-tracker.ts";

const LATEST_TIMESTAMP = -1;

/** Records the requests that show where a group started. */
export class SkipTracker {
  readonly #fetches: FetchTracker;
  /** Partition names, each followed by a client ID that has looked up its latest offset. */
  readonly #latestLookups = new Set<string>();
  /** Keyed by partition name and share group ID. */
  readonly #lowestAcquired = new Map<string, number>();

  constructor(fetches: FetchTracker) {
    this.#fetches = fetches;
  }

  recordListOffsets({ topics }: ListOffsetsRequest, clientId: string): void {
    for (const { name, partitions } of topics)
      for (const { partitionIndex, timestamp } of partitions)
        if (timestamp === LATEST_TIMESTAMP)
          this.#latestLookups.add(`${name}-${partitionIndex} ${clientId}`);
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
    if (group.isShare)
      return Math.min(
        committed ?? 0,
        this.#lowestAcquired.get(`${name} ${group.groupId}`) ?? Infinity,
      );

    const readers = this.#fetches.readersOf(group.groupId, name);
    if (!readers.some(({ clientId }) => this.#latestLookups.has(`${name} ${clientId}`))) return 0;

    // Until the group commits, each new owner of the partition starts at the latest offset again.
    const offsets = readers.map(({ lowestOffset }) => lowestOffset);
    return committed === undefined ? Math.max(...offsets) : Math.min(...offsets);
  }
}
