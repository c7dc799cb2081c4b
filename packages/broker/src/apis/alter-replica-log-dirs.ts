// AlterReplicaLogDirs, api key 34, versions 1-2 (KIP-113).
//   v2  flexible versions
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeAlterReplicaLogDirsRequest,
  encodeAlterReplicaLogDirsResponse,
  type AlterReplicaLogDirsRequest,
  type AlterReplicaLogDirsResponseDraft,
} from "@naru/protocol/messages/alter-replica-log-dirs";

import { onCluster } from "../security/required-acls.ts";
import type { ApiBroker, LogDirView } from "./api-broker.ts";
import type { Api } from "./api.ts";

type Broker = Pick<ApiBroker, "nodeId" | "image" | "logDirs">;

/**
 * Handles requests to move replicas between `log.dirs`. The broker has a single log directory, so
 * nothing is moved, and any other destination is rejected.
 */
export function alterReplicaLogDirsApi(
  broker: Broker,
): Api<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponseDraft> {
  return {
    key: 34,
    name: "AlterReplicaLogDirs",
    minVersion: 1,
    maxVersion: 2,
    requiredAcls: [onCluster("ALTER")],
    decode: decodeAlterReplicaLogDirsRequest,
    handle: (request) => {
      const dirs = [...broker.logDirs()];
      return responseOf(request, (path, topic, partition) => {
        const dir = dirs.find((candidate) => candidate.path === path);
        return moveError(broker, dir, { topic, partition });
      });
    },
    encode: encodeAlterReplicaLogDirsResponse,
    errorResponse: (request, error) => responseOf(request, () => error),
  };
}

function moveError(
  broker: Broker,
  dir: LogDirView | undefined,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): ErrorName {
  if (dir === undefined) return "LOG_DIR_NOT_FOUND";
  if (dir.error !== "NONE") return dir.error;
  const replicas = broker.image().topics.byName(topic)?.partitions.get(partition)?.replicas;
  if (replicas === undefined) return "UNKNOWN_TOPIC_OR_PARTITION";
  // A reassignment to this broker may be pending. kafka-reassign-partitions retries on this error.
  return replicas.includes(broker.nodeId) ? "NONE" : "REPLICA_NOT_AVAILABLE";
}

/** Groups the results by topic. If a partition is listed for two directories, the last wins. */
function responseOf(
  { dirs }: AlterReplicaLogDirsRequest,
  errorOf: (path: string, topic: string, partition: number) => ErrorName,
): AlterReplicaLogDirsResponseDraft {
  const byTopic = new Map<string, Map<number, ErrorName>>();
  for (const { path, topics } of dirs) {
    for (const { name, partitions } of topics) {
      const errors = byTopic.get(name) ?? new Map<number, ErrorName>();
      byTopic.set(name, errors);
      for (const partition of partitions) errors.set(partition, errorOf(path, name, partition));
    }
  }

  const results = [...byTopic].map(([topicName, errors]) => ({
    topicName,
    partitions: [...errors].map(([partitionIndex, error]) => ({
      partitionIndex,
      errorCode: codeOf(error),
    })),
  }));
  return { throttleTimeMs: 0, results };
}
