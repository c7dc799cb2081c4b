// Generated from schema/metadata/feature-level-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** Finalizes a feature level. Level 0 removes the feature. Record type 12, version 0. */
export interface FeatureLevelRecord {
  name: string;
  featureLevel: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeFeatureLevelRecord`. */
export interface FeatureLevelRecordDraft {
  name: string;
  featureLevel: number;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeFeatureLevelRecord(
  writer: Writer,
  draft: FeatureLevelRecordDraft,
  version: number,
): void {
  checkVersion("FeatureLevelRecord", version, 0, 0);
  writer.string(draft.name, true);
  writer.int16(draft.featureLevel);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeFeatureLevelRecord(reader: Reader, version: number): FeatureLevelRecord {
  reader.begin("FeatureLevelRecord", version, 0, 0);
  const name = reader.string("name", true);
  const featureLevel = reader.int16("featureLevel");
  const unknownTaggedFields = reader.keepTags();
  return { name, featureLevel, unknownTaggedFields };
}
