import type { Writer } from "./writer.ts";

/** A tagged field (KIP-482) that is not in the schema, preserved so that it can be re-encoded. */
export interface UnknownTaggedField {
  readonly tag: number;
  readonly data: Uint8Array;
}

export const NO_UNKNOWN_TAGS: readonly UnknownTaggedField[] = Object.freeze([]);

/**
 * Writes the unknown fields from index `fromIndex` whose tags are less than `tagLimit`, and returns
 * the next index. Encoders use it to write known and unknown tags in ascending order.
 */
export function writeUnknownTags(
  writer: Writer,
  fields: readonly UnknownTaggedField[],
  fromIndex: number,
  tagLimit: number,
): number {
  let at = fromIndex;
  for (; at < fields.length && fields[at]!.tag < tagLimit; at += 1) {
    const { tag, data } = fields[at]!;
    const mark = writer.beginTag(tag);
    writer.raw(data);
    writer.endTag(mark);
  }
  if (at < fields.length && fields[at]!.tag === tagLimit) {
    throw new TypeError(
      `tagged field ${tagLimit}: found it both as a field and among the unknown.`,
    );
  }
  return at;
}
