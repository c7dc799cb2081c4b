import type { QuorumInfo } from "@naru/client";
import { readLayout, type ClusterLayout, type PublicAdmin } from "@naru/client/tools";
import { isProtocolError, ZERO_UUID } from "@naru/protocol";
import type { Io } from "../io.ts";
import { partitionsText } from "../reassignment/moves.ts";
import { nodeIdOf } from "../name-of.ts";
import { unregisterController } from "../quorum/unregister-controller.ts";
import { withKafka, type Services } from "../services.ts";
import type { RemoveOptions } from "./broker-options.ts";
import { confirmedVoterHealth, isInSync, voterWarnings, type VoterHealth } from "./voter-health.ts";

/** Errors of clusters that never describe their quorum to this user. */
const QUORUM_UNAVAILABLE_ERRORS: readonly string[] = [
  "UNSUPPORTED_VERSION",
  "CLUSTER_AUTHORIZATION_FAILED",
];

/** Covers a controller failover and the default broker.session.timeout.ms of 9 seconds. */
const FENCING_WAIT_MS = 20_000;
const FENCING_POLL_MS = 500;

interface RemovalContext {
  readonly admin: PublicAdmin;
  readonly services: Services;
  readonly io: Io;
  readonly id: number;
}

/** Runs `broker remove`. Returns 0 if the broker was unregistered or its voter was removed. */
export function removeBroker(options: RemoveOptions, services: Services, io: Io): Promise<number> {
  const id = nodeIdOf(options.id);

  return withKafka(services, options, async (kafka) => {
    const problem = await removeNode({ admin: kafka.admin(), services, io, id });
    if (problem === undefined) return 0;

    io.err(problem);
    return 1;
  });
}

/** Returns the reason if it fails. The broker goes last, so that the command can be repeated. */
async function removeNode(context: RemovalContext): Promise<string | undefined> {
  const { admin, io, id } = context;
  const layout = await settledLayout(context);
  const quorum = await combinedQuorum(context, layout);
  const voter = quorum?.voters.find(({ replicaId }) => replicaId === id);
  const isRegistered = layout.brokers.some(({ nodeId }) => nodeId === id);

  let problem =
    isRegistered || voter !== undefined ? brokerProblem(layout, id) : unknownBrokerText(id);
  if (problem !== undefined) return problem;

  if (voter?.replicaDirectoryId === ZERO_UUID) {
    if (!isRegistered) return staticVoterText(id);
    io.err(staticVoterText(id));
  } else if (quorum !== undefined) problem = await removeController(context, quorum);
  if (problem !== undefined || !isRegistered) return problem;

  await admin.unregisterBroker(id);
  io.out(`Removed broker ${id}.`);
  return undefined;
}

/** Reads the layout. A broker that has just stopped is fenced only when its session expires. */
async function settledLayout({ admin, services, io, id }: RemovalContext): Promise<ClusterLayout> {
  const { clock } = services.runtime;
  let layout = await readLayout(admin);
  if (hostedCountOf(layout, id) > 0 || !isUnreachable(layout, id)) return layout;

  io.err(
    `Broker ${id} could not be queried. Waiting up to ${FENCING_WAIT_MS / 1_000} seconds for the controller to report it as down.`,
  );
  const deadlineMs = clock.monotonicMs() + FENCING_WAIT_MS;
  while (isUnreachable(layout, id) && clock.monotonicMs() < deadlineMs) {
    await clock.after(FENCING_POLL_MS);
    layout = await readLayout(admin);
  }

  return layout;
}

/** Whether the broker has not reported its log directories, although it is not fenced. */
function isUnreachable({ brokers }: ClusterLayout, id: number): boolean {
  const broker = brokers.find(({ nodeId }) => nodeId === id);
  return broker !== undefined && !broker.isFenced && broker.sizes === undefined;
}

function hostedCountOf({ partitions }: ClusterLayout, id: number): number {
  return partitions.filter(({ replicas }) => replicas.includes(id)).length;
}

/** Describes a quorum of combined nodes. Dedicated controllers are left to `quorum remove`. */
async function combinedQuorum(
  { admin, io, id }: RemovalContext,
  { brokers }: ClusterLayout,
): Promise<QuorumInfo | undefined> {
  try {
    const quorum = await admin.describeMetadataQuorum();
    const voterIds = quorum.voters.map(({ replicaId }) => replicaId);
    return brokers.some(({ nodeId }) => voterIds.includes(nodeId)) ? quorum : undefined;
  } catch (error) {
    if (!isProtocolError(error) || !QUORUM_UNAVAILABLE_ERRORS.includes(error.code)) throw error;

    io.err(
      `Cannot describe the metadata quorum (${error.code}). If node ${id} is a voter, also run 'naru quorum remove ${id}'.`,
    );
    return undefined;
  }
}

async function removeController(
  context: RemovalContext,
  quorum: QuorumInfo,
): Promise<string | undefined> {
  const { admin, services, io, id } = context;
  const isVoter = quorum.voters.some(({ replicaId }) => replicaId === id);
  const voters = isVoter ? await confirmedVoterHealth(admin, services.runtime.clock, quorum) : [];
  const voter = voters.find(({ nodeId }) => nodeId === id);

  if (voter !== undefined) {
    const others = voters.filter((each) => each !== voter);
    const problem = voterProblem(voter, others);
    if (problem !== undefined) return problem;

    await admin.removeRaftVoter({ voterId: id, voterDirectoryId: voter.directoryId });
    const names = others.map(({ nodeId }) => nodeId).join(", ");
    io.out(`Removed voter ${id} from the metadata quorum. The voters are ${names}.`);
  }

  await unregisterController(admin, id, io);
  return undefined;
}

function brokerProblem(layout: ClusterLayout, id: number): string | undefined {
  const hostedCount = hostedCountOf(layout, id);
  if (hostedCount > 0) {
    return `Broker ${id} has replicas of ${partitionsText(hostedCount)}. Move them with 'naru broker drain ${id}'.`;
  }

  if (isUnreachable(layout, id)) {
    return (
      `Broker ${id} could not be queried, but the controller still lists it as running. Stop it first. ` +
      "If it has stopped, repeat this command after broker.session.timeout.ms has passed."
    );
  }

  const isRunning = layout.brokers.some(({ nodeId, isFenced }) => nodeId === id && !isFenced);
  return isRunning ? `Broker ${id} is running. Stop it first.` : undefined;
}

function voterProblem(voter: VoterHealth, others: readonly VoterHealth[]): string | undefined {
  if (voter.state !== "offline")
    return `The controller of node ${voter.nodeId} is running. Stop the node first.`;

  // Kafka allows this removal, but the quorum could then neither elect a leader nor undo it.
  if (others.filter(isInSync).length * 2 > others.length) return undefined;
  return [
    `Cannot remove voter ${voter.nodeId} until a majority of the other voters is in sync.`,
    ...voterWarnings(others),
  ].join(" ");
}

function staticVoterText(id: number): string {
  return (
    `Node ${id} remains a voter, because the quorum has static voters (kraft.version 0). While ` +
    "the node is stopped, it counts as a failed voter. To remove the voter, start the node, run " +
    "'naru feature upgrade kraft.version=1', stop the node, and repeat this command."
  );
}

export function unknownBrokerText(id: number): string {
  return `Broker ${id} does not exist. Run 'naru broker list' to list brokers.`;
}
