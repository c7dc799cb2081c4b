// Fetch, API key 1, versions 4-18.
//   v4   isolation level, aborted transactions
//   v5   log start offset
//   v7   fetch sessions (KIP-227)
//   v9   current leader epoch, for fencing
//   v11  rack of the consumer, preferred read replica; followers serve consumers (KIP-392)
//   v12  flexible versions; last fetched epoch and diverging epoch (KIP-595)
//   v13  topic ids instead of names (KIP-516)
//   v15  replica state; v16 node endpoints; v17 directory id; v18 the follower's high watermark
// A follower's request carries its broker id. It reads up to the log end offset, and its fetch
// offset reports its replication progress.
import {
  decodeFetchRequest,
  encodeFetchResponse,
  type FetchRequest,
  type FetchResponseDraft,
} from "@naru/protocol/messages/fetch";
import { checkedInHandler } from "../security/required-acls.ts";
import type { EventualResponse, Api, RequestContext } from "./api.ts";
import { FetchCall, fetchErrorResponse } from "./fetch-call.ts";
import { planFetch } from "./fetch-plan.ts";
import { followerOf, type FetchBroker } from "./fetch-read.ts";
import type { FetchSessionCache } from "./fetch-session-cache.ts";

/** Creates the Fetch API, which reads batches from local replicas and supports long polling. */
export function fetchApi(
  broker: FetchBroker,
  sessions: FetchSessionCache,
): Api<FetchRequest, FetchResponseDraft> {
  return {
    key: 1,
    name: "Fetch",
    minVersion: 4,
    maxVersion: 18,
    requiredAcls: [
      checkedInHandler("READ", "TOPIC"),
      checkedInHandler("CLUSTER_ACTION", "CLUSTER", "instead, for followers"),
    ],
    isFromBroker: (request) => followerOf(request) !== undefined,
    decode: decodeFetchRequest,
    handle: (request, context) => handleFetch(broker, sessions, request, context),
    hasErrors: ({ errorCode, responses }) =>
      errorCode !== 0 ||
      responses.some(({ partitions }) => partitions.some((each) => each.errorCode !== 0)),
    encode: encodeFetchResponse,
    errorResponse: (_request, error) => fetchErrorResponse(error),
  };
}

function handleFetch(
  broker: FetchBroker,
  sessions: FetchSessionCache,
  request: FetchRequest,
  context: RequestContext,
): EventualResponse<FetchResponseDraft> {
  const plan = planFetch(request, context.apiVersion, sessions);
  if (typeof plan === "string") return fetchErrorResponse(plan);

  if (followerOf(request) === undefined) {
    request.maxBytes = Math.min(request.maxBytes, context.guard.quotas.fetchBytesMax(context));
  }

  return new FetchCall(broker, sessions, request, context, plan).start();
}
