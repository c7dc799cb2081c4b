import { families, labels, type Family, type Sample } from "./prometheus-text.ts";

/** A voter of the metadata quorum, as its leader reports it. */
export interface VoterProgress {
  readonly nodeId: number;
  readonly isInSync: boolean;
  /** Undefined if the voter has not fetched from this leader. */
  readonly lagRecords: number | undefined;
}

/** Returns the metrics of the voters. They have no samples while the voters are unknown. */
export function quorumFamilies(voters: readonly VoterProgress[] | undefined): Family[] {
  const perVoter = (valueOf: (voter: VoterProgress) => number | undefined) => () =>
    voters?.map((voter): Sample => [labels({ voter: voter.nodeId }), valueOf(voter)]);

  return families("naru_quorum_", {
    voters: ["Voters of the metadata quorum.", () => voters?.length],
    voter_in_sync: [
      "1 if the voter leads, or caught up with the leader in the last 5 seconds.",
      perVoter(({ isInSync }) => Number(isInSync)),
    ],
    voter_lag_records: [
      "Committed metadata records that the voter has not fetched.",
      perVoter(({ lagRecords }) => lagRecords),
    ],
  });
}

/** Returns the restart counters of a combined node's controller. */
export function restartFamilies(counts: Readonly<Record<string, number>>): Family[] {
  return families("naru_controller_", {
    restarts_total: [
      "Restarts of this node's Apache Kafka controller.",
      () => Object.entries(counts).map(([reason, count]): Sample => [labels({ reason }), count]),
    ],
  });
}
