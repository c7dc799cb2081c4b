import { singleRequest } from "@naru/connection";
import { errorByCode, ProtocolError, ZERO_UUID } from "@naru/protocol";
import type { FetchResponsePartitionData as PartitionData } from "@naru/protocol/messages/fetch";
import type { Cluster } from "../../cluster/cluster.ts";
import type { AssignedPartition } from "../assigned-partition.ts";
import { loggerOf, type ConsumerSettings } from "../consumer-settings.ts";
import { EARLIEST, queryLeaders } from "../list-offsets.ts";
import { noLeaderError } from "../partition-error.ts";
import { fetchByNameCall, fetchCall } from "./fetch-call.ts";
import { FetchedChunk } from "./fetched-chunk.ts";

/** A fetch of records that the consumer has already delivered. */
export interface Reread {
  readonly offset: number;
  readonly maxBytes: number;
}

export interface RereaderOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  /** Names dedicated connections, so that no long poll delays these fetches. */
  readonly lane: string;
}

/** Fetches records from behind a partition's position, without moving the position. */
export class Rereader {
  readonly #options: RereaderOptions;

  constructor(options: RereaderOptions) {
    this.#options = options;
  }

  /**
   * Makes one attempt, and returns a chunk that ends beyond the offset. If the records were
   * deleted, the chunk is empty and starts at the log start offset.
   */
  async read(partition: AssignedPartition, reread: Reread): Promise<FetchedChunk> {
    try {
      return await this.#read(partition, reread);
    } catch (error) {
      // The leader may have changed, and a follower may lag.
      partition.preferredReplica = undefined;
      void this.#options.cluster.updates.update();
      throw error;
    }
  }

  close(): void {
    this.#options.cluster.closeLane(this.#options.lane);
  }

  async #read(partition: AssignedPartition, reread: Reread): Promise<FetchedChunk> {
    const { isolationLevel, checkCrcs, maxDecompressedBatchBytes } = this.#options.settings;
    const { offset } = reread;
    const data = await this.#fetch(partition, reread);
    const code = errorByCode(data.errorCode);

    const isOutOfRange = code === "OFFSET_OUT_OF_RANGE";
    const chunk = new FetchedChunk(partition, data, {
      fetchOffset: isOutOfRange ? await this.#skipDeleted(partition, offset) : offset,
      isCommittedOnly: isolationLevel === "read_committed",
      checkCrcs,
      maxDecompressedBatchBytes,
      serdes: undefined,
    });
    if (chunk.scan().offset > offset) return chunk;

    const reason = code === "NONE" ? "OFFSET_NOT_AVAILABLE" : code;
    const text = `${partition.name}: offset ${offset} cannot be read again (${reason}).`;
    throw new ProtocolError(reason, text);
  }

  async #fetch(assigned: AssignedPartition, { offset, maxBytes }: Reread): Promise<PartitionData> {
    const { cluster, settings, lane } = this.#options;
    const { topic, topicId, partition } = assigned;
    const nodeId = this.#nodeOf(assigned);

    const draft = {
      partition,
      currentLeaderEpoch: cluster.metadata.partition(topic, partition)?.leaderEpoch ?? -1,
      fetchOffset: offset,
      partitionMaxBytes: maxBytes,
    };
    const request = {
      ...singleRequest([{ topic, topicId: topicId ?? ZERO_UUID, draft }]),
      maxWaitMs: 0,
      minBytes: 0,
      maxBytes,
      isolationLevel: settings.isolationLevel === "read_committed" ? 1 : 0,
    };
    const call = topicId === undefined ? fetchByNameCall : fetchCall;
    const { errorCode, responses } = await cluster.requestNode(nodeId, call, request, { lane });

    const data = responses[0]?.partitions[0];
    if (data !== undefined) return data;

    // A throttled response omits the partition.
    const code = errorCode === 0 ? "THROTTLING_QUOTA_EXCEEDED" : errorByCode(errorCode);
    throw new ProtocolError(code, `${assigned.name}: Fetch returned no records (${code}).`);
  }

  #nodeOf(assigned: AssignedPartition): number {
    const { metadata } = this.#options.cluster;
    const { topic, partition, preferredReplica } = assigned;
    const nodeId = preferredReplica?.nodeId ?? metadata.leaderOf(topic, partition) ?? -1;
    if (nodeId < 0) throw noLeaderError(metadata, assigned);
    return nodeId;
  }

  /** Returns the log start offset if it is later, and logs that records were deleted. */
  async #skipDeleted(assigned: AssignedPartition, offset: number): Promise<number> {
    const { cluster, settings } = this.#options;
    if (settings.autoOffsetReset === "none") return offset;

    const { topic, partition, name } = assigned;
    const { found } = await queryLeaders(cluster, [{ topic, partition, timestamp: EARLIEST }]);
    const logStartOffset = found[0]?.offset ?? -1;
    if (logStartOffset <= offset) return offset;

    loggerOf(this.#options).warn(
      `${name}: offset ${offset} is out of range. Resetting to offset ${logStartOffset}.`,
    );
    return logStartOffset;
  }
}
