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
  last: { readonly partitions: readonly TopicPartition[]; readonly generationId: number };
}

const RACKS = ["r1", "r2", "r3"];

/** A random classic group whose members, subscriptions and topics change between generations. */
export class RandomClientGroup {
  readonly #dice: SeededRandom;
  readonly #assignor: PartitionAssignor;
  readonly #hasRacks: boolean;
  readonly #isMixed: boolean;
  readonly #topics = new Map<string, ReadonlySet<string>[]>();
  readonly #members: Member[] = [];
  #generationId = 0;
  #joined = 0;

  constructor(dice: SeededRandom, assignor: PartitionAssignor) {
    this.#dice = dice;
    this.#assignor = assignor;
    this.#hasRacks = dice.chance(0.4);
    this.#isMixed = dice.chance(0.5);
    const names = dice.some(["orders", "payments", "t", "Z", "a.b-c", "t2"], dice.between(1, 4));
    const count = dice.between(1, 9);
    for (const name of names) {
      const own = dice.chance(0.5) ? count : dice.between(1, dice.chance(0.2) ? 40 : 9);
      this.#topics.set(name, []);
      this.#grow(name, own);
    }
    for (let left = dice.between(1, 7); left > 0; left -= 1) this.#join();
  }

  get group(): GroupToAssign {
    return {
      topics: new Map(
        [...this.#topics].filter(([name]) =>
          this.#members.some(({ topics }) => topics.includes(name)),
        ),
      ),
      members: this.#members.map(({ topics, last, ...member }): SubscribedMember => {
        const isCooperative = this.#assignor.isCooperative === true;
        return {
          ...member,
          topics,
          // Partitions of unsubscribed topics are revoked before the member rejoins.
          ownedPartitions: isCooperative
            ? last.partitions.filter(({ topic }) => topics.includes(topic))
            : [],
          generationId: last.generationId,
          userData: this.#assignor.userData?.(last) ?? null,
        };
      }),
    };
  }

  /** Applies the assignment, which some members miss, then makes up to two random changes. */
  advance(assignment: GroupAssignment): void {
    this.#generationId += 1;
    for (const member of this.#members) {
      if (this.#dice.chance(0.1)) continue;
      const partitions = assignment.get(member.memberId) ?? [];
      member.last = {
        partitions: partitions.map(({ topic, partition }) => ({ topic, partition })),
        generationId: this.#generationId,
      };
    }
    for (let count = this.#dice.between(0, 2); count > 0; count -= 1) this.#change();
  }

  #change(): void {
    const dice = this.#dice;
    switch (dice.pick(["join", "leave", "subscribe", "grow"] as const)) {
      case "join":
        return this.#join();
      case "leave":
        if (this.#members.length > 1) this.#members.splice(dice.below(this.#members.length), 1);
        return;
      case "subscribe":
        if (this.#isMixed) dice.pick(this.#members).topics = this.#subscription();
        return;
      case "grow":
        return this.#grow(dice.pick([...this.#topics.keys()]), dice.between(1, 3));
    }
  }

  #grow(topic: string, count: number): void {
    const partitions = Array.from({ length: count }, () => {
      const racks = this.#hasRacks ? this.#dice.some(RACKS, this.#dice.between(1, 2)) : [];
      return new Set(racks);
    });
    this.#topics.get(topic)!.push(...partitions);
  }

  #join(): void {
    this.#joined += 1;
    const dice = this.#dice;
    const random = dice.below(2 ** 31).toString(36);
    this.#members.push({
      memberId: `consumer-${this.#joined}-${random}`,
      groupInstanceId: dice.chance(0.2) ? `instance-${random}` : null,
      rackId: this.#hasRacks && dice.chance(0.8) ? dice.pick(RACKS) : null,
      topics: this.#subscription(),
      last: { partitions: [], generationId: -1 },
    });
  }

  #subscription(): string[] {
    const names = [...this.#topics.keys()];
    return this.#isMixed ? this.#dice.some(names, this.#dice.between(1, names.length)) : names;
  }
}
