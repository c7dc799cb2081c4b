/** Parses `key=value` arguments into pairs, or returns the first malformed argument. */
export function parseKeyValues(
  args: readonly string[],
): { pairs: Record<string, string> } | { wrong: string } {
  const pairs: Record<string, string> = {};
  for (const arg of args) {
    const equals = arg.indexOf("=");
    if (equals < 1) return { wrong: arg };
    pairs[arg.slice(0, equals).trim()] = arg.slice(equals + 1);
  }
  return { pairs };
}
