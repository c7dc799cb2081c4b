/**
 * Decides whether a node with an empty data directory creates a cluster.
 *
 * An empty node cannot know whether the cluster is new or its own disk was lost. Only the report of
 * every other node that it is empty too proves that no committed metadata exists. A timeout or an
 * error never counts. The lowest node ID then creates the cluster, so that only one node does.
 *
 * Nothing protects against the loss of all disks, which is the same as a new cluster.
 */

/** The response of a node's controller listener. */
export type PeerReport = { readonly address: string } & (
  | { readonly state: "empty"; readonly nodeId: number }
  | {
      readonly state: "formatted";
      /**
       * Undefined if the controller has no metadata loaded, and rejects the expected cluster ID.
       */
      readonly clusterId: string | undefined;
      /** -1 if it is unknown. */
      readonly leaderId: number;
    }
  | { readonly state: "unreachable"; readonly problem: string }
);

export type BootstrapStep =
  | { readonly action: "create" }
  /** A cluster exists. The node may join it once its leader is found. */
  | { readonly action: "join" }
  | { readonly action: "wait"; readonly reason: string };

/** Returns the next step, given the reports of all configured addresses, including its own. */
export function bootstrapStep(nodeId: number, reports: readonly PeerReport[]): BootstrapStep {
  if (reports.some(({ state }) => state === "formatted")) return { action: "join" };
  const problems = reports.flatMap((each) => (each.state === "unreachable" ? each.problem : []));
  if (problems.length > 0) {
    const rule = `A new cluster needs all ${reports.length} nodes, and an existing one its leader.`;
    return { action: "wait", reason: [rule, ...problems].join(" ") };
  }
  const ids = reports.flatMap((each) => (each.state === "empty" ? each.nodeId : []));
  if (new Set(ids).size < ids.length || !ids.includes(nodeId)) {
    const found = reports.map(({ address }, index) => `${ids[index]} at ${address}`).join(", ");
    const reason =
      `Found the node IDs ${found}, expected distinct IDs that include this node's (${nodeId}). ` +
      "Check node.id and the list of controllers on each node.";
    return { action: "wait", reason };
  }
  const lowest = Math.min(...ids);
  if (lowest === nodeId) return { action: "create" };
  return { action: "wait", reason: `Node ${lowest} has not created the cluster yet.` };
}
