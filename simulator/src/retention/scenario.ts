import type { Kafka } from "@naru/client";
import type { Clock, Random } from "@naru/runtime";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import type { Audit } from "./audit.ts";

export const HOUR_MS = 3_600_000;
/** Four brokers, so that a partition's three replicas can move while a broker is offline. */
export const BROKER_IDS = [1, 2, 3, 4];
/** The interval of the periodic tasks that delete and expire. */
export const CHECK_INTERVAL_MS = 1_000;
/** Long enough for each periodic task to run, and for its result to replicate. */
export const SETTLE_MS = 4 * CHECK_INTERVAL_MS;
/** The model's times differ from the brokers' by request latencies and check intervals. */
const TOLERANCE_MS = 120_000;

/** The context that all workloads of a run share. */
export interface Scenario {
  readonly cluster: SimulatedCluster;
  readonly kafka: Kafka;
  readonly clock: Clock;
  readonly random: Random;
  readonly audit: Audit;
  readonly report: (line: string) => void;
}

export interface Round {
  /** Whether a replica may have been out of sync since the previous check. */
  readonly isDisrupted: boolean;
  /** When a new or returning replica copied old records in this round, if one did. */
  readonly copiedMs: number | undefined;
}

/** Clients that create one kind of state, with the model of that state. */
export interface RetentionWorkload {
  prepare?(): Promise<void>;
  /** Runs in each round, before the wall clock jumps. */
  act(): Promise<void>;
  /** Runs after the jump, so that a transaction is open for hours. */
  endTransaction?(): Promise<void>;
  check(round: Round): Promise<void>;
}

/** Returns whether a period has certainly not elapsed on the brokers. */
export function isWithin(ageMs: number, periodMs: number): boolean {
  return ageMs < periodMs - TOLERANCE_MS;
}

/** Returns whether a period has certainly elapsed on the brokers. */
export function isPast(ageMs: number, periodMs: number): boolean {
  return ageMs > periodMs + TOLERANCE_MS;
}

/** Returns the ids of the brokers that are not offline. */
export function runningBrokers({ cluster }: Scenario): number[] {
  return BROKER_IDS.filter((id) => cluster.isUp(`b${id}`));
}
