import type { ErrorName } from "@naru/protocol";
import type { FetchRequest } from "@naru/protocol/messages/fetch";
import { partitionsOf, type FetchSession } from "./fetch-session.ts";
import type { FetchSessionCache } from "./fetch-session-cache.ts";
import type { FetchedPartition } from "./fetched-partition.ts";

const CLOSE_SESSION_EPOCH = -1;
const NEW_SESSION_EPOCH = 0;
/** The first Fetch version that identifies topics by id instead of by name (KIP-516). */
export const FIRST_VERSION_WITH_TOPIC_IDS = 13;

/** The partitions that one Fetch reads, and the fetch session that it belongs to. */
export interface FetchPlan {
  readonly kind: "sessionless" | "full" | "incremental";
  readonly session: FetchSession | undefined;
  /** The session's epoch after this request. A later request advances the session past it. */
  readonly epoch: number;
  /** All partitions of the request or its session. */
  readonly partitions: ReadonlyMap<string, FetchedPartition>;
}

/** Finds or creates the fetch session of a request (KIP-227), or returns a session error. */
export function planFetch(
  request: FetchRequest,
  version: number,
  cache: FetchSessionCache,
): FetchPlan | ErrorName {
  const { sessionId, sessionEpoch } = request;
  const usesTopicIds = version >= FIRST_VERSION_WITH_TOPIC_IDS;

  if (sessionEpoch === CLOSE_SESSION_EPOCH) {
    if (sessionId !== 0) cache.remove(sessionId);
    return sessionless(partitionsOf(request));
  }

  if (sessionEpoch === NEW_SESSION_EPOCH) {
    if (sessionId !== 0) cache.remove(sessionId);
    const partitions = partitionsOf(request);
    const session = cache.create(partitions, usesTopicIds);
    return session === undefined ? sessionless(partitions) : planOf("full", session);
  }

  const session = cache.use(sessionId);
  if (session === undefined) return "FETCH_SESSION_ID_NOT_FOUND";
  if (session.usesTopicIds !== usesTopicIds) return "FETCH_SESSION_TOPIC_ID_ERROR";
  if (session.epoch !== sessionEpoch) return "INVALID_FETCH_SESSION_EPOCH";

  session.update(request);
  session.advanceEpoch();
  if (session.partitions.size === 0) {
    cache.remove(session.id);
    return sessionless(session.partitions);
  }
  return planOf("incremental", session);
}

function sessionless(partitions: ReadonlyMap<string, FetchedPartition>): FetchPlan {
  return { kind: "sessionless", session: undefined, epoch: NEW_SESSION_EPOCH, partitions };
}

function planOf(kind: "full" | "incremental", session: FetchSession): FetchPlan {
  return { kind, session, epoch: session.epoch, partitions: session.partitions };
}
