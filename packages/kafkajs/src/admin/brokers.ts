import type { Cluster } from "@naru/client/parts";
import type { ApiCall } from "@naru/connection";
import { codeOf } from "@naru/protocol";
import type { Admin, CoordinatorMetadata } from "../../types/index.js";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { protocolError } from "../errors/translate.ts";

/** The argument of a function of the admin client. */
export type ArgumentOf<Name extends Exclude<keyof Admin, "events">> = Parameters<Admin[Name]>[0];

/** KafkaJS's default for how long the controller may take. */
export const CONTROLLER_MS = 5_000;

/** How long brokers get to learn of a change, where KafkaJS has no option for it. */
export const SPREAD_MS = 2_000;
const LOOK_MS = 25;

export const COORDINATOR_MOVES = [
  "GROUP_LOAD_IN_PROGRESS",
  "GROUP_COORDINATOR_NOT_AVAILABLE",
  "NOT_COORDINATOR_FOR_GROUP",
];

/** Asks the controller, and the next one when an entry of the response says that it has moved. */
export function askController<Draft, Response, Entry extends { readonly errorCode: number }>(
  link: ClusterLink,
  call: ApiCall<Draft, Response>,
  request: NoInfer<Draft>,
  entriesOf: (response: Response) => readonly Entry[],
): Promise<readonly Entry[]> {
  return link.call(
    async (cluster, retryCount) => {
      // The same broker as long as it answers: it knows soonest what was changed through it.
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

/** Runs `attempt` with the coordinator of a group, and with the next one when it has moved. */
export function atCoordinator<Result>(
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
  }, COORDINATOR_MOVES);
}

/**
 * Waits until a broker shows a change, or cannot be asked; false when the time is over first. With
 * KRaft brokers learn of it after its acknowledgement, and programs read what they have written.
 */
export async function untilShown(
  { clock }: ClusterLink,
  timeoutMs: number,
  isShown: () => Promise<boolean>,
): Promise<boolean> {
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  while (!(await isShown().catch(() => true))) {
    if (clock.monotonicMs() >= deadlineMs) return false;
    await clock.after(LOOK_MS);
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
