// ShareFetch, api key 78, versions 1-2 (KIP-932).
//   v2  the record_limit acquire mode (KIP-1206); lock renewal (KIP-1222)
import { codeOf, type ApiError } from "@naru/protocol";
import {
  decodeShareFetchRequest,
  encodeShareFetchResponse,
  type ShareFetchRequest,
  type ShareFetchResponseDraft,
  type ShareFetchResponsePartitionDataDraft as PartitionData,
} from "@naru/protocol/messages/share-fetch";
import { invalidRequest } from "../share-partition/acknowledgements.ts";
import { noError } from "../share-partition/share-partition.ts";
import { CLOSE_EPOCH, OPEN_EPOCH, type ShareSession } from "../share-partition/share-sessions.ts";
import type { Api, RequestContext } from "./api.ts";
import { topicImageOf } from "./find-leader.ts";
import { acquireModes, ShareFetchCall, type FetchResult } from "./share-fetch-call.ts";
import {
  acknowledgeAll,
  keyOf,
  memberOf,
  shareRequiredAcls,
  type AcknowledgeResult,
  type ShareBroker,
  type ShareCall,
} from "./share-request.ts";
import { failedShareRequest, ShareResponse } from "./share-response.ts";

/** Maximum number of unknown partitions in a session, which could otherwise grow without bound. */
const UNKNOWN_PARTITIONS_MAX = 1_000;

/** Applies a member's acknowledgements, and then acquires records for it. */
export function shareFetchApi(
  broker: ShareBroker,
): Api<ShareFetchRequest, ShareFetchResponseDraft> {
  return {
    key: 78,
    name: "ShareFetch",
    minVersion: 1,
    maxVersion: 2,
    requiredAcls: shareRequiredAcls,
    decode: decodeShareFetchRequest,
    handle: (request, context) => handleShareFetch(broker, request, context),
    hasErrors: ({ errorCode, responses }) =>
      errorCode !== 0 ||
      responses.some(({ partitions }) => partitions.some((each) => each.errorCode !== 0)),
    encode: encodeShareFetchResponse,
    errorResponse: (_request, error, message) => failedShareRequest({ error, message }),
  };
}

async function handleShareFetch(
  broker: ShareBroker,
  request: ShareFetchRequest,
  context: RequestContext,
): Promise<ShareFetchResponseDraft> {
  const member = checkRequest(request) ?? memberOf(broker, request);
  if ("error" in member) return failedShareRequest(member);

  const call = { broker, context, member };
  const { sessions } = broker.sharePartitions;
  const epoch = request.shareSessionEpoch;
  const session =
    epoch === OPEN_EPOCH ? sessions.open(member, context) : sessions.resume(member, epoch);
  // Clients retry at once, so the response is delayed.
  if (session === "SHARE_SESSION_LIMIT_REACHED") await delay(call, request.maxWaitMs);
  if (typeof session === "string") return failedShareRequest({ error: session, message: null });

  if (!updatePartitions(broker, session, request)) {
    sessions.close(session);
    const message = `The share session has more than ${UNKNOWN_PARTITIONS_MAX} unknown partitions.`;
    return failedShareRequest({ error: "SHARE_SESSION_NOT_FOUND", message });
  }

  const fetch = new ShareFetchCall(call, session, request);
  const pendingAcks = acknowledgeAll(call, request);
  if (epoch === CLOSE_EPOCH) sessions.close(session);
  // The response must wait for the write anyway, and acquiring afterwards can use the freed locks.
  const acknowledged = await pendingAcks;

  return responseOf(call, acknowledged, await fetch.run());
}

function checkRequest(request: ShareFetchRequest): ApiError | undefined {
  const { maxWaitMs, minBytes, maxBytes, maxRecords, shareAcquireMode, topics } = request;
  if (
    request.isRenewAck &&
    [maxWaitMs, minBytes, maxBytes, maxRecords].some((each) => each !== 0)
  ) {
    return invalidRequest(
      "With IsRenewAck, MaxWaitMs, MinBytes, MaxBytes and MaxRecords must be 0.",
    );
  }
  if (acquireModes[shareAcquireMode] === undefined) {
    return invalidRequest(`Unknown share acquire mode ${shareAcquireMode}.`);
  }

  const acknowledgesTooEarly =
    request.shareSessionEpoch === OPEN_EPOCH &&
    topics.some(({ partitions }) =>
      partitions.some((each) => each.acknowledgementBatches.length > 0),
    );
  if (!acknowledgesTooEarly) return undefined;
  return invalidRequest("A request that opens a share session must not contain acknowledgements.");
}

function delay({ broker, context }: ShareCall, delayMs: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = broker.clock.schedule(Math.max(0, delayMs), resolve);
    context.onClosed(() => timer.cancel());
  });
}

/** Adds and removes partitions. Returns false if the session has too many unknown ones. */
function updatePartitions(
  broker: ShareBroker,
  session: ShareSession,
  request: ShareFetchRequest,
): boolean {
  let hasAdded = false;
  for (const { topicId, partitions } of request.topics) {
    for (const { partitionIndex: index } of partitions) {
      const key = keyOf({ topicId, index });
      if (session.partitions.has(key)) continue;
      session.partitions.set(key, { topicId, index, isNew: true, lastError: "NONE" });
      hasAdded = true;
    }
  }
  for (const { topicId, partitions } of request.forgottenTopicsData) {
    for (const index of partitions) session.partitions.delete(keyOf({ topicId, index }));
  }
  if (!hasAdded) return true;

  const unknown = [...session.partitions.values()].filter(
    (id) => topicImageOf(broker, id)?.partitions.has(id.index) !== true,
  );
  return unknown.length <= UNKNOWN_PARTITIONS_MAX;
}

/** Builds a response with the requested partitions, plus any others that have records or errors. */
function responseOf(
  call: ShareCall,
  acknowledged: readonly AcknowledgeResult[],
  fetched: readonly FetchResult[],
): ShareFetchResponseDraft {
  const response = new ShareResponse<PartitionData>(call);
  const add = ({ id, result, delivery }: FetchResult, acknowledgeResult = noError): void =>
    response.add(id.topicId, {
      partitionIndex: id.index,
      errorCode: codeOf(result.error),
      errorMessage: result.message,
      acknowledgeErrorCode: codeOf(acknowledgeResult.error),
      acknowledgeErrorMessage: acknowledgeResult.message,
      currentLeader: response.currentLeader(id, result, acknowledgeResult),
      records: delivery?.records ?? [],
      acquiredRecords: delivery?.acquired ?? [],
    });

  const remainingAcks = new Map(acknowledged.map((each) => [keyOf(each), each]));
  for (const each of fetched) {
    const key = keyOf(each.id);
    add(each, remainingAcks.get(key)?.result);
    remainingAcks.delete(key);
  }
  for (const each of remainingAcks.values()) add({ id: each, result: noError }, each.result);

  return response.build();
}
