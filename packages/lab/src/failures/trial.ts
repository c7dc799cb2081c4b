import type { ConsumerRecord } from "@naru/client";
import type { FailingCluster } from "../cluster/lab-cluster.ts";
import type { LabTopics } from "../cluster/lab-topics.ts";
import { waitUntil } from "../cluster/wait-until.ts";
import type { Settings } from "../goals/settings.ts";
import type { Audit } from "./ledger.ts";
import { TICK_MS, type SteadyWriter } from "./steady-writer.ts";

/** Maximum time for a cluster or group to recover. */
export const RECOVERY_LIMIT_MS = 120_000;

/** One run of a failure scenario with one candidate's settings, on a new topic under load. */
export interface Trial {
  readonly cluster: FailingCluster;
  readonly settings: Settings;
  /** A random number in [0, 1) that varies the failure's timing. */
  readonly chance: number;
  readonly signal: AbortSignal;
  readonly topics: LabTopics;
  readonly topic: string;
  readonly brokerIds: readonly number[];
  readonly writer: SteadyWriter;
}

export interface TrialOutcome {
  /** The longest time for which any partition had no acknowledged (or consumed) record. */
  readonly gapSeconds: number;
  /** Undefined if the cluster or group did not recover in time. The gap is then a lower bound. */
  readonly audit: Audit | undefined;
}

/** Waits for a condition during a trial. Resolves to false on timeout. */
export function untilRecovered(
  { cluster, signal }: Trial,
  isMet: () => boolean | Promise<boolean>,
  limitMs = RECOVERY_LIMIT_MS,
): Promise<boolean> {
  return waitUntil(isMet, { clock: cluster.runtime.clock, signal, limitMs, everyMs: TICK_MS });
}

export function recordConsumed({ writer }: Trial, records: readonly ConsumerRecord[]): void {
  for (const { partition, value } of records) {
    if (value !== null) writer.ledger.record("read", { partition, tick: Number(value.toString()) });
  }
}
