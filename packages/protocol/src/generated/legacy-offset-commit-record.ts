// Generated from schema/group/legacy-offset-commit-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** An offset commit from Kafka 0.8, superseded by record type 1. Record type 0, version 0. */
export interface LegacyOffsetCommitKey {
  group: string;
  topic: string;
  partition: number;
}

/** The input of `encodeLegacyOffsetCommitKey`. */
export interface LegacyOffsetCommitKeyDraft {
  group: string;
  topic: string;
  partition: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeLegacyOffsetCommitKey(
  writer: Writer,
  draft: LegacyOffsetCommitKeyDraft,
  version: number,
): void {
  checkVersion("LegacyOffsetCommitKey", version, 0, 0);
  writer.string(draft.group, false);
  writer.string(draft.topic, false);
  writer.int32(draft.partition);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeLegacyOffsetCommitKey(
  reader: Reader,
  version: number,
): LegacyOffsetCommitKey {
  reader.begin("LegacyOffsetCommitKey", version, 0, 0);
  const group = reader.string("group", false);
  const topic = reader.string("topic", false);
  const partition = reader.int32("partition");
  return { group, topic, partition };
}

/** Record type 0, version 0. */
export interface LegacyOffsetCommitValue {
  offset: number;
  metadata: string;
  commitTimestamp: number;
}

/** The input of `encodeLegacyOffsetCommitValue`. */
export interface LegacyOffsetCommitValueDraft {
  offset: number;
  metadata: string;
  commitTimestamp: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeLegacyOffsetCommitValue(
  writer: Writer,
  draft: LegacyOffsetCommitValueDraft,
  version: number,
): void {
  checkVersion("LegacyOffsetCommitValue", version, 0, 0);
  writer.int64(draft.offset);
  writer.string(draft.metadata, false);
  writer.int64(draft.commitTimestamp);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeLegacyOffsetCommitValue(
  reader: Reader,
  version: number,
): LegacyOffsetCommitValue {
  reader.begin("LegacyOffsetCommitValue", version, 0, 0);
  const offset = reader.int64("offset");
  const metadata = reader.string("metadata", false);
  const commitTimestamp = reader.int64("commitTimestamp");
  return { offset, metadata, commitTimestamp };
}
