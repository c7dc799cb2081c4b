// The rules for a group with several members, as their handlers observe them.
//
//   takeover  After another member has started a record of a partition, a member starts none
//             until the partition is assigned to it again.
//   skip      A record is started only after each earlier one was handled.
//   commit    A committed offset never decreases, and never passes an unhandled record.
import type { TopicPartition } from "@naru/client";
import { partitionName, type PartitionOffset } from "./model.ts";

interface PartitionState {
  /** The member that last started a record. */
  owner: string | undefined;
  /** The members that were assigned the partition, and have not started a record since. */
  readonly successors: Set<string>;
  handledOffset: number;
  committedOffset: number;
}

export class TakeoverModel {
  readonly violations: string[] = [];
  readonly #partitions = new Map<string, PartitionState>();

  onAssigned(member: string, partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) this.#stateOf(partition).successors.add(member);
  }

  onRecordStarted(member: string, record: PartitionOffset): void {
    const state = this.#stateOf(record);
    const event = `${member} started ${partitionName(record)}@${record.offset}`;

    if (state.successors.delete(member)) state.owner = member;
    if (state.owner !== member) this.violations.push(`takeover: ${event} after ${state.owner}`);
    if (record.offset > state.handledOffset)
      this.violations.push(`skip: ${event} before ${state.handledOffset} was handled`);
  }

  onHandled(record: PartitionOffset): void {
    const state = this.#stateOf(record);
    if (record.offset === state.handledOffset) state.handledOffset += 1;
  }

  onCommitted(commit: PartitionOffset): void {
    const state = this.#stateOf(commit);
    const { committedOffset, handledOffset } = state;

    if (commit.offset < committedOffset || commit.offset > handledOffset) {
      const range = `${committedOffset} to ${handledOffset}`;
      this.violations.push(`commit: ${partitionName(commit)}@${commit.offset} is outside ${range}`);
    }
    state.committedOffset = commit.offset;
  }

  #stateOf(partition: TopicPartition): PartitionState {
    const state = this.#partitions.get(partitionName(partition)) ?? {
      owner: undefined,
      successors: new Set(),
      handledOffset: 0,
      committedOffset: 0,
    };
    this.#partitions.set(partitionName(partition), state);
    return state;
  }
}
