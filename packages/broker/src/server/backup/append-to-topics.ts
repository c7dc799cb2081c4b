/**
 * Appends records to topics of a restored directory, in which no broker has started. Each log is
 * recovered first, because a backup can be a crash image with a journal or a torn batch.
 */
import {
  batchesIn,
  RecordBatch,
  RecordBatchBuilder,
  readRecords,
  type LogRecord,
} from "@naru/protocol";
import { silentLogger, type Runtime } from "@naru/runtime";
import { HotTail, WriteScheduler, type Log } from "../../log/log.ts";
import { readTopicId } from "../../log/partition-metadata.ts";
import { SavedRecords } from "../../log/saved-records.ts";
import { segmentsIn, wasNeverWritten } from "../../log/segment-files.ts";
import { walkHeaders } from "../../log/segment-scan.ts";
import { withFile } from "../../log/with-file.ts";
import { isInternalTopic } from "../../metadata/internal-topics.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { ClusterConfigs } from "../cluster-configs.ts";
import { DataDirectory } from "../data-directory/data-directory.ts";
import { readMetaProperties } from "../data-directory/meta-properties.ts";
import { logConfigOf } from "../log-settings.ts";
import { Logs } from "../logs.ts";

const READ_BYTES = 1_048_576;

/** A record to append. */
export type AppendedRecord = Pick<LogRecord, "key" | "value">;

/** Chooses among the topics that have one partition, and the records to append to them. */
export interface TopicAppend {
  /** `firstKey` is undefined unless the topic is compacted and has a readable record. */
  isSelected(topic: string, firstKey: Uint8Array | undefined): boolean;
  /** Returns the records that follow the existing ones, which include aborted records. */
  recordsAfter(existing: AsyncIterable<LogRecord>): Promise<readonly AppendedRecord[]>;
}

/** Returns the selected topics that could not be extended, with the reason. */
export async function appendToTopics(
  runtime: Runtime,
  path: string,
  image: MetadataImage,
  append: TopicAppend,
): Promise<Map<string, unknown>> {
  const { nodeId } = readMetaProperties(runtime.disk, path);
  const configs = new ClusterConfigs({ staticConfig: new Map(), nodeId, image });
  const failures = new Map<string, unknown>();

  const selected = [];
  for (const topic of image.topics.all()) {
    if (topic.partitions.size !== 1 || isInternalTopic(topic.name)) continue;
    const isCompacted = configs.topic(topic.name).cleanupPolicy.includes("compact");
    const key = isCompacted ? await readFirstKey(runtime, `${path}/${topic.name}-0`) : undefined;
    if (append.isSelected(topic.name, key)) selected.push(topic);
  }
  if (selected.length === 0) return failures;

  const directory = await openDirectory(runtime, path, nodeId);
  const logs = logsOf(runtime, directory, configs);
  if (directory.cleanShutdown === undefined) await logs.replayJournal();

  for (const { name: topic, id: topicId } of selected) {
    try {
      checkTopicId(runtime, `${path}/${topic}-0`);
      logs.checkpoints.keepEndOffset(`${topic}-0`);
      const config = logConfigOf(configs.topic(topic));
      const log = await logs.open({ topic, topicId, partition: 0 }, config);
      await appendRecords(runtime, log, await append.recordsAfter(recordsOf(log)));
    } catch (error) {
      // A damaged log must not prevent the restore of the others.
      failures.set(topic, error);
    }
  }

  await logs.close({ clean: true });
  if (directory.cleanShutdown !== undefined) await directory.markClean(directory.cleanShutdown);
  return failures;
}

function openDirectory(runtime: Runtime, path: string, nodeId: number): Promise<DataDirectory> {
  // The restore has locked the parent directory.
  const held = { lock: { release: (): void => {} }, isNew: false };
  return DataDirectory.open({ runtime, logger: silentLogger, path, nodeId, held });
}

function logsOf(runtime: Runtime, directory: DataDirectory, { broker }: ClusterConfigs): Logs {
  return new Logs({
    runtime,
    logger: silentLogger,
    directory,
    tail: new HotTail(READ_BYTES),
    writeScheduler: new WriteScheduler(runtime.clock),
    decompressedBatchBytesMax: broker.naruDecompressedBatchMaxBytes,
    recoveryThreads: 1,
    flushesToDisk: true,
    journalBytes: 0,
    savedRecords: new SavedRecords({
      runtime,
      path: directory.path,
      bytesMax: broker.naruSavedRecordsMaxBytes,
      retentionMs: broker.naruSavedRecordsRetentionMs,
    }),
    // The failed operation rejects as well.
    onDiskFailure: () => {},
    onUnwritable: () => {},
  });
}

/** Opening a log would assign it to the topic, which only the broker's start may decide. */
function checkTopicId({ disk }: Runtime, directory: string): void {
  if (disk.stat(directory) === undefined || wasNeverWritten(disk, directory)) return;
  if (readTopicId(disk, directory) === undefined) throw new Error("The log has no topic ID.");
}

async function readFirstKey({ disk }: Runtime, directory: string): Promise<Uint8Array | undefined> {
  for (const { path } of disk.stat(directory) === undefined ? [] : segmentsIn(disk, directory)) {
    let first: RecordBatch | undefined;
    await withFile(disk, path, (file) =>
      walkHeaders(file, { from: 0, to: file.bytes }, (bytes, position, filePosition) => {
        const { isControl, count, lengthBytes } = RecordBatch.at(bytes, position);
        if (isControl || count === 0) return false;

        const whole = new Uint8Array(lengthBytes);
        file.readAt(whole, filePosition);
        first = RecordBatch.at(whole);
        return true;
      }),
    );
    if (first !== undefined) return firstKeyOf(first);
  }
  return undefined;
}

function firstKeyOf(batch: RecordBatch): Uint8Array | undefined {
  try {
    return readRecords(batch)[0]?.key ?? undefined;
  } catch {
    return undefined;
  }
}

async function* recordsOf(log: Log): AsyncGenerator<LogRecord> {
  const maxOffset = log.logEndOffset;
  for (let startOffset = log.logStartOffset; startOffset < maxOffset;) {
    const read = await log.read({
      startOffset,
      maxOffset,
      maxBytes: READ_BYTES,
      minOneBatch: true,
    });
    const bytes = Buffer.concat(read.chunks);
    read.release();
    if (bytes.length === 0) return;

    for (const batch of batchesIn(bytes)) {
      if (!batch.isControl && batch.crcIsValid) yield* readRecords(batch);
      startOffset = Math.max(startOffset + 1, batch.nextOffset);
    }
  }
}

async function appendRecords(
  { clock }: Runtime,
  log: Log,
  records: readonly AppendedRecord[],
): Promise<void> {
  const builder = new RecordBatchBuilder().begin();
  for (const { key, value } of records) builder.append({ timestamp: clock.nowMs(), key, value });

  const { promise, resolve } = Promise.withResolvers<string>();
  const leaderEpoch = Math.max(0, log.latestEpoch);
  const { error } = log.append(builder.build(), {
    leaderEpoch,
    origin: "coordinator",
    onWritten: resolve,
  });
  const outcome = error === "NONE" ? await promise : error;
  if (outcome !== "NONE") throw new Error(`The append failed with ${outcome}.`);
}
