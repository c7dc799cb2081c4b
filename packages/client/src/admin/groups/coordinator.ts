import { errorByCode, ProtocolError } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Coordinator } from "../../cluster/coordinators.ts";

/** The coordinator of a group; waits for it when there is none at the moment. */
export function findCoordinator(cluster: Cluster, groupId: string): Promise<Coordinator> {
  return withCoordinator(cluster, groupId, (coordinator) => Promise.resolve(coordinator));
}

/** Runs `attempt` with the coordinator of the group, and again with the next one when it moves. */
export function withCoordinator<T>(
  cluster: Cluster,
  groupId: string,
  attempt: (coordinator: Coordinator) => Promise<T>,
): Promise<T> {
  return cluster.coordinators.with({ type: "group", id: groupId }, attempt);
}

/** Throws what a coordinator answered about a group, in its own words where it gave some. */
export function throwGroupError(
  groupId: string,
  errorCode: number,
  message: string | null = null,
): void {
  const error = errorByCode(errorCode);
  if (error === "NONE") return;
  const words = message === null || message === "" ? undefined : message;
  throw new ProtocolError(error, words ?? `group ${groupId}: the coordinator returned ${error}.`);
}

/** A response that says nothing of the group that was asked for. */
export function leftOut(groupId: string): ProtocolError {
  return new ProtocolError(
    "UNKNOWN_SERVER_ERROR",
    `group ${groupId}: missing from the broker's response.`,
  );
}
