/** Offline operations on a stopped controller's directory, used by `naru quorum start`. */
import { silentLogger, type Runtime } from "@naru/runtime";
import type { ControllerSettings } from "../../config/controller-settings.ts";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { emptyImage, type MetadataImage } from "../../metadata/metadata-image.ts";
import { CONTROLLER_SETTINGS, readSettings } from "../data-directory/controller-settings-file.ts";
import type { Voter } from "../data-directory/format-directory.ts";
import {
  formatMetaProperties,
  META_PROPERTIES,
  readMetaProperties,
  type MetaProperties,
} from "../data-directory/meta-properties.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import { kraftVersion, kraftVoters } from "./control-records.ts";
import { encodeControlBatch } from "./metadata-batch.ts";
import { newSegment } from "./metadata-segments.ts";
import { QUORUM_STATE } from "./quorum-state.ts";
import { readStoredMetadata } from "./stored-metadata.ts";

/** Reads `meta.properties`. Returns undefined if the directory is not formatted. */
export function readIdentity({ disk }: Runtime, path: string): MetaProperties | undefined {
  if (disk.stat(`${path}/${META_PROPERTIES}`) === undefined) return undefined;
  return readMetaProperties(disk, path);
}

/** Formats a directory for a controller that will fetch its metadata, or already has a copy. */
export async function writeIdentity(
  { disk }: Runtime,
  path: string,
  identity: MetaProperties,
): Promise<void> {
  disk.makeFolder(path);
  await replaceFile(
    disk,
    `${path}/${META_PROPERTIES}`,
    Buffer.from(formatMetaProperties(identity)),
  );
}

/**
 * Returns the voters and broker ids in a directory's metadata. There are no voters with
 * kraft.version 0. Truncates a torn write at the end of the log.
 */
export async function readNodes(
  { disk }: Runtime,
  path: string,
): Promise<{ readonly voters: readonly Voter[]; readonly brokerIds: readonly number[] }> {
  const { quorum, image } = await readStoredMetadata(
    disk,
    `${path}/${METADATA_DIRECTORY}`,
    silentLogger,
  );
  const brokerIds = Array.from(image.brokers.values(), ({ id }) => id);
  return { voters: quorum.isInLog ? (quorum.voters ?? []) : [], brokerIds };
}

/** Returns the cluster metadata in a stopped node's directory, without changing any file. */
export async function readImage({ disk }: Runtime, path: string): Promise<MetadataImage> {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  if (disk.stat(directory) === undefined) return emptyImage;
  return (await readStoredMetadata(disk, directory, silentLogger, { isReadOnly: true })).image;
}

/** Returns the settings of the controller that last ran in a directory, if it recorded them. */
export function readControllerSettings(
  { disk }: Runtime,
  path: string,
): ControllerSettings | undefined {
  return readSettings(disk, `${path}/${CONTROLLER_SETTINGS}`);
}

/**
 * Replaces the only voter by appending the records that Kafka's leader would: the successor joins,
 * then the old voter leaves. It takes two steps because Kafka rejects voter sets whose majorities
 * do not overlap. A static voter's log is upgraded to kraft.version 1 first.
 */
export async function handOverQuorum(
  { disk, clock }: Runtime,
  path: string,
  successor: Voter,
): Promise<void> {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  const { quorum, end } = await readStoredMetadata(disk, directory, silentLogger);

  const newVoter = {
    ...successor,
    kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
  };
  const oldVoters = (quorum.voters ?? []).filter(({ voterId }) => voterId !== successor.voterId);
  const changes = [
    quorum.kraftVersion === 0
      ? [kraftVersion(1), kraftVoters([newVoter])]
      : [kraftVoters([...oldVoters, newVoter])],
    [kraftVoters([newVoter])],
  ];

  let baseOffset = end.offset;
  const batches = changes.map((records) => {
    const position = { baseOffset, epoch: end.epoch, timestampMs: clock.nowMs() };
    baseOffset += records.length;
    return encodeControlBatch(records, position);
  });
  await replaceFile(disk, newSegment(directory, end.offset).path, Buffer.concat(batches));

  // The quorum state still names the old voter as the leader.
  const state = `${directory}/${QUORUM_STATE}`;
  if (disk.stat(state) !== undefined) await disk.unlink(state);
}
