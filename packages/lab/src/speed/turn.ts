import type { Clock } from "@naru/runtime";
import type { Load, LoadSample } from "../load/load.ts";

/** The first part of each turn does not count: connections open and buffers fill. */
export const WARM_UP_SHARE = 0.25;

/** A load that is ready to begin on a fresh topic. */
export interface Turn {
  readonly load: Load;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly turnMs: number;
  /** The turn ends early after so many records, to stay within the disk budget. */
  readonly recordCountMax: number;
  readonly recordBytes: number;
  /** Whether the load has consumers. */
  readonly isRead: boolean;
  readonly brokerCpuSeconds: () => number | undefined;
}

/** Samples the load. Throws when a record has failed, since the figures would mislead. */
export async function checkedSample({ load }: Turn): Promise<LoadSample> {
  const sample = await load.sample();
  if (sample.failure === undefined) return sample;
  throw new Error(`records of the load failed: ${sample.failure}`);
}
