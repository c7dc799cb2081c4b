import type { Allowances } from "./compare.ts";
import type { Tolerance } from "./records.ts";
import type { Testbed, Workload } from "./testbed.ts";

/** An application and its workload. It may use only API that every recorded release has. */
export interface Program extends Workload, Tolerance {
  readonly name: string;
  /** Whether the result is the output topic instead of the handled records. */
  readonly hasOutput?: boolean;
  readonly allowances?: Allowances;
  /** Runs the application. The measurement ends when the promise resolves. */
  run(testbed: Testbed): Promise<void>;
}

/** A backlog with the batch size of Java's producer. */
export const JAVA_BATCHES = { batchSize: 16_384 } as const;
/** A backlog from the default producer of the measured release. */
export const DEFAULT_BATCHES = {} as const;
