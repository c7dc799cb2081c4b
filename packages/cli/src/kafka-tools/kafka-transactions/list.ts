import type { PublicAdmin } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import type { ToolOptions } from "./parse.ts";
import { withFailureContext, printRows } from "./report.ts";

/** Runs `list`: prints the transactional IDs of all coordinators. */
export async function list(admin: PublicAdmin, options: ToolOptions, io: Io): Promise<void> {
  const durationMs = options.number("duration-filter");
  const transactionalIdPattern = options.text("transactional-id-pattern");
  const transactions = await withFailureContext(
    "Failed to list transactions",
    () =>
      admin.listTransactions({
        ...(durationMs === undefined ? {} : { durationMs }),
        ...(transactionalIdPattern === undefined ? {} : { transactionalIdPattern }),
      }),
    ({ message }) => message.replace(/\.$/, ""),
  );

  const rows = transactions.map(
    ({ transactionalId, coordinatorId, producerId, exactProducerId, state }) => [
      transactionalId,
      String(coordinatorId),
      String(exactProducerId ?? producerId),
      state,
    ],
  );
  printRows(["TransactionalId", "Coordinator", "ProducerId", "TransactionState"], rows, io);
}
