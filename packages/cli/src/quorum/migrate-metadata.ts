/**
 * `quorum start --from`: migrates the metadata of a stopped node to a new quorum.
 *
 *   1. Lock the old directory, then copy and sync its metadata.
 *   2. Test that Apache Kafka can lead a temporary copy, on a port that no broker knows.
 *   3. Rename the old __cluster_metadata-0. This is the commit point of the migration.
 *   4. Record the migration in the plan, and delete the renamed directory.
 *
 * Before step 3 the old node can still start and write more metadata, so the next attempt starts
 * over. After step 3 it starts only with --controllers. No broker can reach the quorum before step
 * 4.
 */
import * as fs from "node:fs";
import * as path from "node:path";
import {
  BOOTSTRAP_CHECKPOINT,
  handOverQuorum,
  isLoopbackHost,
  LOST_MAJORITY,
  METADATA_DIRECTORY,
  readIdentity,
  readNodes,
  writeIdentity,
  type Voter,
} from "@naru/broker/tools";
import { randomUuid } from "@naru/protocol";
import type { Disk, Runtime } from "@naru/runtime";
import { KafkaControllers, voterOf, type QuorumContext } from "./kafka-controllers.ts";
import { freePort, allocateControllers, type ExistingCluster } from "./allocate-controllers.ts";
import type { LocalController } from "./quorum-directory.ts";
import type { StartOptions } from "./quorum-options.ts";
import { inheritSettings } from "./quorum-settings.ts";

/** The node that --from names. */
export interface OldNode {
  readonly path: string;
  readonly clusterId: string;
  readonly nodeId: number;
}

/** Returns the node stored in a data directory, or the controller of a `--brokers` directory. */
export function oldNodeIn(runtime: Runtime, from: string): OldNode | undefined {
  for (const directory of [path.resolve(from), path.resolve(from, "controller")]) {
    const identity = readIdentity(runtime, directory);
    if (identity !== undefined) return { ...identity, path: directory };
  }
  return undefined;
}

/** Performs steps 1 to 3 of the migration. */
export async function migrateMetadata(
  context: QuorumContext,
  options: StartOptions,
  from: string,
): Promise<void> {
  const { directory, services, io } = context;
  const { disk, random } = services.runtime;
  const oldNode = oldNodeIn(services.runtime, from);
  if (oldNode === undefined) {
    throw new Error(
      `${path.resolve(from)} is not a node's data directory: meta.properties is missing. ` +
        "Omit --from to create a new cluster.",
    );
  }

  const lock = disk.lock(`${oldNode.path}/.lock`);
  try {
    const { voter, brokerIds } = await copyOldMetadata(context, oldNode);
    await inheritSettings(context, oldNode.path, options);

    const { clusterId, nodeId } = oldNode;
    const replacedController = brokerIds.includes(nodeId)
      ? undefined
      : existingControllerOf(voter, options);
    const first = await allocateControllers(context, options, {
      clusterId,
      takenIds: brokerIds,
      replacedController,
    });
    const directoryId =
      replacedController === undefined ? randomUuid(random) : voter.voterDirectoryId;

    io.err(
      `Testing Apache Kafka ${context.kafka.version} with a copy of the metadata in ${oldNode.path}.`,
    );
    const trial = { ...first, port: await freePort(directory.plan.host, 0) };
    await createFirstVoterDirectory(context, trial, directoryId);
    await testController(context, trial);
    await disk.removeFolder(directory.dataDirOf(trial));

    await createFirstVoterDirectory(context, first, directoryId);

    // Follow Kafka's naming convention for a log that is being deleted.
    const uniqueId = Buffer.from(random.bytes(new Uint8Array(16))).toString("hex");
    const retired = `${oldNode.path}/${METADATA_DIRECTORY}.${uniqueId}-delete`;
    await directory.save({ retired });

    // With a bootstrap checkpoint but no metadata log, the directory would look newly formatted.
    const bootstrap = `${oldNode.path}/${BOOTSTRAP_CHECKPOINT}`;
    if (disk.stat(bootstrap) !== undefined) await disk.unlink(bootstrap);
    await disk.syncFolder(oldNode.path);
    await disk.renameWhenFree(`${oldNode.path}/${METADATA_DIRECTORY}`, retired);
  } finally {
    lock.release();
  }
}

