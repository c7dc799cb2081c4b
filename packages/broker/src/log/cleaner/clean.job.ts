/**
 * The cleaner's per-record work, which runs on worker threads. The offset map is in shared memory,
 * and only one job uses it at a time.
 */
import { jobUrl, type Job } from "@naru/runtime";

import { filterBatches } from "./filter-batches.ts";
import type { FilterInput, FilteredBatches } from "./filter-batches.ts";
import { indexKeys } from "./index-keys.ts";
import type { IndexInput, IndexedKeys } from "./index-keys.ts";
import { OffsetMap } from "./offset-map.ts";
import type { OffsetMapState } from "./offset-map.ts";

const moduleUrl = jobUrl("./clean.job.ts", import.meta.url);

export function runIndexKeys(input: IndexInput): IndexedKeys {
  return indexKeys(input);
}

export function runFilterBatches(input: FilterInput): FilteredBatches {
  return filterBatches(input);
}

export function runCopyMap({ from, to }: CopyMapInput): number {
  const larger = new OffsetMap(to);
  larger.putAll(new OffsetMap(from));
  return larger.count;
}

/** A full offset map, and the larger empty map to copy it into. */
export interface CopyMapInput {
  readonly from: OffsetMapState;
  readonly to: OffsetMapState;
}

export const indexKeysJob: Job<IndexInput, IndexedKeys> = {
  moduleUrl,
  exportName: "runIndexKeys",
  run: runIndexKeys,
};

export const filterBatchesJob: Job<FilterInput, FilteredBatches> = {
  moduleUrl,
  exportName: "runFilterBatches",
  run: runFilterBatches,
};

/** Copies an offset map into a larger one, and returns the number of keys. */
export const copyMapJob: Job<CopyMapInput, number> = {
  moduleUrl,
  exportName: "runCopyMap",
  run: runCopyMap,
};
