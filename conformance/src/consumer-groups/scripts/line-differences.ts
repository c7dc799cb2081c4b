const DIFFERENCES_SHOWN = 6;

/** Formats the first few differing lines. Returns an empty string if there are none. */
export function differences(actual: readonly string[], expected: readonly string[]): string {
  return Array.from({ length: Math.max(actual.length, expected.length) }, (_, index) => index)
    .filter((index) => actual[index] !== expected[index])
    .slice(0, DIFFERENCES_SHOWN)
    .map((index) => `line ${index}\n  Kafka: ${expected[index]}\n  Naru:  ${actual[index]}`)
    .join("\n");
}
