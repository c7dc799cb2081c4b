import { findTransaction, type Cluster, type TransactionDescription } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { nameOf } from "../name-of.ts";
import { withCluster, type Services } from "../services.ts";
import { noTransactionalId } from "./no-transactional-id.ts";
import { transactionJson } from "./transaction-json.ts";
import type { DescribeOptions } from "./transaction-options.ts";

/** Runs `transaction describe`. Returns 1 if any of the transactional IDs does not exist. */
export async function describeTransactions(
  options: DescribeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const found = await withCluster(services, options, (cluster) =>
    Promise.all(options.ids.map((id) => describe(cluster, id))),
  );
  for (const problem of found.filter((each) => typeof each === "string")) io.err(problem);
  const described = found.filter((each) => typeof each !== "string");
  if (options.json) io.out(transactionJson(described.map(jsonOf)));
  else for (const each of described) print(each, services, io);
  return described.length === found.length ? 0 : 1;
}

async function describe(cluster: Cluster, id: string): Promise<TransactionDescription | string> {
  return (await findTransaction(cluster, id)) ?? noTransactionalId(id);
}

function print(found: TransactionDescription, services: Services, io: Io): void {
  const { producerEpoch, timeoutMs, startMs, partitions } = found;
  const producerId = found.exactProducerId ?? found.producerId;
  io.out(`${found.transactionalId}  (${found.state}, coordinator: ${found.coordinatorId})`);
  io.out(`  producer ${producerId}, epoch ${producerEpoch}, timeout ${timeoutMs} ms`);
  if (partitions.length === 0) {
    io.out("  No open transaction.");
    return;
  }
  const age = startMs === undefined ? "" : ` for ${services.runtime.clock.nowMs() - startMs} ms`;
  io.out(`  open${age} in ${partitions.map(nameOf).join(", ")}`);
}

function jsonOf({ startMs, ...found }: TransactionDescription): object {
  return { ...found, startMs: startMs ?? null };
}
