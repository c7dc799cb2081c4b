import { EMPTY_BYTES } from "@naru/protocol";
import type { JoinGroupRequest, JoinGroupResponseDraft } from "@naru/protocol/messages/join-group";
import type { ReplyTo } from "../../runtime/step.ts";
import type { TopicFilter } from "../consumer/pattern-search.ts";
import type { ClassicMember } from "./classic-member.ts";

/** The first JoinGroup version in which a new member must rejoin with its assigned id (KIP-394). */
export const MEMBER_ID_REQUIRED_SINCE_VERSION = 4;

/** A JoinGroup request and the client that sent it. */
export interface JoinCall {
  readonly request: JoinGroupRequest;
  readonly apiVersion: number;
  readonly clientId: string;
  readonly clientHost: string;
  /** Limits regex subscriptions to the topics that the client may describe. Defaults to all. */
  readonly mayDescribe?: TopicFilter;
  readonly to: ReplyTo<JoinGroupResponseDraft>;
}

/** Updates a member from its latest JoinGroup request. */
export function updateMember(member: ClassicMember, { request, to }: JoinCall): void {
  member.protocols = copyProtocols(request.protocols);
  member.sessionTimeoutMs = request.sessionTimeoutMs;
  member.rebalanceTimeoutMs = rebalanceTimeoutOf(request);
  member.awaitingJoin = to;
}

/** Creates a member from its first JoinGroup. */
export function newMember(
  { request, clientId, clientHost }: JoinCall,
  memberId: string,
): ClassicMember {
  return {
    memberId,
    groupInstanceId: request.groupInstanceId,
    clientId,
    clientHost,
    sessionTimeoutMs: request.sessionTimeoutMs,
    rebalanceTimeoutMs: rebalanceTimeoutOf(request),
    protocols: copyProtocols(request.protocols),
    assignment: EMPTY_BYTES,
    isNew: true,
    awaitingJoin: undefined,
    awaitingSync: undefined,
  };
}

/** Returns the rebalance timeout. JoinGroup v0 has none and uses the session timeout instead. */
export function rebalanceTimeoutOf({
  rebalanceTimeoutMs,
  sessionTimeoutMs,
}: JoinGroupRequest): number {
  return rebalanceTimeoutMs === -1 ? sessionTimeoutMs : rebalanceTimeoutMs;
}

/** Copies the protocols, because their metadata bytes point into the request buffer. */
export function copyProtocols(
  protocols: JoinGroupRequest["protocols"],
): ClassicMember["protocols"] {
  return protocols.map(({ name, metadata }) => ({ name, metadata: Uint8Array.from(metadata) }));
}
