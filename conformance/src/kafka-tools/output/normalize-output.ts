/** A random ID in URL-safe Base64. It can contain text that another mask matches. */
const ID = /(?<![\w-])([\w-]{22})(?![\w-])/g;

/** Masks for variable values. Ids and ports have a fixed length, so column widths are stable. */
const masks: readonly (readonly [RegExp, string])[] = [
  [/127\.0\.0\.1:\d{4,5}/g, "127.0.0.1:<port>"],
  [/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, "<uuid>"],
  [/\b1[78]\d{11}\b/g, "<time>"],
  [/\[\d{4}-\d\d-\d\d [\d:,]+\]/g, "[<time>]"],
  [/\b[kn]-/g, "%-"],
];

/** Masks the parts of a tool's output that vary between runs. */
export function maskVariableText(text: string): string {
  // Splitting on a capture group puts the IDs at the odd indexes.
  return text
    .split(ID)
    .map((part, index) => (index % 2 === 1 ? part : applyMasks(part)))
    .join("");
}

function applyMasks(text: string): string {
  return masks.reduce((normalized, [pattern, mask]) => normalized.replaceAll(pattern, mask), text);
}

/** Sorts the lines of output that is in hash table order. */
export function sortLines(text: string): string {
  return text.split("\n").toSorted().join("\n");
}

/** Masks numbers and their column padding. */
export function withoutNumbers(text: string): string {
  return text.replaceAll(/-?\d+ */g, "<n> ").replaceAll(/ms ago +/g, "ms ago ");
}

/** Masks topic, directory and cluster ids. */
export function withoutIds(text: string): string {
  return text.replaceAll(ID, "<id>");
}

/** Converts the last column of `find-hanging` to whole hours. Its minutes advance during a run. */
export function withDurationInHours(text: string): string {
  if (!text.includes("Duration(min)")) return text;

  return text.replaceAll(/\d+(?= *\t$)/gm, (minutes) => `<${Math.floor(Number(minutes) / 60)} h>`);
}

/**
 * Removes an empty first assignment from the output of `kafka-verifiable-consumer`. With the
 * consumer protocol, Kafka's client reports one if it receives its assignment before the metadata
 * that maps the topic IDs to names.
 */
export function withoutEmptyFirstAssignment(text: string): string {
  return text.replace(
    /(?<="startup_complete"\}\n).*"partitions_assigned","partitions":\[\]\}\n/,
    "",
  );
}
