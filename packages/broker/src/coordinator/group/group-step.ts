import type { GroupRecordDraft } from "@naru/protocol/messages/group-records";
import type { Step } from "../runtime/step.ts";
import type { GroupShardState } from "./group-shard-state.ts";
import type { GroupTimer } from "./group-timer.ts";
import type { StateOperation } from "./share/operation-effect.ts";

/** A record of `__consumer_offsets`. */
export type GroupRecord = GroupRecordDraft;
/** One operation on a shard of `__consumer_offsets`. */
export type GroupStep = Step<GroupRecord, GroupTimer, StateOperation>;

/** The context passed to the group coordinator's request and timer handlers. */
export interface GroupContext {
  /** The shard's state. Records written to `step` are applied to it. */
  readonly state: GroupShardState;
  /** Collects the records, timers and responses of the operation. */
  readonly step: GroupStep;
}

/** Returns whether a record concerns this group's membership. Heartbeats depend only on those. */
export function isMembershipRecord({ type, key }: GroupRecord, groupId: string): boolean {
  if (type === "OffsetCommit" || type === "LegacyOffsetCommit") return false;
  return ("group" in key ? key.group : key.groupId) === groupId;
}
