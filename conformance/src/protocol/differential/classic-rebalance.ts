import { Writer, errorByCode } from "@naru/protocol";
import { encodeConsumerProtocolAssignment } from "@naru/protocol/messages/consumer-protocol-assignment";
import { encodeConsumerProtocolSubscription } from "@naru/protocol/messages/consumer-protocol-subscription";
import { until, within } from "@naru/harness/waiting";
import { groupCalls } from "@naru/harness/wire/group-calls";
import type { BrokerSide } from "./broker-side.ts";
import type { GroupMember } from "./group-member.ts";
import type { BrokerPair } from "./broker-pair.ts";

const JOIN_VERSION = 9;
const SYNC_VERSION = 5;
const PROTOCOL_VERSION = 1;
const WAIT_LIMIT_MS = 1_500;
const JOIN_LIMIT_MS = 10_000;
/** A timeout that never expires during a run. */
const LONG_MS = 300_000;
const MEMBER_ID_REQUIRED = 79;
const MEMBER_REMOVED_CODES = new Set([25, 82]);

function subscriptionBytes(topics: readonly string[]): Uint8Array {
  const writer = new Writer();
  writer.int16(PROTOCOL_VERSION);
  const draft = { topics: [...topics], ownedPartitions: [] };
  encodeConsumerProtocolSubscription(writer, draft, PROTOCOL_VERSION);
  return writer.toBytes();
}

export function joinRequest(
  member: GroupMember,
  side: BrokerSide,
  topics: readonly string[],
): Parameters<typeof groupCalls.join.encode>[1] {
  return {
    groupId: member.groupId,
    memberId: member.state(side).memberId,
    groupInstanceId: member.instanceId,
    sessionTimeoutMs: 60_000,
    rebalanceTimeoutMs: LONG_MS,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata: subscriptionBytes(topics) }],
  };
}

/**
 * Rebalances a classic group on both brokers and compares the JoinGroup and SyncGroup results.
 * Member n is assigned partition n of the first topic.
 */
export async function rebalanceClassic(
  pair: BrokerPair,
  members: readonly GroupMember[],
  topics: readonly string[],
): Promise<{ joined: GroupMember[]; isStuck: boolean }> {
  const outcomes: string[][] = [];
  for (const side of pair.sides) {
    const joins = await joinInOrder(members, side, topics);
    const syncs = await Promise.all(
      members.map((member, index) =>
        joins[index]!.error === "NONE"
          ? sync(member, side, { members, topics })
          : Promise.resolve("did not join"),
      ),
    );
    outcomes.push(joins.map(({ text }, index) => `${text}, ${syncs[index]}`));
  }
  pair.compare("a classic rebalance", outcomes[0], outcomes[1]);
  return {
    joined: members.filter((_, index) => outcomes[1]![index]!.startsWith("NONE")),
    isStuck: outcomes.flat().some((outcome) => outcome.includes("waits")),
  };
}

interface JoinResult {
  readonly error: string;
  readonly text: string;
}

/** Sends each JoinGroup after the previous one took effect, because the first member leads. */
async function joinInOrder(
  members: readonly GroupMember[],
  side: BrokerSide,
  topics: readonly string[],
): Promise<JoinResult[]> {
  const joins: Promise<JoinResult>[] = [];
  /** The original members that have not sent their request yet. */
  let notYetJoined: string[] | undefined;
  for (const member of members) {
    const before = await describe(side, member.groupId);
    const { memberId } = member.state(side);
    notYetJoined = (notYetJoined ?? before.memberIds).filter((id) => id !== memberId);
    let hasResponse = false;
    joins.push(join(member, side, topics).finally(() => (hasResponse = true)));
    await until("the JoinGroup request", JOIN_LIMIT_MS, async () => {
      const { isRebalancing, memberIds } = await describe(side, member.groupId);
      // The request of a known member is not visible, but its order does not matter while the
      // rebalance waits for another member.
      const isWaiting = before.memberIds.includes(memberId)
        ? isRebalancing && memberIds.some((id) => notYetJoined!.includes(id))
        : memberIds.some((id) => !before.memberIds.includes(id)) && isRebalancing;
      return hasResponse || isWaiting || undefined;
    });
  }
  return Promise.all(joins);
}

async function describe(
  { connection }: BrokerSide,
  groupId: string,
): Promise<{ isRebalancing: boolean; memberIds: string[] }> {
  const { groups } = await connection.response(groupCalls.describeClassic, 5, {
    groups: [groupId],
    includeAuthorizedOperations: false,
  });
  return {
    isRebalancing: groups[0]!.groupState === "PreparingRebalance",
    memberIds: groups[0]!.members.map(({ memberId }) => memberId),
  };
}

async function join(
  member: GroupMember,
  side: BrokerSide,
  topics: readonly string[],
): Promise<JoinResult> {
  const connection = await member.connection(side);
  const state = member.state(side);
  for (;;) {
    const request = joinRequest(member, side, topics);
    let response;
    try {
      const pending = connection.tryRequest(groupCalls.join, JOIN_VERSION, request);
      response = await within("the others", WAIT_LIMIT_MS, pending);
    } catch {
      connection[Symbol.dispose]();
      return { error: "waits", text: "waits" };
    }
    if (response === undefined) return { error: "closed", text: "closed" };
    const { errorCode, memberId, generationId, protocolName, leader } = response;
    if (errorCode === MEMBER_ID_REQUIRED) {
      state.memberId = memberId;
      continue;
    }
    if (MEMBER_REMOVED_CODES.has(errorCode) && state.memberId !== "") {
      state.memberId = "";
      continue;
    }
    const error = errorByCode(errorCode);
    if (errorCode === 0) Object.assign(state, { memberId, epoch: generationId });
    const role = leader === "" ? "no leader" : leader === memberId ? "leads" : "follows";
    return { error, text: `${error} ${generationId} ${protocolName} ${role}` };
  }
}

async function sync(
  member: GroupMember,
  side: BrokerSide,
  { members, topics }: { members: readonly GroupMember[]; topics: readonly string[] },
): Promise<string> {
  const connection = await member.connection(side);
  const { memberId, epoch } = member.state(side);
  const request = {
    groupId: member.groupId,
    generationId: epoch,
    memberId,
    groupInstanceId: member.instanceId,
    protocolType: "consumer",
    protocolName: "range",
    assignments: members.map((each, index) => ({
      memberId: each.state(side).memberId,
      assignment: assignmentBytes(topics[0]!, index),
    })),
  };
  try {
    const pending = connection.response(groupCalls.sync, SYNC_VERSION, request);
    const response = await within("the leader", WAIT_LIMIT_MS, pending);
    const assignment = Buffer.from(response.assignment).toString("hex");
    return `${errorByCode(response.errorCode)} ${response.protocolName} ${assignment}`;
  } catch {
    connection[Symbol.dispose]();
    return "waits";
  }
}

function assignmentBytes(topic: string, partition: number): Uint8Array {
  const writer = new Writer();
  writer.int16(PROTOCOL_VERSION);
  const draft = { assignedPartitions: [{ topic, partitions: [partition] }] };
  encodeConsumerProtocolAssignment(writer, draft, PROTOCOL_VERSION);
  return writer.toBytes();
}
