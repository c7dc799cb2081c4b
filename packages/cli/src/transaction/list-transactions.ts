import { PublicAdmin, type ListedTransaction } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import { transactionJson } from "./transaction-json.ts";
import type { ListOptions } from "./transaction-options.ts";

const columns: readonly Column<ListedTransaction>[] = [
  { title: "TRANSACTIONAL-ID", cell: ({ transactionalId }) => transactionalId },
  { title: "STATE", cell: ({ state }) => state },
  {
    title: "PRODUCER-ID",
    isNumber: true,
    cell: (each) => String(each.exactProducerId ?? each.producerId),
  },
  { title: "COORDINATOR", isNumber: true, cell: ({ coordinatorId }) => coordinatorId },
];

/** Runs `transaction list`. Returns 0 even if there are no transactional IDs. */
export async function listTransactions(
  options: ListOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { pattern, longerThan } = options;
  const all = await withCluster(services, options, (cluster) =>
    new PublicAdmin(cluster).listTransactions({
      ...(pattern === undefined ? {} : { transactionalIdPattern: pattern }),
      ...(longerThan === undefined ? {} : { durationMs: longerThan }),
    }),
  ).catch((error: unknown) => {
    const isInvalidPattern =
      error instanceof Error && "code" in error && error.code === "INVALID_REGULAR_EXPRESSION";
    if (!isInvalidPattern) throw error;
    return `--pattern: found '${pattern}', expected a regular expression in RE2's syntax.`;
  });
  if (typeof all === "string") {
    io.err(all);
    return 1;
  }

  const transactions = all.toSorted((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1));
  if (options.json) io.out(transactionJson(transactions));
  else if (transactions.length === 0) io.err("No transactional IDs found.");
  else for (const line of table(columns, transactions)) io.out(line);
  return 0;
}
