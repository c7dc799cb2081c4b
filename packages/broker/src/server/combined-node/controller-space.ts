/**
 * Delays the launch of a controller until its volume has free space.
 *
 * Apache Kafka recovers every segment of its metadata log at every start, and writes two indexes
 * and a producer snapshot for each. `LogLoader.recoverLog` treats any IOException as corruption: it
 * empties that segment and deletes all later ones. A full disk therefore erases the log.
 *
 * The broker leaves half of its disk reserve free, so it cannot take the space after this check.
 * Not protected: another process can, in the seconds until the recovery has ended.
 */
import type { Disk } from "@naru/runtime";
import { tryWriteUnlessDiskFull } from "../../log/disk-full.ts";
import { diskSpace, probeDisk } from "../../log/disk-space.ts";
import { segmentsIn } from "../../log/segment-files.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import type { NodeContext } from "./node-context.ts";

/** For the text log of a start, the quorum state and the first records. */
const STARTUP_BYTES = 1_048_576;
/** One block each for the two indexes and the producer snapshot. */
const BYTES_PER_SEGMENT = 3 * 4_096;
/** The indexes have 20 bytes for every 4096 bytes of a segment. */
const INDEX_FRACTION = 20 / 4_096;

const PROBE_FILE = "naru-controller-probe.tmp";
const CHECK_INTERVAL_MS = 1_000;
/** Freed space must last for this many checks, because the process that filled it may still run. */
const STABLE_CHECK_COUNT = 3;

type SpaceContext = Pick<NodeContext, "runtime" | "logger" | "signal" | "metadataPath">;

/** Resolves when the controller has enough free space to recover its metadata log. */
export async function untilSpaceForController(context: SpaceContext): Promise<void> {
  const { runtime, logger, signal, metadataPath } = context;
  const neededBytes = recoveryBytes(runtime.disk, `${metadataPath}/${METADATA_DIRECTORY}`);
  if (await hasSpace(context, neededBytes)) return;

  logger.error(
    `Waiting for free disk space. The controller needs ${neededBytes} bytes in ${metadataPath}, and could lose ` +
      "its metadata log with less. To free space, see 'Disk full' in docs/operating/data-directory.md.",
  );

  for (let passedCount = 0; passedCount < STABLE_CHECK_COUNT;) {
    await runtime.clock.after(CHECK_INTERVAL_MS, signal);
    passedCount = (await hasSpace(context, neededBytes)) ? passedCount + 1 : 0;
  }

  logger.info(`${metadataPath}: disk space is available again; starting the controller.`);
}

function recoveryBytes(disk: Disk, directory: string): number {
  const segments = disk.stat(directory) === undefined ? [] : segmentsIn(disk, directory);

  return segments.reduce(
    (sum, { bytes }) => sum + BYTES_PER_SEGMENT + Math.ceil(bytes * INDEX_FRACTION),
    STARTUP_BYTES,
  );
}

async function hasSpace(
  { runtime: { disk }, metadataPath }: SpaceContext,
  bytes: number,
): Promise<boolean> {
  if ((diskSpace(disk, metadataPath)?.usableBytes ?? Infinity) < bytes) return false;

  // The reported space ignores quotas and inodes, and some file systems report none.
  return await tryWriteUnlessDiskFull(() =>
    probeDisk(disk, `${metadataPath}/${PROBE_FILE}`, bytes),
  );
}
