// The records that an application must receive from each partition, according to the manual.
//
//   skip     A record is delivered only after each earlier one was handled or skipped by a seek.
//   order    Offsets are consecutive from the start offset or the last seek. Only a rebalance of a
//            group interrupts the sequence. A deleted topic never follows its successor.
//   commit   A committed offset never passes an unhandled record.
//   pause    No handler starts for a paused partition.
//
// An incarnation is a topic from its creation to its deletion. The protocol does not notify clients
// of a deletion, so fetched records of a deleted incarnation may be delivered or dropped.
import type { TopicPartition } from "@naru/client";
import type { Plan } from "./plan.ts";

export interface PartitionOffset extends TopicPartition {
  readonly offset: number;
}

export interface Delivery extends PartitionOffset {
  readonly value: string;
}

/** One partition of one incarnation. */
export interface Log extends TopicPartition {
  readonly incarnation: number;
  readonly brokerId: number;
  endOffset: number;
  /** All records below this offset were handled, or skipped on purpose. */
  handledOffset: number;
  /** The offset of the next delivery. With "latest", the first delivery determines it. */
  position: number | "latest";
  /** Whether a rebalance may have reset the position to the committed offset. */
  isRebalanced: boolean;
  /** Whether the running application has received a record of this log. */
  isDelivering: boolean;
}

export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export function valueOf(log: Log, offset: number): string {
  return `${partitionName(log)}@${offset}#${log.incarnation}`;
}

export class Model {
  readonly violations: string[] = [];
  /** Paused partitions by name. A pause outlasts the deletion of its topic. */
  readonly paused = new Map<string, TopicPartition>();
  /** The partitions of the current incarnations. */
  logs: Log[] = [];
  readonly #hasGroup: boolean;
  readonly #resetPosition: Log["position"];
  #incarnationCount = 0;

  constructor(plan: Plan) {
    this.#hasGroup = plan.groupProtocol !== undefined;
    this.#resetPosition = plan.autoOffsetReset === "latest" ? "latest" : 0;
  }

  onTopicCreated(topic: string, brokerIds: readonly number[]): void {
    this.#incarnationCount += 1;

    for (const [partition, brokerId] of brokerIds.entries()) {
      this.logs.push({
        topic,
        partition,
        brokerId,
        incarnation: this.#incarnationCount,
        endOffset: 0,
        handledOffset: 0,
        position: this.#resetPosition,
        isRebalanced: false,
        isDelivering: false,
      });
    }
  }

  onTopicDeleted(topic: string): void {
    this.logs = this.logs.filter((log) => log.topic !== topic);
  }

  onStarted(committed: readonly PartitionOffset[]): void {
    this.paused.clear();

    for (const log of this.logs) {
      const commit = committed.find((each) => partitionName(each) === partitionName(log));
      log.position = commit?.offset ?? this.#resetPosition;
      log.isRebalanced = false;
      log.isDelivering = false;
      if (!this.#hasGroup) log.handledOffset = 0;
    }
  }

  onRevoked(partitions: readonly TopicPartition[]): void {
    // Without a group, no other member exists that could justify a revocation.
    if (!this.#hasGroup) return;

    for (const partition of partitions) {
      const log = this.#find(partition);
      if (log?.isDelivering) log.isRebalanced = true;
    }
  }

  /** Leaves `isRebalanced` set, because a revocation in progress discards the seek. */
  onSeek(log: Log, offset: number): void {
    log.position = offset;
    log.handledOffset = Math.max(log.handledOffset, offset);
  }

  /** Checks the records of one handler call. */
  onDelivered(records: readonly Delivery[]): void {
    const { offset, value } = records[0]!;
    const log = this.#find(records[0]!);
    if (this.paused.has(partitionName(records[0]!)))
      this.violations.push(`pause: ${value} was delivered`);

    if (log === undefined || !value.endsWith(`#${log.incarnation}`)) {
      if (log?.isDelivering) this.violations.push(`order: ${value} followed a newer incarnation`);
      return;
    }

    if (log.position === "latest") this.onSeek(log, offset);
    this.#checkOffsets(log, records);

    log.position = offset + records.length;
    log.isRebalanced = false;
    log.isDelivering = true;
  }

  onHandled(records: readonly Delivery[]): void {
    for (const record of records) {
      const log = this.#find(record);
      if (log && record.value === valueOf(log, log.handledOffset)) log.handledOffset += 1;
    }
  }

  committed(commit: PartitionOffset): void {
    const log = this.#find(commit);
    if (log === undefined || commit.offset <= log.handledOffset) return;

    const unhandled = valueOf(log, log.handledOffset);
    this.violations.push(`commit: offset ${commit.offset} passes the unhandled ${unhandled}`);
  }

  #checkOffsets(log: Log, records: readonly Delivery[]): void {
    const { offset, value } = records[0]!;
    if (offset > log.handledOffset) {
      this.violations.push(`skip: ${value} was delivered before ${log.handledOffset} was handled`);
    } else if (offset !== log.position && !log.isRebalanced) {
      this.violations.push(`order: ${value} was delivered instead of offset ${log.position}`);
    }

    const misplaced = records.find(
      (each, index) => each.offset !== offset + index || each.value !== valueOf(log, each.offset),
    );
    if (misplaced) this.violations.push(`order: ${misplaced.value} is misplaced in its batch`);
  }

  #find({ topic, partition }: TopicPartition): Log | undefined {
    return this.logs.find((log) => log.topic === topic && log.partition === partition);
  }
}
