import { OFFSETS_TOPIC, type ClusterState } from "../state/cluster-state.ts";
import type { GroupState } from "../state/group-state.ts";
import type { Lifespan } from "../state/lifespan.ts";
import { MINUTE_MS } from "../time-units.ts";

/** After a longer time without a monitor, a late group may be in a different outage. */
const OUTAGE_MAX_AGE_MS = 10 * MINUTE_MS;

type StoredGroupState = Pick<
  GroupState,
  "state" | "type" | "subscribedTopics" | "coveredTopics" | "startsMs" | "outage"
>;

/** Releases up to 0.5.0 store only the active period and `usualGapMs`. */
interface StoredGroup extends Lifespan {
  /** The longest typical commit interval of the group's partitions. */
  readonly usualGapMs: number;
  readonly facts?: StoredGroupState;
}

/** Carries what the alert rule knows about each group across a restart of the monitor. */
export class StoredGroups {
  /** The groups of an earlier run, until their offsets are read or they turn out to be deleted. */
  readonly #pendingRestore: Map<string, StoredGroup>;
  #isFirstPoll = true;

  constructor(json = "[]") {
    this.#pendingRestore = new Map(JSON.parse(json) as [string, StoredGroup][]);
  }

  restore(
    clusterState: ClusterState,
    isIncluded: (groupId: string) => boolean,
    nowMs: number,
  ): void {
    const mayBeUnlisted =
      !clusterState.isListed || (this.#isFirstPoll && mayHideCoordinator(clusterState));
    this.#isFirstPoll = false;

    for (const [groupId, stored] of this.#pendingRestore) {
      const group = clusterState.groups.get(groupId);
      const skipped = clusterState.skipped.get(groupId);

      if (group !== undefined) {
        restoreGroup(group, stored, nowMs);
        if (group.hasFetchedOffsets) this.#pendingRestore.delete(groupId);
      } else if (skipped !== undefined) {
        skipped.lifespan ??= lifespanOf(stored);
      } else if (!mayBeUnlisted || !isIncluded(groupId)) {
        this.#pendingRestore.delete(groupId);
      } else {
        addUnlisted(clusterState, groupId, stored);
      }
    }
  }

  /** Returns the JSON for the next run. It has only the groups that were seen active. */
  serialize({ groups }: ClusterState): string {
    const all = new Map(this.#pendingRestore);
    for (const group of groups.values()) {
      const { groupId, lifespan, state, type, subscribedTopics, coveredTopics, startsMs, outage } =
        group;
      if (lifespan === undefined) continue;

      const usualGapMs = all.get(groupId)?.usualGapMs ?? group.usualGapMs;
      const facts = { state, type, subscribedTopics, coveredTopics, startsMs, outage };
      all.set(groupId, { ...lifespan, usualGapMs, facts });
    }
    return JSON.stringify([...all]);
  }
}

/** Whether a broker is down, and the monitor cannot see if it was a coordinator. */
function mayHideCoordinator({ topics, logs, brokers }: ClusterState): boolean {
  const isDown = (nodeId: number): boolean => !brokers.has(nodeId);
  return !topics.has(OFFSETS_TOPIC) && logs.some(({ view }) => view.replicas.some(isDown));
}

function lifespanOf({ fromMs, untilMs, recoveredMs, kind, hasKeptUp }: StoredGroup): Lifespan {
  return { fromMs, untilMs, recoveredMs, kind, hasKeptUp };
}

function restoreGroup(group: GroupState, stored: StoredGroup, nowMs: number): void {
  const { facts, usualGapMs } = stored;
  group.lifespan ??= lifespanOf(stored);
  for (const position of group.positions.values()) position.presumeGap(usualGapMs);
  if (facts === undefined || group.summary !== undefined) return;

  group.coveredTopics = facts.coveredTopics;
  group.startsMs = facts.startsMs;
  if (group.subscribedTopics.length === 0) group.subscribedTopics = facts.subscribedTopics;
  if (nowMs - (facts.outage?.updatedMs ?? 0) <= OUTAGE_MAX_AGE_MS) group.outage = facts.outage;
}

/** No broker lists a group whose coordinator is offline, but the group must still alert. */
function addUnlisted({ skipped }: ClusterState, groupId: string, stored: StoredGroup): void {
  if (stored.facts === undefined) return;

  const { state, type } = stored.facts;
  const unlisted = { coordinatorId: undefined, isSimple: false, missedCount: 1, sizeBytes: 0 };
  skipped.set(groupId, { groupId, state, type, lifespan: lifespanOf(stored), ...unlisted });
}
