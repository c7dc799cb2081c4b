/**
 * Decides how a controller becomes a voter of a dynamic quorum (KIP-853).
 *
 *   observer -> the voter of its lost disk is removed -> it is added as a voter
 *
 * A voter is a node ID and a directory ID, so a node with a new disk has no vote until the majority
 * has committed these changes.
 */
import { ZERO_UUID } from "@naru/protocol";
import type { QuorumDescription } from "../remote-controller/find-quorum.ts";

/**
 * A voter counts as stopped after this long without a fetch. A running one fetches every 500 ms.
 */
const FETCH_AGE_MS_MAX = 5_000;

export type AdmissionStep =
  | { readonly action: "done" }
  | { readonly action: "remove"; readonly directoryId: string }
  | { readonly action: "add" }
  | { readonly action: "wait"; readonly reason: string };

type Quorum = Pick<QuorumDescription, "leaderId" | "voters" | "observers">;

export interface Candidate {
  readonly nodeId: number;
  readonly directoryId: string;
  /** The controller has caught up once its log reaches this offset. */
  readonly caughtUpOffset: number;
}

/** Returns whether the voters are fixed by configuration (`kraft.version` 0). */
export function isStatic({ voters }: Pick<Quorum, "voters">): boolean {
  return voters.every(({ replicaDirectoryId }) => replicaDirectoryId === ZERO_UUID);
}

/** Returns the next step, given the leader's description of the quorum. */
export function admissionStep(self: Candidate, quorum: Quorum): AdmissionStep {
  const { nodeId, directoryId } = self;
  const voter = quorum.voters.find(({ replicaId }) => replicaId === nodeId);
  if (voter === undefined && isStatic(quorum))
    return waitStep(`Node ${nodeId} is not in controller.quorum.voters of this static quorum.`);

  const isVoter = voter?.replicaDirectoryId === directoryId || isStatic(quorum);
  const replica = isVoter
    ? voter
    : quorum.observers.find(({ replicaDirectoryId }) => replicaDirectoryId === directoryId);
  // A new voter counts towards the majority at once, so it must not lag.
  if (replica === undefined || replica.logEndOffset < self.caughtUpOffset)
    return waitStep(`Controller ${nodeId} has not caught up with the leader.`);
  if (isVoter) return { action: "done" };

  if (voter === undefined) return { action: "add" };

  const running = runningVoters(quorum);
  if (running.includes(nodeId)) {
    return waitStep(
      `Another controller with node ID ${nodeId} is running. Stop it, or change node.id.`,
    );
  }
  // Kafka would accept the removal, and the quorum could then neither elect a leader nor undo it.
  if (running.length * 2 <= quorum.voters.length - 1)
    return waitStep(`Replacing voter ${nodeId} needs a majority of the other voters.`);
  return { action: "remove", directoryId: voter.replicaDirectoryId };
}

/** Returns the voters that fetched recently. The leader's own fetch time serves as the clock. */
function runningVoters({ leaderId, voters }: Quorum): number[] {
  const nowMs = Math.max(...voters.map(({ lastFetchTimestamp }) => lastFetchTimestamp));
  return voters
    .filter(
      ({ replicaId, lastFetchTimestamp: fetchMs }) =>
        replicaId === leaderId || (fetchMs >= 0 && nowMs - fetchMs <= FETCH_AGE_MS_MAX),
    )
    .map(({ replicaId }) => replicaId);
}

function waitStep(reason: string): AdmissionStep {
  return { action: "wait", reason };
}
