// Generated from schema/metadata/unfence-broker-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/**
 * Unfences a broker. Kafka now writes BrokerRegistrationChangeRecord instead. Record type 8,
 * version 0.
 */
export interface UnfenceBrokerRecord {
  id: number;
  epoch: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeUnfenceBrokerRecord`. */
export interface UnfenceBrokerRecordDraft {
  id: number;
  epoch: number;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeUnfenceBrokerRecord(
  writer: Writer,
  draft: UnfenceBrokerRecordDraft,
  version: number,
): void {
  checkVersion("UnfenceBrokerRecord", version, 0, 0);
  writer.int32(draft.id);
  writer.int64(draft.epoch);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeUnfenceBrokerRecord(reader: Reader, version: number): UnfenceBrokerRecord {
  reader.begin("UnfenceBrokerRecord", version, 0, 0);
  const id = reader.int32("id");
  const epoch = reader.int64("epoch");
  const unknownTaggedFields = reader.keepTags();
  return { id, epoch, unknownTaggedFields };
}
