import { errorByCode, ProtocolError } from "@naru/protocol";
import { listTransactionsCall } from "@naru/protocol/messages/list-transactions";
import type { Cluster } from "../../cluster/cluster.ts";
import { withAdminRetries, type AdminCallOptions } from "../calls/call-options.ts";

/** A transactional id as its coordinator lists it. */
export interface ListedTransaction {
  readonly transactionalId: string;
  readonly coordinatorId: number;
  readonly producerId: number;
  /** Set only if the id is beyond 2^53, where `producerId` is rounded. */
  readonly exactProducerId?: bigint | undefined;
  /** Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort. */
  readonly state: string;
}

/** Filters of `listTransactions`. */
export interface ListTransactionsOptions extends AdminCallOptions {
  /** States to list, such as Empty or Ongoing. Default: all states. */
  readonly states?: readonly string[];
  readonly producerIds?: readonly (number | bigint)[];
  /** Lists only transactions that have been open for longer than this. -1 or omitted lists all. */
  readonly durationMs?: number;
  /** A regular expression in RE2's syntax for the whole transactional id. */
  readonly transactionalIdPattern?: string;
}

/** Lists the transactional ids of all brokers, querying one broker at a time. */
export function listTransactions(
  cluster: Cluster,
  options: ListTransactionsOptions,
): Promise<ListedTransaction[]> {
  const { states = [], producerIds = [], durationMs = -1, transactionalIdPattern = null } = options;
  const request = {
    stateFilters: states,
    producerIdFilters: producerIds,
    durationFilter: durationMs,
    transactionalIdPattern,
  };

  return withAdminRetries(cluster, "list of transactions", options, async () => {
    const { brokers } = await cluster.refresh([]);
    const found: ListedTransaction[] = [];
    for (const coordinatorId of brokers.keys()) {
      const response = await cluster.requestNode(coordinatorId, listTransactionsCall, request);
      const error = errorByCode(response.errorCode);
      if (error !== "NONE") {
        throw new ProtocolError(
          error,
          `broker ${coordinatorId}: ListTransactions failed with ${error}.`,
        );
      }

      for (const { transactionState: state, ...ids } of response.transactionStates) {
        found.push({ ...ids, coordinatorId, state });
      }
    }
    return found;
  });
}
