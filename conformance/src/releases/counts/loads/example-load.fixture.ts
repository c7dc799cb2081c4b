import { FIGURE_NAMES, type Figures } from "./figures.ts";
import type { Load } from "./load.ts";

/** 100 records, which need a tenth of the only slot. */
export const exampleLoad: Load = {
  topics: [{ partitionCount: 1, keyCount: 10, recordsPerSecond: 10 }],
  valueBytes: 100,
  inputMs: 10_000,
  sendIntervalMs: 100,
  handler: { callMs: 10, recordMs: 0 },
  options: { ordering: "partition", concurrency: 1 },
};

/** Returns figures that are 0 unless they are given. */
export function figuresWith(figures: Partial<Figures> = {}): Figures {
  const zeros = Object.fromEntries(FIGURE_NAMES.map((name) => [name, 0]));
  return { ...zeros, rereadBytes: 0, isolatedKeys: 0, ...figures } as Figures;
}
