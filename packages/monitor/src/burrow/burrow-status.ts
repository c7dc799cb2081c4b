import type { WindowCommit } from "../state/position.ts";

/** Burrow's statuses, in order of increasing severity. */
export const burrowStatuses = ["NOTFOUND", "OK", "WARN", "ERR", "STOP", "STALL", "REWIND"] as const;
export type BurrowStatus = (typeof burrowStatuses)[number];

export interface BurrowStatusInput {
  /** Oldest first. */
  readonly commits: readonly Omit<WindowCommit, "observedAt">[];
  /** The most recent end offsets. */
  readonly ends: readonly number[];
  readonly currentLag: number;
  readonly nowMs: number;
  /** Burrow's `allowed-lag`. Default: 0. */
  readonly allowedLag?: number;
}

/** Returns a partition's status by Burrow's rules, including their order and known weaknesses. */
export function partitionStatus(input: BurrowStatusInput): BurrowStatus {
  const { commits, currentLag, allowedLag = 0 } = input;
  if (commits.length === 0 || currentLag <= allowedLag) return "OK";
  if (hasStopped(input)) return "STOP";
  const offsets = commits.map(({ offset }) => offset);
  if (isRewound(offsets)) return "REWIND";
  const lags = commits.flatMap(({ lag }) => lag ?? []);
  if (lags.some((lag) => lag <= allowedLag)) return "OK";
  if (new Set(offsets).size === 1) return "STALL";
  return firstDecreaseIndex(lags) < 0 ? "WARN" : "OK";
}

/** Returns the worst status of a group's partitions, capped at ERR. */
export function groupStatus(statuses: readonly BurrowStatus[]): BurrowStatus {
  if (statuses.every((status) => status === "OK")) return "OK";
  return statuses.every((status) => status === "OK" || status === "WARN") ? "WARN" : "ERR";
}

/**
 * Whether the last commit is older than the window's duration, and below all recent end offsets.
 */
function hasStopped({ commits, ends, nowMs }: BurrowStatusInput): boolean {
  const last = commits.at(-1)!;
  // Burrow's clock has a resolution of one second.
  const sinceCommitMs = Math.floor(nowMs / 1_000) * 1_000 - last.timestamp;
  return (
    sinceCommitMs > last.timestamp - commits[0]!.timestamp && ends.every((end) => end > last.offset)
  );
}

/** Only the first rewind counts, and only until the group reaches its earlier offset again. */
function isRewound(offsets: readonly number[]): boolean {
  const at = firstDecreaseIndex(offsets);
  return at > 0 && offsets.slice(at).every((offset) => offset < offsets[at - 1]!);
}

function firstDecreaseIndex(numbers: readonly number[]): number {
  return numbers.findIndex((number, index) => index > 0 && number < numbers[index - 1]!);
}
