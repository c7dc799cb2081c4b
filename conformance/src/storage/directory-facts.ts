import type { KafkaTools } from "@naru/harness/apache-kafka/tools";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { offsetAt } from "@naru/harness/wire/topic";
import { lastStableOffset } from "@naru/harness/wire/transactions";
import { contentsOf } from "./directory-contents.ts";

const LATEST = -1;
const paid = { topic: "paid", partition: 0 };

/**
 * The contents of a folder that filler.py filled, as a broker returns them, in lines of text
 * without ids: records, aborted transactions, ends, the offsets of the group, and how the last
 * transaction ended.
 *
 * Asked once no transaction is open: one that was left open is aborted after its time-out.
 */
export async function factsOf(
  broker: RunningBroker,
  tools: KafkaTools,
  { limitMs }: { limitMs: number },
): Promise<string[]> {
  using connection = await WireConnection.open(broker);
  await until("the end of the open transaction", limitMs, async () => {
    const end = await offsetAt(connection, paid, LATEST);
    return (await lastStableOffset(connection, paid)) === end ? true : undefined;
  });
  const at = ["--bootstrap-server", broker.bootstrap];
  const group = await tools.output("kafka-consumer-groups", [
    ...at,
    "--describe",
    "--group",
    "billing",
  ]);
  const transactions = await tools.output("kafka-transactions", [...at, "list"]);
  return [
    ...(await contentsOf(connection)),
    ...rowsOf(group),
    ...rowsOf(transactions).map((row) => row.replace(/ .* /, " ")),
  ];
}

/** The lines of a table, one space between cells, in an order of their own. */
function rowsOf(table: string): string[] {
  const lines = table.split("\n").map((line) => line.trim().replace(/\s+/g, " "));
  return lines.filter((line) => line !== "").toSorted();
}
