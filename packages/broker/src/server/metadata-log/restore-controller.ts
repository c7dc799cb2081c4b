import type { Disk, Logger } from "@naru/runtime";
import { checkReplacement, type ControllerReplacement } from "../../config/controller-settings.ts";
import { replaceFile } from "../../log/checkpoint-file.ts";
import {
  CONTROLLER_SETTINGS,
  INHERITED_SETTINGS,
  formatSettings,
  readSettings,
} from "../data-directory/controller-settings-file.ts";
import { DataFolderError, LOST_MAJORITY } from "../data-directory/data-directory-error.ts";
import {
  formatMetaProperties,
  META_PROPERTIES,
  readMetaProperties,
  type MetaProperties,
} from "../data-directory/meta-properties.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import { SEGMENT_BYTES_MAX } from "./metadata-segments.ts";
import { readStoredMetadata, type StoredMetadata } from "./stored-metadata.ts";

const COPIED_FILES = /\.log$|\.checkpoint$|^partition\.metadata$/;

export interface RestoreOptions extends Pick<ControllerReplacement, "own" | "allowNoAuthorizer"> {
  readonly disk: Disk;
  readonly logger: Logger;
  /** The controller's new data directory. */
  readonly path: string;
  /** Brokers' data directories. They are only read, so the brokers may be running. */
  readonly from: readonly string[];
}

interface Candidate extends StoredMetadata {
  readonly source: string;
  readonly directory: string;
  readonly meta: MetaProperties;
}

/**
 * Rebuilds a lost controller's data directory from the most complete broker copy of the metadata
 * log. The directory gets the node id and directory id of the voter in that log.
 */
export async function restoreController(options: RestoreOptions): Promise<void> {
  const { disk, logger, path, from } = options;
  if (disk.stat(path) !== undefined && disk.list(path).some(({ name }) => name !== "lost+found")) {
    const advice =
      "Choose a new directory, or omit --restore-from if the controller is already restored.";
    throw new DataFolderError(
      "WRONG_OWNER",
      `${path}: found files, expected an empty directory. ${advice}`,
    );
  }

  const scratch = `${path}/restoring`;
  disk.makeFolder(scratch);
  let meta: MetaProperties;
  try {
    const candidates: Candidate[] = [];
    for (const source of from) {
      candidates.push(
        await candidateOf(options, { source, directory: `${scratch}/${candidates.length}` }),
      );
    }

    const best = candidates.reduce((leading, other) =>
      other.end.offset > leading.end.offset ? other : leading,
    );
    meta = identityOf(best, candidates);

    await inheritSettings(options, best, candidates);
    await disk.renameWhenFree(best.directory, `${path}/${METADATA_DIRECTORY}`);
    logger.warn(describe(best, candidates));
  } finally {
    await disk.removeFolder(scratch);
  }

  await disk.syncFolder(path);
  await replaceFile(disk, `${path}/${META_PROPERTIES}`, Buffer.from(formatMetaProperties(meta)));
  await disk.syncFolder(path.slice(0, path.lastIndexOf("/")) || "/");
}

/**
 * Copies the controller settings. Each restart starts an epoch, so only the last one's are current.
 */
async function inheritSettings(
  options: RestoreOptions,
  best: Candidate,
  candidates: readonly Candidate[],
): Promise<void> {
  const { disk, logger, path } = options;
  const inherited = [best, ...candidates]
    .filter(({ end }) => end.epoch === best.end.epoch)
    .map(({ source }) => readSettings(disk, `${source}/${CONTROLLER_SETTINGS}`))
    .find((settings) => settings !== undefined);
  const message = checkReplacement({ ...options, inherited, hasAcls: best.image.acls.size > 0 });
  if (message !== undefined) logger.warn(message);
  if (inherited === undefined) return;
  await replaceFile(disk, `${path}/${INHERITED_SETTINGS}`, Buffer.from(formatSettings(inherited)));
}

/** Copies a broker's metadata log before reading it, because reading truncates a torn tail. */
async function candidateOf(
  { disk, logger }: RestoreOptions,
  { source, directory }: Pick<Candidate, "source" | "directory">,
): Promise<Candidate> {
  const [metaPath, copy] = [`${source}/${META_PROPERTIES}`, `${source}/${METADATA_DIRECTORY}`];
  if (disk.stat(metaPath) === undefined || disk.stat(copy) === undefined) {
    throw new DataFolderError(
      "NOT_A_DATA_FOLDER",
      `${source}: expected a broker's data directory, with ${META_PROPERTIES} and ${METADATA_DIRECTORY}.`,
    );
  }
  const meta = readMetaProperties(disk, source);

  disk.makeFolder(directory);
  for (const { name } of disk.list(copy).filter((entry) => COPIED_FILES.test(entry.name))) {
    await replaceFile(
      disk,
      `${directory}/${name}`,
      disk.readWhole(`${copy}/${name}`, SEGMENT_BYTES_MAX),
    );
  }

  return { ...(await readStoredMetadata(disk, directory, logger)), source, directory, meta };
}

function identityOf(best: Candidate, candidates: readonly Candidate[]): MetaProperties {
  const { clusterId } = best.meta;
  const otherCluster = candidates.find(({ meta }) => meta.clusterId !== clusterId);
  if (otherCluster !== undefined) {
    const problem = `${otherCluster.source} and ${best.source} belong to different clusters`;
    throw new DataFolderError(
      "WRONG_OWNER",
      `${problem}. Specify directories from a single cluster.`,
    );
  }

  const [voter, ...rest] = best.quorum.voters ?? [];
  if (voter === undefined || rest.length > 0) {
    const problem = `${best.source}: found a quorum of Apache Kafka's controllers, expected one voter`;
    throw new DataFolderError(
      "WRONG_OWNER",
      `${problem}. To replace one of those controllers, add a new controller to the quorum. ` +
        LOST_MAJORITY,
    );
  }

  return { clusterId, nodeId: voter.voterId, directoryId: voter.voterDirectoryId };
}

function describe({ source, end, image }: Candidate, candidates: readonly Candidate[]): string {
  const summary = `The controller is restored from ${source}, up to offset ${end.offset - 1}.`;
  const uncomparedIds = [...image.brokers.keys()].filter((id) =>
    candidates.every(({ meta }) => meta.nodeId !== id),
  );
  if (uncomparedIds.length === 0) return summary;
  return `${summary} Not compared: broker ${uncomparedIds.join(", ")}. A broker that has newer metadata will not follow this controller.`;
}
