import type { GroupContext, GroupStep } from "../group-step.ts";
import { timerKeys } from "../group-timer.ts";
import { patternRecord } from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { refreshGroupEpoch } from "./group-epoch.ts";
import { PatternSearch, type ResolvedPattern, type TopicFilter } from "./pattern-search.ts";

/**
 * Minimum interval between resolutions of a group's patterns, so that one resolution covers the
 * members that join together. Kafka uses the same value.
 */
const RESOLVE_INTERVAL_MS = 10_000;

/**
 * Schedules the resolution of a group's patterns, without delaying the heartbeat. Resolution is due
 * when a pattern is new, when topics have been created, and periodically. `lastResolved` is the
 * resolution from before the heartbeat, so that the rate limit also applies to a member that
 * changes the group's only pattern with every heartbeat.
 */
export function schedulePatternResolution(
  context: GroupContext,
  group: ConsumerGroup,
  heartbeat: {
    isNew: boolean;
    lastResolved: ResolvedPattern | undefined;
    mayDescribe: TopicFilter | undefined;
  },
): void {
  const { isNew, lastResolved } = heartbeat;
  const { config, topics } = context.state;
  const { step } = context;
  const { groupId, patterns, resolvedPatterns } = group;

  if (patterns.size === 0 || group.isResolving) return;
  // The clock may have gone backwards.
  const elapsedMs = Math.abs(step.nowMs - (lastResolved?.timestampMs ?? -Infinity));
  if (elapsedMs <= RESOLVE_INTERVAL_MS) return;

  const isDue =
    isNew ||
    patterns.size !== resolvedPatterns.size ||
    (lastResolved?.version ?? 0) < topics.newestTopicVersion ||
    elapsedMs > config.consumerRegexRefreshIntervalMs;
  if (!isDue) return;

  group.isResolving = true;
  group.searchFilter = heartbeat.mayDescribe;
  armSearch(step, groupId);
}

/**
 * Continues the search. When it completes, writes the topics that each pattern matches and bumps
 * the group epoch if they have changed.
 */
export function resolvePatterns(context: GroupContext, group: ConsumerGroup): void {
  const { state, step } = context;
  const { groupId, resolvedPatterns } = group;
  const search =
    group.search ??
    new PatternSearch(group.patterns.names(), state.topics, step.nowMs, group.searchFilter);
  if (!search.runIteration()) {
    group.search = search;
    return armSearch(step, groupId);
  }

  group.search = undefined;
  group.isResolving = false;
  let hasChanged = false;
  for (const [pattern, resolved] of search.results) {
    // The last member with this pattern may have left.
    if (group.patterns.of(pattern) === 0) continue;
    const before = resolvedPatterns.get(pattern)?.topics ?? [];
    if (before.join() !== resolved.topics.join()) hasChanged = true;
    step.write(patternRecord(groupId, pattern, resolved));
  }

  refreshGroupEpoch(context, group, { hasChanged, reason: "a pattern matches different topics" });
}

function armSearch(step: GroupStep, groupId: string): void {
  step.armTimer(timerKeys.resolvePatterns(groupId), 0, { kind: "resolve-patterns", groupId });
}
