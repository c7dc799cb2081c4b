/** Maps the names of a Java enum, in camel case, to their wire values. */
export type WireNames = Readonly<Record<string, number>>;

/** Returns the name of a wire value, or "unknown" for a value added by a newer Kafka version. */
export function nameOf<Names extends WireNames>(
  names: Names,
  number: number,
): keyof Names | "unknown" {
  const found = Object.entries(names).find(([, each]) => each === number);
  return found?.[0] ?? "unknown";
}
