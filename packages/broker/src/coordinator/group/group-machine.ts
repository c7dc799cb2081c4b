import { Writer } from "@naru/protocol";
import {
  decodeGroupRecord,
  encodeGroupRecord,
  groupRecordTypeId,
} from "@naru/protocol/messages/group-records";
import type { CoordinatorMachine, RecordPosition } from "../runtime/coordinator-machine.ts";
import { replayClassicGroup } from "./classic/classic-group-record.ts";
import { resumeClassicGroup, onClassicTimer } from "./classic/classic-timers.ts";
import { onConsumerTimer, resumeConsumerGroup } from "./consumer/consumer-timers.ts";
import {
  isConsumerGroupRecord,
  removesConsumerGroup,
  replayConsumerGroup,
  type ConsumerGroupRecord,
} from "./consumer/replay-consumer-group.ts";
import { GroupShardState, type GroupShardOptions } from "./group-shard-state.ts";
import type { GroupRecord, GroupStep } from "./group-step.ts";
import type { GroupTimer } from "./group-timer.ts";
import { armExpiry, expireOffsets } from "./offsets/expire-offsets.ts";
import { isShareGroupRecord, replayShareGroup } from "./share/replay-share-group.ts";
import { resumeShareGroup, onShareTimer } from "./share/share-heartbeat.ts";
import type { StateOperation } from "./share/operation-effect.ts";

/**
 * The supported record types: offsets (legacy and current), and classic, consumer and share groups.
 * Type 4 is only read and deleted.
 */
const supportedTypes: ReadonlySet<number> = new Set([
  0, 1, 2, 3, 4, 5, 6, 7, 8, 10, 11, 12, 13, 14, 15, 16,
]);
/** Record types whose decoded value retains classic member bytes, so the input must be copied. */
const typesWithBytes: ReadonlySet<number> = new Set([2, 5]);

/** Shared by all shards. Each encoded record is copied into a batch before the next is encoded. */
const writer = new Writer(8_192);

/**
 * The state machine for one partition of `__consumer_offsets`. It replays records, handles timers
 * and resumes groups after a load. The request handlers are in `requests/`.
 */
export class GroupMachine implements CoordinatorMachine<
  GroupShardState,
  GroupRecord,
  GroupTimer,
  StateOperation
> {
  readonly state: GroupShardState;
  /** The consumer group that the previous record removed. A downgrade recreates it as classic. */
  #removedGroupId: string | undefined;

  constructor(options: GroupShardOptions) {
    this.state = new GroupShardState(options);
  }

  decode(key: Uint8Array, value: Uint8Array | null): GroupRecord | undefined {
    const typeId = groupRecordTypeId(key);
    if (!supportedTypes.has(typeId)) return undefined;
    const keepsBytes = typesWithBytes.has(typeId) && value !== null;
    return decodeGroupRecord(key, keepsBytes ? new Uint8Array(value) : value);
  }

  encode(record: GroupRecord): { key: Uint8Array; value: Uint8Array | null } {
    writer.reset();
    return encodeGroupRecord(record, writer);
  }

  replay(record: GroupRecord, { timestamp }: RecordPosition): void {
    const { state } = this;
    const removedGroupId = this.#removedGroupId;
    this.#removedGroupId = undefined;

    if (isConsumerGroupRecord(record)) return this.#replayConsumerGroup(record, timestamp);
    if (isShareGroupRecord(record)) return replayShareGroup(state, record);
    switch (record.type) {
      case "OffsetCommit":
      case "LegacyOffsetCommit":
        state.offsets.replay(record.key, record.value);
        // An offset commit for an unknown group implicitly creates an empty classic group.
        if (record.value !== null) state.getOrCreateGroup(record.key.group);
        break;
      case "GroupMetadata":
        if (record.value === null) state.groups.delete(record.key.group);
        else {
          const group = state.getOrCreateClassicGroup(record.key.group);
          replayClassicGroup(group, record.value);
          group.isDowngraded = group.groupId === removedGroupId;
        }
        break;
      default:
        break;
    }
  }

  replayInTransaction(record: GroupRecord, producerId: number): void {
    // Only offset commits can be transactional.
    if (record.type !== "OffsetCommit" || record.value === null) return;
    this.state.offsets.replayPending(producerId, record.key, record.value);
    this.state.getOrCreateGroup(record.key.group);
  }

  replayTransactionEnd(producerId: number, outcome: "COMMIT" | "ABORT"): void {
    const { state } = this;
    for (const groupId of state.offsets.endTransaction(producerId, outcome))
      state.getOrCreateGroup(groupId);
  }

  assertInvariants(record: GroupRecord): void {
    const { groups } = this.state;
    if (isConsumerGroupRecord(record)) {
      const group = groups.get(record.key.groupId);
      const memberId = "memberId" in record.key ? record.key.memberId : undefined;
      if (group?.type === "consumer") group.assertInvariants(memberId);
    } else if (record.type === "GroupMetadata") {
      const group = groups.get(record.key.group);
      if (group?.type === "classic") group.assertInvariants();
    }
  }

  onLoaded(step: GroupStep): void {
    const context = { state: this.state, step };
    for (const group of this.state.groups.values()) {
      if (group.type === "classic") resumeClassicGroup(context, group);
      else if (group.type === "share") resumeShareGroup(context, group);
      else resumeConsumerGroup(context, group);
    }
    armExpiry(context);
  }

  onTimer(timer: GroupTimer, step: GroupStep): void {
    const context = { state: this.state, step };
    if (timer.kind === "expire-offsets") return expireOffsets(context, timer.remaining);
    const group = this.state.groups.get(timer.groupId);
    if (group?.type === "classic") onClassicTimer(context, group, timer);
    else if (group?.type === "consumer") onConsumerTimer(context, group, timer);
    else if (group?.type === "share") onShareTimer(context, group, timer);
  }

  #replayConsumerGroup(record: ConsumerGroupRecord, timestamp: number): void {
    const { state } = this;
    const { groupId } = record.key;
    const group = state.groups.get(groupId);
    if (removesConsumerGroup(record)) this.#removedGroupId = groupId;
    if (group?.type === "consumer") {
      replayConsumerGroup(group, record, timestamp);
      if (removesConsumerGroup(record)) state.groups.delete(groupId);
    } else if (record.value !== null) {
      // An empty classic group, or one that only has offsets, is replaced by the consumer group.
      replayConsumerGroup(state.getOrCreateConsumerGroup(groupId), record, timestamp);
    }
  }
}
