/** Returns a test for group IDs. In a pattern, only `*` is special, and matches any text. */
export function matchingAny(patterns: readonly string[]): (groupId: string) => boolean {
  const expressions = patterns.map(
    (pattern) => new RegExp(`^${pattern.replace(/[^\w*]/g, "\\$&").replace(/\*+/g, ".*")}$`, "s"),
  );
  return (groupId) => expressions.some((expression) => expression.test(groupId));
}
