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
  noIdentity,
  type ProducerIdentity,
} from "../coordinator/transaction/transaction-metadata.ts";
import { isAuthorized, type Caller } from "../security/access.ts";
import { CLUSTER_NAME } from "../security/acl-codes.ts";
import { inHandler } from "../security/needs.ts";
import type { Api, RequestContext } from "./api.ts";
import { sendTransactionRequest, fencedInVersion } from "./transaction-request.ts";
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
    needs: [
      inHandler("WRITE", "TRANSACTIONAL_ID"),
      inHandler(
        "IDEMPOTENT_WRITE",
        "CLUSTER",
        "without a transactional ID; WRITE on any topic is also sufficient",
      ),
    ],
    decode: decodeInitProducerIdRequest,
    handle: async (request, context) => response(await identify(broker, request, context), context),
    encode: encodeInitProducerIdResponse,
    failed: (_request, error) => errorResponse(error),
  };
}

/** Sentinel for an absent producer id or epoch. */
const NONE = -1;

function refusalOf(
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

async function identify(
  broker: Broker,
  request: InitProducerIdRequest,
  caller: Caller,
): Promise<ProducerIdentity> {
  const refusal = refusalOf(request, caller);
  if (refusal !== undefined) return noIdentity(refusal);
  const { transactionalId, producerId, producerEpoch } = request;
  if ((producerId === NONE) !== (producerEpoch === NONE)) return noIdentity("INVALID_REQUEST");
  if (transactionalId !== null) return identifyTransactional(broker, request, transactionalId);
  // Without a transactional id, the producer always gets a new id, whatever it had before.
  const newId = await broker.nextProducerId();
  if (typeof newId === "string") return noIdentity(newId);
  return { error: "NONE", producerId: newId, producerEpoch: 0 };
}

async function identifyTransactional(
  broker: Broker,
  { transactionTimeoutMs: timeoutMs, producerId, producerEpoch }: InitProducerIdRequest,
  transactionalId: string,
): Promise<ProducerIdentity> {
  if (transactionalId === "") return noIdentity("INVALID_REQUEST");
  const { transactionMaxTimeoutMs } = broker.config();
  if (timeoutMs <= 0 || timeoutMs > transactionMaxTimeoutMs) {
    return noIdentity("INVALID_TRANSACTION_TIMEOUT");
  }
  await broker.untilProducerIdAvailable();
  const expected = producerId === NONE ? undefined : { producerId, producerEpoch };
  const identity = await sendTransactionRequest<ProducerIdentity>(broker, transactionalId, {
    run: (context, to) => initProducerId(context, { transactionalId, timeoutMs, expected, to }),
    isAhead: expected && ((state) => isProducerAhead(state, { transactionalId, ...expected })),
    failed: noIdentity,
  });
  return identity ?? noIdentity("UNKNOWN_SERVER_ERROR");
}

function response(
  { error, producerId, producerEpoch }: ProducerIdentity,
  { apiVersion }: RequestContext,
): InitProducerIdResponseDraft {
  const reported = fencedInVersion(error, apiVersion >= PRODUCER_FENCED_SINCE_VERSION);
  return { throttleTimeMs: 0, errorCode: codeOf(reported), producerId, producerEpoch };
}

function errorResponse(error: ErrorName): InitProducerIdResponseDraft {
  return { throttleTimeMs: 0, errorCode: codeOf(error), producerId: NONE, producerEpoch: NONE };
}
