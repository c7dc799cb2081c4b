import { ConfigError } from "@naru/config";
import { isErrorNamed, messageOf } from "@naru/runtime";
import { controllerAddresses } from "../../config/combined-node.ts";
import { checkClusterId } from "../check-cluster-id.ts";
import { DataFolderError } from "../data-folder/data-folder-error.ts";
import type { MetaProperties } from "../data-folder/meta-properties.ts";
import { findQuorum, type FoundLeader } from "../remote-controller/find-quorum.ts";
import { isStatic } from "./admission-rules.ts";
import { bootstrapStep } from "./bootstrap-rules.ts";
import {
  formatAsFirstVoter,
  formatAsObserver,
  type ControllerIdentity,
} from "./controller-directory.ts";
import { listenAsEmptyNode, probePeer } from "./empty-node-listener.ts";
import { poll, type NodeContext } from "./node-context.ts";
import { hasAuthorizer } from "./quorum-requests.ts";

/** The procedure that makes a static quorum dynamic. */
export const UPGRADE_QUORUM =
  "While all nodes are running on Apache Kafka 4.1 or later, run: naru feature upgrade kraft.version=1";

/** Waits until the other nodes show whether to create or join a cluster, and then formats. */
export async function bootstrap(
  context: NodeContext,
  formatted: MetaProperties | undefined,
): Promise<ControllerIdentity> {
  const { logger, path, settings } = context;
  const addresses = controllerAddresses(settings.config);
  const listener = await listenAsEmptyNode(context);
  logger.warn(`${path} has no cluster metadata. Contacting the nodes at ${addresses.join(", ")}.`);
  try {
    return await poll(context, "the other nodes", async () => {
      const reports = await Promise.all(addresses.map((each) => probePeer(context, each)));
      const step = bootstrapStep(settings.config.nodeId, reports);
      if (step.action === "wait") return step.reason;
      if (step.action === "create") return formatAsFirstVoter(context, formatted);
      const leader = await findLeader(context);
      if (typeof leader === "string") return leader;
      const isEnforced = await hasAuthorizer(context).catch(messageOf);
      if (typeof isEnforced === "string") return isEnforced;
      if (isEnforced) checkOwnAuthorizer(context);
      checkSameCluster(context, { own: formatted?.clusterId, leader });
      if (isStatic(leader)) checkMayJoinStatic(context);
      return formatAsObserver(context, { clusterId: leader.clusterId, isStatic: isStatic(leader) });
    });
  } finally {
    await listener.close(0);
  }
}

/** Makes one attempt to find the leader of an Apache Kafka quorum. Returns a string on failure. */
export async function findLeader({ controllers }: NodeContext): Promise<FoundLeader | string> {
  try {
    const leader = await findQuorum(controllers);
    if (leader.isApacheKafka) return leader;
    return `${leader.server} is Naru's single controller. Restart its node with the same list of voters.`;
  } catch (error) {
    if (isErrorNamed(error, "DataFolderError")) throw error;
    return `No controller leads. A majority of the voters must be running with their data. ${messageOf(error)}`;
  }
}

/** Throws if the leader's cluster is not the one in the configuration or the data directory. */
export function checkSameCluster(
  { path, settings }: NodeContext,
  { own, leader }: { readonly own: string | undefined; readonly leader: FoundLeader },
): void {
  const { clusterId, server } = leader;
  checkClusterId(settings.config, { owner: `the controller at ${server}`, clusterId });
  if (own === undefined || own === clusterId) return;
  throw new DataFolderError(
    "WRONG_OWNER",
    `${path} belongs to cluster ${own}, but the controller at ${server} leads cluster ` +
      `${clusterId}. Two clusters cannot be merged. Start this node with an empty data directory.`,
  );
}

function checkOwnAuthorizer({ security }: NodeContext): void {
  if (security.hasAuthorizer) return;
  const problem =
    "The cluster has an authorizer, but this node has none, so it would not enforce ACLs. Set " +
    "the same authorizer.class.name and super.users as on the other nodes.";
  throw new ConfigError([{ key: "authorizer.class.name", problem }]);
}

function checkMayJoinStatic({ path, settings }: NodeContext): void {
  if (settings.config.naruAllowEmptyStaticVoter) return;
  throw new DataFolderError(
    "WRONG_OWNER",
    `${path} is empty, and the quorum has static voters (kraft.version 0). A static voter with a ` +
      "new disk can elect a leader that lacks committed metadata. If the disk is already lost, " +
      "start once with naru.allow.empty.static.voter=true while all other nodes are running. " +
      `Then make the quorum dynamic. ${UPGRADE_QUORUM}`,
  );
}
