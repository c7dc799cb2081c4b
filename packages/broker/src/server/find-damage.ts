/**
 * Opens a broker's logs before it registers, and checks that each log:
 *
 *   exists             if the recovery point checkpoint lists it; if that file is missing or
 *                      stale, if the metadata says that the replica may be elected
 *   starts             at the checkpointed log start offset
 *   has no gap         between its segments, and no corrupt batch where recovery reads it
 *   ends               at or above the checkpointed recovery point and high watermark, and at or
 *                      above its last entry in the journal, whose replay raises the recovery point
 *
 * A power loss violates none of these, except that it can leave a gap just after a segment roll. No
 * checkpoint is lowered here, so a crash during the check leaves the evidence for the next start.
 *
 * A partition without another replica continues at its checkpointed end, so no offset is reused.
 *
 * Not detected: loss above the last checkpoint, corruption in segments that are not read, and a
 * middle segment of a compacted log that is missing together with its indexes.
 */
import { isDiskError, isErrorNamed, type Disk, type Logger } from "@naru/runtime";
import {
  DELETED_SUFFIX,
  INDEX_SUFFIX,
  LOG_SUFFIX,
  offsetFileName,
  parseOffsetFileName,
  SWAP_SUFFIX,
} from "../log/file-names.ts";
import type { CorruptLogError, Log, LogConfig } from "../log/log.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import type { TopicsImage } from "../metadata/topics-image.ts";
import type { ReplicaId } from "../replication/assign-directory.ts";
import { isRebuilt } from "../replication/offline-rules.ts";
import type { DataDirectory, FoundPartition } from "./data-directory/data-directory.ts";
import type { LastIncarnation } from "./data-directory/synced-incarnations.ts";
import { forEachConcurrently } from "../log/for-each-concurrently.ts";
import { nameOf, type Logs } from "./logs.ts";

const DATA_LOSS_NOTICE =
  "This is the only replica, so the missing records are lost. The remaining records are served.";
const OTHER_TOPIC_NOTICE =
  "This is the only replica, so the partition starts empty. The directory is kept as *-stray. " +
  'To serve its records, see "Attaching a stray or old log" in docs/operating/damaged-data.md.';

export interface DamageCheck {
  readonly logger: Logger;
  readonly directory: DataDirectory;
  readonly logs: Logs;
  readonly topics: TopicsImage;
  readonly lastIncarnation: Pick<LastIncarnation, "isSynced" | "isUnknown">;
  /** The journal was missing or damaged, so any log may lack its last records. */
  readonly isJournalLost: boolean;
  readonly configOf: (topic: string) => LogConfig;
}

/** A replica that the metadata assigns to this broker. */
export interface AssignedReplica extends ReplicaId {
  readonly image: PartitionImage;
}

export interface DamageReport {
  /** Replicas that have lost records, or may have. */
  readonly damaged: readonly AssignedReplica[];
  /** Replicas that could not be recovered because the disk is full. They are checked later. */
  readonly unchecked: readonly AssignedReplica[];
}

/** Checks all replicas of this broker, and logs an error for each damaged one. */
export async function findDamage(check: DamageCheck): Promise<DamageReport> {
  const { logger, directory, logs, topics, lastIncarnation } = check;
  const allDirs = directory.partitions();
  logStraysOfCurrentTopics(check, allDirs);

  const partitionDirs = allDirs.filter(({ kind }) => kind === "log");
  const dirsByName = new Map(partitionDirs.map((each) => [each.name, each]));
  const damaged: AssignedReplica[] = [];
  const unchecked: AssignedReplica[] = [];
  const postpone = (replica: AssignedReplica, error: unknown): undefined => {
    if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
    logs.checkWhenOpened(replica, (log) => runPostponedCheck(check, replica, log));
    unchecked.push(replica);
  };
  const assigned = [...assignedReplicas(topics, directory.nodeId)];
  logs.checkDescriptors(assigned);
  await forEachConcurrently(assigned, logs.openConcurrency, async (replica) => {
    const partitionDir = dirsByName.get(nameOf(replica));
    const damage = await checkReplica(check, replica, partitionDir).catch((error: unknown) =>
      postpone(replica, error),
    );
    if (damage === undefined && !lastIncarnation.isUnknown && !check.isJournalLost) return;
    damaged.push(replica);
    if (damage === undefined) return;
    logger.error(`${nameOf(replica)}: ${damage} ${consequenceOf(replica, partitionDir)}`);
  });
  if (lastIncarnation.isUnknown) {
    logger.error(
      `${directory.path} was not used by the last process that ran as broker ${directory.nodeId}, ` +
        "so it may be an older copy. Its replicas will catch up from their leaders, and cannot " +
        "become leaders while other replicas may have more records.",
    );
  }
  if (check.isJournalLost) {
    logger.error(
      `${directory.path}: the journal is missing or damaged. If the machine lost power, the last ` +
        "acknowledged records may be missing. Replicated partitions will catch up from their " +
        "leaders, and cannot be led by this broker while other replicas may have more records.",
    );
  }
  return { damaged, unchecked };
}