/** Performs step 4 if step 3 is done, either in this run or before a crash. */
export async function completeMigration({ directory, services, io }: QuorumContext): Promise<void> {
  const { disk } = services.runtime;
  const { retired, stage } = directory.plan;
  if (retired === undefined || disk.stat(retired) === undefined) return;
  await disk.syncFolder(path.dirname(retired));
  if (stage === "preparing") await directory.save({ stage: "prepared" });
  await disk.removeFolder(retired);
  io.err(`The metadata of ${path.dirname(retired)} has moved to ${directory.path}.`);
}

/** Returns a dedicated controller's ID and port, which are kept so that its brokers reconnect. */
function existingControllerOf(
  { voterId, endpoints }: Voter,
  options: StartOptions,
): ExistingCluster["replacedController"] {
  const [endpoint] = endpoints;
  if (endpoint === undefined) return undefined;
  const { host, port } = endpoint;
  if (options.host !== undefined || isLoopbackHost(host)) return { nodeId: voterId, port };
  throw new Error(
    `Brokers connect to controller ${voterId} at ${host}, not at localhost. Add --host ${host}.`,
  );
}

async function copyOldMetadata(
  { directory, services }: QuorumContext,
  oldNode: OldNode,
): Promise<{ readonly voter: Voter; readonly brokerIds: readonly number[] }> {
  const { runtime } = services;
  const expected = `expected node ${oldNode.nodeId} as the only voter of its quorum`;
  if (runtime.disk.stat(`${oldNode.path}/${METADATA_DIRECTORY}`) === undefined) {
    throw new Error(
      `${oldNode.path}: found no ${METADATA_DIRECTORY}, ${expected}. If the node was already ` +
        "migrated, start its quorum with: naru quorum start --data-dir DIR",
    );
  }

  await copyMetadata(runtime.disk, { from: oldNode.path, to: directory.path });
  const { voters, brokerIds } = await readNodes(runtime, directory.path);
  const ids = voters.map(({ voterId }) => voterId).join(", ");
  if (ids === String(oldNode.nodeId)) return { voter: voters[0]!, brokerIds };

  throw new Error(
    ids === ""
      ? `${oldNode.path}: found no voters in its metadata, ${expected}. Start the node once with ` +
          "Apache Kafka 4.1 or later and run: kafka-features.sh upgrade --feature " +
          "kraft.version=1"
      : `${oldNode.path}: found the voters ${ids}, ${expected}. --from requires a ` +
          "single-controller cluster. To add a controller to an existing quorum, run: naru " +
          `quorum start --join HOST:PORT\n${LOST_MAJORITY}`,
  );
}

/** Creates a data directory from the old metadata, with this controller as the only voter. */
async function createFirstVoterDirectory(
  context: QuorumContext,
  controller: LocalController,
  directoryId: string,
): Promise<void> {
  const { directory } = context;
  const { runtime } = context.services;
  const dataDir = directory.dataDirOf(controller);
  await copyMetadata(runtime.disk, { from: directory.path, to: dataDir });
  const { clusterId } = directory.plan;
  await writeIdentity(runtime, dataDir, { clusterId, nodeId: controller.nodeId, directoryId });
  await handOverQuorum(runtime, dataDir, voterOf(context, controller));
}

async function testController(context: QuorumContext, controller: LocalController): Promise<void> {
  const trial = new KafkaControllers(context, [controller]);
  trial.start();
  try {
    // Only an active controller that has replayed all records responds to this request.
    await trial.retryOnLeader("Apache Kafka to read the metadata", ({ admin }) =>
      admin.listPartitionReassignments(),
    );
  } finally {
    await trial.processes.get(controller.nodeId)?.kill();
  }
}

async function copyMetadata(
  disk: Disk,
  { from, to }: { readonly from: string; readonly to: string },
): Promise<void> {
  const copy = `${to}/${METADATA_DIRECTORY}`;
  await fs.promises.cp(`${from}/${METADATA_DIRECTORY}`, copy, {
    recursive: true,
    dereference: true,
  });
  for (const { name } of disk.list(copy)) {
    const file = disk.open(`${copy}/${name}`, { mode: "existing" });
    await file.sync().finally(() => file.close());
  }
  await disk.syncFolder(copy);
}
