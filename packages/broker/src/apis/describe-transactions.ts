// DescribeTransactions, api key 65, version 0 (KIP-664).
import type { ErrorName } from "@naru/protocol";
import {
  decodeDescribeTransactionsRequest,
  encodeDescribeTransactionsResponse,
  type DescribeTransactionsRequest,
  type DescribeTransactionsResponseDraft,
  type DescribeTransactionsResponseTransactionStateDraft as Described,
} from "@naru/protocol/messages/describe-transactions";
import {
  describeTransaction,
  errorDescription,
} from "../coordinator/transaction/describe-transaction.ts";
import { isAuthorized, type Caller } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { sendTransactionRequest } from "./transaction-request.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Describes the state, producer and partitions of each transactional id. */
export function describeTransactionsApi(
  broker: Pick<ApiBroker, "transactions">,
): Api<DescribeTransactionsRequest, DescribeTransactionsResponseDraft> {
  return {
    key: 65,
    name: "DescribeTransactions",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: [
      checkedInHandler("DESCRIBE", "TRANSACTIONAL_ID"),
      checkedInHandler("DESCRIBE", "TOPIC", "unauthorized resources are omitted"),
    ],
    decode: decodeDescribeTransactionsRequest,
    handle: async ({ transactionalIds }, context) => ({
      throttleTimeMs: 0,
      transactionStates: await Promise.all(
        transactionalIds.map((id) => describeOne(broker, id, context)),
      ),
    }),
    encode: encodeDescribeTransactionsResponse,
    errorResponse: ({ transactionalIds }, error) => ({
      throttleTimeMs: 0,
      transactionStates: transactionalIds.map((id) => errorDescription(id, error)),
    }),
  };
}

async function describeOne(
  broker: Pick<ApiBroker, "transactions">,
  transactionalId: string,
  caller: Caller,
): Promise<Described> {
  const errorResult = (error: ErrorName): Described => errorDescription(transactionalId, error);
  if (!isAuthorized(caller, "DESCRIBE", "TRANSACTIONAL_ID", transactionalId)) {
    return errorResult("TRANSACTIONAL_ID_AUTHORIZATION_FAILED");
  }
  if (transactionalId === "") return errorResult("INVALID_REQUEST");

  const described = await sendTransactionRequest<Described>(broker, transactionalId, {
    run: ({ state, step }, to) => step.reply(to, describeTransaction(state, transactionalId)),
    errorResponse: errorResult,
  });
  if (described === undefined) return errorResult("UNKNOWN_SERVER_ERROR");

  const topics = described.topics.filter(({ topic }) =>
    caller.access.allows("DESCRIBE", "TOPIC", topic),
  );
  return { ...described, topics };
}
