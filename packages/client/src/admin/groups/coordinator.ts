import { errorByCode, ProtocolError } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Coordinator } from "../../cluster/coordinators.ts";

/** Runs `attempt` against the group's coordinator, and retries if the coordinator moves. */
export function withCoordinator<T>(
  cluster: Cluster,
  groupId: string,
  attempt: (coordinator: Coordinator) => Promise<T>,
): Promise<T> {
  return cluster.coordinators.with({ type: "group", id: groupId }, attempt);
}

/** Throws a group's error, if any, using the coordinator's message when there is one. */
export function throwGroupError(
  groupId: string,
  errorCode: number,
  message: string | null = null,
): void {
  const error = errorByCode(errorCode);
  if (error === "NONE") return;
  const detail = message === null || message === "" ? undefined : message;
  throw new ProtocolError(error, detail ?? `group ${groupId}: the coordinator returned ${error}.`);
}

/** Returns the error for a requested group that is missing from the response. */
export function missingGroupError(groupId: string): ProtocolError {
  return new ProtocolError(
    "UNKNOWN_SERVER_ERROR",
    `group ${groupId}: missing from the broker's response.`,
  );
}
