import { controllerAddresses, voterAddress } from "../../config/combined-node.ts";
import { DataFolderError } from "../data-directory/data-directory-error.ts";
import type { Voter } from "../data-directory/format-directory.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import { findLastVoters, rewriteVoters } from "../metadata-log/rewrite-voters.ts";
import { addressOf, serverOf } from "../remote-controller/controller-address.ts";
import { lastControllerProperty } from "./controller-properties.ts";
import { probePeer } from "./empty-node-listener.ts";
import type { NodeContext } from "./node-context.ts";

/**
 * Gives the controller the other voters' addresses, if the list has changed since its last start.
 * An unchanged list may be older than the log. Kafka updates the controller's own address through
 * Raft.
 */
export async function applyChangedAddresses(
  context: NodeContext,
  clusterId: string,
): Promise<void> {
  const { runtime, logger, settings, metadataPath, endpoint } = context;
  const { config } = settings;
  const { disk } = runtime;
  const previousServers = lastControllerProperty(
    disk,
    metadataPath,
    "controller.quorum.bootstrap.servers",
  );
  if (previousServers === controllerAddresses(config).join()) return;

  const stored = findLastVoters(disk, `${metadataPath}/${METADATA_DIRECTORY}`);
  if (stored === undefined || stored.voters.length === 1) return;
  await checkOwnAddressChange(context, clusterId, stored.voters);

  const moves: string[] = [];
  const voters = stored.voters.map((voter) => {
    const [from, to] = [storedAddress(context, voter), voterAddress(config, voter.voterId)];
    if (voter.voterId === config.nodeId || !from || !to || from === to) return voter;
    moves.push(`voter ${voter.voterId} from ${from} to ${to}`);
    const endpoints = voter.endpoints.map((each) =>
      each.name === endpoint.name ? { ...each, ...addressOf(to) } : each,
    );
    return { ...voter, endpoints };
  });
  if (moves.length === 0) return;

  await rewriteVoters(disk, stored, voters);
  logger.warn(`Changed the address of ${moves.join(", and of ")}.`);
}

/** Throws if this node has a new address, but its cluster still responds at the old one. */
async function checkOwnAddressChange(
  context: NodeContext,
  clusterId: string,
  voters: readonly Voter[],
): Promise<void> {
  const { config } = context.settings;
  const localVoter = voters.find(({ voterId }) => voterId === config.nodeId);
  const oldAddress = localVoter && storedAddress(context, localVoter);
  const current = [serverOf(context.endpoint), ...controllerAddresses(config)];
  if (oldAddress === undefined || current.includes(oldAddress)) return;

  const report = await probePeer(context, oldAddress, clusterId);
  if (report.state === "formatted" && report.clusterId === clusterId) {
    throw new DataFolderError(
      "WRONG_OWNER",
      `A controller of cluster ${clusterId} still runs at ${oldAddress}, the previous address of this node. ` +
        "Two copies of one voter would corrupt the quorum. To move the node, stop the original. To run " +
        "a copy as a separate cluster, use 'naru quorum rebuild'.",
    );
  }

  if (config.controllerQuorumVoters.length > 0) return;
  context.logger.warn(
    `This controller has moved from ${oldAddress}. If other voters have moved too, start each node once with ` +
      "controller.quorum.voters, because controller.quorum.bootstrap.servers does not map node IDs to addresses.",
  );
}

function storedAddress({ endpoint }: NodeContext, { endpoints }: Voter): string | undefined {
  const stored = endpoints.find(({ name }) => name === endpoint.name);
  return stored && serverOf(stored);
}
