import type { SeededRandom } from "@naru/harness/seeded-random";
import type {
  GroupAssignment,
  GroupToAssign,
  PartitionAssignor,
  SubscribedMember,
} from "../../../../packages/client/src/consumer/group/assignors/partition-assignor.ts";
import type { TopicPartition } from "../../../../packages/client/src/consumer/topic-partition.ts";

interface Member {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly rackId: string | null;
  topics: readonly string[];
  lastAssignment: { readonly partitions: readonly TopicPartition[]; readonly generationId: number };
}

const RACKS = ["r1", "r2", "r3"];

/** A random classic group whose members, subscriptions and topics change between generations. */
export class RandomClientGroup {
  readonly #random: SeededRandom;
  readonly #assignor: PartitionAssignor;
  readonly #hasRacks: boolean;
  readonly #hasMixedSubscriptions: boolean;
  readonly #topics = new Map<string, ReadonlySet<string>[]>();
  readonly #members: Member[] = [];
  #generationId = 0;
  #joinCount = 0;

  constructor(random: SeededRandom, assignor: PartitionAssignor) {
    this.#random = random;
    this.#assignor = assignor;
    this.#hasRacks = random.chance(0.4);
    this.#hasMixedSubscriptions = random.chance(0.5);
    const names = random.sample(
      ["orders", "payments", "t", "Z", "a.b-c", "t2"],
      random.between(1, 4),
    );
    const count = random.between(1, 9);
    for (const name of names) {
      const subscribedCount = random.chance(0.5)
        ? count
        : random.between(1, random.chance(0.2) ? 40 : 9);
      this.#topics.set(name, []);
      this.#addPartitions(name, subscribedCount);
    }
    for (let left = random.between(1, 7); left > 0; left -= 1) this.#join();
  }

  get group(): GroupToAssign {
    return {
      topics: new Map(
        [...this.#topics].filter(([name]) =>
          this.#members.some(({ topics }) => topics.includes(name)),
        ),
      ),
      members: this.#members.map(({ topics, lastAssignment, ...member }): SubscribedMember => {
        const isCooperative = this.#assignor.isCooperative === true;
        return {
          ...member,
          topics,
          // Partitions of unsubscribed topics are revoked before the member rejoins.
          ownedPartitions: isCooperative
            ? lastAssignment.partitions.filter(({ topic }) => topics.includes(topic))
            : [],
          generationId: lastAssignment.generationId,
          userData: this.#assignor.userData?.(lastAssignment) ?? null,
        };
      }),
    };
  }

  /** Applies the assignment, which some members miss, then makes up to two random changes. */
  advance(assignment: GroupAssignment): void {
    this.#generationId += 1;
    for (const member of this.#members) {
      if (this.#random.chance(0.1)) continue;
      const partitions = assignment.get(member.memberId) ?? [];
      member.lastAssignment = {
        partitions: partitions.map(({ topic, partition }) => ({ topic, partition })),
        generationId: this.#generationId,
      };
    }
    for (let count = this.#random.between(0, 2); count > 0; count -= 1) this.#change();
  }

  #change(): void {
    const random = this.#random;
    switch (random.pick(["join", "leave", "subscribe", "grow"] as const)) {
      case "join":
        return this.#join();
      case "leave":
        if (this.#members.length > 1) this.#members.splice(random.below(this.#members.length), 1);
        return;
      case "subscribe":
        if (this.#hasMixedSubscriptions) random.pick(this.#members).topics = this.#subscription();
        return;
      case "grow":
        return this.#addPartitions(random.pick([...this.#topics.keys()]), random.between(1, 3));
    }
  }

  #addPartitions(topic: string, count: number): void {
    const partitions = Array.from({ length: count }, () => {
      const racks = this.#hasRacks ? this.#random.sample(RACKS, this.#random.between(1, 2)) : [];
      return new Set(racks);
    });
    this.#topics.get(topic)!.push(...partitions);
  }

  #join(): void {
    this.#joinCount += 1;
    const random = this.#random;
    const suffix = random.below(2 ** 31).toString(36);
    this.#members.push({
      memberId: `consumer-${this.#joinCount}-${suffix}`,
      groupInstanceId: random.chance(0.2) ? `instance-${suffix}` : null,
      rackId: this.#hasRacks && random.chance(0.8) ? random.pick(RACKS) : null,
      topics: this.#subscription(),
      lastAssignment: { partitions: [], generationId: -1 },
    });
  }

  #subscription(): string[] {
    const names = [...this.#topics.keys()];
    return this.#hasMixedSubscriptions
      ? this.#random.sample(names, this.#random.between(1, names.length))
      : names;
  }
}
