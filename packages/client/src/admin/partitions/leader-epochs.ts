import { apis, TimeoutError } from "@naru/protocol";
import { offsetForLeaderEpochCall } from "@naru/protocol/messages/offset-for-leader-epoch";
import { isError, scheduleExpiry } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import { indexByPartition, type TopicPartition } from "../../consumer/topic-partition.ts";
import { settleEach, type BatchedCall } from "../calls/batched-call.ts";
import { byTopic, nameOfPartition } from "../calls/by-topic.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import { leader } from "../calls/routing.ts";
import { uncheckedListOffsetsOf, type ListedOffset } from "./list-offsets.ts";

/** Before version 3 (Kafka 2.3), the request needs the CLUSTER_ACTION ACL, which consumers lack. */
export const epochEndCall: typeof offsetForLeaderEpochCall = {
  ...offsetForLeaderEpochCall,
  api: { ...apis.OffsetForLeaderEpoch, minVersion: 3 },
};

interface EpochQuery extends TopicPartition {
  readonly leaderEpoch: number;
}

/** Returns each partition's high watermark and current leader epoch, or undefined on any error. */
export function tryListLogEnds(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  timeoutMs: number,
): Promise<(ListedOffset | undefined)[]> {
  // This runs at every checkpoint, so it relies on the periodic cross-check.
  const call = uncheckedListOffsetsOf(cluster, { timeoutMs });
  return tryCall(cluster, partitions, call, timeoutMs);
}

/** Returns the end offset of each leader epoch, or undefined on any error or an unknown epoch. */
export function tryListEpochEnds(
  cluster: Cluster,
  queries: readonly EpochQuery[],
): Promise<(number | undefined)[]> {
  const call: BatchedCall<EpochQuery, number | undefined> = {
    failureText: "partitions did not return the end of an epoch",
    route: leader,
    async send(nodeId, items) {
      const topics = byTopic(items, ({ partition, leaderEpoch }) => ({ partition, leaderEpoch }));
      const response = await cluster.requestNode(nodeId, epochEndCall, {
        replicaId: -1,
        topics: topics.map(({ name, partitions }) => ({ topic: name, partitions })),
      });

      const resultFor = indexByPartition(
        response.topics.flatMap(({ topic, partitions }) =>
          partitions.map((end) => ({ topic, ...end })),
        ),
      );
      return valuesOrErrors(items, {
        describe: nameOfPartition,
        resultFor,
        valueOf: ({ endOffset }) => (endOffset < 0 ? undefined : endOffset),
      });
    },
  };

  return tryCall(cluster, queries, call, cluster.requestTimeoutMs);
}

/** Retries once with new metadata, and logs nothing, because the caller can do without a result. */
async function tryCall<Item, Value>(
  cluster: Cluster,
  items: readonly Item[],
  call: BatchedCall<Item, Value>,
  timeoutMs: number,
): Promise<(Value | undefined)[]> {
  const attemptTwice = (attempt: () => Promise<void>): Promise<void> =>
    new Promise((resolve, reject) => {
      const timer = scheduleExpiry(cluster.runtime.clock, timeoutMs, () =>
        reject(new TimeoutError(`${call.failureText} within ${timeoutMs} ms.`)),
      );
      attempt()
        .catch(attempt)
        .finally(() => timer.cancel())
        .then(resolve, reject);
    });

  const outcomes = await settleEach(cluster, items, call, attemptTwice);
  return outcomes.map((outcome) => (isError(outcome) ? undefined : outcome));
}
