import type { KafkaTools } from "@naru/harness/apache-kafka/tools";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { offsetAt } from "@naru/harness/wire/topic";
import { lastStableOffset } from "@naru/harness/wire/transactions";
import { contentsOf } from "./directory-contents.ts";

const LATEST = -1;
const paidPartition = { topic: "paid", partition: 0 };

/**
 * Describes a data directory that filler.py populated, as lines without ids. The lines cover
 * records, aborted transactions, end offsets, group offsets and the last transaction's state.
 *
 * First waits until any open transaction has timed out and been aborted.
 */
export async function describeDirectory(
  broker: RunningBroker,
  tools: KafkaTools,
  { limitMs }: { limitMs: number },
): Promise<string[]> {
  using connection = await WireConnection.open(broker);
  await until("the end of the open transaction", limitMs, async () => {
    const end = await offsetAt(connection, paidPartition, LATEST);
    return (await lastStableOffset(connection, paidPartition)) === end ? true : undefined;
  });
  const serverArgs = ["--bootstrap-server", broker.bootstrap];
  const group = await tools.output("kafka-consumer-groups", [
    ...serverArgs,
    "--describe",
    "--group",
    "billing",
  ]);
  const transactions = await tools.output("kafka-transactions", [...serverArgs, "list"]);
  return [
    ...(await contentsOf(connection)),
    ...rowsOf(group),
    ...rowsOf(transactions).map((row) => row.replace(/ .* /, " ")),
  ];
}

/** Returns the sorted lines of a table, with one space between cells. */
function rowsOf(table: string): string[] {
  const lines = table.split("\n").map((line) => line.trim().replace(/\s+/g, " "));
  return lines.filter((line) => line !== "").toSorted();
}
