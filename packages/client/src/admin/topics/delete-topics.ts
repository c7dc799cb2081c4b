import { apiCall } from "@naru/connection";
import { apis, ZERO_UUID } from "@naru/protocol";
import {
  decodeDeleteTopicsResponse,
  encodeDeleteTopicsRequest,
} from "@naru/protocol/messages/delete-topics";
import type { Cluster } from "../../cluster/cluster.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { requestTimeoutMs, type AdminCallOptions } from "../calls/call-options.ts";
import { controller, requestAt } from "../calls/routing.ts";
import { fromVersion } from "../calls/version-fallback.ts";
import { hasTopicId, nameOfTopic, type TopicRef } from "./topic-ref.ts";

/** The first version that can identify a topic by id. */
const TOPIC_ID_VERSION = 6;

export const deleteTopicsCall = apiCall(
  apis.DeleteTopics,
  (writer, request: { topics: readonly TopicRef[]; timeoutMs: number }, version) => {
    const topics = request.topics.map((topic) =>
      typeof topic === "string" ? { name: topic, topicId: ZERO_UUID } : { name: null, ...topic },
    );
    const selection =
      version < TOPIC_ID_VERSION ? { topicNames: topics.map(({ name }) => name!) } : { topics };
    encodeDeleteTopicsRequest(writer, { ...selection, timeoutMs: request.timeoutMs }, version);
  },
  decodeDeleteTopicsResponse,
);

export function deleteTopicsOf(
  cluster: Cluster,
  options: AdminCallOptions,
): BatchedCall<TopicRef, void> {
  return {
    failureText: "topics were not deleted",
    route: controller,
    async send(nodeId, topics) {
      const call = fromVersion(deleteTopicsCall, hasTopicId(topics) ? TOPIC_ID_VERSION : 0);
      const response = await requestAt(cluster, nodeId, call, {
        topics,
        timeoutMs: requestTimeoutMs(cluster, options),
      });

      return valuesOrErrors(topics, {
        describe: nameOfTopic,
        resultFor: (topic) =>
          response.responses.find(({ name, topicId }) =>
            typeof topic === "string" ? name === topic : topicId === topic.topicId,
          ),
        valueOf: () => undefined,
      });
    },
  };
}
