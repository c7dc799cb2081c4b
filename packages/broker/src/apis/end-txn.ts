// EndTxn, api key 26, versions 0-5.
//   v2  PRODUCER_FENCED
//   v3  flexible versions
//   v4  TRANSACTION_ABORTABLE
//   v5  bumps the producer epoch, and returns it in the response (KIP-890)
import { codeOf } from "@naru/protocol";
import {
  decodeEndTxnRequest,
  encodeEndTxnResponse,
  type EndTxnRequest,
  type EndTxnResponseDraft,
} from "@naru/protocol/messages/end-txn";
import { endTransactionV2 } from "../coordinator/transaction/end-transaction-v2.ts";
import { endTransaction } from "../coordinator/transaction/end-transaction.ts";
import { isEndTxnAhead, isProducerAhead } from "../coordinator/transaction/is-ahead.ts";
import {
  resultWithoutId,
  type ProducerIdentity,
} from "../coordinator/transaction/transaction-metadata.ts";
import { onTransactionalId } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { sendTransactionRequest, mapFencedError } from "./transaction-request.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "transactions" | "untilProducerIdAvailable">;

const PRODUCER_FENCED_SINCE_VERSION = 2;
const EPOCH_BUMP_SINCE_VERSION = 5;

/**
 * Commits or aborts a transaction. Responds once the decision is durable, before the markers are
 * written.
 */
export function endTxnApi(broker: Broker): Api<EndTxnRequest, EndTxnResponseDraft> {
  return {
    key: 26,
    name: "EndTxn",
    minVersion: 0,
    maxVersion: 5,
    requiredAcls: [onTransactionalId("WRITE")],
    decode: decodeEndTxnRequest,
    handle: async (request, context) =>
      toResponse(await handleEndTxn(broker, request, context), context),
    encode: encodeEndTxnResponse,
    errorResponse: (_request, error) => ({ throttleTimeMs: 0, errorCode: codeOf(error) }),
  };
}

async function handleEndTxn(
  broker: Broker,
  { transactionalId, producerId, producerEpoch, committed }: EndTxnRequest,
  { apiVersion }: RequestContext,
): Promise<ProducerIdentity> {
  if (transactionalId === "") return resultWithoutId("INVALID_REQUEST");

  const bumpsEpoch = apiVersion >= EPOCH_BUMP_SINCE_VERSION;
  // If the epoch is exhausted, the bump needs a new producer id.
  if (bumpsEpoch) await broker.untilProducerIdAvailable();
  const outcome = committed ? "COMMIT" : "ABORT";
  const sender = { transactionalId, producerId, producerEpoch };
  // An abort with an epoch bump is written even if no transaction is open. That write fails on a
  // deposed coordinator, so only the producer id and epoch need checking.
  const isAhead = bumpsEpoch && !committed ? isProducerAhead : isEndTxnAhead;

  const identity = await sendTransactionRequest<ProducerIdentity>(broker, transactionalId, {
    run: (context, to) => {
      const call = { ...sender, outcome, to } as const;
      (bumpsEpoch ? endTransactionV2 : endTransaction)(context, call);
    },
    isAhead: (state) => isAhead(state, sender),
    errorResponse: resultWithoutId,
  });
  return identity ?? resultWithoutId("UNKNOWN_SERVER_ERROR");
}

function toResponse(
  { error, producerId, producerEpoch }: ProducerIdentity,
  { apiVersion }: RequestContext,
): EndTxnResponseDraft {
  const reported = mapFencedError(error, apiVersion >= PRODUCER_FENCED_SINCE_VERSION);
  return { throttleTimeMs: 0, errorCode: codeOf(reported), producerId, producerEpoch };
}
