import { WireConnection, type Address } from "@naru/harness/wire/connection";
import { errorByCode } from "@naru/protocol";
import {
  shareFetchCall,
  decodeShareFetchResponse,
  type ShareFetchResponseAcquiredRecords as AcquiredRecords,
} from "@naru/protocol/messages/share-fetch";

const MEMBER_COUNT = 4;
const ACCEPT = 1;

interface ShareLoad {
  /** A group whose state for partition 0 is initialized. */
  readonly groupId: string;
  readonly topicId: string;
  readonly maxRecords: number;
  readonly maxBytes: number;
  /** Selects `record_limit` instead of `batch_optimized`. */
  readonly isLimited: boolean;
  /** The load ends after `durationMs`, or shortly before `recordCount` records are consumed. */
  readonly durationMs: number;
  readonly recordCount: number;
}

/** Fetches and accepts records without decoding them. Returns the number of accepted records. */
export async function drainShareGroup(broker: Address, load: ShareLoad): Promise<number> {
  const { groupId, topicId, maxRecords } = load;
  const endMs = performance.now() + load.durationMs;
  let count = 0;
  const member = async (memberId: string): Promise<void> => {
    using connection = await WireConnection.open(broker);
    let acquired: AcquiredRecords[] = [];
    for (let epoch = 0, isLast = false; !isLast; epoch += 1) {
      isLast = epoch > 0 && (performance.now() > endMs || count > 0.99 * load.recordCount);
      const acknowledgementBatches = acquired.map(({ firstOffset, lastOffset }) => ({
        firstOffset,
        lastOffset,
        acknowledgeTypes: [ACCEPT],
      }));
      const response = await connection.response(shareFetchCall, 2, {
        groupId,
        memberId,
        shareSessionEpoch: isLast ? -1 : epoch,
        maxWaitMs: 500,
        minBytes: 1,
        maxBytes: load.maxBytes,
        maxRecords,
        batchSize: maxRecords,
        shareAcquireMode: load.isLimited ? 1 : 0,
        topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }],
        forgottenTopicsData: [],
      });
      acquired = acquiredBy(response);
      for (const range of acquired) count += range.lastOffset - range.firstOffset + 1;
    }
  };
  await Promise.all(Array.from({ length: MEMBER_COUNT }, (_, index) => member(`member-${index}`)));
  return count;
}

function acquiredBy(response: ReturnType<typeof decodeShareFetchResponse>): AcquiredRecords[] {
  const partition = response.responses[0]?.partitions[0];
  const errorCode = response.errorCode || partition?.errorCode || partition?.acknowledgeErrorCode;
  if (errorCode) throw new Error(`ShareFetch failed with ${errorByCode(errorCode)}.`);
  return partition?.acquiredRecords ?? [];
}
