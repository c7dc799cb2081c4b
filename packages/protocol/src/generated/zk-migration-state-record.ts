// Generated from schema/metadata/zk-migration-state-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** The state of a migration from ZooKeeper. Unused in Kafka 4. Record type 21, version 0. */
export interface ZkMigrationStateRecord {
  zkMigrationState: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeZkMigrationStateRecord`. */
export interface ZkMigrationStateRecordDraft {
  zkMigrationState: number;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeZkMigrationStateRecord(
  writer: Writer,
  draft: ZkMigrationStateRecordDraft,
  version: number,
): void {
  checkVersion("ZkMigrationStateRecord", version, 0, 0);
  writer.int8(draft.zkMigrationState);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeZkMigrationStateRecord(
  reader: Reader,
  version: number,
): ZkMigrationStateRecord {
  reader.begin("ZkMigrationStateRecord", version, 0, 0);
  const zkMigrationState = reader.int8("zkMigrationState");
  const unknownTaggedFields = reader.keepTags();
  return { zkMigrationState, unknownTaggedFields };
}
