// ShareAcknowledge, api key 79, versions 1-2 (KIP-932).
//   v2  lock renewal (KIP-1222)
import { codeOf } from "@naru/protocol";
import {
  decodeShareAcknowledgeRequest,
  encodeShareAcknowledgeResponse,
  type ShareAcknowledgeRequest,
  type ShareAcknowledgeResponseDraft,
  type ShareAcknowledgeResponsePartitionDataDraft as PartitionData,
} from "@naru/protocol/messages/share-acknowledge";
import { CLOSE_EPOCH } from "../share-partition/share-sessions.ts";
import type { Api, RequestContext } from "./api.ts";
import { acknowledgeAll, memberOf, shareRequiredAcls, type ShareBroker } from "./share-request.ts";
import { failedShareRequest, ShareResponse } from "./share-response.ts";

/** Accepts, releases, rejects or renews records that a member of a share group has acquired. */
export function shareAcknowledgeApi(
  broker: ShareBroker,
): Api<ShareAcknowledgeRequest, ShareAcknowledgeResponseDraft> {
  return {
    key: 79,
    name: "ShareAcknowledge",
    minVersion: 1,
    maxVersion: 2,
    requiredAcls: shareRequiredAcls,
    decode: decodeShareAcknowledgeRequest,
    handle: (request, context) => handleShareAcknowledge(broker, request, context),
    encode: encodeShareAcknowledgeResponse,
    errorResponse: (_request, error, message) => failedShareRequest({ error, message }),
  };
}

async function handleShareAcknowledge(
  broker: ShareBroker,
  request: ShareAcknowledgeRequest,
  context: RequestContext,
): Promise<ShareAcknowledgeResponseDraft> {
  const member = memberOf(broker, request);
  if ("error" in member) return failedShareRequest(member);

  const { sessions } = broker.sharePartitions;
  const session = sessions.resume(member, request.shareSessionEpoch);
  if (typeof session === "string") return failedShareRequest({ error: session, message: null });

  const call = { broker, context, member };
  const results = acknowledgeAll(call, request);
  if (request.shareSessionEpoch === CLOSE_EPOCH) sessions.close(session);

  const response = new ShareResponse<PartitionData>(call);
  for (const each of await results) {
    response.add(each.topicId, {
      partitionIndex: each.index,
      errorCode: codeOf(each.result.error),
      errorMessage: each.result.message,
      currentLeader: response.currentLeader(each, each.result),
    });
  }
  return response.build();
}
