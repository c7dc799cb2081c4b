import type { QuorumInfo } from "@naru/client";
import { addressText } from "../name-of.ts";

/** The state of a voter or observer, as reported by the leader. */
export interface QuorumMember {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly role: "leader" | "voter" | "observer";
  readonly address: string | null;
  /** Offsets behind the leader's log end, or null if it has not fetched from this leader. */
  readonly lag: number | null;
  /** The time since its last fetch, by the leader's clock. */
  readonly silentMs: number | null;
}

/** Returns the voters followed by the observers, each sorted by node ID. */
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
