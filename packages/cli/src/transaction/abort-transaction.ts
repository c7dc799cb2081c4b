import {
  findTransaction,
  PublicAdmin,
  throwFirstFailure,
  type Cluster,
  type OpenTransaction,
  type TopicPartition,
} from "@naru/client/tools";
import { producerIdOf } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import type { Io } from "../io.ts";
import { nameOf } from "../name-of.ts";
import { withCluster, type Services } from "../services.ts";
import { unknownTopicText } from "../topic/unknown-topic.ts";
import { unknownTransactionalIdText } from "./unknown-transactional-id.ts";
import type { AbortOptions } from "./transaction-options.ts";

const CHECK_TIMEOUT_MS = 5_000;

/** Runs `transaction abort`. Returns 0 if the transaction was aborted. */
export async function abortTransaction(
  options: AbortOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { id, partition, startOffset } = options;
  if ((id === undefined) === (partition === undefined)) {
    const found = id === undefined ? "neither" : "both";
    io.err(`Specify exactly one of --id and --partition (found ${found}).`);
    return 1;
  }
  if (id !== undefined && startOffset !== undefined) {
    io.err(`--start-offset ${startOffset} can only be used with --partition.`);
    return 1;
  }

  const problem = await withCluster(services, options, async (cluster) => {
    if (partition !== undefined) return abortHanging(cluster, partition, startOffset);
    return abortById(cluster, id ?? "");
  });
  if (problem === undefined) return 0;

  io.err(problem);
  return 1;
}

/**
 * Aborts an ID's open transaction by fencing its producer, or returns an error message. An unknown
 * ID is rejected first, because fencing would create it.
 */
async function abortById(cluster: Cluster, id: string): Promise<string | undefined> {
  if ((await findTransaction(cluster, id)) === undefined) return unknownTransactionalIdText(id);
  await new PublicAdmin(cluster).forceTerminateTransaction(id);
  return undefined;
}

/** Validates the flags and aborts a hanging transaction, or returns an error message. */
async function abortHanging(
  cluster: Cluster,
  arg: string,
  startOffset: number | undefined,
): Promise<string | undefined> {
  const [, topic = "", digits] = /^(.+):(\d+)$/.exec(arg) ?? [];
  if (digits === undefined) return `--partition: found '${arg}', expected TOPIC:N.`;
  if (startOffset === undefined) {
    return "--start-offset is required with --partition. Use the offset reported by 'transaction find-hanging'.";
  }
  const topicPartition = { topic, partition: Number(digits) };
  const view = (await cluster.refresh([topic])).topics.get(topic);
  if (view === undefined || view.error === "UNKNOWN_TOPIC_OR_PARTITION")
    return unknownTopicText(topic);
  if (!view.partitions.some(({ index }) => index === topicPartition.partition)) {
    return `--partition: '${arg}' does not exist. Run 'naru topic describe ${topic}' to list partitions.`;
  }
  return abortAt(cluster, topicPartition, startOffset);
}

/** Aborts the transaction that starts at `startOffset`, or returns an error message. */
async function abortAt(
  cluster: Cluster,
  topicPartition: TopicPartition,
  startOffset: number,
): Promise<string | undefined> {
  const admin = new PublicAdmin(cluster);
  const [found] = await admin.describeProducers([topicPartition]).catch(throwFirstFailure);
  const openProducers =
    found?.producers.filter((each) => each.transactionStartOffset !== undefined) ?? [];
  const producer = openProducers.find((each) => each.transactionStartOffset === startOffset);
  if (producer === undefined) {
    const starts = openProducers.map((each) => each.transactionStartOffset).join(", ");
    return (
      `No open transaction starts at offset ${startOffset} in ${nameOf(topicPartition)}. Start ` +
      `offsets of open transactions: ${starts === "" ? "none" : starts}.`
    );
  }

  const id = await committableId(cluster, { ...topicPartition, producer });
  if (id !== undefined) {
    return (
      `This transaction is not hanging. Transactional ID '${id}' could still commit it without ` +
      `its records in ${nameOf(topicPartition)}. Use --id to abort the whole transaction.`
    );
  }

  const { producerId, exactProducerId, producerEpoch, coordinatorEpoch } = producer;
  const spec = {
    producerId,
    exactProducerId,
    producerEpoch,
    coordinatorEpoch: Math.max(0, coordinatorEpoch),
  };
  await admin.abortTransaction({ ...topicPartition, ...spec });
  return undefined;
}

/** Returns the transactional ID whose coordinator can still commit an open transaction. */
async function committableId(
  cluster: Cluster,
  transaction: OpenTransaction,
): Promise<string | undefined> {
  const admin = new PublicAdmin(cluster);
  const options = { timeoutMs: CHECK_TIMEOUT_MS };

  try {
    const [listing] = await admin.listTransactions({
      ...options,
      producerIds: [producerIdOf(transaction.producer)],
      states: ["Ongoing", "PrepareCommit"],
    });
    if (listing === undefined) return undefined;

    const descriptions = await admin.describeTransactions([listing.transactionalId], options);
    return descriptions.find(({ partitions }) =>
      partitions.map(nameOf).includes(nameOf(transaction)),
    )?.transactionalId;
  } catch (error) {
    // Operators need this command most when a coordinator is unavailable.
    cluster.logger.warn(`Cannot check that the transaction is hanging. ${messageOf(error)}`);
    return undefined;
  }
}
