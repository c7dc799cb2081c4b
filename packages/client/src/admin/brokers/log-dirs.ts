import { codeOf, type ProtocolError } from "@naru/protocol";
import {
  describeLogDirsCall,
  type DescribeLogDirsResponseDescribeLogDirsResult as DescribedLogDir,
} from "@naru/protocol/messages/describe-log-dirs";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { errorOf, throwErrorOf } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { namedBroker } from "../calls/routing.ts";

/** The log directories of one broker. */
export interface BrokerLogDirs {
  readonly brokerId: number;
  readonly logDirs: readonly LogDirDescription[];
}

/** One log directory of a broker, with its replicas. */
export interface LogDirDescription {
  readonly logDir: string;
  /** The reason that the directory is offline, or undefined if it is online. */
  readonly error: ProtocolError | undefined;
  /** Size of the volume. Like the usable bytes, undefined if the broker does not report it. */
  readonly totalBytes: number | undefined;
  readonly usableBytes: number | undefined;
  /** Whether the directory is closed to new partitions (KIP-1066). */
  readonly isCordoned: boolean;
  readonly replicas: readonly ReplicaInfo[];
}

/** The size and lag of a replica in a log directory. */
export interface ReplicaInfo extends TopicPartition {
  readonly sizeBytes: number;
  /** Lag behind the high watermark or, for a future replica, behind the replica it replaces. */
  readonly offsetLag: number;
  /** Whether the replica is being moved here from another log directory of the broker. */
  readonly isFuture: boolean;
}

export function describeLogDirsOf(
  cluster: Cluster,
): BatchedCall<{ readonly brokerId: number }, BrokerLogDirs> {
  return {
    failureText: "brokers did not describe their log.dirs",
    route: namedBroker,
    async send(brokerId, requested) {
      const response = await cluster.requestNode(brokerId, describeLogDirsCall, { topics: null });
      // Before Kafka 3.2, the response has no error code, and is empty if authorization fails.
      const isDenied = response.errorCode === 0 && response.results.length === 0;
      const errorCode = isDenied ? codeOf("CLUSTER_AUTHORIZATION_FAILED") : response.errorCode;
      throwErrorOf(`log.dirs of broker ${brokerId}`, { errorCode });

      const logDirs = response.results.map(descriptionOf);
      return requested.map(() => ({ brokerId, logDirs }));
    },
  };
}

function descriptionOf(result: DescribedLogDir): LogDirDescription {
  const { logDir, totalBytes, usableBytes, isCordoned, topics } = result;
  return {
    logDir,
    error: errorOf(logDir, result),
    totalBytes: totalBytes < 0 ? undefined : totalBytes,
    usableBytes: usableBytes < 0 ? undefined : usableBytes,
    isCordoned,
    replicas: topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, partitionSize, offsetLag, isFutureKey }) => ({
        topic: name,
        partition: partitionIndex,
        sizeBytes: partitionSize,
        offsetLag,
        isFuture: isFutureKey,
      })),
    ),
  };
}
