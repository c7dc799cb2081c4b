const DIFFERENCES_SHOWN = 6;

/** Formats the first few differing lines. Returns an empty string if there are none. */
export function differences(ours: readonly string[], theirs: readonly string[]): string {
  return Array.from({ length: Math.max(ours.length, theirs.length) }, (_, index) => index)
    .filter((index) => ours[index] !== theirs[index])
    .slice(0, DIFFERENCES_SHOWN)
    .map((index) => `line ${index}\n  Kafka: ${theirs[index]}\n  Naru:  ${ours[index]}`)
    .join("\n");
}
