import { deleteRecordsCall } from "@naru/protocol/messages/delete-records";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { byTopic, nameOfPartition, partitionLookup } from "../calls/by-topic.ts";
import { requestTimeoutMs, type AdminCallOptions } from "../calls/call-options.ts";
import { leader } from "../calls/routing.ts";

/** A partition whose oldest records are to be deleted. */
export interface RecordsToDelete extends TopicPartition {
  /** The first offset to keep. -1 deletes all records up to the high watermark. */
  readonly beforeOffset: number;
}

/** The result of `deleteRecords` for one partition. */
export interface DeletedRecords extends TopicPartition {
  /** The earliest remaining offset. */
  readonly lowWatermark: number;
}

export function deleteRecordsOf(
  cluster: Cluster,
  options: AdminCallOptions,
): BatchedCall<RecordsToDelete, DeletedRecords> {
  return {
    failureText: "partitions did not have their records deleted",
    route: leader,
    async send(nodeId, partitions) {
      const response = await cluster.requestNode(nodeId, deleteRecordsCall, {
        topics: byTopic(partitions, ({ partition, beforeOffset }) => ({
          partitionIndex: partition,
          offset: beforeOffset,
        })),
        timeoutMs: requestTimeoutMs(cluster, options),
      });

      const resultFor = partitionLookup(response.topics);
      return valuesOrErrors(partitions, {
        describe: nameOfPartition,
        resultFor,
        valueOf: ({ lowWatermark }, { topic, partition }) => ({ topic, partition, lowWatermark }),
      });
    },
  };
}
