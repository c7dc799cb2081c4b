import { findTransaction, type Cluster, type TransactionDescription } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { nameOf } from "../name-of.ts";
import { withCluster, type Services } from "../services.ts";
import { unknownTransactionalIdText } from "./unknown-transactional-id.ts";
import { transactionJson } from "./transaction-json.ts";
import type { DescribeOptions } from "./transaction-options.ts";

/** Runs `transaction describe`. Returns 1 if any of the transactional IDs does not exist. */
export async function describeTransactions(
  options: DescribeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const results = await withCluster(services, options, (cluster) =>
    Promise.all(options.ids.map((id) => describe(cluster, id))),
  );
  for (const problem of results.filter((each) => typeof each === "string")) io.err(problem);
  const descriptions = results.filter((each) => typeof each !== "string");
  if (options.json) io.out(transactionJson(descriptions.map(jsonOf)));
  else for (const each of descriptions) print(each, services, io);
  return descriptions.length === results.length ? 0 : 1;
}

async function describe(cluster: Cluster, id: string): Promise<TransactionDescription | string> {
  return (await findTransaction(cluster, id)) ?? unknownTransactionalIdText(id);
}

function print(transaction: TransactionDescription, services: Services, io: Io): void {
  const { producerEpoch, timeoutMs, startMs, partitions } = transaction;
  const producerId = transaction.exactProducerId ?? transaction.producerId;
  io.out(
    `${transaction.transactionalId}  (${transaction.state}, coordinator: ${transaction.coordinatorId})`,
  );
  io.out(`  producer ${producerId}, epoch ${producerEpoch}, timeout ${timeoutMs} ms`);
  if (partitions.length === 0) {
    io.out("  No open transaction.");
    return;
  }
  const age = startMs === undefined ? "" : ` for ${services.runtime.clock.nowMs() - startMs} ms`;
  io.out(`  open${age} in ${partitions.map(nameOf).join(", ")}`);
}

function jsonOf({ startMs, ...fields }: TransactionDescription): object {
  return { ...fields, startMs: startMs ?? null };
}
