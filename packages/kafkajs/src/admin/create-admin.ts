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
const CLOSE_TIMEOUT_MS = 5_000;

/**
 * Creates KafkaJS's admin client. It sends requests directly instead of using the client's `Admin`,
 * because KafkaJS returns renamed protocol responses while `Admin` follows Java's result types.
 */
export function createAdmin(context: KafkaContext, config: AdminConfig): Admin {
  const link = new ClusterLink(context, "admin", { ...config, allowAutoTopicCreation: false });
  const pendingCalls = new Set<Promise<unknown>>();
  const bindToLink =
    <Arguments extends unknown[], Result>(
      call: (link: ClusterLink, ...args: Arguments) => Promise<Result>,
    ) =>
    (...args: Arguments): Promise<Result> => {
      const result = call(link, ...args);
      pendingCalls.add(result);
      return result.finally(() => pendingCalls.delete(result));
    };

  return {
    async connect() {
      await link.open();
      link.events.emit("CONNECT");
    },
    async disconnect() {
      if (pendingCalls.size > 0)
        await link.drain(CLOSE_TIMEOUT_MS, Promise.allSettled(pendingCalls));
      link.close();
      link.events.emit("DISCONNECT");
    },
    events: link.events.names<"admin">(),
    on: link.events.on,
    logger: () => link.logger,
    // KafkaJS's types declare a boolean result, but it returns undefined.
    createPartitions: bindToLink(createPartitions) as never,
    createTopics: bindToLink(createTopics),
    deleteTopics: bindToLink(deleteTopics),
    listTopics: bindToLink(listTopics),
    fetchTopicMetadata: bindToLink(fetchTopicMetadata),
    fetchTopicOffsets: bindToLink(fetchTopicOffsets),
    fetchTopicOffsetsByTimestamp: bindToLink(fetchTopicOffsetsByTimestamp),
    deleteTopicRecords: bindToLink(deleteTopicRecords),
    alterPartitionReassignments: bindToLink(alterPartitionReassignments),
    listPartitionReassignments: bindToLink(listPartitionReassignments),
    describeCluster: bindToLink(describeCluster),
    listGroups: bindToLink(listGroups),
    describeGroups: bindToLink(describeGroups),
    deleteGroups: bindToLink(deleteGroups),
    fetchOffsets: bindToLink(fetchOffsets),
    setOffsets: bindToLink(setOffsets),
    resetOffsets: bindToLink(resetOffsets),
    describeConfigs: bindToLink(describeConfigs),
    alterConfigs: bindToLink(alterConfigs),
    createAcls: bindToLink(createAcls),
    describeAcls: bindToLink(describeAcls),
    deleteAcls: bindToLink(deleteAcls),
  };
}
