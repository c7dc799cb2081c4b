import type { Clock } from "@naru/runtime";
import type { Load, LoadSample } from "../load/load.ts";

/** Initial share of each measurement that is discarded, while connections open and buffers fill. */
export const WARM_UP_SHARE = 0.25;

/** One measurement of one candidate: a load that is ready to start on a new topic. */
export interface Measurement {
  readonly load: Load;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly turnMs: number;
  /** The measurement ends early after this many records, to stay within the disk budget. */
  readonly recordCountMax: number;
  readonly recordBytes: number;
  /** Whether the load has consumers. */
  readonly hasConsumers: boolean;
  readonly brokerCpuSeconds: () => number | undefined;
}

/** Samples the load. Throws if a send has failed, because the results would be misleading. */
export async function checkedSample({ load }: Measurement): Promise<LoadSample> {
  const sample = await load.sample();
  if (sample.failure === undefined) return sample;
  throw new Error(`the load generator failed: ${sample.failure}`);
}
