import type { PublicAdmin, TopicPartition } from "@naru/client/tools";
import { hashMapOrder, javaStringHash } from "@naru/protocol";
import type { Io } from "../../io.ts";
import { nameOf } from "../../name-of.ts";
import type { ToolOptions } from "./parse.ts";
import { withFailureContext, printRows } from "./report.ts";

/** Runs `describe`: prints the state of one transactional ID. */
export async function describe(
  admin: PublicAdmin,
  options: ToolOptions,
  { io, nowMs }: { readonly io: Io; readonly nowMs: number },
): Promise<void> {
  const id = options.text("transactional-id") ?? "";
  const transaction = await withFailureContext(
    `Failed to describe transaction state of transactional-id \`${id}\``,
    async () => (await admin.describeTransactions([id]))[0]!,
    ({ code }) => {
      const reason =
        code === "TRANSACTIONAL_ID_NOT_FOUND"
          ? "because the ID could not be found"
          : "due to unexpected error";
      return `DescribeTransactions request for transactionalId \`${id}\` failed ${reason}`;
    },
  );

  const { startMs } = transaction;
  const row = [
    String(transaction.coordinatorId),
    id,
    String(transaction.exactProducerId ?? transaction.producerId),
    String(transaction.producerEpoch),
    transaction.state,
    String(transaction.timeoutMs),
    startMs === undefined ? "None" : String(startMs),
    startMs === undefined ? "None" : String(nowMs - startMs),
    hashMapOrder(transaction.partitions, javaHash).map(nameOf).join(","),
  ];
  printRows(transactionTitles, [row], io);
}

const transactionTitles = [
  "CoordinatorId",
  "TransactionalId",
  "ProducerId",
  "ProducerEpoch",
  "TransactionState",
  "TransactionTimeoutMs",
  "CurrentTransactionStartTimeMs",
  "TransactionDurationMs",
  "TopicPartitions",
];

/** Computes the Java client's TopicPartition.hashCode. */
function javaHash({ topic, partition }: TopicPartition): number {
  return (Math.imul(31, 31 + partition) + javaStringHash(topic)) | 0;
}

/** Runs `describe-producers`: prints a replica's producer state for a partition. */
export async function describeProducers(
  admin: PublicAdmin,
  options: ToolOptions,
  io: Io,
): Promise<void> {
  const topicPartition = {
    topic: options.text("topic") ?? "",
    partition: options.number("partition") ?? 0,
  };
  const brokerId = options.number("broker-id");
  const target = brokerId === undefined ? "leader" : `broker ${brokerId}`;

  const partitions = await withFailureContext(
    `Failed to describe producers for partition ${nameOf(topicPartition)} on ${target}`,
    () => admin.describeProducers([topicPartition], { brokerId }),
  );

  const rows = partitions
    .flatMap(({ producers }) => producers)
    .map((producer) => [
      String(producer.exactProducerId ?? producer.producerId),
      String(producer.producerEpoch),
      String(producer.coordinatorEpoch),
      String(producer.lastSequence),
      String(producer.lastTimestamp),
      String(producer.transactionStartOffset ?? "None"),
    ]);
  printRows(producerTitles, rows, io);
}

const producerTitles = [
  "ProducerId",
  "ProducerEpoch",
  "LatestCoordinatorEpoch",
  "LastSequence",
  "LastTimestamp",
  "CurrentTransactionStartOffset",
];
