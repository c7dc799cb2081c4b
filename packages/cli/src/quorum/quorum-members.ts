import type { QuorumInfo } from "@naru/client";
import { addressText } from "../name-of.ts";

/** A voter or an observer, as the leader sees it. */
export interface QuorumMember {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly role: "leader" | "voter" | "observer";
  readonly address: string | null;
  /**
   * The records of the leader's log that it lacks; null when it has not fetched from this leader.
   */
  readonly lag: number | null;
  /** The time since its last fetch, by the leader's clock. */
  readonly silentMs: number | null;
}

/** The voters, then the observers, each by node id. */
export function quorumMembers({
  leaderId,
  voters,
  observers,
  nodes,
  highWatermark,
}: QuorumInfo): QuorumMember[] {
  const leader = voters.find(({ replicaId }) => replicaId === leaderId);
  const endOffset = leader?.logEndOffset ?? highWatermark;
  const nowMs = Math.max(...[...voters, ...observers].map((each) => each.lastFetchTimestamp ?? 0));
  const membersOf = (replicas: QuorumInfo["voters"], role: QuorumMember["role"]): QuorumMember[] =>
    replicas
      .toSorted((a, b) => a.replicaId - b.replicaId)
      .map((replica) => {
        const { replicaId, logEndOffset, lastFetchTimestamp } = replica;
        const endpoint = nodes.find(({ nodeId }) => nodeId === replicaId)?.endpoints[0];
        return {
          nodeId: replicaId,
          directoryId: replica.replicaDirectoryId,
          role: replica === leader ? "leader" : role,
          address: endpoint === undefined ? null : addressText(endpoint),
          lag: logEndOffset < 0 ? null : endOffset - logEndOffset,
          silentMs: lastFetchTimestamp === undefined ? null : nowMs - lastFetchTimestamp,
        };
      });
  return [...membersOf(voters, "voter"), ...membersOf(observers, "observer")];
}
