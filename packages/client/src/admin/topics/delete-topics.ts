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
import { nameOfTopic, type TopicRef } from "./topic-ref.ts";

const deleteTopicsCall = apiCall(
  apis.DeleteTopics,
  encodeDeleteTopicsRequest,
  decodeDeleteTopicsResponse,
);

export function deleteTopicsOf(
  cluster: Cluster,
  options: AdminCallOptions,
): BatchedCall<TopicRef, void> {
  return {
    failed: "topics were not deleted",
    place: controller,
    async ask(nodeId, topics) {
      const response = await requestAt(cluster, nodeId, deleteTopicsCall, {
        topics: topics.map((topic) =>
          typeof topic === "string"
            ? { name: topic, topicId: ZERO_UUID }
            : { name: null, ...topic },
        ),
        // Versions before 6 identify topics only by name.
        topicNames: topics.filter((topic) => typeof topic === "string"),
        timeoutMs: requestTimeoutMs(options),
      });
      return valuesOrErrors(topics, {
        what: nameOfTopic,
        answerTo: (topic) =>
          response.responses.find(({ name, topicId }) =>
            typeof topic === "string" ? name === topic : topicId === topic.topicId,
          ),
        valueOf: () => undefined,
      });
    },
  };
}
