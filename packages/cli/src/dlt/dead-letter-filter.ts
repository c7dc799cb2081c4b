import type { DeadLetterFilter, DeadLetters } from "@naru/listener";
import type { Io } from "../io.ts";

/** Maximum number of groups that a message names. */
const GROUP_COUNT_MAX = 20;

interface FilterFlags {
  readonly key: string | undefined;
  readonly error: string | undefined;
  readonly group: string | undefined;
  readonly at: readonly string[];
  readonly limit: number | undefined;
}

/** Returns the filter that the flags describe, or an error message. */
export function filterOf({ key, error, group, at, limit }: FilterFlags): DeadLetterFilter | string {
  const invalid = at.find((location) => !/^\d+:\d+$/.test(location));
  if (invalid !== undefined) {
    return `--at: found '${invalid}', expected a partition and an offset, such as 0:42.`;
  }
  if (at.length === 0) return { key, error, groupId: group, limit };
  const locations = new Set(at);
  return {
    key,
    error,
    groupId: group,
    where: ({ record: { partition, offset } }) => locations.has(`${partition}:${offset}`),
    // Stop scanning once every requested offset has been found.
    limit: Math.min(limit ?? Infinity, locations.size),
  };
}

/** Returns the message for a topic without matching dead letters. */
export function noDeadLettersText(topic: string, { key, error, group, at }: FilterFlags): string {
  const hasFilter = (key ?? error ?? group ?? at[0]) !== undefined;
  return `${topic} has no ${hasFilter ? "matching" : "pending"} dead letters.`;
}

/** Throws if `--group` has no pending dead letter, and names the groups that have some. */
export async function requirePendingGroup(
  letters: DeadLetters,
  { group }: FilterFlags,
  signal: AbortSignal,
): Promise<void> {
  if (group === undefined) return;

  const names = new Set<string>();
  for await (const { origin } of letters.letters({ signal })) {
    if (origin?.groupId === group) return;
    if (names.size <= GROUP_COUNT_MAX) names.add(origin?.groupId ?? "(no group header)");
  }
  signal.throwIfAborted();

  const list = [...names].map((name, index) => (index < GROUP_COUNT_MAX ? name : "and others"));
  throw new Error(
    `--group: ${letters.topic} has no pending dead letters of group '${group}'. ` +
      (list.length === 0
        ? "No others are pending."
        : `Groups with pending dead letters: ${list.join(", ")}.`),
  );
}

/**
 * Returns the exit code after `count` dead letters were selected, and reports missing ones. `--at`
 * and `--key` name particular records, so it is a failure if they are not pending.
 */
export function exitCodeAfter(count: number, { key, at, limit }: FilterFlags, io: Io): number {
  const namedCount = at.length > 0 ? new Set(at).size : Number(key !== undefined);
  const expectedCount = Math.min(namedCount, limit ?? Infinity);
  if (count >= expectedCount) return 0;

  if (count > 0)
    io.err(
      `--at: only ${count} of ${expectedCount} positions matched a pending dead letter. ` +
        "Run 'naru dlt show' to list the pending ones.",
    );
  return 1;
}
