import type { DiskReserve } from "../disk-reserve.ts";

/** Allows for the indexes of a copy, which take 0.5% at the default `index.interval.bytes`. */
const COPY_OVERHEAD = 1.01;

/** The effect of compaction on segments that are merged into one. */
export interface GroupResult {
  bytesBefore: number;
  bytesAfter: number;
  recordsBefore: number;
  recordsAfter: number;
  keylessCount: number;
  /** False for a single segment whose copy would be identical. */
  isChanged: boolean;
  hasTransactions: boolean;
}

/** The reason that a pass did not start, or did not finish. */
export type Postponement =
  | {
      readonly reason: "frees-little";
      readonly reclaimableBytes: number;
      readonly sizeFraction: number;
    }
  | { readonly reason: "does-not-fit"; readonly neededBytes: number };

type CleanerSpace = Pick<
  DiskReserve,
  "copyBytesMax" | "reclaimableBytesMin" | "uncompactedBytesMax"
>;

/** Decides from a dry run whether to postpone a pass. A required pass only has to fit. */
export function postponementOf(
  groups: readonly GroupResult[],
  space: CleanerSpace,
  { isRequired, sizeFraction }: { isRequired: boolean; sizeFraction: number },
): Postponement | undefined {
  const freesEnough = (part: readonly GroupResult[]): boolean =>
    reclaimableBytes(part) >=
    Math.min(sumOf(part, "bytesAfter"), space.reclaimableBytesMin(sizeFraction));

  const copies = groups.filter(({ isChanged }) => isChanged);
  if (!isRequired && !freesEnough(copies) && !mayNotFitLater(copies, space))
    return { reason: "frees-little", reclaimableBytes: reclaimableBytes(copies), sizeFraction };

  let freedBytes = 0;
  for (const [index, copy] of copies.entries()) {
    const neededBytes = copyBytes(copy) - freedBytes;
    if (neededBytes > space.copyBytesMax) {
      const isPartUseful = freedBytes > 0 && freesEnough(copies.slice(0, index));
      return isPartUseful ? undefined : { reason: "does-not-fit", neededBytes };
    }
    freedBytes += copy.bytesBefore - copy.bytesAfter;
  }
  return undefined;
}

/** Returns whether a pass frees much of the new records, and may not fit after more of them. */
function mayNotFitLater(copies: readonly GroupResult[], space: CleanerSpace): boolean {
  const { uncompactedBytesMax: stepBytes, copyBytesMax } = space;
  const barelyFits = copies.some((copy) => copyBytes(copy) > copyBytesMax - 2 * stepBytes);
  return barelyFits && reclaimableBytes(copies) >= stepBytes / 2;
}

/** Returns whether the free space has changed so much that the reason no longer holds. */
export function isResolved(postponement: Postponement, space: CleanerSpace): boolean {
  return postponement.reason === "frees-little"
    ? postponement.reclaimableBytes >= space.reclaimableBytesMin(postponement.sizeFraction)
    : postponement.neededBytes <= space.copyBytesMax;
}

export function copyBytes({ bytesAfter }: GroupResult): number {
  return bytesAfter * COPY_OVERHEAD;
}

export function sumOf(
  groups: readonly GroupResult[],
  field: Exclude<keyof GroupResult, "isChanged" | "hasTransactions">,
): number {
  return groups.reduce((sum, group) => sum + group[field], 0);
}

function reclaimableBytes(copies: readonly GroupResult[]): number {
  return sumOf(copies, "bytesBefore") - sumOf(copies, "bytesAfter");
}
