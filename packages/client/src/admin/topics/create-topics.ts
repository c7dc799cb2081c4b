import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeCreateTopicsResponse,
  encodeCreateTopicsRequest,
} from "@naru/protocol/messages/create-topics";
import type { Cluster } from "../../cluster/cluster.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { requestTimeoutMs, type AdminCallOptions } from "../calls/call-options.ts";
import { controller, requestAt } from "../calls/routing.ts";

const createTopicsCall = apiCall(
  apis.CreateTopics,
  encodeCreateTopicsRequest,
  decodeCreateTopicsResponse,
);

/** A topic to create. */
export interface NewTopic {
  readonly name: string;
  /** Default: the broker's `num.partitions`. */
  readonly numPartitions?: number | undefined;
  /** Default: the broker's `default.replication.factor`. */
  readonly replicationFactor?: number | undefined;
  /** Replica broker ids for each partition. Replaces `numPartitions` and `replicationFactor`. */
  readonly replicasAssignments?: readonly (readonly number[])[] | undefined;
  /** Topic configuration, such as `{ "retention.ms": "3600000" }`. */
  readonly configs?: Readonly<Record<string, string>> | undefined;
  /** @deprecated Use `numPartitions`. */
  readonly partitionCount?: number | undefined;
  /** @deprecated Use `replicasAssignments`. */
  readonly assignments?: readonly (readonly number[])[] | undefined;
}

/** Options of `createTopics`, and of other calls that support validation only. */
export interface CreateTopicsOptions extends AdminCallOptions {
  /** Validates the request without creating anything. */
  readonly validateOnly?: boolean | undefined;
}

/** A new topic, with the broker's defaults applied. */
export interface CreatedTopic {
  readonly name: string;
  readonly topicId: string;
  readonly numPartitions: number;
  readonly replicationFactor: number;
}

export function createTopicsOf(
  cluster: Cluster,
  options: CreateTopicsOptions,
): BatchedCall<NewTopic, CreatedTopic> {
  return {
    failed: "topics were not created",
    place: controller,
    async ask(nodeId, topics) {
      const response = await requestAt(cluster, nodeId, createTopicsCall, {
        topics: topics.map((topic) => ({
          name: topic.name,
          numPartitions: topic.numPartitions ?? topic.partitionCount ?? -1,
          replicationFactor: topic.replicationFactor ?? -1,
          assignments: (topic.replicasAssignments ?? topic.assignments ?? []).map(
            (brokerIds, partitionIndex) => ({
              partitionIndex,
              brokerIds,
            }),
          ),
          configs: Object.entries(topic.configs ?? {}).map(([name, value]) => ({ name, value })),
        })),
        timeoutMs: requestTimeoutMs(options),
        validateOnly: options.validateOnly ?? false,
      });
      const answers = new Map(response.topics.map((topic) => [topic.name, topic]));
      return valuesOrErrors(topics, {
        what: ({ name }) => `topic ${name}`,
        answerTo: ({ name }) => answers.get(name),
        valueOf: ({ name, topicId, numPartitions, replicationFactor }) => {
          return { name, topicId, numPartitions, replicationFactor };
        },
      });
    },
  };
}
