import type { QuorumInfo } from "@naru/client";
import type { PublicAdmin } from "@naru/client/tools";
import type { Clock } from "@naru/runtime";

/** A running voter fetches every 500 ms. */
const FETCH_AGE_MS_MAX = 5_000;
const CONFIRM_INTERVAL_MS = 250;
const CONFIRM_ATTEMPTS = 12;

/** A voter of the metadata quorum. A lagging voter fetches, but has not reached the log end. */
export interface VoterHealth {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly state: "leader" | "follower" | "lagging" | "offline";
}

/** Returns the voters by node ID. Only fetches after `sinceMs`, by the leader's clock, count. */
export function voterHealth(
  quorum: QuorumInfo,
  sinceMs: number = leaderTimeMs(quorum) - FETCH_AGE_MS_MAX,
): VoterHealth[] {
  const stateOf = (voter: QuorumInfo["voters"][number]): VoterHealth["state"] => {
    if (voter.replicaId === quorum.leaderId) return "leader";
    if ((voter.lastCaughtUpTimestamp ?? -Infinity) > sinceMs) return "follower";
    return (voter.lastFetchTimestamp ?? -Infinity) > sinceMs ? "lagging" : "offline";
  };

  return quorum.voters
    .toSorted((a, b) => a.replicaId - b.replicaId)
    .map((voter) => ({
      nodeId: voter.replicaId,
      directoryId: voter.replicaDirectoryId,
      state: stateOf(voter),
    }));
}

/**
 * Like `voterHealth`, but counts only fetches after the `first` description, in which a voter that
 * stopped a moment ago still appears to be in sync.
 */
export async function confirmedVoterHealth(
  admin: Pick<PublicAdmin, "describeMetadataQuorum">,
  clock: Clock,
  first: QuorumInfo,
): Promise<VoterHealth[]> {
  let baseline = first;
  let voters = voterHealth(first, leaderTimeMs(first));

  for (let attempt = 0; attempt < CONFIRM_ATTEMPTS && !voters.every(isInSync); attempt += 1) {
    await clock.after(CONFIRM_INTERVAL_MS);
    const quorum = await admin.describeMetadataQuorum();
    // The timestamps of different leaders are not comparable.
    if (quorum.leaderEpoch !== baseline.leaderEpoch) baseline = quorum;
    voters = voterHealth(quorum, leaderTimeMs(baseline));
  }

  return voters;
}

/** Returns whether the voter counts towards the majority that commits new records. */
export function isInSync({ state }: VoterHealth): boolean {
  return state === "leader" || state === "follower";
}

/** Returns a sentence for each voter that is out of sync. */
export function voterWarnings(voters: readonly VoterHealth[]): string[] {
  return voters
    .filter((voter) => !isInSync(voter))
    .map(({ nodeId, state }) => `Voter ${nodeId} of the metadata quorum is ${state}.`);
}

/** The leader reports the current time as its own last fetch. */
function leaderTimeMs({ voters }: QuorumInfo): number {
  return Math.max(...voters.map(({ lastFetchTimestamp }) => lastFetchTimestamp ?? 0));
}