/** Reports the `*-stray` directories of partitions whose only replica is on this broker. */
function logStraysOfCurrentTopics(
  { logger, directory, topics }: DamageCheck,
  partitionDirs: readonly FoundPartition[],
): void {
  for (const { kind, path, topicId, partition } of partitionDirs) {
    if (kind !== "stray" || topicId === undefined) continue;

    const topic = topics.byId(topicId);
    const replicas = topic?.partitions.get(partition)?.replicas;
    if (replicas?.length !== 1 || replicas[0] !== directory.nodeId) continue;

    const name = nameOf({ topic: topic!.name, partition });
    logger.error(
      `${path} has the topic ID of ${name}, but is not served. To serve its records, stop the broker, move ${name} ` +
        `out of the data directory, rename this directory to ${name}, and delete .kafka_cleanshutdown. ` +
        "Otherwise move this directory out of the data directory.",
    );
  }
}

export function* assignedReplicas(
  topics: TopicsImage,
  brokerId: number,
): Generator<AssignedReplica> {
  for (const { name, id, partitions } of topics.all()) {
    for (const [partition, image] of partitions) {
      if (image.replicas.includes(brokerId)) yield { topic: name, topicId: id, partition, image };
    }
  }
}

/**
 * Returns the compacted replicas that are being added to this broker and are not in sync yet. Such
 * a log may be left over from an earlier assignment, and lack tombstones that have since expired.
 * Call this only after the registration, when no earlier process can still join an ISR.
 */
export function outdatedReplicas(
  check: Pick<DamageCheck, "directory" | "topics" | "configOf">,
): AssignedReplica[] {
  const { directory, topics, configOf } = check;
  return [...assignedReplicas(topics, directory.nodeId)].filter((replica) => {
    const { adding, leader } = replica.image;
    if (!adding.includes(directory.nodeId) || leader < 0 || isElectable(check, replica))
      return false;
    return configOf(replica.topic).cleanupCompact;
  });
}

/** Marks the replicas that await their election after a quorum rebuild, and have no log. */
export async function markEmptiedReplicas(
  disk: Disk,
  { directory, logs, topics }: Pick<DamageCheck, "directory" | "logs" | "topics">,
): Promise<void> {
  const emptied = [...assignedReplicas(topics, directory.nodeId)]
    .filter(({ image }) => isRebuilt(image))
    .filter((replica) => disk.stat(`${directory.path}/${nameOf(replica)}`) === undefined);

  await forEachConcurrently(emptied, logs.openConcurrency, (replica) =>
    logs.emptiedMarkers.add(replica),
  );
}

export function isReplicated({ image }: AssignedReplica): boolean {
  return image.replicas.length > 1;
}

function consequenceOf(replica: AssignedReplica, partitionDir: FoundPartition | undefined): string {
  const hasOtherTopicId =
    partitionDir?.topicId !== undefined && partitionDir.topicId !== replica.topicId;
  if (!isReplicated(replica) && hasOtherTopicId) return OTHER_TOPIC_NOTICE;
  if (!isReplicated(replica))
    return isRebuilt(replica.image) ? "This is the only replica." : DATA_LOSS_NOTICE;

  return "This replica will copy the records from the leader, and cannot become leader while another replica may have more records.";
}

async function checkReplica(
  check: DamageCheck,
  replica: AssignedReplica,
  partitionDir: FoundPartition | undefined,
): Promise<string | undefined> {
  const { checkpoints } = check.logs;
  const name = nameOf(replica);
  const isOfOtherTopic = (partitionDir?.topicId ?? replica.topicId) !== replica.topicId;
  // After a quorum rebuild, another broker may still have the records.
  const keepsEnd = !isReplicated(replica) && !isRebuilt(replica.image) && !isOfOtherTopic;
  if (keepsEnd) checkpoints.keepEndOffset(name);
  if (partitionDir?.topicId === replica.topicId) return await checkLog(check, replica);

  const missing = checkMissing(check, replica, partitionDir);
  if (missing === undefined || checkpoints.offsetsOf(name).endOffsetMin === 0) return missing;

  // Recreate the log now, before the entries of missing logs are removed from the checkpoints.
  const log = await check.logs.open(replica, check.configOf(replica.topic));
  return `${missing} New records start at offset ${log.logEndOffset}.`;
}

