import type { Cluster } from "@naru/client/parts";
import type { ApiCall } from "@naru/connection";
import { codeOf } from "@naru/protocol";
import type { Admin, CoordinatorMetadata } from "../../types/index.js";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { protocolError } from "../errors/translate.ts";

/** The argument type of an admin client method. */
export type ArgumentOf<Name extends Exclude<keyof Admin, "events">> = Parameters<Admin[Name]>[0];

/** KafkaJS's default timeout for controller requests. */
export const CONTROLLER_TIMEOUT_MS = 5_000;

/** Maximum wait for a change to reach the brokers, for calls where KafkaJS has no such option. */
export const PROPAGATION_MS = 2_000;
const POLL_MS = 25;

export const COORDINATOR_ERRORS = [
  "GROUP_LOAD_IN_PROGRESS",
  "GROUP_COORDINATOR_NOT_AVAILABLE",
  "NOT_COORDINATOR_FOR_GROUP",
];

/** Sends a request to the controller, and retries if any response entry has NOT_CONTROLLER. */
export function requestController<Draft, Response, Entry extends { readonly errorCode: number }>(
  link: ClusterLink,
  call: ApiCall<Draft, Response>,
  request: NoInfer<Draft>,
  entriesOf: (response: Response) => readonly Entry[],
): Promise<readonly Entry[]> {
  return link.call(
    async (cluster, retryCount) => {
      // Keep using the same broker while it responds, because it sees its own changes first.
      const { controllerId } = retryCount === 0 ? cluster.metadata : await cluster.refresh([]);
      if (controllerId < 0) throw protocolError("NOT_CONTROLLER");
      const entries = entriesOf(await cluster.requestNode(controllerId, call, request));
      if (entries.some(({ errorCode }) => errorCode === codeOf("NOT_CONTROLLER")))
        throw protocolError("NOT_CONTROLLER");
      return entries;
    },
    ["NOT_CONTROLLER"],
  );
}

/** Runs `attempt` against a group's coordinator, and retries if the coordinator moves. */
export function withCoordinator<Result>(
  link: ClusterLink,
  groupId: string,
  attempt: (cluster: Cluster, coordinator: CoordinatorMetadata["coordinator"]) => Promise<Result>,
): Promise<Result> {
  const key = { type: "group", id: groupId } as const;
  return link.call(async (cluster) => {
    try {
      return await attempt(cluster, await cluster.coordinators.find(key));
    } catch (error) {
      cluster.coordinators.forget(key);
      throw error;
    }
  }, COORDINATOR_ERRORS);
}

/**
 * Polls until a broker reflects a change, or the check fails. Returns false on timeout. With KRaft,
 * brokers apply a change after it is acknowledged, but applications expect to read their own
 * writes.
 */
export async function waitUntilVisible(
  { clock }: ClusterLink,
  timeoutMs: number,
  isVisible: () => Promise<boolean>,
): Promise<boolean> {
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  while (!(await isVisible().catch(() => true))) {
    if (clock.monotonicMs() >= deadlineMs) return false;
    await clock.after(POLL_MS);
  }
  return true;
}

export async function describeCluster(link: ClusterLink): ReturnType<Admin["describeCluster"]> {
  const { brokers, controllerId, clusterId } = await link.call((cluster) => cluster.refresh([]));
  return {
    brokers: Array.from(brokers.values(), ({ nodeId, host, port }) => ({ nodeId, host, port })),
    controller: controllerId < 0 ? null : controllerId,
    clusterId: clusterId!,
  };
}
