import { findHangingTransactions, type OpenTransaction } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import { unknownTopicText } from "../topic/unknown-topic.ts";
import { transactionJson } from "./transaction-json.ts";
import type { FindHangingOptions } from "./transaction-options.ts";

const MINUTE_MS = 60_000;

/** Runs `transaction find-hanging`. Returns 0 even if no transaction is hanging. */
export async function findHanging(
  options: FindHangingOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const nowMs = services.runtime.clock.nowMs();
  const { topic, broker, olderThan } = options;

  const hanging = await withCluster(services, options, async (cluster) => {
    const { brokers } = await cluster.refresh([]);
    if (broker !== undefined && !brokers.has(broker)) {
      const brokerIds = [...brokers.keys()].join(", ");
      return `--broker: found ${broker}, expected one of the cluster's brokers: ${brokerIds}.`;
    }
    if (topic !== undefined) {
      const view = (await cluster.refresh([topic])).topics.get(topic);
      if (view === undefined || view.error === "UNKNOWN_TOPIC_OR_PARTITION")
        return unknownTopicText(topic);
    }

    const maxTimeoutMs = olderThan * MINUTE_MS;
    return findHangingTransactions(cluster, { topic, brokerId: broker, maxTimeoutMs });
  });

  if (typeof hanging === "string") {
    io.err(hanging);
    return 1;
  }
  if (options.json) io.out(transactionJson(hanging.map(jsonOf)));
  else if (hanging.length === 0) io.err("No hanging transactions found.");
  else for (const line of table(columnsAt(nowMs), hanging)) io.out(line);
  return 0;
}

function columnsAt(nowMs: number): readonly Column<OpenTransaction>[] {
  return [
    { title: "TOPIC", cell: ({ topic }) => topic },
    { title: "PARTITION", isNumber: true, cell: ({ partition }) => partition },
    {
      title: "START-OFFSET",
      isNumber: true,
      cell: ({ producer }) => producer.transactionStartOffset ?? -1,
    },
    {
      title: "PRODUCER-ID",
      isNumber: true,
      cell: ({ producer }) => String(producer.exactProducerId ?? producer.producerId),
    },
    { title: "EPOCH", isNumber: true, cell: ({ producer }) => producer.producerEpoch },
    {
      title: "MINUTES",
      isNumber: true,
      cell: ({ producer }) => Math.trunc((nowMs - producer.lastTimestamp) / MINUTE_MS),
    },
  ];
}

function jsonOf({ topic, partition, producer }: OpenTransaction): object {
  const { transactionStartOffset: startOffset, ...rest } = producer;
  return { topic, partition, startOffset, ...rest };
}
