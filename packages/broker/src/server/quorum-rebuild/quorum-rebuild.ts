/**
 * Moves a stopped node from a lost quorum to a new one. The first node becomes the only voter, with
 * a snapshot of the best surviving metadata. The other nodes join it like nodes with new disks.
 *
 *   1. Copy meta.properties to an archive directory, and stage the new metadata log there.
 *   2. Write the marker. This is the commit point.
 *   3. Move the old metadata logs to the archive, and change the cluster ID.
 *   4. Move the staged log into place, and mark the rebuild as complete.
 *
 * Before step 2 the node starts as before. Steps 3 and 4 can be repeated. No partition is touched.
 *
 * The new cluster ID makes Kafka reject every Raft request between the old quorum and the new one.
 */
import { ONE_UUID, randomUuid } from "@naru/protocol";
import type { DiskLock, Runtime } from "@naru/runtime";
import { ensureTopicId } from "../../log/partition-metadata.ts";
import { recordsOf } from "../../metadata/image-records.ts";
import { lockDirectory } from "../data-directory/data-directory.ts";
import { dynamicQuorum, writeSnapshot, type Voter } from "../data-directory/format-directory.ts";
import { writeKnownControllers } from "../data-directory/known-controllers.ts";
import {
  METADATA_COPY_DIRECTORY,
  METADATA_DIRECTORY,
} from "../data-directory/partition-directories.ts";
import { straySuffix } from "../data-directory/rename-to-stray.ts";
import { readIdentity, writeIdentity } from "../metadata-log/controller-directory.ts";
import { snapshotName } from "../metadata-log/snapshot-file.ts";
import { serverOf } from "../remote-controller/controller-address.ts";
import { readRebuildMarker, writeRebuildMarker, type RebuildMarker } from "./rebuild-marker.ts";
import {
  identityOf,
  planRebuild,
  type NewQuorum,
  type RebuildPlan,
  type RebuildRequest,
} from "./rebuild-plan.ts";
import { rebuiltClusterId } from "./rebuilt-cluster-id.ts";
import { rebuiltImage } from "./rebuilt-image.ts";

const STAGED = "staged";

/** The result of a rebuild. */
export interface RebuiltNode {
  readonly clusterId: string;
  /** The directories with the old files, one for each volume. */
  readonly archives: readonly string[];
}

/** Resolves to undefined, without changing anything, if `confirm` rejects the plan. */
export async function rebuildQuorum(
  runtime: Runtime,
  request: RebuildRequest,
  confirm: (plan: RebuildPlan) => Promise<boolean>,
): Promise<RebuiltNode | undefined> {
  const { disk } = runtime;
  const { path, metadataPath } = request;
  // Checked first, because locking would create a mistyped directory.
  identityOf(runtime, path);
  if (disk.stat(metadataPath) === undefined)
    throw new Error(
      `--metadata-dir: ${metadataPath} does not exist. Correct the path, or create the directory.`,
    );

  const locks: DiskLock[] = [];
  try {
    for (const root of new Set([path, metadataPath])) locks.push(await lockDirectory(disk, root));

    const previousMarker = readRebuildMarker(disk, path);
    if (previousMarker?.isComplete === false) await complete(runtime, path, previousMarker);
    if (previousMarker?.request === JSON.stringify(request)) return resultOf(path, previousMarker);

    const plan = await planRebuild(runtime, request);
    if (!(await confirm(plan))) return undefined;

    const marker = await stage(runtime, request, plan);
    await writeRebuildMarker(disk, path, marker);
    await complete(runtime, path, marker);
    return resultOf(path, marker);
  } finally {
    for (const lock of locks) lock.release();
  }
}

async function stage(
  runtime: Runtime,
  request: RebuildRequest,
  { meta, quorum }: RebuildPlan,
): Promise<RebuildMarker> {
  const { disk, random } = runtime;
  const { path, metadataPath } = request;
  const archive = METADATA_DIRECTORY + straySuffix(runtime);

  for (const root of new Set([path, metadataPath])) {
    const existing = readIdentity(runtime, root);
    const identity = { ...meta, directoryId: existing?.directoryId ?? randomUuid(random) };
    if (existing?.directoryId === undefined) await writeIdentity(runtime, root, identity);
    await writeIdentity(runtime, `${root}/${archive}`, identity);
    await disk.syncFolder(root);
  }

  if (quorum !== undefined) {
    const voterDirectoryId = identityOf(runtime, metadataPath).directoryId!;
    const voter = { voterId: meta.nodeId, voterDirectoryId, endpoints: [quorum.endpoint] };
    await writeFirstSnapshot(runtime, `${metadataPath}/${archive}/${STAGED}`, quorum, voter);
    await disk.syncFolder(`${metadataPath}/${archive}`);
  }

  return {
    request: JSON.stringify(request),
    clusterId: request.join ?? rebuiltClusterId(runtime),
    isFirstVoter: quorum !== undefined,
    metadataPath: metadataPath === path ? undefined : metadataPath,
    archive,
    controllers: request.voters.map(serverOf),
    needsAuthorizer: quorum?.needsAuthorizer ?? false,
    isComplete: false,
  };
}

async function writeFirstSnapshot(
  { disk, clock }: Runtime,
  directory: string,
  { stored, removedIds }: NewQuorum,
  voter: Voter,
): Promise<void> {
  const nowMs = clock.nowMs();
  const image = rebuiltImage(stored.image, { removedIds, nowMs });
  const { epoch } = image;

  disk.makeFolder(directory);
  await ensureTopicId(disk, directory, ONE_UUID);
  await writeSnapshot(
    disk,
    `${directory}/${snapshotName({ endOffset: image.offset + 1, epoch })}`,
    {
      epoch,
      timestampMs: nowMs,
      lastContainedLogTimestamp: nowMs,
      quorum: dynamicQuorum([voter]),
      records: recordsOf(image),
    },
  );
}

async function complete(runtime: Runtime, path: string, marker: RebuildMarker): Promise<void> {
  const { disk } = runtime;
  const { clusterId, archive, metadataPath = path } = marker;
  const staged = `${metadataPath}/${archive}/${STAGED}`;
  const move = async (from: string, to: string): Promise<void> => {
    if (disk.stat(from) === undefined) return;
    await disk.renameWhenFree(from, to);
    for (const each of [to, from]) await disk.syncFolder(each.slice(0, each.lastIndexOf("/")));
  };

  const isInPlace = marker.isFirstVoter && disk.stat(staged) === undefined;
  for (const root of new Set(isInPlace ? [] : [path, metadataPath])) {
    for (const name of [METADATA_COPY_DIRECTORY, METADATA_DIRECTORY])
      await move(`${root}/${name}`, `${root}/${archive}/${name}`);
    await writeIdentity(runtime, root, { ...identityOf(runtime, root), clusterId });
  }

  await move(staged, `${metadataPath}/${METADATA_DIRECTORY}`);
  await writeKnownControllers(disk, path, marker.controllers);
  await writeRebuildMarker(disk, path, { ...marker, isComplete: true });
}

function resultOf(path: string, { clusterId, archive, metadataPath }: RebuildMarker): RebuiltNode {
  const roots = metadataPath === undefined ? [path] : [path, metadataPath];
  return { clusterId, archives: roots.map((root) => `${root}/${archive}`) };
}
