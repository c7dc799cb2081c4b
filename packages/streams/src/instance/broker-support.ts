import type { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import { apis, ProtocolError, ZERO_UUID, type ApiDefinition } from "@naru/protocol";
import type { StreamsSettings } from "../options/streams-options.ts";
import type { TopicLayout } from "../topics/topic-layout.ts";
import { AT_LEAST_ONCE_ADVICE } from "./transaction-support.ts";

/** The first JoinGroup version with `group.instance.id` (KIP-345, Kafka 2.3). */
const STATIC_MEMBERSHIP_VERSION = 5;
/** The first TxnOffsetCommit version that fences a task's former owner (KIP-447, Kafka 2.5). */
const FENCED_COMMIT_VERSION = 3;

/**
 * Returns the optional features that all reachable brokers support, since any of them can become
 * the group coordinator. Throws if one is too old for the processing guarantee.
 */
export async function checkBrokerSupport(
  kafka: Kafka,
  layout: TopicLayout,
  { isExactlyOnce }: StreamsSettings,
): Promise<{ readonly hasStaticMembership: boolean }> {
  // Topics have IDs only when every broker runs Kafka 2.8 or later, which saves the requests.
  const sources = layout.tasks.flatMap(({ partitions }) => partitions);
  if (sources.every(({ topic }) => layout.topic(topic)?.topicId !== ZERO_UUID))
    return { hasStaticMembership: true };

  const cluster = clusterBehind(kafka);
  const { brokers } = await cluster.refresh([]);
  const connections = await Promise.allSettled(
    Array.from(brokers.keys(), async (nodeId) => cluster.connection(nodeId)),
  );
  const reachable = connections.filter((each) => each.status === "fulfilled");
  const supports = ({ key }: ApiDefinition, version: number): boolean =>
    reachable.every(({ value }) => (value.versions.get(key)?.max ?? -1) >= version);

  if (isExactlyOnce && !supports(apis.TxnOffsetCommit, FENCED_COMMIT_VERSION)) {
    throw new ProtocolError(
      "UNSUPPORTED_VERSION",
      "Exactly-once processing requires Apache Kafka 2.5 or later, with transactions, on every " +
        `broker. Upgrade the brokers, ${AT_LEAST_ONCE_ADVICE}`,
    );
  }
  return { hasStaticMembership: supports(apis.JoinGroup, STATIC_MEMBERSHIP_VERSION) };
}
