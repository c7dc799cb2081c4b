import { findHangingTransactions, type Cluster } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import type { ToolOptions } from "./parse.ts";
import { ToolError, withFailureContext, printRows } from "./report.ts";

const DEFAULT_MINUTES = 15;
const MINUTE_MS = 60_000;

/** Runs `find-hanging`: lists open transactions that no coordinator will complete. */
export async function findHanging(
  cluster: Cluster,
  options: ToolOptions,
  { io, nowMs }: { readonly io: Io; readonly nowMs: number },
): Promise<void> {
  const topic = options.text("topic");
  const partition = options.number("partition");
  const brokerId = options.number("broker-id");
  if (topic === undefined && brokerId === undefined) {
    throw new ToolError(
      "The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search",
    );
  }
  if (partition !== undefined && topic === undefined) {
    throw new ToolError("The --partition argument requires --topic to be provided");
  }

  const minutes = options.number("max-transaction-timeout") ?? DEFAULT_MINUTES;
  const hanging = await withFailureContext("Failed to describe 1 topics", () =>
    findHangingTransactions(cluster, {
      topic,
      partition,
      brokerId,
      maxTimeoutMs: minutes * MINUTE_MS,
    }),
  );

  const rows = hanging.map(({ topic: name, partition: index, producer }) => [
    name,
    String(index),
    String(producer.exactProducerId ?? producer.producerId),
    String(producer.producerEpoch),
    String(producer.coordinatorEpoch),
    String(producer.transactionStartOffset ?? -1),
    String(producer.lastTimestamp),
    String(Math.trunc((nowMs - producer.lastTimestamp) / MINUTE_MS)),
  ]);
  printRows(titles, rows, io);
}

const titles = [
  "Topic",
  "Partition",
  "ProducerId",
  "ProducerEpoch",
  "CoordinatorEpoch",
  "StartOffset",
  "LastTimestamp",
  "Duration(min)",
];
