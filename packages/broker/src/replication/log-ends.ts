import type { ApiCall } from "@naru/connection";
import { errorByCode, ProtocolError } from "@naru/protocol";
import { listOffsetsCall } from "@naru/protocol/messages/list-offsets";
import type { Partition } from "../partition/partition.ts";
import type { LogEnd } from "./offline-rules.ts";

export const LATEST = -1;
export const EARLIEST = -2;
/** With this replica id, a broker responds to ListOffsets even if it is not the leader. */
const DEBUGGING_REPLICA_ID = -2;

/** Sends requests to other brokers. */
export interface BrokerRequests {
  request<Draft, Response>(
    nodeId: number,
    call: ApiCall<Draft, Response>,
    draft: Draft,
  ): Promise<Response>;
}

/**
 * Requests the log end offset and last epoch of another broker's replica of a leaderless partition.
 */
export async function requestLogEnd(
  otherBrokers: BrokerRequests,
  brokerId: number,
  { topic, index, leaderEpoch }: Partition,
): Promise<LogEnd> {
  // With the current leader epoch, a replica responds only after it has stopped appending.
  const query = { partitionIndex: index, currentLeaderEpoch: leaderEpoch, timestamp: LATEST };
  const { topics } = await otherBrokers.request(brokerId, listOffsetsCall, {
    replicaId: DEBUGGING_REPLICA_ID,
    topics: [{ name: topic, partitions: [query] }],
  });

  const result = topics[0]!.partitions[0]!;
  const error = errorByCode(result.errorCode);
  if (error !== "NONE") {
    throw new ProtocolError(error, `ListOffsets on broker ${brokerId} failed with ${error}.`);
  }
  // Apache Kafka reports the current epoch, in which no record was written.
  if (result.leaderEpoch >= leaderEpoch) {
    throw new Error(
      `Broker ${brokerId} ends at offset ${result.offset}, but does not report the epoch of its last record.`,
    );
  }

  return { brokerId, epoch: result.leaderEpoch, offset: result.offset };
}
