// InitProducerId, api key 22, versions 0-5. Version 6 (two-phase commit, KIP-939) is unstable in
// Kafka 4.3.
//   v2  flexible versions
//   v3  the producer's current id and epoch, for recovery (KIP-360)
//   v4  PRODUCER_FENCED
//   v5  TRANSACTION_ABORTABLE
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeInitProducerIdRequest,
  encodeInitProducerIdResponse,
  type InitProducerIdRequest,
  type InitProducerIdResponseDraft,
} from "@naru/protocol/messages/init-producer-id";
import { initProducerId } from "../coordinator/transaction/init-producer-id.ts";
import { isProducerAhead } from "../coordinator/transaction/is-ahead.ts";
import {
  resultWithoutId,
  type ProducerIdentity,
} from "../coordinator/transaction/transaction-metadata.ts";
import { isAuthorized, type Caller } from "../security/access.ts";
import { CLUSTER_NAME } from "../security/acl-codes.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { sendTransactionRequest, mapFencedError } from "./transaction-request.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<
  ApiBroker,
  "transactions" | "config" | "nextProducerId" | "untilProducerIdAvailable"
>;

const PRODUCER_FENCED_SINCE_VERSION = 4;

/** Assigns a producer id and epoch to an idempotent or transactional producer. */
export function initProducerIdApi(
  broker: Broker,
): Api<InitProducerIdRequest, InitProducerIdResponseDraft> {
  return {
    key: 22,
    name: "InitProducerId",
    minVersion: 0,
    maxVersion: 5,
    requiredAcls: [
      checkedInHandler("WRITE", "TRANSACTIONAL_ID"),
      checkedInHandler(
        "IDEMPOTENT_WRITE",
        "CLUSTER",
        "without a transactional ID; WRITE on any topic is also sufficient",
      ),
    ],
    decode: decodeInitProducerIdRequest,
    handle: async (request, context) =>
      toResponse(await assignProducerId(broker, request, context), context),
    encode: encodeInitProducerIdResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

/** Sentinel for an absent producer id or epoch. */
const NONE = -1;

function authorizationErrorOf(
  { transactionalId }: InitProducerIdRequest,
  caller: Caller,
): ErrorName | undefined {
  if (transactionalId !== null) {
    const isAllowed = isAuthorized(caller, "WRITE", "TRANSACTIONAL_ID", transactionalId);
    return isAllowed ? undefined : "TRANSACTIONAL_ID_AUTHORIZATION_FAILED";
  }
  const isAllowed =
    caller.access.allowsWritingSomeTopic() ||
    isAuthorized(caller, "IDEMPOTENT_WRITE", "CLUSTER", CLUSTER_NAME);
  return isAllowed ? undefined : "CLUSTER_AUTHORIZATION_FAILED";
}

async function assignProducerId(
  broker: Broker,
  request: InitProducerIdRequest,
  caller: Caller,
): Promise<ProducerIdentity> {
  const authError = authorizationErrorOf(request, caller);
  if (authError !== undefined) return resultWithoutId(authError);
  const { transactionalId, producerId, producerEpoch } = request;
  if ((producerId === NONE) !== (producerEpoch === NONE)) return resultWithoutId("INVALID_REQUEST");
  if (transactionalId !== null) return initTransactionalProducer(broker, request, transactionalId);
  // Without a transactional id, the producer always gets a new id, whatever it had before.
  const newId = await broker.nextProducerId();
  if (typeof newId === "string") return resultWithoutId(newId);
  return { error: "NONE", producerId: newId, producerEpoch: 0 };
}

async function initTransactionalProducer(
  broker: Broker,
  { transactionTimeoutMs: timeoutMs, producerId, producerEpoch }: InitProducerIdRequest,
  transactionalId: string,
): Promise<ProducerIdentity> {
  if (transactionalId === "") return resultWithoutId("INVALID_REQUEST");
  const { transactionMaxTimeoutMs } = broker.config();
  if (timeoutMs <= 0 || timeoutMs > transactionMaxTimeoutMs) {
    return resultWithoutId("INVALID_TRANSACTION_TIMEOUT");
  }
  await broker.untilProducerIdAvailable();
  const expected = producerId === NONE ? undefined : { producerId, producerEpoch };
  const identity = await sendTransactionRequest<ProducerIdentity>(broker, transactionalId, {
    run: (context, to) => initProducerId(context, { transactionalId, timeoutMs, expected, to }),
    isAhead: expected && ((state) => isProducerAhead(state, { transactionalId, ...expected })),
    errorResponse: resultWithoutId,
  });
  return identity ?? resultWithoutId("UNKNOWN_SERVER_ERROR");
}

function toResponse(
  { error, producerId, producerEpoch }: ProducerIdentity,
  { apiVersion }: RequestContext,
): InitProducerIdResponseDraft {
  const reported = mapFencedError(error, apiVersion >= PRODUCER_FENCED_SINCE_VERSION);
  return { throttleTimeMs: 0, errorCode: codeOf(reported), producerId, producerEpoch };
}

function errorResponse(error: ErrorName): InitProducerIdResponseDraft {
  return { throttleTimeMs: 0, errorCode: codeOf(error), producerId: NONE, producerEpoch: NONE };
}
