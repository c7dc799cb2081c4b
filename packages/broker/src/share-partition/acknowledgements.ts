import type { ApiError } from "@naru/protocol";
import { sizeOf, type OffsetRange } from "./record-window.ts";

/** The acknowledgement types. The index is the code on the wire. */
const acknowledgeTypes = ["gap", "accept", "release", "reject", "renew"] as const;
type AcknowledgeType = (typeof acknowledgeTypes)[number];

/** An acknowledgement batch from a request, with one type for all offsets or one per offset. */
export interface AcknowledgementBatch extends OffsetRange {
  readonly acknowledgeTypes: readonly number[];
}

/** Consecutive records that are acknowledged with the same type. */
export interface Acknowledgement extends OffsetRange {
  readonly type: AcknowledgeType;
}

/** Validates the batches of one partition, and converts them to sorted, disjoint ranges. */
export function parseAcknowledgements(
  batches: readonly AcknowledgementBatch[],
  { isRenewAck }: { readonly isRenewAck: boolean },
): Acknowledgement[] | ApiError {
  const parsed: Acknowledgement[] = [];
  for (const batch of batches) {
    const error = checkBatch(batch, parsed.at(-1)?.lastOffset ?? -1);
    if (error !== undefined) return error;

    const codes = batch.acknowledgeTypes;
    for (let start = 0, end = 1; start < codes.length; start = end, end += 1) {
      const type = acknowledgeTypes[codes[start]!];
      if (type === undefined)
        return invalidRequest(`Unknown acknowledgement type ${codes[start]}.`);
      if (type === "renew" && !isRenewAck) return invalidRequest("RENEW requires IsRenewAck.");
      while (end < codes.length && codes[end] === codes[start]) end += 1;

      const lastOffset = end === codes.length ? batch.lastOffset : batch.firstOffset + end - 1;
      parsed.push({ firstOffset: batch.firstOffset + start, lastOffset, type });
    }
  }

  return parsed;
}

function checkBatch(batch: AcknowledgementBatch, previousOffset: number): ApiError | undefined {
  if (batch.firstOffset <= previousOffset || batch.firstOffset > batch.lastOffset) {
    return invalidRequest(
      "Acknowledgement batches must be in ascending order and must not overlap.",
    );
  }
  const typeCount = batch.acknowledgeTypes.length;
  if (typeCount === 1 || typeCount === sizeOf(batch)) return undefined;
  return invalidRequest("An acknowledgement batch must have one type, or one type per offset.");
}

/** Returns the error for a malformed share request. */
export function invalidRequest(message: string): ApiError {
  return { error: "INVALID_REQUEST", message };
}
