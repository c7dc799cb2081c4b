import { isUuid } from "@naru/protocol";
import type { Disk, Runtime } from "@naru/runtime";
import { readTopicId } from "../../log/partition-metadata.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { lastControllerProperty } from "../combined-node/controller-properties.ts";
import { DataFolderError } from "../data-directory/data-directory-error.ts";
import { defaultVoterEndpoint, type VoterEndpoint } from "../data-directory/format-directory.ts";
import type { MetaProperties } from "../data-directory/meta-properties.ts";
import {
  partitionDirectoriesIn,
  strayReason,
  type PartitionDirectory,
} from "../data-directory/partition-directories.ts";
import { readIdentity } from "../metadata-log/controller-directory.ts";
import type { StoredMetadata } from "../metadata-log/stored-metadata.ts";
import { readRebuildMarker } from "./rebuild-marker.ts";
import { isRebuiltCluster } from "./rebuilt-cluster-id.ts";
import { readSurvivingCopies, type SurvivingCopies } from "./surviving-copies.ts";

type TopicPartition = Pick<PartitionDirectory, "topic" | "partition">;

/** The arguments of `naru quorum rebuild`. */
export interface RebuildRequest {
  readonly path: string;
  /** `metadata.log.dir`, or else the data directory. */
  readonly metadataPath: string;
  readonly voters: readonly { readonly id: number; readonly host: string; readonly port: number }[];
  /** Directories of other nodes, whose metadata is compared with this node's. */
  readonly from: readonly string[];
  /** The ID of a cluster that was rebuilt on another node. */
  readonly join: string | undefined;
  readonly allowNoAuthorizer: boolean;
}

/** The findings that an operator confirms before a directory is changed. */
export interface RebuildPlan extends SurvivingCopies {
  readonly meta: MetaProperties;
  /** Undefined on a node that joins. */
  readonly quorum: NewQuorum | undefined;
}

/** The quorum that is created from the best copy, and the data that is at risk. */
export interface NewQuorum {
  readonly stored: StoredMetadata;
  readonly endpoint: VoterEndpoint;
  readonly needsAuthorizer: boolean;
  /** Nodes of the old quorum that are not in the new list. */
  readonly removedIds: readonly number[];
  /** The other brokers. A partition waits for all of them that have one of its replicas. */
  readonly awaitedIds: readonly number[];
  /** Brokers whose metadata was not read. */
  readonly uncomparedIds: readonly number[];
  /** Partitions whose replica on this node was not in sync. */
  readonly lagging: readonly TopicPartition[];
  /** Partitions that have no log on this node. */
  readonly elsewhere: readonly TopicPartition[];
  /** Logs on this node that the metadata does not assign to it. */
  readonly strays: readonly TopicPartition[];
}

/** Reads the directories, and throws if the request cannot be carried out. Changes no file. */
export async function planRebuild(runtime: Runtime, request: RebuildRequest): Promise<RebuildPlan> {
  const { path, metadataPath, from, join } = request;
  const meta = identityOf(runtime, path);
  if (join !== undefined) checkJoin(runtime, request, join);

  // A replaced metadata volume is empty.
  const localPaths =
    readIdentity(runtime, metadataPath) === undefined ? [path] : [path, metadataPath];
  const directories = [...new Set([...localPaths, ...from])];
  const comparedIds = directories.map((each) => checkedNodeId(runtime, request, each));

  const { copies, best } = await readSurvivingCopies(runtime.disk, directories);
  if (join !== undefined) return { meta, copies, best, quorum: undefined };
  if (best?.stored === undefined) {
    const problems = copies
      .map(({ directory, problem }) => `\n${directory} is ${problem}`)
      .join("");
    throw new DataFolderError(
      "DAMAGED",
      `Found no usable metadata. Run the command on another node, or add its directory with --from.${problems}`,
    );
  }

  const found = { stored: best.stored, nodeId: meta.nodeId, comparedIds, directories };
  return { meta, copies, best, quorum: newQuorum(runtime.disk, request, found) };
}

/** Reads `meta.properties`, and throws if it is missing. */
export function identityOf(runtime: Runtime, path: string): MetaProperties {
  const meta = readIdentity(runtime, path);
  if (meta !== undefined) return meta;
  throw new DataFolderError(
    "NOT_A_DATA_FOLDER",
    `${path} is not a data directory: meta.properties is missing. Check the path. A node with a ` +
      "new disk needs only 'naru start'.",
  );
}

/**
 * Returns the node ID in a directory. Throws if the directory does not match the data directory.
 */
