import { Admin, type TransactionDescription } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { nameOf } from "../name-of.ts";
import { withCluster, type Services } from "../services.ts";
import { findTransaction, noTransactionalId } from "./find-transaction.ts";
import { transactionJson } from "./transaction-json.ts";
import type { DescribeOptions } from "./transaction-options.ts";

/** Runs `transaction describe`. Returns 1 if any of the transactional IDs does not exist. */
export async function describeTransactions(
  options: DescribeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const found = await withCluster(services, options, (cluster) => {
    const admin = new Admin(cluster);
    return Promise.all(options.ids.map((id) => describe(admin, id)));
  });
  for (const problem of found.filter((each) => typeof each === "string")) io.err(problem);
  const described = found.filter((each) => typeof each !== "string");
  if (options.json) io.out(transactionJson(described.map(jsonOf)));
  else for (const each of described) print(each, services, io);
  return described.length === found.length ? 0 : 1;
}

async function describe(admin: Admin, id: string): Promise<TransactionDescription | string> {
  return (await findTransaction(admin, id)) ?? noTransactionalId(id);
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
