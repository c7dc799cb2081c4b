import type { SeededRandom } from "@naru/harness/seeded-random";
import type {
  GroupToAssign,
  MemberToAssign,
  PartitionsByTopic,
} from "../../../packages/broker/src/coordinator/group/consumer/assignor.ts";

const CHANGES = ["join", "leave", "subscribe", "grow", "nothing"] as const;

/** A random consumer group whose members, subscriptions and topics change between assignments. */
export class RandomGroup {
  readonly isHomogeneous: boolean;
  readonly #random: SeededRandom;
  readonly #topics = new Map<string, number>();
  readonly #members = new Map<string, MemberToAssign>();
  #joinCount = 0;

  constructor(random: SeededRandom) {
    this.#random = random;
    this.isHomogeneous = random.chance(0.5);
    for (let count = random.between(1, 5); count > 0; count -= 1) {
      this.#topics.set(this.uuid(), random.between(1, random.chance(0.2) ? 60 : 9));
    }
    for (let count = random.between(1, 8); count > 0; count -= 1) this.#join();
  }

  get topicIds(): string[] {
    return [...this.#topics.keys()];
  }

  /** Returns the assignor's input, with topics and subscriptions iterating in `order`. */
  group(order: readonly string[] = this.topicIds): GroupToAssign {
    const topics = order.map((id) => [id, topicOf(id, this.#topics.get(id)!)] as const);
    const members = Array.from(this.#members, ([memberId, member]) => {
      const topicIds = new Set(order.filter((id) => member.topicIds.has(id)));
      return [memberId, { ...member, topicIds }] as const;
    });
    return {
      members: new Map(members),
      topics: new Map(topics),
      isHomogeneous: this.isHomogeneous,
    };
  }

  /** Makes the assignment the members' target, then applies one to three random changes. */
  advance(assignment: ReadonlyMap<string, PartitionsByTopic>): void {
    for (const [memberId, member] of this.#members) {
      this.#members.set(memberId, { ...member, target: assignment.get(memberId) ?? new Map() });
    }
    for (let count = this.#random.between(1, 3); count > 0; count -= 1) this.#change();
  }

  uuid(): string {
    const bytes = Buffer.from(Array.from({ length: 16 }, () => this.#random.below(256)));
    return bytes.toString("base64url");
  }

  #change(): void {
    const [firstId] = this.#random.sample([...this.#members.keys()], 1);
    switch (this.#random.pick(CHANGES)) {
      case "join":
        return this.#join();
      case "leave":
        if (this.#members.size > 1) this.#members.delete(firstId!);
        return;
      case "subscribe":
        return this.#subscribe(firstId!);
      case "grow": {
        const id = this.#random.pick(this.topicIds);
        this.#topics.set(id, this.#topics.get(id)! + this.#random.between(1, 4));
        return;
      }
      case "nothing":
    }
  }

  #join(): void {
    this.#joinCount += 1;
    const isStatic = this.#random.chance(0.3);
    this.#members.set(this.uuid(), {
      instanceId: isStatic ? `instance-${(this.#joinCount * 7) % 10}-${this.#joinCount}` : null,
      rackId: null,
      topicIds: this.#subscription(),
      target: new Map(),
    });
  }

  #subscribe(memberId: string): void {
    const topicIds = new Set(this.#random.sample(this.topicIds, this.#random.between(1, 5)));
    for (const [each, member] of this.#members) {
      if (this.isHomogeneous || each === memberId) {
        this.#members.set(each, { ...member, topicIds });
      }
    }
  }

  #subscription(): Set<string> {
    const [firstMember] = this.#members.values();
    if (this.isHomogeneous) return new Set(firstMember?.topicIds ?? this.topicIds);
    return new Set(this.#random.sample(this.topicIds, this.#random.between(0, this.#topics.size)));
  }
}

function topicOf(id: string, partitionCount: number) {
  return { id, name: id, partitionCount, racksOf: () => [] };
}
