import type { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { groupCalls } from "@naru/harness/wire/group-calls";
import type { BrokerSide } from "./broker-side.ts";
import { createCommonTopic } from "./common-topic.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { Scenario } from "./scenario.ts";
import { transactionCalls } from "./transaction-calls.ts";
import {
  GROUP_KEY_TYPE,
  TRANSACTION_KEY_TYPE,
  untilCoordinated,
  untilMarkersWritten,
} from "./transactional-ids.ts";

const STEPS = 30;
const READY_LIMIT_MS = 20_000;
const JOIN_VERSION = 9;
const HEARTBEAT_VERSION = 1;
const IMPLICIT_ADD_VERSION = 5;
/** A timeout that neither members nor transactions reach during a run. */
const LONG_MS = 300_000;
const textEncoder = new TextEncoder();

/** Commits offsets in transactions, with valid and invalid group member metadata. */
export const memberOffsets: Scenario = {
  name: "member-offsets",
  async run(pair, random, scope) {
    const run = new MemberRun(pair, random, scope.topic);
    await run.begin();
    for (let step = 0; step < STEPS; step += 1) await run.step();
  },
};

/** A member of either protocol, with its id on each broker. Classic member ids differ by broker. */
interface Member {
  readonly groupId: string;
  readonly ids: ReadonlyMap<string, string>;
  /** Generation or member epoch. */
  readonly epoch: number;
}

class MemberRun {
  readonly #pair: BrokerPair;
  readonly #random: SeededRandom;
  readonly #topic: string;
  readonly #members: Member[] = [];

  constructor(pair: BrokerPair, random: SeededRandom, topic: string) {
    this.#pair = pair;
    this.#random = random;
    this.#topic = topic;
  }

  async begin(): Promise<void> {
    await createCommonTopic(this.#pair, { name: this.#topic, partitions: 2 });
    for (const side of this.#pair.sides) {
      for (const groupId of [`${this.#topic}-classic`, `${this.#topic}-consumer`]) {
        await untilCoordinated(side, GROUP_KEY_TYPE, groupId);
      }
      await untilCoordinated(side, TRANSACTION_KEY_TYPE, this.#topic);
    }
    this.#members.push(await this.#joinClassic(`${this.#topic}-classic`));
    this.#members.push(await this.#joinConsumer(`${this.#topic}-consumer`));
    await this.#init();
  }

  async step(): Promise<void> {
    const random = this.#random;
    await untilMarkersWritten(this.#pair, this.#topic);
    const roll = random.next();
    if (roll < 0.6) await this.#commit(random.pick(this.#members));
    else if (roll < 0.75) await this.#end();
    else if (roll < 0.85) await this.#commitWithoutTransaction(random.pick(this.#members));
    else if (roll < 0.9) await this.#deleteOffsets(random.pick(this.#members));
    else await this.#init();
    await this.#compareState();
  }

  async #joinClassic(groupId: string): Promise<Member> {
    const ids = new Map<string, string>();
    let epoch = -1;
    for (const side of this.#pair.sides) {
      const request = {
        groupId,
        sessionTimeoutMs: LONG_MS,
        rebalanceTimeoutMs: LONG_MS,
        protocolType: "consumer",
        protocols: [{ name: "range", metadata: textEncoder.encode("m") }],
      };
      const { connection } = side;
      const firstJoin = await connection.response(groupCalls.join, JOIN_VERSION, {
        ...request,
        memberId: "",
      });
      const { memberId } = firstJoin;
      const joined = await connection.response(groupCalls.join, JOIN_VERSION, {
        ...request,
        memberId,
      });
      ids.set(side.name, memberId);
      epoch = joined.generationId;
    }
    return { groupId, ids, epoch };
  }

  async #joinConsumer(groupId: string): Promise<Member> {
    const memberId = `${groupId}-m`;
    let epoch = -1;
    for (const side of this.#pair.sides) {
      const response = await side.connection.response(groupCalls.heartbeat, HEARTBEAT_VERSION, {
        groupId,
        memberId,
        memberEpoch: 0,
        rebalanceTimeoutMs: LONG_MS,
        subscribedTopicNames: [this.#topic],
        topicPartitions: [],
      });
      epoch = response.memberEpoch;
    }
    return { groupId, ids: new Map(this.#pair.sides.map(({ name }) => [name, memberId])), epoch };
  }

  async #init(): Promise<void> {
    const transactionalId = this.#topic;
    await untilMarkersWritten(this.#pair, transactionalId);
    for (const side of this.#pair.sides) {
      const response = await until("there is a producer", READY_LIMIT_MS, async () => {
        const request = { transactionalId, transactionTimeoutMs: LONG_MS };
        const found = await side.connection.response(calls.initProducerId, 5, request);
        return found.errorCode === 0 ? found : undefined;
      });
      side.producers.push({ id: response.producerId, epoch: response.producerEpoch });
    }
  }

  async #commit(member: Member): Promise<void> {
    const random = this.#random;
    const version = random.chance(0.6) ? IMPLICIT_ADD_VERSION : random.between(0, 4);
    const epochDelta = random.chance(0.1) ? -1 : 0;
    const partitions = random.sample([0, 1], random.between(1, 2)).map((partitionIndex) => ({
      partitionIndex,
      committedOffset: random.below(1_000),
      ...(version >= 2 && random.chance(0.3) ? { committedLeaderEpoch: random.below(3) } : {}),
      committedMetadata: random.pick([null, "", "m", "x".repeat(random.pick([4_096, 4_097]))]),
    }));
    const memberFieldsOn = version >= 3 ? this.#pickMemberFields(member) : undefined;
    const { groupId } = member;
    this.#pair.step(`offsets of ${groupId}`);
    if (version < IMPLICIT_ADD_VERSION && random.chance(0.7)) await this.#addOffsets(groupId);
    await this.#pair.send(transactionCalls.commitOffsets, version, (side: BrokerSide) => ({
      transactionalId: this.#topic,
      groupId,
      ...identity(side, epochDelta),
      ...memberFieldsOn?.(side),
      topics: [{ name: this.#topic, partitions }],
    }));
  }

  /** Picks the member id, generation and instance id for a request, which may be wrong. */
  #pickMemberFields(member: Member): (side: BrokerSide) => {
    memberId: string;
    generationId: number;
    groupInstanceId?: string | null;
  } {
    const random = this.#random;
    const kind = random.next();
    const generationId = kind < 0.6 ? member.epoch : random.pick([-1, 0, member.epoch - 1, 9]);
    const wrongMemberId = random.chance(0.2) ? random.pick(["", "nobody"]) : undefined;
    const groupInstanceId = random.chance(0.1) ? "static" : null;
    return ({ name }) => ({
      memberId: wrongMemberId ?? member.ids.get(name)!,
      generationId,
      groupInstanceId,
    });
  }

  async #addOffsets(groupId: string): Promise<void> {
    await this.#pair.send(transactionCalls.addOffsets, 3, (side: BrokerSide) => ({
      transactionalId: this.#topic,
      ...identity(side, 0),
      groupId,
    }));
  }

  async #commitWithoutTransaction(member: Member): Promise<void> {
    const { groupId, epoch, ids } = member;
    const committedOffset = this.#random.below(1_000);
    const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: "outside" }];
    this.#pair.step(`offsets outside of ${groupId}`);
    await this.#pair.send(calls.offsetCommit, 9, ({ name }: BrokerSide) => ({
      groupId,
      memberId: ids.get(name)!,
      generationIdOrMemberEpoch: epoch,
      topics: [{ name: this.#topic, partitions }],
    }));
  }

  async #deleteOffsets({ groupId }: Member): Promise<void> {
    const partitions = [{ partitionIndex: this.#random.below(2) }];
    this.#pair.step(`offsets of ${groupId} deleted`);
    await this.#pair.send(groupCalls.deleteOffsets, 0, {
      groupId,
      topics: [{ name: this.#topic, partitions }],
    });
  }

  async #end(): Promise<void> {
    const committed = this.#random.chance(0.6);
    this.#pair.step(committed ? "commit" : "abort");
    const responses = await this.#pair.send(transactionCalls.end, 5, (side: BrokerSide) => ({
      transactionalId: this.#topic,
      ...identity(side, 0),
      committed,
    }));
    await untilMarkersWritten(this.#pair, this.#topic);
    if (responses.some((response) => (response?.producerId ?? -1) < 0)) return;
    for (const [index, side] of this.#pair.sides.entries()) {
      const { producerId: id, producerEpoch: epoch } = responses[index]!;
      side.producers.push({ id, epoch });
    }
  }

  async #compareState(): Promise<void> {
    for (const { groupId } of this.#members) {
      for (const requireStable of [false, true]) {
        const topics = [{ name: this.#topic, partitionIndexes: [0, 1] }];
        const groups = [{ groupId, topics: this.#random.chance(0.5) ? topics : null }];
        await this.#pair.send(transactionCalls.fetchOffsets, 9, { requireStable, groups });
      }
    }
  }
}

function identity(
  side: BrokerSide,
  epochDelta: number,
): { producerId: number; producerEpoch: number } {
  const { id, epoch } = side.producers.at(-1)!;
  return { producerId: id, producerEpoch: Math.max(0, epoch + epochDelta) };
}