function checkedNodeId(runtime: Runtime, request: RebuildRequest, directory: string): number {
  const { path, metadataPath } = request;
  const identity = identityOf(runtime, path);
  const { clusterId, nodeId } = identityOf(runtime, directory);

  // A rebuild without --metadata-dir has changed only the data directory, and can be corrected.
  const isSameCluster = clusterId === identity.clusterId;
  const isLocalNode =
    nodeId === identity.nodeId &&
    (isSameCluster || readRebuildMarker(runtime.disk, path) !== undefined);
  if (directory === metadataPath ? isLocalNode : isSameCluster) return nodeId;

  throw new DataFolderError(
    "WRONG_OWNER",
    `${directory} belongs to node ${nodeId} of cluster ${clusterId}, but ${path} to node ` +
      `${identity.nodeId} of cluster ${identity.clusterId}. Check --from and --metadata-dir.`,
  );
}

function checkJoin(
  runtime: Runtime,
  { path, metadataPath, from }: RebuildRequest,
  join: string,
): void {
  if (from.length > 0) throw new Error("--join and --from cannot be used together.");
  if (!isRebuiltCluster(join) || !isUuid(join)) {
    throw new Error(
      `--join: found '${join}', expected the cluster ID that the command printed on the first node.`,
    );
  }
  if ([path, metadataPath].every((each) => readIdentity(runtime, each)?.clusterId === join))
    throw new Error(`${path} already belongs to cluster ${join}. Start the node.`);
}

function newQuorum(
  disk: Disk,
  { path, voters, allowNoAuthorizer }: RebuildRequest,
  found: {
    readonly stored: StoredMetadata;
    readonly nodeId: number;
    readonly comparedIds: readonly number[];
    readonly directories: readonly string[];
  },
): NewQuorum {
  const { stored, nodeId, comparedIds, directories } = found;
  const { image, quorum } = stored;
  const localVoter = voters.find(({ id }) => id === nodeId);
  if (localVoter === undefined) {
    throw new Error(
      `${path} belongs to node ${nodeId}, which is not in --voters. Add it, as in ${nodeId}@HOST:PORT.`,
    );
  }

  const oldVoterIds = quorum.voters?.map(({ voterId }) => voterId) ?? [
    ...image.preserved.controllers.keys(),
  ];
  const otherIds = [...image.brokers.keys()].filter((id) => id !== nodeId);
  const isRemoved = (id: number): boolean =>
    oldVoterIds.includes(id) && voters.every((voter) => voter.id !== id);

  const hadAuthorizer =
    image.acls.size > 0 ||
    directories.some((each) => lastControllerProperty(disk, each, "authorizer.class.name"));
  const { name } = quorum.voters?.[0]?.endpoints[0] ?? defaultVoterEndpoint;

  return {
    stored,
    endpoint: { name, host: localVoter.host, port: localVoter.port },
    needsAuthorizer: hadAuthorizer && !allowNoAuthorizer,
    removedIds: otherIds.filter(isRemoved),
    awaitedIds: otherIds.filter((id) => !isRemoved(id)),
    uncomparedIds: otherIds.filter((id) => !comparedIds.includes(id)),
    ...partitionsAtRisk(disk, { path, nodeId }, image),
  };
}

function partitionsAtRisk(
  disk: Disk,
  { path, nodeId }: { readonly path: string; readonly nodeId: number },
  { topics }: MetadataImage,
): Pick<NewQuorum, "lagging" | "elsewhere" | "strays"> {
  const assigned = new Set<string>();
  const strays: TopicPartition[] = [];
  for (const log of partitionDirectoriesIn(disk, path).filter(({ kind }) => kind === "log")) {
    // The broker restores a lost topic ID when it starts, or asks the operator to.
    const topicId = readTopicId(disk, `${path}/${log.name}`) ?? topics.byName(log.topic)?.id;
    if (strayReason({ ...log, topicId }, topics, nodeId) === undefined) assigned.add(log.name);
    else strays.push(log);
  }

  const lagging: TopicPartition[] = [];
  const elsewhere: TopicPartition[] = [];
  for (const { name: topic, partitions } of topics.all()) {
    for (const [partition, { isr, elr }] of partitions) {
      if (!assigned.has(`${topic}-${partition}`)) elsewhere.push({ topic, partition });
      else if (!isr.includes(nodeId) && !elr.includes(nodeId)) lagging.push({ topic, partition });
    }
  }
  return { lagging, elsewhere, strays };
}
