import { EMPTY_BYTES } from "@naru/protocol";
import type { JoinGroupRequest, JoinGroupResponseDraft } from "@naru/protocol/messages/join-group";
import type { ReplyTo } from "../../runtime/step.ts";
import type { TopicFilter } from "../consumer/pattern-search.ts";
import type { ClassicMember } from "./classic-member.ts";

/** The first version in which a new member gets its id first, and then joins with it (KIP-394). */
export const MEMBER_ID_FIRST_SINCE_VERSION = 4;

/** A JoinGroup request and the client that sent it. */
export interface JoinCall {
  readonly request: JoinGroupRequest;
  readonly apiVersion: number;
  readonly clientId: string;
  readonly clientHost: string;
  /** The topics that the regular expressions of a consumer group may find. Default: all. */
  readonly mayDescribe?: TopicFilter;
  readonly to: ReplyTo<JoinGroupResponseDraft>;
}

/** Updates a member from its newest JoinGroup. */
export function updateMember(member: ClassicMember, { request, to }: JoinCall): void {
  member.protocols = copiedProtocols(request.protocols);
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
    protocols: copiedProtocols(request.protocols),
    assignment: EMPTY_BYTES,
    isNew: true,
    awaitingJoin: undefined,
    awaitingSync: undefined,
  };
}

/** JoinGroup 0 has no rebalance time-out: the session time-out is used. */
export function rebalanceTimeoutOf({
  rebalanceTimeoutMs,
  sessionTimeoutMs,
}: JoinGroupRequest): number {
  return rebalanceTimeoutMs === -1 ? sessionTimeoutMs : rebalanceTimeoutMs;
}

/** Copies the metadata, whose bytes belong to the request's frame. */
export function copiedProtocols(
  protocols: JoinGroupRequest["protocols"],
): ClassicMember["protocols"] {
  return protocols.map(({ name, metadata }) => ({ name, metadata: Uint8Array.from(metadata) }));
}
