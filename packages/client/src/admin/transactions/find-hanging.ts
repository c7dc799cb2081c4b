import { producerIdOf, ProtocolError, type ProducerId } from "@naru/protocol";
import { callForEach, throwFirstFailure } from "../calls/batched-call.ts";
import { nameOfPartition } from "../calls/by-topic.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { describeProducersOf, type ProducerState } from "./describe-producers.ts";
import { findTransaction } from "./describe-transaction.ts";
import { listTransactions } from "./list-transactions.ts";

/** The partitions to search for hanging transactions, and the minimum transaction age. */
export interface HangingSearch {
  /** Default: all topics except internal ones. */
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** Queries the replicas on this broker instead of the partition leaders. */
  readonly brokerId?: number | undefined;
  /** The maximum transaction timeout. Only transactions idle for longer can be hanging. */
  readonly maxTimeoutMs: number;
}

/** An open transaction in a partition, with the producer that started it. */
export interface OpenTransaction extends TopicPartition {
  readonly producer: ProducerState;
}

/** Maximum number of partitions per request, as in kafka-transactions.sh. */
const PARTITION_COUNT_MAX = 500;

/**
 * Finds transactions that no coordinator will complete. Such a transaction has been idle for longer
 * than the maximum timeout, and either has no known transactional id or is in a partition that its
 * coordinator does not track.
 */
export async function findHangingTransactions(
  cluster: Cluster,
  search: HangingSearch,
): Promise<OpenTransaction[]> {
  const partitions = await partitionsOf(cluster, search);
  const stale: OpenTransaction[] = [];
  for (let at = 0; at < partitions.length; at += PARTITION_COUNT_MAX) {
    const chunk = partitions.slice(at, at + PARTITION_COUNT_MAX);
    stale.push(...(await findStaleTransactions(cluster, chunk, search)));
  }
  if (stale.length === 0) return [];

  const producerIds = [...new Set(stale.map(({ producer }) => producerIdOf(producer)))];
  const listed = await listTransactions(cluster, { producerIds });
  const tracked = new Map<ProducerId, ReadonlySet<string>>();
  for (const each of listed) {
    const transaction = await findTransaction(cluster, each.transactionalId);
    tracked.set(producerIdOf(each), new Set(transaction?.partitions.map(nameOfPartition)));
  }

  return stale.filter(
    (each) => tracked.get(producerIdOf(each.producer))?.has(nameOfPartition(each)) !== true,
  );
}

async function partitionsOf(
  cluster: Cluster,
  { topic, partition, brokerId }: HangingSearch,
): Promise<TopicPartition[]> {
  if (topic !== undefined && partition !== undefined) return [{ topic, partition }];
  const { topics } = await cluster.refresh(topic === undefined ? null : [topic]);
  const views = [...topics.values()].filter((view) => topic !== undefined || !view.isInternal);
  const missing = views.find(({ error }) => error !== "NONE");
  if (missing !== undefined) throw new ProtocolError(missing.error, `topic ${missing.name}`);
  return views.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ replicas }) => brokerId === undefined || replicas.includes(brokerId))
      .map(({ index }) => ({ topic: name, partition: index })),
  );
}

async function findStaleTransactions(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  { brokerId, maxTimeoutMs }: HangingSearch,
): Promise<OpenTransaction[]> {
  const call = describeProducersOf(cluster, { brokerId });
  const found = await callForEach(cluster, partitions, call, {}).catch(throwFirstFailure);
  const nowMs = cluster.runtime.clock.nowMs();
  return found.flatMap(({ topic, partition, producers }) =>
    producers
      .filter(({ transactionStartOffset }) => transactionStartOffset !== undefined)
      .filter(({ lastTimestamp }) => nowMs - lastTimestamp > maxTimeoutMs)
      .map((producer) => ({ topic, partition, producer })),
  );
}
