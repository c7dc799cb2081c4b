import type {
  GroupAssignment,
  GroupToAssign,
  PartitionAssignor,
  TopicPartition,
} from "@naru/client";
import { murmur2 } from "@naru/protocol";
import type { TaskLayout } from "../topics/topic-layout.ts";
import { assignTasks } from "./assign-tasks.ts";

/** A member's user data, as JSON. */
interface MemberData {
  readonly server: string | null;
  readonly stored: readonly string[];
}

/** The user data of an assignment, as JSON. */
export interface AssignmentData {
  /** A hash of the task list that the leader assigned. */
  readonly layout: number;
  /** False if some tasks must first be revoked, and will be assigned in a second rebalance. */
  readonly isComplete: boolean;
  /** The `applicationServer` of each task's instance. */
  readonly servers: Readonly<Record<string, string | null>>;
}

/** Assigns whole tasks, cooperatively (KIP-429). */
export class TaskAssignor implements PartitionAssignor {
  /**
   * Differs from Java's "stream", so that Java and Naru instances can never join the same group.
   */
  readonly name = "naru-stream";
  readonly isCooperative = true;
  /** The user data of the last assignment. */
  assignmentData: Partial<AssignmentData> = {};
  readonly #tasks: () => readonly TaskLayout[];
  readonly #memberData: () => MemberData;
  #encodedAssignment: Uint8Array | null = null;

  constructor(options: { tasks: () => readonly TaskLayout[]; memberData: () => MemberData }) {
    this.#tasks = options.tasks;
    this.#memberData = options.memberData;
  }

  get layout(): number {
    return murmur2(encode(this.#tasks().map(({ id, partitions }) => [id, partitions])));
  }

  userData(): Uint8Array {
    return encode(this.#memberData());
  }

  assign(group: GroupToAssign): GroupAssignment {
    const tasks = this.#tasks();
    const taskIds = new Map(
      tasks.flatMap(({ id, partitions }) => partitions.map((each) => [nameOf(each), id])),
    );
    const members = group.members
      .toSorted((a, b) => (a.memberId < b.memberId ? -1 : 1))
      .map(({ memberId, ownedPartitions, userData }) => {
        const { server = null, stored } = decode<MemberData>(userData);
        const owned = new Set(ownedPartitions.flatMap((each) => taskIds.get(nameOf(each)) ?? []));
        return {
          memberId,
          server,
          owned,
          stored: new Set(stored),
          partitions: [] as TopicPartition[],
        };
      });
    const targets = assignTasks(
      tasks.map(({ id }) => id),
      members,
    );
    const free = tasks.filter(({ id }) =>
      members.every((member) => member === targets.get(id) || !member.owned.has(id)),
    );
    for (const { id, partitions } of free) targets.get(id)!.partitions.push(...partitions);
    const servers = Object.fromEntries(Array.from(targets, ([id, { server }]) => [id, server]));
    this.#encodedAssignment = encode({
      layout: this.layout,
      isComplete: free.length === tasks.length,
      servers,
    } satisfies AssignmentData);
    return new Map(members.map(({ memberId, partitions }) => [memberId, partitions]));
  }

  assignmentUserData(): Uint8Array | null {
    return this.#encodedAssignment;
  }

  onAssignment({ userData }: { readonly userData: Uint8Array | null }): void {
    this.assignmentData = decode<AssignmentData>(userData);
  }
}

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

function encode(data: object): Uint8Array {
  return Buffer.from(JSON.stringify(data));
}

function decode<Data>(bytes: Uint8Array | null): Partial<Data> {
  return bytes === null ? {} : (JSON.parse(Buffer.from(bytes).toString()) as Partial<Data>);
}
