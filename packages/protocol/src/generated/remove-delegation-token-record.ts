// Generated from schema/metadata/remove-delegation-token-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** Removes a delegation token. Record type 26, version 0. */
export interface RemoveDelegationTokenRecord {
  tokenId: string;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeRemoveDelegationTokenRecord`. */
export interface RemoveDelegationTokenRecordDraft {
  tokenId: string;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeRemoveDelegationTokenRecord(
  writer: Writer,
  draft: RemoveDelegationTokenRecordDraft,
  version: number,
): void {
  checkVersion("RemoveDelegationTokenRecord", version, 0, 0);
  writer.string(draft.tokenId, true);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeRemoveDelegationTokenRecord(
  reader: Reader,
  version: number,
): RemoveDelegationTokenRecord {
  reader.begin("RemoveDelegationTokenRecord", version, 0, 0);
  const tokenId = reader.string("tokenId", true);
  const unknownTaggedFields = reader.keepTags();
  return { tokenId, unknownTaggedFields };
}
