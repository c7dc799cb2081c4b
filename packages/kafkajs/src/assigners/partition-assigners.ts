import {
  assignmentBytes,
  assignorNamed,
  readSubscription,
  subscriptionBytes,
  type OpaqueAssignor,
  type PartitionAssignor,
} from "@naru/client/parts";
import { groupBy } from "@naru/runtime";
import type { Assigner, Assignment, PartitionAssigner, TopicPartition } from "../../types/index.js";
import { asBuffer } from "../as-buffer.ts";
import { AssignerProtocol } from "./assigner-protocol.ts";

/** The client's assignors, by the assigners that stand for them. */
const assignors = new WeakMap<Assigner, PartitionAssignor>();

/** Its methods read `this`: programs spread it into an assigner with another name. */
const roundRobin: PartitionAssigner = ({ cluster }) => ({
  name: "RoundRobinAssigner",
  version: 0,
  protocol({ topics }) {
    const { name, version } = this;
    return { name, metadata: AssignerProtocol.MemberMetadata.encode({ version, topics }) };
  },
  async assign({ members, topics }) {
    const all = topics.flatMap((topic) =>
      cluster
        .findTopicPartitionMetadata(topic)
        .map(({ partitionId }) => ({ topic, partition: partitionId })),
    );
    const memberIds = members.map(({ memberId }) => memberId).toSorted();
    return memberIds.slice(0, all.length).map((memberId, seat) => {
      const assignment = byTopic(all.filter((_, index) => index % memberIds.length === seat));
      return {
        memberId,
        memberAssignment: AssignerProtocol.MemberAssignment.encode({
          version: this.version,
          assignment,
        }),
      };
    });
  },
});

export const PartitionAssigners = {
  roundRobin,
  range: javaAssigner("range"),
  cooperativeSticky: javaAssigner("cooperative-sticky"),
};

/** The assignor that runs an assigner for a member with these topics. */
export function assignorOf(
  assigner: Assigner,
  topics: string[],
): PartitionAssignor | OpaqueAssignor {
  const opaque: OpaqueAssignor = {
    name: assigner.name,
    protocol: () => assigner.protocol({ topics }),
    async assignBytes(joined) {
      const members = joined.map(({ metadata, ...ids }) => ({
        ...ids,
        memberMetadata: asBuffer(metadata),
      }));
      const shares = await assigner.assign({ members, topics });
      return shares.map(({ memberId, memberAssignment }) => ({
        memberId,
        assignment: memberAssignment,
      }));
    },
  };
  return assignors.get(assigner) ?? opaque;
}

/** The numbers of partitions by their topic, in the order given. */
export function byTopic(partitions: readonly TopicPartition[]): Assignment {
  const topics = groupBy(partitions, ({ topic }) => topic);
  return Object.fromEntries(
    Array.from(topics, ([topic, some]) => [topic, some.map(({ partition }) => partition)]),
  );
}

/**
 * A consumer runs the client's assignor itself, which knows racks and owned partitions. The two
 * methods are for an assigner of the program that wraps this one; that one is always eager.
 */
function javaAssigner(name: string): PartitionAssigner {
  const assignor = assignorNamed(name)!;
  return ({ cluster }) => {
    const assigner: Assigner = {
      name,
      version: 3,
      protocol({ topics }) {
        const subscription = {
          topics,
          ownedPartitions: [],
          generationId: -1,
          rackId: null,
          userData: null,
        };
        return { name: this.name, metadata: asBuffer(subscriptionBytes(subscription)) };
      },
      async assign(group) {
        const members = group.members.map((member) =>
          readSubscription({ groupInstanceId: null, ...member, metadata: member.memberMetadata }),
        );
        const racksOf = (topic: string) =>
          cluster.findTopicPartitionMetadata(topic).map(() => new Set<string>());
        const topics = new Map(group.topics.map((topic) => [topic, racksOf(topic)]));
        return Array.from(assignor.assign({ members, topics }), ([memberId, partitions]) => ({
          memberId,
          memberAssignment: asBuffer(assignmentBytes(partitions)),
        }));
      },
    };
    assignors.set(assigner, assignor);
    return assigner;
  };
}
