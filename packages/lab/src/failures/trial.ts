import type { ConsumerRecord } from "@naru/client";
import type { FailingCluster } from "../cluster/lab-cluster.ts";
import type { LabTopics } from "../cluster/lab-topics.ts";
import { waitUntil } from "../cluster/wait-until.ts";
import type { Settings } from "../goals/settings.ts";
import type { Audit } from "./ledger.ts";
import { TICK_MS, type SteadyWriter } from "./steady-writer.ts";

/** How long a cluster or a group is given to come back. */
export const RECOVERY_LIMIT_MS = 120_000;

/** One failure with one contestant's settings, on a fresh topic that is being written to. */
export interface Trial {
  readonly cluster: FailingCluster;
  readonly settings: Settings;
  /** Between 0 and 1: it varies the moment of the failure. */
  readonly chance: number;
  readonly signal: AbortSignal;
  readonly topics: LabTopics;
  readonly topic: string;
  readonly brokerIds: readonly number[];
  readonly writer: SteadyWriter;
}

export interface TrialOutcome {
  /** The longest time in any one partition without an acknowledged, or a received, record. */
  readonly gapSeconds: number;
  /** undefined when the cluster or group was not back in time; the gap is a lower bound then. */
  readonly audit: Audit | undefined;
}

/** Waits for a state of the trial; false when it has not come within the limit. */
export function recovered(
  { cluster, signal }: Trial,
  isMet: () => boolean | Promise<boolean>,
  limitMs = RECOVERY_LIMIT_MS,
): Promise<boolean> {
  return waitUntil(isMet, { clock: cluster.runtime.clock, signal, limitMs, everyMs: TICK_MS });
}

export function noteRead({ writer }: Trial, records: readonly ConsumerRecord[]): void {
  for (const { partition, value } of records) {
    if (value !== null) writer.ledger.note("read", { partition, tick: Number(value.toString()) });
  }
}
