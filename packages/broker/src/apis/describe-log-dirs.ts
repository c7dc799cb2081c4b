// DescribeLogDirs, api key 35, versions 1-5 (KIP-113).
//   v2  flexible versions
//   v3  a top-level error code
//   v4  size and free space of the volume (KIP-827)
//   v5  cordoned log directories (KIP-1066)
import { codeOf } from "@naru/protocol";
import {
  decodeDescribeLogDirsRequest,
  encodeDescribeLogDirsResponse,
  type DescribeLogDirsRequest,
  type DescribeLogDirsResponseDescribeLogDirsPartitionDraft as PartitionResponse,
  type DescribeLogDirsResponseDescribeLogDirsResultDraft as DirResponse,
  type DescribeLogDirsResponseDraft,
} from "@naru/protocol/messages/describe-log-dirs";

import { onCluster } from "../security/required-acls.ts";
import type { ApiBroker, LogDirView } from "./api-broker.ts";
import type { Api } from "./api.ts";

/** Returns the size of each local replica, and the total and usable space of each log directory. */
export function describeLogDirsApi(
  broker: Pick<ApiBroker, "logDirs">,
): Api<DescribeLogDirsRequest, DescribeLogDirsResponseDraft> {
  return {
    key: 35,
    name: "DescribeLogDirs",
    minVersion: 1,
    maxVersion: 5,
    requiredAcls: [onCluster("DESCRIBE")],
    decode: decodeDescribeLogDirsRequest,
    handle: (request) => {
      const isRequested = filterOf(request);
      return {
        throttleTimeMs: 0,
        errorCode: 0,
        results: [...broker.logDirs()].map((dir) => describeDir(dir, isRequested)),
      };
    },
    encode: encodeDescribeLogDirsResponse,
    errorResponse: (_request, error) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      results: [],
    }),
  };
}

type PartitionFilter = (topic: string, partition: number) => boolean;

/** Returns a filter for the requested partitions. A null topic list matches all partitions. */
function filterOf({ topics }: DescribeLogDirsRequest): PartitionFilter {
  if (topics === null) return () => true;
  const requested = new Map<string, Set<number>>();
  for (const { topic, partitions } of topics) {
    requested.set(topic, new Set([...(requested.get(topic) ?? []), ...partitions]));
  }
  return (topic, partition) => requested.get(topic)?.has(partition) ?? false;
}

function describeDir(dir: LogDirView, isRequested: PartitionFilter): DirResponse {
  const byTopic = new Map<string, PartitionResponse[]>();
  for (const replica of dir.replicas) {
    if (!isRequested(replica.topic, replica.partition)) continue;
    const partitions = byTopic.get(replica.topic) ?? [];
    byTopic.set(replica.topic, partitions);
    partitions.push({
      partitionIndex: replica.partition,
      partitionSize: replica.sizeBytes,
      // As in Kafka, the distance from the log end offset up to the high watermark, at least 0.
      offsetLag: Math.max(replica.highWatermark - replica.logEndOffset, 0),
      isFutureKey: false,
    });
  }

  return {
    errorCode: codeOf(dir.error),
    logDir: dir.path,
    topics: [...byTopic].map(([name, partitions]) => ({ name, partitions })),
    totalBytes: dir.totalBytes,
    usableBytes: dir.usableBytes,
    isCordoned: dir.isCordoned ?? false,
  };
}
