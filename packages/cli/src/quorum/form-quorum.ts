import { ELIGIBLE_LEADER_REPLICAS } from "@naru/broker/tools";
import { voterOf, type KafkaControllers, type QuorumContext } from "./kafka-controllers.ts";
import type { LocalController } from "./quorum-directory.ts";
import { propertiesOf } from "./quorum-settings.ts";

/**
 * Adds the running controllers as voters, one at a time, and configures a new cluster. Returns
 * false if a controller on another machine has already joined with the same node ID.
 */
export async function formQuorum(
  context: QuorumContext,
  controllers: KafkaControllers,
): Promise<boolean> {
  const { directory, io } = context;
  for (const controller of directory.plan.controllers) {
    const { nodeId, state } = controller;
    if (!controllers.processes.has(nodeId)) continue;
    if (await ensureVoter(context, controllers, controller)) {
      if (state === "joining") await directory.saveState(nodeId, "voter");
      continue;
    }
    if (state === "joining" && context.join !== undefined) return false;

    await directory.saveState(nodeId, "removed");
    io.err(`Controller ${nodeId} was removed from the quorum and has been stopped.`);
    await controllers.processes.get(nodeId)?.stop();
    controllers.processes.delete(nodeId);
  }

  if (directory.plan.stage === "configured") return true;

  await controllers.retryOnLeader("the cluster configuration", async ({ admin }) => {
    const set = { "min.insync.replicas": propertiesOf(context)["min.insync.replicas"]! };
    await admin.incrementalAlterConfigs([{ type: "broker", name: "", set }]);
    await admin.updateFeatures([{ name: ELIGIBLE_LEADER_REPLICAS, level: 1, type: "upgrade" }]);
  });
  await directory.save({ stage: "configured" });
  return true;
}

function ensureVoter(
  context: QuorumContext,
  controllers: KafkaControllers,
  controller: LocalController,
): Promise<boolean> {
  const voter = voterOf(context, controller);
  const { clusterId } = context.directory.plan;
  const waitLabel =
    controller.state === "voter" ? "a leader" : `controller ${voter.voterId} to join`;

  return controllers.retryOnLeader(waitLabel, async ({ admin, quorum }) => {
    const existingVoter = quorum.voters.find(({ replicaId }) => replicaId === voter.voterId);
    if (existingVoter !== undefined)
      return existingVoter.replicaDirectoryId === voter.voterDirectoryId;
    if (controller.state === "voter") return false;
    // A new voter counts towards the majority immediately, so it must already be fetching.
    if (!quorum.observers.some((each) => each.replicaDirectoryId === voter.voterDirectoryId)) {
      throw new Error("The controller has not connected to the leader yet.");
    }

    await admin.addRaftVoter(voter, { clusterId });
    return true;
  });
}
