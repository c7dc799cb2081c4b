/**
 * After a backup, the broker issued producer IDs and leader epochs that the backup lacks. If a
 * restored broker issued such an ID again, it would acknowledge the records of one of the two
 * producers as duplicates, and drop them. Clients also ignore a leader epoch that is too low.
 */
import { encodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import { silentLogger, type Runtime } from "@naru/runtime";
import { replaceFile } from "../../log/checkpoint-file.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { draftRecord, type MetadataRecordDraft } from "../../metadata/metadata-record.ts";
import { topicRecords } from "../../metadata/topics-image.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import { encodeMetadataBatch } from "../metadata-log/metadata-batch.ts";
import { newSegment } from "../metadata-log/metadata-segments.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";
import { BLOCK_SIZE, skipAhead } from "../quorum-rebuild/rebuilt-image.ts";

/** Two restores of one backup may be only a moment apart, so the clock cannot separate them. */
const RANDOM_BLOCKS_MAX = 100_000_000;
const RECORDS_PER_BATCH = 1_000;

/** Appends the skips to the metadata log of a restored directory, and returns its metadata. */
export async function skipIssuedIds(
  runtime: Runtime,
  path: string,
  backupMs: number,
): Promise<MetadataImage> {
  const { disk, clock } = runtime;
  const directory = `${path}/${METADATA_DIRECTORY}`;
  const { image, replay, end } = await readStoredMetadata(disk, directory, silentLogger);
  // The first start must find an empty log, to which it appends the bootstrap records.
  if (image.features.metadataVersion === 0) return image;

  const abort = draftRecord("AbortTransactionRecord", 0, { reason: "restored from a backup" });
  const records = [...(replay.inTransaction ? [abort] : []), ...skips(runtime, image, backupMs)];

  const batches: Uint8Array[] = [];
  for (let at = 0; at < records.length; at += RECORDS_PER_BATCH) {
    const values = records
      .slice(at, at + RECORDS_PER_BATCH)
      .map((each) => encodeMetadataRecord(each));
    const position = { baseOffset: end.offset + at, epoch: end.epoch, timestampMs: clock.nowMs() };
    batches.push(encodeMetadataBatch(values, position));
  }
  await replaceFile(disk, newSegment(directory, end.offset).path, Buffer.concat(batches));

  return image;
}

function* skips(
  { clock, random }: Runtime,
  image: MetadataImage,
  backupMs: number,
): Generator<MetadataRecordDraft> {
  const nowMs = clock.nowMs();

  const randomIds = random.integer(RANDOM_BLOCKS_MAX) * BLOCK_SIZE;
  const nextProducerId = skipAhead(image.nextProducerId, nowMs, BLOCK_SIZE) + randomIds;
  yield draftRecord("ProducerIdsRecord", 0, { brokerId: -1, brokerEpoch: -1, nextProducerId });

  // The age raises the epochs of a later restore, even if the backup's are ahead of the clock.
  const ageSeconds = Math.max(0, Math.floor((nowMs - backupMs) / 1_000));
  for (const draft of topicRecords(image.topics)) {
    if (draft.type !== "PartitionRecord") continue;

    const leaderEpoch = skipAhead(draft.record.leaderEpoch! + ageSeconds, nowMs);
    yield { ...draft, record: { ...draft.record, leaderEpoch } };
  }
}
