import { ConfigError } from "@naru/config";
import { isErrorNamed, messageOf } from "@naru/runtime";
import { controllerAddresses } from "../../config/combined-node.ts";
import { checkClusterId } from "../check-cluster-id.ts";
import { DataFolderError, LOST_MAJORITY } from "../data-directory/data-directory-error.ts";
import type { MetaProperties } from "../data-directory/meta-properties.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import { readRebuildMarker } from "../quorum-rebuild/rebuild-marker.ts";
import { findQuorum, type FoundLeader } from "../remote-controller/find-quorum.ts";
import { isStatic } from "./admission-rules.ts";
import { bootstrapStep, type PeerReport } from "./bootstrap-rules.ts";
import { checkIdentity, describeDispute, WRONG_CLUSTER_ADVICE } from "./cluster-identity.ts";
import {
  formatAsFirstVoter,
  formatAsObserver,
  type ControllerIdentity,
} from "./controller-directory.ts";
import { listenAsEmptyNode, probePeer } from "./empty-node-listener.ts";
import { identityVerdict } from "./identity-rules.ts";
import { poll, type NodeContext } from "./node-context.ts";
import { hasAuthorizer } from "./quorum-requests.ts";

/** The procedure that makes a static quorum dynamic. */
export const UPGRADE_QUORUM_ADVICE =
  "While all nodes are running on Apache Kafka 4.1 or later, run: naru feature upgrade kraft.version=1";

const NO_LEADER = `No controller leads. A majority of the voters must be running with their data. ${LOST_MAJORITY}`;

/** Waits until the other nodes show whether to create or join a cluster, and then formats. */
export async function bootstrap(
  context: NodeContext,
  existingMeta: MetaProperties | undefined,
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
      if (step.action === "create") return formatAsFirstVoter(context, existingMeta);

      const chosen = await chooseCluster(context, reports);
      if (typeof chosen === "string") return chosen;
      checkSameCluster(context, { localId: existingMeta?.clusterId, quorumId: chosen.clusterId });
      return joinAsObserver(context, chosen.clusterId);
    });
  } finally {
    await listener.close(0);
  }
}

/**
 * Waits for the leader of a node's cluster, and formats its controller as a new voter. The node
 * does not report itself as empty, because the other nodes must not create a cluster beside its
 * data.
 */
export function rejoin(context: NodeContext, clusterId: string): Promise<ControllerIdentity> {
  const { runtime, logger, path, metadataPath } = context;
  const hasMoved =
    path !== metadataPath && runtime.disk.stat(`${path}/${METADATA_DIRECTORY}`) !== undefined;
  const advice = hasMoved ? "Change metadata.log.dir on one node at a time." : LOST_MAJORITY;
  if (readRebuildMarker(runtime.disk, path) === undefined) {
    logger.warn(
      `${metadataPath}/${METADATA_DIRECTORY} is missing or empty, so this node cannot vote safely. ` +
        `It will copy the log from the leader, and join as a new voter. ${advice}`,
    );
  }

  return poll(
    context,
    `the leader of cluster ${clusterId}`,
    async () => (await checkIdentity(context, clusterId)) ?? joinAsObserver(context, clusterId),
  );
}

/** Selects the cluster that an empty node joins. Its own vote must not decide a dispute. */
async function chooseCluster(
  context: NodeContext,
  reports: readonly PeerReport[],
): Promise<{ readonly clusterId: string } | string> {
  const formattedPeers = reports.filter((each) => each.state === "formatted");
  const clusterId = formattedPeers.find((each) => each.clusterId !== undefined)?.clusterId;
  if (clusterId === undefined) return NO_LEADER;

  const clusterIdReports = await Promise.all(
    formattedPeers.map(({ address }) => probePeer(context, address, clusterId)),
  );
  const verdict = identityVerdict(clusterId, clusterIdReports, reports.length);
  if (verdict.kind === "disputed") return describeDispute(clusterIdReports);
  return verdict.kind === "outvoted" ? verdict : { clusterId };
}

async function joinAsObserver(
  context: NodeContext,
  clusterId: string,
): Promise<ControllerIdentity | string> {
  const leader = await findLeader(context, clusterId);
  if (typeof leader === "string") return leader;

  const isEnforced = await hasAuthorizer(context).catch(messageOf);
  if (typeof isEnforced === "string") return isEnforced;
  if (isEnforced)
    checkOwnAuthorizer(
      context,
      "Set the same authorizer.class.name and super.users as on the other nodes.",
    );
  if (isStatic(leader)) checkMayJoinStatic(context);

  return formatAsObserver(context, { clusterId, isStatic: isStatic(leader) });
}

/** Makes one attempt to find the leader of an Apache Kafka quorum. Returns a string on failure. */
export async function findLeader(
  { controllers }: NodeContext,
  clusterId: string,
): Promise<FoundLeader | string> {
  try {
    const leader = await findQuorum(controllers, clusterId);
    if (leader.isApacheKafka) return leader;
    return `${leader.server} is Naru's single controller. Restart its node with the same list of voters.`;
  } catch (error) {
    if (isErrorNamed(error, "DataFolderError")) throw error;
    return `${NO_LEADER} ${messageOf(error)}`;
  }
}

/** Throws if a rebuilt quorum would start without the authorizer that the old one had. */
export function checkRebuiltAuthorizer(context: NodeContext): void {
  if (readRebuildMarker(context.runtime.disk, context.path)?.needsAuthorizer !== true) return;
  checkOwnAuthorizer(
    context,
    "Start it as before the rebuild, with --secure or with authorizer.class.name and super.users. " +
      "To run without authorization, repeat 'naru quorum rebuild' with --allow-no-authorizer.",
  );
}

/** Throws if the other nodes' cluster is not the one in the configuration or the data directory. */
function checkSameCluster(
  { path, settings }: NodeContext,
  { localId, quorumId }: { readonly localId: string | undefined; readonly quorumId: string },
): void {
  checkClusterId(settings.config, { owner: "the quorum", clusterId: quorumId });
  if (localId === undefined || localId === quorumId) return;
  throw new DataFolderError(
    "WRONG_OWNER",
    `${path} belongs to cluster ${localId}, but the quorum to cluster ${quorumId}. ${WRONG_CLUSTER_ADVICE}`,
  );
}

function checkOwnAuthorizer({ security }: NodeContext, advice: string): void {
  if (security.hasAuthorizer) return;
  const problem = `The cluster has an authorizer, but this node has none, so it would not enforce ACLs. ${advice}`;
  throw new ConfigError([{ key: "authorizer.class.name", problem }]);
}

function checkMayJoinStatic({ metadataPath, settings }: NodeContext): void {
  if (settings.config.naruAllowEmptyStaticVoter) return;
  throw new DataFolderError(
    "WRONG_OWNER",
    `${metadataPath} has no metadata log, and the quorum has static voters (kraft.version 0). A static voter with a ` +
      "new disk can elect a leader that lacks committed metadata. If the disk is already lost, " +
      "start once with naru.allow.empty.static.voter=true while all other nodes are running. " +
      `Then make the quorum dynamic. ${UPGRADE_QUORUM_ADVICE}`,
  );
}
