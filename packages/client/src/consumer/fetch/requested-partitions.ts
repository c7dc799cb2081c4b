import type { FetchedFrom } from "@naru/connection";
import { ZERO_UUID } from "@naru/protocol";
import type { AssignedPartition, RequestState } from "../assigned-partition.ts";

interface Entry {
  readonly partition: AssignedPartition;
  readonly position: FetchedFrom;
}

/** The partitions of one fetch request, or of a session's consecutive requests. */
export class RequestedPartitions implements RequestState {
  isInFlight = false;
  endedMs = 0;
  readonly toRevisit = new Set<AssignedPartition>();
  readonly #entries = new Map<string, Entry>();
  readonly #topicsById = new Map<string, { readonly name: string; partitionCount: number }>();

  get size(): number {
    return this.#entries.size;
  }

  get hasTopicIds(): boolean {
    return !this.#topicsById.has(ZERO_UUID);
  }

  *[Symbol.iterator](): Generator<AssignedPartition> {
    for (const { partition } of this.#entries.values()) yield partition;
  }

  add(partition: AssignedPartition, position: FetchedFrom): void {
    partition.request = this;
    this.#entries.set(partition.name, { partition, position });

    const topic = this.#topicsById.get(position.topicId) ?? {
      name: position.topic,
      partitionCount: 0,
    };
    topic.partitionCount += 1;
    this.#topicsById.set(position.topicId, topic);
  }

  /** Removes a partition. Returns its requested position, or undefined if it was not included. */
  delete(partition: AssignedPartition): FetchedFrom | undefined {
    const entry = this.#entries.get(partition.name);
    if (entry?.partition !== partition) return undefined;
    this.#entries.delete(partition.name);
    if (partition.request === this) partition.leaveRequest();

    const topic = this.#topicsById.get(entry.position.topicId)!;
    topic.partitionCount -= 1;
    if (topic.partitionCount === 0) this.#topicsById.delete(entry.position.topicId);
    return entry.position;
  }

  /** Returns a response's partition, unless its topic or offset has changed since the request. */
  find(
    { topic, topicId }: { readonly topic: string; readonly topicId: string },
    partitionIndex: number,
  ): AssignedPartition | undefined {
    const name = topic === "" ? this.#topicsById.get(topicId)?.name : topic;
    const entry = this.#entries.get(`${name}-${partitionIndex}`);
    if (entry === undefined) return undefined;

    const { partition, position } = entry;
    const isSameTopic = (partition.topicId ?? ZERO_UUID) === position.topicId;
    return isSameTopic && partition.fetchOffset === position.draft.fetchOffset
      ? partition
      : undefined;
  }

  /** Marks the request as completed or failed. */
  end(nowMs: number): void {
    this.isInFlight = false;
    this.endedMs = nowMs;
    for (const partition of this.toRevisit) partition.changed();
    this.toRevisit.clear();
  }
}
