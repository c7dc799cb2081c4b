// A listener stays within its memory, and logs only the problems that the plan causes.
import { BATCH_SIZE_MAX, isHealthy, listenerOptionsOf } from "../plan.ts";
import type { History } from "./history.ts";

/** The least memory that a listener counts for a record. */
const RECORD_BYTES = 400;

/** Even without faults, handlers fail and hang on purpose, which also delays rebalances. */
const EXPECTED_WARNINGS =
  /will be retried|still being processed|still running after|the join has not completed/;
/** The broker rejects the offsets of a transaction that overlaps a cooperative rebalance. */
const REBALANCE_ABORT = /ILLEGAL_GENERATION|transactions of .*: recovered/;
const REJECTIONS = {
  nothing: undefined,
  "forwarded records": /TOPIC_AUTHORIZATION_FAILED|recovered/,
  commits: /UNKNOWN_SERVER_ERROR|recovered/,
  "long metadata": /characters of offset metadata|OFFSET_METADATA_TOO_LARGE/,
};

/** Checks that the waiting records fit `maxBufferedBytes`, apart from one poll per partition. */
export function excessMemory({ plan, waitingCountMax }: History): string[] {
  const { maxBufferedBytes = Infinity } = listenerOptionsOf(plan);
  const countMax = maxBufferedBytes / RECORD_BYTES + plan.partitionCount * BATCH_SIZE_MAX;
  if (waitingCountMax <= countMax) return [];
  return [`${waitingCountMax} records waited in memory, but only ${countMax} fit`];
}

/** Checks that no assertion or other internal error stops a partition. */
export function internalErrors({ errors }: History): string[] {
  return errors.filter((line) => line.includes("unrecoverable error"));
}

export function unexpectedWarnings({ plan, warnings }: History): string[] {
  if (!isHealthy(plan)) return [];

  const expected = [
    EXPECTED_WARNINGS,
    REJECTIONS[plan.rejected],
    plan.hasHoldDelays ? /HOLDS_PASS_ATTEMPTS/ : undefined,
    plan.transactional ? REBALANCE_ABORT : undefined,
    listenerOptionsOf(plan).maxBufferedBytes === undefined
      ? undefined
      : /REFETCHED|KEYS_BLOCK_PARTITION/,
  ];
  return warnings.filter((line) => !expected.some((pattern) => pattern?.test(line)));
}
