import { stringKeyOrder } from "@naru/protocol";
import type { TopicPartition } from "../../../topic-partition.ts";
import type { SubscribedMember } from "../partition-assignor.ts";
import type { AssignablePartition, PartitionTable } from "./partition-table.ts";

/** The previous assignment that a member reports. */
export interface Claim {
  readonly partitions: readonly TopicPartition[];
  /** The generation of that assignment, or -1 if it is unknown. */
  readonly generationId: number;
}

/** A member's state during sticky assignment. */
export interface StickyMember {
  readonly memberId: string;
  readonly rackId: string | null;
  /** The subscribed topics that exist. */
  readonly topics: ReadonlySet<string>;
  readonly claim: Claim;
  /**
   * The claimed partitions for which no other member has a claim of the same or a newer generation.
   */
  readonly owned: Set<AssignablePartition>;
}

/** The members and their resolved claims. */
export interface StickyGroup {
  /** In Java's HashMap order, which decides which members keep an extra partition. */
  readonly members: readonly StickyMember[];
  /** Partitions claimed by two members of the same generation. Neither claim is trusted. */
  readonly disputed: ReadonlySet<AssignablePartition>;
}

export function stickyGroupOf(
  subscribed: readonly SubscribedMember[],
  table: PartitionTable,
  claimOf: (member: SubscribedMember) => Claim,
): StickyGroup {
  const byId = new Map(subscribed.map((member) => [member.memberId, member]));
  const members = stringKeyOrder([...byId.keys()]).map((memberId): StickyMember => {
    const member = byId.get(memberId)!;
    return {
      memberId,
      rackId: member.rackId === "" ? null : member.rackId,
      topics: new Set(member.topics.filter((topic) => table.of(topic).length > 0)),
      claim: claimOf(member),
      owned: new Set(),
    };
  });
  return { members, disputed: resolveClaims(members, table) };
}

/** Resolves claims in favour of the newer generation. Returns the partitions with tied claims. */
function resolveClaims(
  members: readonly StickyMember[],
  table: PartitionTable,
): Set<AssignablePartition> {
  const owners = new Map<AssignablePartition, StickyMember>();
  const disputed = new Set<AssignablePartition>();
  for (const member of members) {
    for (const partition of table.findAll(member.claim.partitions)) {
      const other = owners.get(partition);
      const generationDiff = member.claim.generationId - (other?.claim.generationId ?? -2);
      if (generationDiff < 0) continue;
      other?.owned.delete(partition);
      owners.set(partition, member);
      if (generationDiff === 0) disputed.add(partition);
      else member.owned.add(partition);
    }
  }
  return disputed;
}
