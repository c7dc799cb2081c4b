import { advise, messageOf } from "@naru/runtime";
import { controllerAddresses } from "../../config/combined-node.ts";
import { isRebuiltCluster } from "../quorum-rebuild/rebuilt-cluster-id.ts";
import { serverOf } from "../remote-controller/controller-address.ts";
import type { FoundLeader } from "../remote-controller/find-quorum.ts";
import { admissionStep, isStatic } from "./admission-rules.ts";
import { findLeader, UPGRADE_QUORUM_ADVICE } from "./bootstrap.ts";
import { checkIdentity } from "./cluster-identity.ts";
import type { ControllerIdentity } from "./controller-directory.ts";
import { probePeer } from "./empty-node-listener.ts";
import { poll, type NodeContext } from "./node-context.ts";
import { addVoter, configureReplication, removeVoter } from "./quorum-requests.ts";

/** Resolves when this node's controller is running, has caught up and is a voter. */
export async function becomeVoter(context: NodeContext, self: ControllerIdentity): Promise<void> {
  const { logger, settings, endpoint } = context;
  const { nodeId } = settings.config;
  await poll(context, `controller ${nodeId} to start`, async () => {
    const report = await probePeer(context, serverOf(endpoint));
    return report.state === "unreachable" ? report.problem : report;
  });

  let caughtUpOffset: number | undefined;
  const quorum = await poll(context, `controller ${nodeId} to join the quorum`, async () => {
    const leader = await findUndisputedLeader(context, self.clusterId);
    if (typeof leader === "string") return leader;

    caughtUpOffset ??= leader.highWatermark;
    const step = admissionStep({ ...self, nodeId, caughtUpOffset }, leader);
    if (step.action === "done") return leader;
    if (step.action === "wait") return step.reason;

    const change =
      step.action === "add"
        ? addSelfAsVoter(context, self, leader)
        : removeVoter(context, { ...self, directoryId: step.directoryId });
    return change.then(() => "The voters have changed.", messageOf);
  });

  logger.info(`Controller ${nodeId} is one of the voters ${quorum.voterIds.join(", ")}.`);
  if (isStatic(quorum))
    advise(
      { logger },
      "NARU_STATIC_QUORUM",
      `The quorum has static voters, so a lost disk is not safe to replace. ${UPGRADE_QUORUM_ADVICE}`,
    );
}

async function findUndisputedLeader(
  context: NodeContext,
  clusterId: string,
): Promise<FoundLeader | string> {
  return (await checkIdentity(context, clusterId)) ?? findLeader(context, clusterId);
}

async function addSelfAsVoter(
  context: NodeContext,
  self: ControllerIdentity,
  leader: FoundLeader,
): Promise<void> {
  // Done before adding the second voter, so that a crash cannot leave a larger cluster
  // unconfigured. A rebuilt cluster keeps its settings.
  if (leader.voters.length === 1 && !isRebuiltCluster(self.clusterId))
    await configureReplication(context);
  await addVoter(context, self);
}

/** Resolves when the quorum has as many voters as the configuration lists. */
export async function untilAllAreVoters(context: NodeContext, clusterId: string): Promise<void> {
  const addresses = controllerAddresses(context.settings.config);
  await poll(context, `all of ${addresses.join(", ")} to become voters`, async () => {
    const leader = await findUndisputedLeader(context, clusterId);
    if (typeof leader === "string" || leader.voters.length >= addresses.length) return leader;
    return `The voters are ${leader.voterIds.join(", ")}. Start the other nodes, or correct the list.`;
  });
}
