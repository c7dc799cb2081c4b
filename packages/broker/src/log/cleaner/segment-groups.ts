import type { Segment } from "../segment.ts";
import { RELATIVE_OFFSET_MAX } from "../offset-index.ts";

/** The limits of a merged segment. */
export interface GroupLimits {
  readonly segmentBytes: number;
  readonly indexBytes: number;
  /** The end offset of the last segment. */
  readonly endOffset: number;
}

/** Groups consecutive segments that fit in one segment, based on their sizes before cleaning. */
export function groupSegments(segments: readonly Segment[], limits: GroupLimits): Segment[][] {
  const groups: Segment[][] = [];
  let size = { bytes: 0, offsetEntries: 0, timeEntries: 0 };
  for (const [index, segment] of segments.entries()) {
    const { sizeBytes, offsetIndex, timeIndex } = segment;
    const mergedSize = {
      bytes: size.bytes + sizeBytes,
      offsetEntries: size.offsetEntries + offsetIndex.file.bytes,
      timeEntries: size.timeEntries + timeIndex.file.bytes,
    };

    const group = groups.at(-1);
    const lastOffset = (segments[index + 1]?.baseOffset ?? limits.endOffset) - 1;
    const fits =
      group !== undefined &&
      mergedSize.bytes <= limits.segmentBytes &&
      mergedSize.offsetEntries <= limits.indexBytes &&
      mergedSize.timeEntries <= limits.indexBytes &&
      // An empty segment has no offset that could overflow the index's relative offsets.
      (sizeBytes === 0 || lastOffset - group[0]!.baseOffset <= RELATIVE_OFFSET_MAX);

    if (fits) {
      group.push(segment);
      size = mergedSize;
    } else {
      groups.push([segment]);
      size = {
        bytes: sizeBytes,
        offsetEntries: offsetIndex.file.bytes,
        timeEntries: timeIndex.file.bytes,
      };
    }
  }

  return groups;
}
