import { apiCall } from "@naru/connection";
import { apis, type ProtocolError } from "@naru/protocol";
import {
  decodeDescribeLogDirsResponse,
  encodeDescribeLogDirsRequest,
  type DescribeLogDirsResponseDescribeLogDirsResult as DescribedLogDir,
} from "@naru/protocol/messages/describe-log-dirs";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { errorOf, throwErrorOf } from "../calls/answers.ts";
import type { EachCall } from "../calls/ask-each.ts";
import { namedBroker } from "../calls/places.ts";

export const describeLogDirsCall = apiCall(
  apis.DescribeLogDirs,
  encodeDescribeLogDirsRequest,
  decodeDescribeLogDirsResponse,
);

/** The folders of one broker. */
export interface BrokerLogDirs {
  readonly brokerId: number;
  readonly logDirs: readonly LogDirDescription[];
}

export interface LogDirDescription {
  readonly logDir: string;
  /** Why the folder is offline; undefined when it works. */
  readonly error: ProtocolError | undefined;
  /** Of the volume, like the usable bytes; undefined when the broker does not say. */
  readonly totalBytes: number | undefined;
  readonly usableBytes: number | undefined;
  /** No new partition is put there (KIP-1066). */
  readonly isCordoned: boolean;
  readonly replicas: readonly ReplicaInfo[];
}

export interface ReplicaInfo extends TopicPartition {
  readonly sizeBytes: number;
  /** How far it is behind the high watermark, or a future replica behind the one it replaces. */
  readonly offsetLag: number;
  /** It is on its way here from another folder of the broker. */
  readonly isFuture: boolean;
}

export function describeLogDirsOf(
  cluster: Cluster,
): EachCall<{ readonly brokerId: number }, BrokerLogDirs> {
  return {
    failed: "brokers did not describe their log.dirs",
    place: namedBroker,
    async ask(brokerId, asked) {
      const response = await cluster.requestNode(brokerId, describeLogDirsCall, { topics: null });
      throwErrorOf(`log.dirs of broker ${brokerId}`, response);
      const logDirs = response.results.map(descriptionOf);
      return asked.map(() => ({ brokerId, logDirs }));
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
