import type { Admin, AdminConfig } from "../../types/index.js";
import { ClusterLink, type KafkaContext } from "../cluster/cluster-link.ts";
import { createAcls, deleteAcls, describeAcls } from "./acls.ts";
import { describeCluster } from "./brokers.ts";
import { alterConfigs, describeConfigs } from "./configs.ts";
import { fetchOffsets, resetOffsets, setOffsets } from "./group-offsets.ts";
import { deleteGroups, describeGroups, listGroups } from "./groups.ts";
import { alterPartitionReassignments, listPartitionReassignments } from "./reassignments.ts";
import {
  deleteTopicRecords,
  fetchTopicOffsets,
  fetchTopicOffsetsByTimestamp,
} from "./topic-offsets.ts";
import {
  createPartitions,
  createTopics,
  deleteTopics,
  fetchTopicMetadata,
  listTopics,
} from "./topics.ts";

/** How long `disconnect` waits for calls in progress. */
const CLOSING_MS = 5_000;

/**
 * Creates KafkaJS's admin client. It sends requests directly instead of using the client's `Admin`,
 * because KafkaJS returns renamed protocol responses while `Admin` follows Java's result types.
 */
export function createAdmin(context: KafkaContext, config: AdminConfig): Admin {
  const link = new ClusterLink(context, "admin", { ...config, allowAutoTopicCreation: false });
  const open = new Set<Promise<unknown>>();
  const bound =
    <Arguments extends unknown[], Result>(
      call: (link: ClusterLink, ...args: Arguments) => Promise<Result>,
    ) =>
    (...args: Arguments): Promise<Result> => {
      const result = call(link, ...args);
      open.add(result);
      return result.finally(() => open.delete(result));
    };

  return {
    async connect() {
      await link.open();
      link.events.emit("CONNECT");
    },
    async disconnect() {
      if (open.size > 0) await link.drain(CLOSING_MS, Promise.allSettled(open));
      link.close();
      link.events.emit("DISCONNECT");
    },
    events: link.events.names<"admin">(),
    on: link.events.on,
    logger: () => link.logger,
    // KafkaJS's types declare a boolean result, but it returns undefined.
    createPartitions: bound(createPartitions) as never,
    createTopics: bound(createTopics),
    deleteTopics: bound(deleteTopics),
    listTopics: bound(listTopics),
    fetchTopicMetadata: bound(fetchTopicMetadata),
    fetchTopicOffsets: bound(fetchTopicOffsets),
    fetchTopicOffsetsByTimestamp: bound(fetchTopicOffsetsByTimestamp),
    deleteTopicRecords: bound(deleteTopicRecords),
    alterPartitionReassignments: bound(alterPartitionReassignments),
    listPartitionReassignments: bound(listPartitionReassignments),
    describeCluster: bound(describeCluster),
    listGroups: bound(listGroups),
    describeGroups: bound(describeGroups),
    deleteGroups: bound(deleteGroups),
    fetchOffsets: bound(fetchOffsets),
    setOffsets: bound(setOffsets),
    resetOffsets: bound(resetOffsets),
    describeConfigs: bound(describeConfigs),
    alterConfigs: bound(alterConfigs),
    createAcls: bound(createAcls),
    describeAcls: bound(describeAcls),
    deleteAcls: bound(deleteAcls),
  };
}
