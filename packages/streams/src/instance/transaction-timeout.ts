import type { Kafka } from "@naru/client";
import type { TaskHost } from "../task/task-host.ts";
import { storesOf, type Plan } from "../topology/plan.ts";
import { stageNumbers } from "../topology/stage-numbers.ts";

/** The longest interval between transactions during a backlog, unless `commitIntervalMs` is set. */
const BACKLOG_INTERVAL_MS = 3_000;
/** The broker's default `transaction.max.timeout.ms`. */
const TIMEOUT_MS_MAX = 900_000;
const DEFAULT_SESSION_TIMEOUT_MS = 45_000;
/** Covers the backlog interval, and the 10 s between a broker's checks for expired transactions. */
const SESSION_MARGIN_MS = 15_000;
const STALL_MS_MIN = 10_000;

/** The timeout of an instance's transactions, and the commit interval that it allows. */
export interface TransactionLimits {
  readonly timeoutMs: number;
  readonly commitIntervalMaxMs: number;
}

/**
 * Derives the timeout, unless `producer.transactionTimeoutMs` is set. It covers the commit
 * interval, the calls that a commit waits for, and a stall such as a slow function or a leader
 * election. The stall is shorter than the session, so that the transaction of a killed instance
 * normally ends before its tasks move.
 */
export function transactionLimits(
  { defaults }: Pick<Kafka, "defaults">,
  { plan, settings }: Pick<TaskHost, "plan" | "settings">,
): TransactionLimits {
  const { commitIntervalMs, isCommitIntervalSet, consumer, producer } = settings;
  const intervalMs = isCommitIntervalSet ? commitIntervalMs : BACKLOG_INTERVAL_MS;

  if (producer.transactionTimeoutMs !== undefined) {
    const timeoutMs = producer.transactionTimeoutMs;
    const commitIntervalMaxMs = Math.max(commitIntervalMs, Math.min(intervalMs, timeoutMs / 4));
    return { timeoutMs, commitIntervalMaxMs };
  }

  const sessionTimeoutMs =
    consumer.sessionTimeoutMs ?? defaults.consumer?.sessionTimeoutMs ?? DEFAULT_SESSION_TIMEOUT_MS;
  const reserveMs =
    Math.max(STALL_MS_MIN, sessionTimeoutMs - SESSION_MARGIN_MS) + awaitedCallsMs(plan);
  const timeoutMs = Math.min(intervalMs + reserveMs, TIMEOUT_MS_MAX);
  const commitIntervalMaxMs = Math.min(intervalMs, Math.max(timeoutMs - reserveMs, timeoutMs / 2));
  return { timeoutMs, commitIntervalMaxMs };
}

/** Returns the longest time that a record can spend in the `mapValuesAsync` calls after a store. */
function awaitedCallsMs(plan: Plan): number {
  const sums = plan.subTopologies().map(({ nodes }) => {
    const stages = [...stageNumbers(plan, nodes)];
    const storeStages = stages.flatMap(([node, stage]) => (storesOf(node).length > 0 ? stage : []));

    let sumMs = 0;
    for (let stage = Math.max(0, ...storeStages); stage > 0; stage -= 1) {
      const timeoutsMs = stages.map(([node, number]) =>
        number === stage && node.kind === "processor" ? (node.mapping?.timeoutMs ?? 0) : 0,
      );
      sumMs += Math.max(...timeoutsMs);
    }
    return sumMs;
  });
  return Math.max(0, ...sums);
}
