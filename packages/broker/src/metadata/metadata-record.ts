import type {
  MetadataRecord,
  MetadataRecordDraft,
  MetadataRecordType,
} from "@naru/protocol/messages/metadata-records";

export type { MetadataRecord, MetadataRecordDraft, MetadataRecordType };

/** A decoded record of the given type. */
export type MetadataRecordOf<Type extends MetadataRecordType> = Extract<
  MetadataRecord,
  { readonly type: Type }
>;

/** The fields needed to write a record of the given type. */
export type DraftOf<Type extends MetadataRecordType> = Extract<
  MetadataRecordDraft,
  { readonly type: Type }
>["record"];

/** Creates a record for writing. */
export function draftRecord<Type extends MetadataRecordType>(
  type: Type,
  version: number,
  record: DraftOf<Type>,
): MetadataRecordDraft {
  // TypeScript cannot correlate the generic `type` with `record` in an object literal.
  return { type, version, record } as MetadataRecordDraft;
}
