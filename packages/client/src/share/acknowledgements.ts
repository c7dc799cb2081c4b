import type { ShareFetchRequestAcknowledgementBatch as AcknowledgementBatch } from "@naru/protocol/messages/share-fetch";

const wireTypes = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 } as const;

/** The acknowledgements that an application chooses from. */
export type AcknowledgeType = "accept" | "release" | "reject";

/** One acknowledgement for consecutive offsets. */
export interface AcknowledgedRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly type: keyof typeof wireTypes;
}

/** Sorts ranges, as brokers require, and merges adjacent ranges of the same type. */
export function acknowledgementBatches(
  ranges: readonly AcknowledgedRange[],
): AcknowledgementBatch[] {
  const batches: { firstOffset: number; lastOffset: number; acknowledgeTypes: number[] }[] = [];
  const sorted = ranges.toSorted((a, b) => a.firstOffset - b.firstOffset);
  for (const { firstOffset, lastOffset, type } of sorted) {
    const last = batches.at(-1);
    if (last?.lastOffset === firstOffset - 1 && last.acknowledgeTypes[0] === wireTypes[type]) {
      last.lastOffset = lastOffset;
    } else batches.push({ firstOffset, lastOffset, acknowledgeTypes: [wireTypes[type]] });
  }
  return batches;
}
