import type { GroupRecordDraft } from "@naru/protocol/messages/group-records";
import type { Step } from "../runtime/step.ts";
import type { GroupShardState } from "./group-shard-state.ts";
import type { GroupTimer } from "./group-timer.ts";
import type { StateOperation } from "./share/operation-effect.ts";

/** A record of `__consumer_offsets`. */
export type GroupRecord = GroupRecordDraft;
/** One operation on a shard of `__consumer_offsets`. */
export type GroupStep = Step<GroupRecord, GroupTimer, StateOperation>;

/** What a rule of the group coordinator works with. */
export interface GroupContext {
  /** Read by the rule, and changed by the records that it writes to `step`. */
  readonly state: GroupShardState;
  /** Takes the records, timers and replies of the operation. */
  readonly step: GroupStep;
}

/** Whether a record is about the members of a group. Heartbeats depend on no others. */
export function isAboutMembers({ type, key }: GroupRecord, groupId: string): boolean {
  if (type === "OffsetCommit" || type === "LegacyOffsetCommit") return false;
  return ("group" in key ? key.group : key.groupId) === groupId;
}
