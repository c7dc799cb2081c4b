import { describeProducersCall } from "@naru/protocol/messages/describe-producers";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { indexesByTopic, nameOfPartition, partitionLookup } from "../calls/by-topic.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { leader } from "../calls/routing.ts";

/** A replica's state for a producer that has written to the partition. */
export interface ProducerState {
  readonly producerId: number;
  /** Set only if the id is beyond 2^53, where `producerId` is rounded. */
  readonly exactProducerId?: bigint | undefined;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  /** The coordinator epoch of the last transaction marker, or -1 if there was none. */
  readonly coordinatorEpoch: number;
  /** The first offset of the open transaction, or undefined if none is open. */
  readonly transactionStartOffset: number | undefined;
}

/** The producers of one partition. */
export interface PartitionProducers extends TopicPartition {
  readonly producers: readonly ProducerState[];
}

/** Options of `describeProducers`. */
export interface DescribeProducersOptions extends AdminCallOptions {
  /** Queries the replicas on this broker instead of the partition leaders. */
  readonly brokerId?: number | undefined;
}

export function describeProducersOf(
  cluster: Cluster,
  { brokerId }: DescribeProducersOptions,
): BatchedCall<TopicPartition, PartitionProducers> {
  const find = (_: Cluster, items: readonly TopicPartition[]): Promise<number[]> =>
    Promise.resolve(items.map(() => brokerId!));

  return {
    failureText: "partitions did not return their producers",
    // A named broker without the replica would return NOT_LEADER_OR_FOLLOWER until the timeout.
    route: brokerId === undefined ? leader : { ...leader, find, retriableErrors: new Set() },
    async send(nodeId, partitions) {
      const response = await cluster.requestNode(nodeId, describeProducersCall, {
        topics: indexesByTopic(partitions),
      });

      const resultFor = partitionLookup(response.topics);
      return valuesOrErrors(partitions, {
        describe: nameOfPartition,
        resultFor,
        valueOf: ({ activeProducers }, { topic, partition }) => ({
          topic,
          partition,
          producers: activeProducers.map(({ currentTxnStartOffset: start, ...state }) => ({
            ...state,
            transactionStartOffset: start < 0 ? undefined : start,
          })),
        }),
      });
    },
  };
}