function checkMissing(
  check: DamageCheck,
  replica: AssignedReplica,
  partitionDir: FoundPartition | undefined,
): string | undefined {
  const { directory, logs, lastIncarnation } = check;
  if (partitionDir?.topicId !== undefined)
    return checkTopicIdMismatch(check, replica, partitionDir);
  const name = nameOf(replica);
  const isCheckpointed =
    logs.checkpoints.offsetOf("recoveryPoint", name) !== undefined ||
    logs.checkpoints.offsetsOf(name).endOffsetMin > 0;
  // Only a replicated log is listed as soon as it is created.
  const isCheckpointLost = !logs.checkpoints.hasValidLogList && isReplicated(replica);
  const isExpected =
    isElectable(check, replica) &&
    (isCheckpointLost || directory.isNew || lastIncarnation.isUnknown);
  if (!isCheckpointed && !isExpected) return undefined;
  if (partitionDir === undefined) return `${directory.path}/${name} is missing.`;
  return `${partitionDir.path}/partition.metadata is missing or unreadable.`;
}

/** Checks a replica whose directory belongs to another topic with the same name. */
function checkTopicIdMismatch(
  check: DamageCheck,
  replica: AssignedReplica,
  partitionDir: FoundPartition,
): string | undefined {
  // A topic recreated just after a crash can have this broker in its ISR without any data loss.
  const mayBeRecreated =
    check.directory.cleanShutdown === undefined && !check.lastIncarnation.isUnknown;
  if (mayBeRecreated || !isElectable(check, replica)) return undefined;
  return `${partitionDir.path} belongs to topic id ${partitionDir.topicId}, expected ${replica.topicId}.`;
}

function isElectable(
  { directory }: Pick<DamageCheck, "directory">,
  { image }: AssignedReplica,
): boolean {
  return [...image.isr, ...image.elr, ...image.lastKnownElr].includes(directory.nodeId);
}

async function checkLog(check: DamageCheck, replica: AssignedReplica): Promise<string | undefined> {
  const { logs, lastIncarnation } = check;
  const config = check.configOf(replica.topic);
  if (isOnlyCopy(check, replica)) return await checkOnlyCopy(check, replica, config);

  const earlierDamage = logs.rebuildMarkers.has(replica) ? "the log is still damaged." : undefined;
  // Fetching from the log end would restore neither expired tombstones nor old segments.
  if (config.cleanupCompact && lastIncarnation.isUnknown) await logs.rebuildMarkers.add(replica);
  const { log, corruption } = await openIntactPart(logs, replica, config);
  const missing = checkStart(check, replica, log) ?? checkOrphans(log);
  const damage = corruption ?? missing ?? checkEnd(check, replica, log);
  if (damage !== undefined && (config.cleanupCompact || missing !== undefined)) {
    await logs.rebuildMarkers.add(replica);
  }
  return damage ?? earlierDamage;
}

async function checkOnlyCopy(
  check: DamageCheck,
  replica: AssignedReplica,
  config: LogConfig,
): Promise<string | undefined> {
  const log = await check.logs.open(replica, config);
  logGaps(check, replica, log);

  const damage = checkEnd(check, replica, log);
  const isEmptied = damage !== undefined && log.sizeBytes === 0;
  if (isEmptied && isRebuilt(replica.image)) await check.logs.emptiedMarkers.add(replica);
  return damage;
}

/** Runs the same checks without repairing the log, because the broker has already registered. */
function runPostponedCheck(
  check: DamageCheck,
  replica: AssignedReplica,
  log: Log,
): string | undefined {
  if (isReplicated(replica)) {
    if (log.layout.findGaps().length > 0) return "a segment is incomplete.";
    return checkStart(check, replica, log) ?? checkEnd(check, replica, log);
  }
  logGaps(check, replica, log);
  const damage = checkEnd(check, replica, log);
  if (damage !== undefined) check.logger.error(`${nameOf(replica)}: ${damage} ${DATA_LOSS_NOTICE}`);
  return undefined;
}

/** Returns whether no other replica can repair this one. Those still being added do not count. */
function isOnlyCopy({ directory }: DamageCheck, { image }: AssignedReplica): boolean {
  const { replicas, adding, isr, elr } = image;
  const isCatchingUp = (id: number): boolean =>
    adding.includes(id) && ![...isr, ...elr].includes(id);
  return replicas.every((id) => id === directory.nodeId || isCatchingUp(id));
}

/**
 * Only logs the gaps of a sole replica. They are permanent, and would make every restart unclean.
 */
