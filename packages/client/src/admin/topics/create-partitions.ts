import { createPartitionsCall } from "@naru/protocol/messages/create-partitions";
import type { Cluster } from "../../cluster/cluster.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { requestTimeoutMs } from "../calls/call-options.ts";
import { controller, requestAt } from "../calls/routing.ts";
import type { CreateTopicsOptions } from "./create-topics.ts";

/** An increase of a topic's partition count. */
export interface NewPartitions {
  /** The topic. */
  readonly name: string;
  /** The new total number of partitions. */
  readonly totalCount: number;
  /** Replica broker ids for each new partition. */
  readonly newAssignments?: readonly (readonly number[])[] | undefined;
}

export function createPartitionsOf(
  cluster: Cluster,
  options: CreateTopicsOptions,
): BatchedCall<NewPartitions, void> {
  return {
    failureText: "topics did not get new partitions",
    route: controller,
    async send(nodeId, topics) {
      const response = await requestAt(cluster, nodeId, createPartitionsCall, {
        topics: topics.map(({ name, totalCount, newAssignments }) => ({
          name,
          count: totalCount,
          assignments: newAssignments?.map((brokerIds) => ({ brokerIds })) ?? null,
        })),
        timeoutMs: requestTimeoutMs(cluster, options),
        validateOnly: options.validateOnly ?? false,
      });
      return valuesOrErrors(topics, {
        describe: ({ name }) => `topic ${name}`,
        resultFor: ({ name }) => response.results.find((each) => each.name === name),
        valueOf: () => undefined,
      });
    },
  };
}
