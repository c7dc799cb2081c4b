/** Returns a test for group IDs. In a pattern, only `*` is special, and matches any text. */
export function matchingAny(patterns: readonly string[]): (groupId: string) => boolean {
  const expressions = patterns.map(
    (pattern) => new RegExp(`^${pattern.replace(/[^\w*]/g, "\\$&").replace(/\*+/g, ".*")}$`, "s"),
  );
  return (groupId) => expressions.some((expression) => expression.test(groupId));
}

/** Returns a predicate for the groups to monitor. */
export function groupFilter({
  includeGroups = [],
  excludeGroups = [],
}: {
  readonly includeGroups?: readonly string[] | undefined;
  readonly excludeGroups?: readonly string[] | undefined;
}): (groupId: string) => boolean {
  const isIncluded = matchingAny(includeGroups.length === 0 ? ["*"] : includeGroups);
  const isExcluded = matchingAny(excludeGroups);
  return (groupId) => isIncluded(groupId) && !isExcluded(groupId);
}