function logGaps(check: DamageCheck, replica: ReplicaId, log: Log): void {
  const { segmentsSetAside, truncatedFrom } = log.recovery;
  if (segmentsSetAside > 0) {
    check.logger.error(
      `${nameOf(replica)}: the log has a gap at offset ${truncatedFrom}, which a power loss can cause, and was truncated there. ` +
        `The ${segmentsSetAside} later segment(s) are not part of the log. They are kept as *.detached.log in ${check.directory.path}.`,
    );
  }

  const gaps = log.layout
    .findGaps()
    .filter(({ startOffset, endOffset }) => endOffset > Math.max(startOffset, log.logStartOffset))
    .map(({ startOffset, endOffset }) => `offsets ${startOffset} to ${endOffset - 1} are missing.`);
  const gapProblems = gaps.length > 0 ? gaps : [checkOrphans(log)];
  for (const damage of [checkStart(check, replica, log), ...gapProblems]) {
    if (damage !== undefined)
      check.logger.error(`${nameOf(replica)}: ${damage} ${DATA_LOSS_NOTICE}`);
  }
}

/** Opens a log, truncating it at the first damaged batch. Other replicas have the rest. */
async function openIntactPart(
  logs: Logs,
  replica: ReplicaId,
  config: LogConfig,
): Promise<{ log: Log; corruption?: string }> {
  let offset: number | undefined;
  try {
    const log = await logs.open(replica, config, { isReplicated: true });
    offset = log.layout.findGaps()[0]?.segmentOffset;
    if (offset === undefined)
      return log.recovery.segmentsSetAside > 0 ? truncationDamage(log) : { log };
  } catch (error) {
    if (isErrorNamed(error, "CorruptLogError")) offset = (error as CorruptLogError).segmentOffset;
    if (offset === undefined) throw error;
  }
  return truncationDamage(await logs.openTruncated(replica, config, offset));
}

function truncationDamage(log: Log): { log: Log; corruption: string } {
  const corruption =
    `records from offset ${log.logEndOffset} onward are corrupt or missing. The log was ` +
    "truncated there, and the removed segments are saved as *.damaged.log in the data " +
    "directory.";
  return { log, corruption };
}

function checkStart({ logs }: DamageCheck, replica: ReplicaId, log: Log): string | undefined {
  const name = nameOf(replica);
  const { firstOffset, markedStartOffset } = log.layout;
  const checkpointed = logs.checkpoints.offsetOf("logStart", name) ?? Infinity;
  const expected = Math.max(checkpointed, markedStartOffset);
  const durableEnd = logs.checkpoints.offsetOf("recoveryPoint", name) ?? 0;
  if (expected >= Math.min(firstOffset, durableEnd)) return undefined;
  return `the segments from offset ${expected} to ${firstOffset - 1} are missing.`;
}

/**
 * Finds a missing segment by its orphaned index, since offset gaps are normal in a compacted log.
 */
function checkOrphans({ recovery, layout, logEndOffset }: Log): string | undefined {
  const { leftovers, skippedFrom: endOffset = logEndOffset } = recovery;
  if (leftovers.some((name) => name.endsWith(SWAP_SUFFIX))) return undefined;
  const offset = leftovers
    .filter((name) => name.endsWith(INDEX_SUFFIX))
    .map((name) => parseOffsetFileName(name)?.offset ?? -1)
    .filter((each) => layout.firstOffset < each && each < endOffset)
    .find((each) => !leftovers.includes(offsetFileName(each, LOG_SUFFIX + DELETED_SUFFIX)));
  return offset === undefined ? undefined : `the segment at offset ${offset} is missing.`;
}

function checkEnd(
  { logs, lastIncarnation }: DamageCheck,
  replica: AssignedReplica,
  log: Log,
): string | undefined {
  const { skippedFrom } = log.recovery;
  if (skippedFrom !== undefined) return describeSkip(log, skippedFrom);

  const name = nameOf(replica);
  const recoveryPoint = logs.checkpoints.offsetOf("recoveryPoint", name) ?? 0;
  // Trust the checkpointed high watermark only if it could not have passed the synced offset.
  const isSynced = lastIncarnation.isSynced && isReplicated(replica);
  const highWatermark = isSynced ? (logs.checkpoints.offsetOf("highWatermark", name) ?? 0) : 0;
  const expected = Math.max(recoveryPoint, highWatermark);
  if (log.logEndOffset >= expected) return undefined;
  return `the log ends at offset ${log.logEndOffset}, but was durable up to offset ${expected}.`;
}

function describeSkip({ logEndOffset, lastStableOffset }: Log, skippedFrom: number): string {
  const skip = `the log ends at offset ${skippedFrom}, but had reached offset ${logEndOffset}, where new records will start.`;
  if (lastStableOffset >= skippedFrom) return skip;
  return `${skip} A transaction is open at offset ${lastStableOffset}. If its marker was lost, abort it with kafka-transactions.sh.`;
}
