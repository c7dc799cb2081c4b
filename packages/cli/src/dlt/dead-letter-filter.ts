import type { DeadLetterFilter } from "@naru/listener";

interface FilterFlags {
  readonly key: string | undefined;
  readonly error: string | undefined;
  readonly at: readonly string[];
  readonly limit: number | undefined;
}

/** Returns the filter that the flags describe, or an error message. */
export function filterOf({ key, error, at, limit }: FilterFlags): DeadLetterFilter | string {
  const invalid = at.find((location) => !/^\d+:\d+$/.test(location));
  if (invalid !== undefined) {
    return `--at: found '${invalid}', expected a partition and an offset, such as 0:42.`;
  }
  if (at.length === 0) return { key, error, limit };
  const locations = new Set(at);
  return {
    key,
    error,
    where: ({ record: { partition, offset } }) => locations.has(`${partition}:${offset}`),
    // Stop scanning once every requested offset has been found.
    limit: Math.min(limit ?? Infinity, locations.size),
  };
}

/** Returns the message for a topic without matching dead letters. */
export function noDeadLettersText(topic: string, { key, error, at }: FilterFlags): string {
  const hasFilter = (key ?? error ?? at[0]) !== undefined;
  return `${topic} has no ${hasFilter ? "matching" : "pending"} dead letters.`;
}
