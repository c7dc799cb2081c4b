import { RecordCursor, batchesIn } from "@naru/protocol";

import { decompressRecords } from "./filter-batches.ts";
import { OffsetMap } from "./offset-map.ts";
import type { OffsetMapState } from "./offset-map.ts";

export interface IndexInput {
  /** Complete batches. */
  readonly bytes: Uint8Array;
  /** One flag per batch: 1 to index its keys, 0 for markers and aborted batches. */
  readonly indexFlags: Uint8Array;
  readonly map: OffsetMapState;
  /** The first dirty offset. Records below it are skipped. */
  readonly startOffset: number;
  /** Maximum number of keys in the map. */
  readonly keysMax: number;
  readonly decompressedBatchBytesMax: number;
}

export interface IndexedKeys {
  readonly count: number;
  /** The last offset that was processed. */
  readonly latestOffset: number;
  /** Whether the map filled up, so that records after `latestOffset` were not indexed. */
  readonly isFull: boolean;
  readonly fault?: string;
}

/** Adds the keys of the given batches to the offset map. */
export function indexKeys(input: IndexInput): IndexedKeys {
  const map = new OffsetMap(input.map);
  let latestOffset = -1;
  let index = 0;
  for (const batch of batchesIn(input.bytes)) {
    const hasKeys = input.indexFlags[index] === 1;
    index += 1;
    const records = hasKeys ? decompressRecords(batch, input.decompressedBatchBytesMax) : undefined;
    if (typeof records === "string") {
      return { count: map.count, latestOffset, isFull: false, fault: records };
    }

    const cursor = new RecordCursor(records ?? new Uint8Array(0));
    while (cursor.next()) {
      const offset = batch.baseOffset + cursor.offsetDelta;
      if (cursor.keyLength < 0 || offset < input.startOffset) continue;
      if (map.count >= input.keysMax) return { count: map.count, latestOffset, isFull: true };
      map.put(cursor.bytes, { at: cursor.keyAt, length: cursor.keyLength }, offset);
      latestOffset = offset;
    }
    latestOffset = Math.max(latestOffset, batch.lastOffset);
  }

  return { count: map.count, latestOffset, isFull: false };
}
