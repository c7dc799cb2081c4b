/**
 * Decides which cluster a list of voters stands for, when its nodes belong to different ones.
 *
 * The cluster with more than half of the listed nodes wins. Without such a majority, a cluster may
 * start only while no node disagrees, which lets a single node grow.
 *
 * The majority does not always have the right data: an empty node can join a stray one while the
 * only node with data is down. A node of the minority therefore keeps all its files.
 */
import type { PeerReport } from "./bootstrap-rules.ts";

export type IdentityVerdict =
  /** This cluster has the majority. */
  | { readonly kind: "majority" }
  /** All other nodes agree, are empty, or are unreachable. */
  | { readonly kind: "unopposed" }
  /** A node disagrees, and no cluster has a majority. */
  | { readonly kind: "disputed" }
  | { readonly kind: "outvoted"; readonly clusterId: string };

/** Judges a cluster ID by the reports of some or all of the listed nodes. */
export function identityVerdict(
  clusterId: string,
  reports: readonly PeerReport[],
  nodeCount: number,
): IdentityVerdict {
  const ids = reports.flatMap((each) => (each.state === "formatted" ? [each.clusterId] : []));
  const winner = ids.find((id) => ids.filter((each) => each === id).length * 2 > nodeCount);

  if (winner === clusterId) return { kind: "majority" };
  if (winner !== undefined) return { kind: "outvoted", clusterId: winner };
  return { kind: ids.every((id) => id === clusterId) ? "unopposed" : "disputed" };
}

/** Returns a sentence with the cluster of each node. */
export function describeReports(reports: readonly PeerReport[]): string {
  const states = reports.map((report) => {
    if (report.state !== "formatted") return `${report.address} is ${report.state}`;
    const cluster = report.clusterId ? `cluster ${report.clusterId}` : "another cluster";
    return `${report.address} belongs to ${cluster}`;
  });
  return `${states.toSorted().join(", ")}.`;
}
