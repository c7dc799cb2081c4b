import type { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import type { BrokerSide } from "./broker-side.ts";
import { createCommonTopic } from "./common-topic.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { Scenario } from "./scenario.ts";
import { transactionCalls } from "./transaction-calls.ts";
import { setTransactionLevel } from "./transaction-level.ts";
import {
  GROUP_KEY_TYPE,
  TRANSACTION_KEY_TYPE,
  untilCoordinated,
  untilMarkersWritten,
} from "./transactional-ids.ts";

const PARTITIONS = 3;
const STEPS = 80;
const READY_LIMIT_MS = 20_000;
const NEWEST_LEVEL = 2;
/** Exceeds `transaction.max.timeout.ms`. */
const TOO_LONG_MS = 900_001;
const TIMEOUT_MS = 600_000;
const NO_PRODUCER = { producerId: -1, producerEpoch: -1 };

/** Sends valid and invalid transaction coordinator requests at a random transaction.version. */
export const coordination: Scenario = {
  name: "coordination",
  async run(pair, random, scope) {
    const level = random.below(NEWEST_LEVEL + 1);
    await setTransactionLevel(pair, level);
    try {
      const run = new CoordinationRun(pair, random, { topic: scope.topic, level });
      await run.begin();
      for (let step = 0; step < STEPS; step += 1) await run.step();
    } finally {
      await setTransactionLevel(pair, NEWEST_LEVEL);
    }
  },
};

/** A transactional id and its current producer, as an index into each side's `producers`. */
interface TrackedTransaction {
  readonly transactionalId: string;
  producer: number;
  /** Indexes of its previous producers. */
  readonly previousProducers: number[];
}

interface Identity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

class CoordinationRun {
  readonly #pair: BrokerPair;
  readonly #random: SeededRandom;
  readonly #topic: string;
  /** The finalized transaction.version. */
  readonly #level: number;
  readonly #ids: TrackedTransaction[];

  constructor(
    pair: BrokerPair,
    random: SeededRandom,
    { topic, level }: { topic: string; level: number },
  ) {
    this.#pair = pair;
    this.#random = random;
    this.#topic = topic;
    this.#level = level;
    this.#ids = ["a", "b", "c"].map((name) => ({
      transactionalId: `${topic}-${name}`,
      producer: -1,
      previousProducers: [],
    }));
  }

  async begin(): Promise<void> {
    await createCommonTopic(this.#pair, { name: this.#topic, partitions: PARTITIONS });
    for (const side of this.#pair.sides) {
      await until("there are producer ids", READY_LIMIT_MS, async () => {
        const request = { transactionalId: null, transactionTimeoutMs: 0 };
        const response = await side.connection.response(calls.initProducerId, 4, request);
        return response.errorCode === 0 ? true : undefined;
      });
      await untilCoordinated(side, GROUP_KEY_TYPE, this.#topic);
      for (const { transactionalId } of this.#ids) {
        await untilCoordinated(side, TRANSACTION_KEY_TYPE, transactionalId);
      }
    }
  }

  async step(): Promise<void> {
    const random = this.#random;
    const id = random.pick(this.#ids);
    await untilMarkersWritten(this.#pair, id.transactionalId);
    const roll = random.next();
    if (roll < 0.28) await this.#init(id);
    else if (roll < 0.42) await this.#addPartitions(id);
    else if (roll < 0.54) await this.#addAsBroker();
    else if (roll < 0.6) await this.#addOffsets(id);
    else if (roll < 0.84) await this.#end(id);
    else if (roll < 0.9) await this.#describe();
    else if (roll < 0.96) await this.#list();
    else await this.#findCoordinator();
    for (const { transactionalId } of this.#ids)
      await untilMarkersWritten(this.#pair, transactionalId);
    await this.#compareDescriptions(this.#ids.map(({ transactionalId }) => transactionalId));
  }

  async #init(id: TrackedTransaction): Promise<void> {
    const random = this.#random;
    const version = random.between(0, 5);
    const hasInvalidId = random.chance(0.12);
    const transactionalId = hasInvalidId
      ? random.pick([null, "", "x".repeat(300)])
      : id.transactionalId;
    const hasInvalidTimeout = random.chance(0.1);
    const transactionTimeoutMs = hasInvalidTimeout
      ? random.pick([0, -1, TOO_LONG_MS, 2 ** 31 - 1])
      : TIMEOUT_MS;
    const identityOn = version >= 3 ? this.#pickInitIdentity(id) : undefined;
    this.#pair.step(`init of ${id.transactionalId}`);
    const responses = await this.#pair.send(calls.initProducerId, version, (side: BrokerSide) => ({
      transactionalId,
      transactionTimeoutMs,
      ...identityOn?.(side),
    }));
    this.#adoptIdentity(transactionalId === id.transactionalId ? id : undefined, responses);
  }

  /** Picks the producer id and epoch for InitProducerId: absent, current, stale or invalid. */
  #pickInitIdentity(id: TrackedTransaction): (side: BrokerSide) => Identity {
    const random = this.#random;
    const kind = random.next();
    if (kind < 0.3) return () => NO_PRODUCER;
    if (kind < 0.35) return (side) => ({ ...identity(side, id), producerEpoch: -1 });
    if (kind < 0.4) return () => ({ producerId: -1, producerEpoch: 3 });
    if (kind < 0.5) return this.#foreignIdentity(id);
    const epochDelta = random.pick([0, 0, 0, -1, -1, 1]);
    return (side) => identity(side, id, epochDelta);
  }

  /** Picks a producer id of any transactional id, a previous one of this id, or an unknown one. */
  #foreignIdentity(id: TrackedTransaction): (side: BrokerSide) => Identity {
    const random = this.#random;
    const others = [...id.previousProducers, ...this.#ids.map(({ producer }) => producer)];
    const other = random.pick(others);
    const epochDelta = random.pick([0, 0, 1, -1]);
    if (other < 0 || random.chance(0.2)) {
      return () => ({ producerId: 4_000_000, producerEpoch: random.pick([0]) });
    }
    return (side) => identity(side, { producer: other }, epochDelta);
  }

  /** Picks the producer id and epoch for a request, which are usually the correct ones. */
  #identityOf(id: TrackedTransaction): (side: BrokerSide) => Identity {
    const kind = this.#random.next();
    if (kind < 0.12) return this.#foreignIdentity(id);
    const epochDelta = kind < 0.3 ? this.#random.pick([-1, -1, 1, 2]) : 0;
    return (side) => identity(side, id, epochDelta);
  }

  #topics(): { name: string; partitions: number[] }[] {
    const random = this.#random;
    const partitions = random.sample([0, 1, 2], random.between(1, 3));
    const topics = [{ name: this.#topic, partitions }];
    const roll = random.next();
    if (roll < 0.08) topics.push({ name: "not there", partitions: [0] });
    else if (roll < 0.14) topics[0]!.partitions.push(random.pick([-1, 7]));
    else if (roll < 0.18) return [];
    else if (roll < 0.22) topics[0]!.partitions.push(0);
    else if (roll < 0.26) topics[0]!.partitions.length = 0;
    else if (roll < 0.3) topics.push({ name: "__transaction_state", partitions: [0] });
    return topics;
  }

  /**
   * Whether to avoid requests that record the client's transaction version. At level 0, Kafka fails
   * to write that field, and then returns CONCURRENT_TRANSACTIONS for the id until it restarts.
   */
  get #avoidsVersionField(): boolean {
    return this.#level === 0;
  }

  async #addPartitions(id: TrackedTransaction): Promise<void> {
    const version = this.#random.between(0, 3);
    const identityOn = this.#identityOf(id);
    const topics = this.#topics();
    const transactionalId = this.#pickTransactionalId(id);
    this.#pair.step(`add partitions of ${transactionalId}`);
    await this.#pair.send(transactionCalls.addPartitions, version, (side: BrokerSide) => {
      const { producerId, producerEpoch } = identityOn(side);
      return {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: topics,
      };
    });
  }

  /** Sends the batched AddPartitionsToTxn request (versions 4 and 5) that brokers use. */
  async #addAsBroker(): Promise<void> {
    const random = this.#random;
    const version = random.between(4, 5);
    const ids = random.sample(this.#ids, random.between(1, 2));
    const transactions = ids.map((id) => ({
      transactionalId: this.#pickTransactionalId(id),
      verifyOnly: this.#avoidsVersionField || random.chance(0.5),
      topics: this.#topics(),
      identityOn: this.#identityOf(id),
    }));
    this.#pair.step(`add as a broker to ${ids.map((each) => each.transactionalId).join()}`);
    await this.#pair.send(transactionCalls.addPartitions, version, (side: BrokerSide) => ({
      transactions: transactions.map(({ identityOn, ...transaction }) => ({
        ...transaction,
        ...identityOn(side),
      })),
    }));
  }

  async #addOffsets(id: TrackedTransaction): Promise<void> {
    const version = this.#random.between(0, 4);
    const identityOn = this.#identityOf(id);
    const transactionalId = this.#pickTransactionalId(id);
    const groupId = this.#random.chance(0.1) ? "" : this.#topic;
    this.#pair.step(`add offsets of ${transactionalId}`);
    await this.#pair.send(transactionCalls.addOffsets, version, (side: BrokerSide) => ({
      transactionalId,
      ...identityOn(side),
      groupId,
    }));
  }

  async #end(id: TrackedTransaction): Promise<void> {
    const random = this.#random;
    const version = random.chance(0.5) && !this.#avoidsVersionField ? 5 : random.between(0, 4);
    const committed = random.chance(0.5);
    const identityOn = this.#identityOf(id);
    const transactionalId = this.#pickTransactionalId(id);
    this.#pair.step(`${committed ? "commit" : "abort"} of ${transactionalId}`);
    const responses = await this.#pair.send(transactionCalls.end, version, (side: BrokerSide) => ({
      transactionalId,
      ...identityOn(side),
      committed,
    }));
    this.#adoptIdentity(transactionalId === id.transactionalId ? id : undefined, responses);
  }

  async #describe(): Promise<void> {
    const random = this.#random;
    const known = this.#ids.map(({ transactionalId }) => transactionalId);
    const transactionalIds = random.sample([...known, known[0]!, "", "nobody's"], random.below(5));
    await this.#compareDescriptions(transactionalIds);
  }

  /**
   * Compares DescribeTransactions responses. Sorts partitions, because Kafka's order is arbitrary.
   */
  async #compareDescriptions(transactionalIds: readonly string[]): Promise<void> {
    const results: unknown[] = [];
    for (const side of this.#pair.sides) {
      const response = await side.connection.response(transactionCalls.describe, 0, {
        transactionalIds,
      });
      for (const { topics } of response.transactionStates) {
        for (const { partitions } of topics) partitions.sort((a, b) => a - b);
      }
      results.push(Object.fromEntries(side.flatten(response)));
    }
    this.#pair.compare("DescribeTransactions", results[0], results[1]);
  }

  /** Compares ListTransactions for this run's ids only, because others may still be changing. */
  async #list(): Promise<void> {
    const random = this.#random;
    const version = random.between(0, 2);
    const states = ["Empty", "Ongoing", "CompleteCommit", "CompleteAbort", "Dead", "ongoing", ""];
    const stateFilters = random.chance(0.5) ? [] : random.sample(states, random.between(1, 3));
    const isByProducer = random.chance(0.4);
    const producer = random.pick(this.#ids);
    const durationFilter = random.pick([-1, -1, 0, 500_000, -7]);
    const pattern = random.pick([null, "", ...this.#patterns()]);
    this.#pair.step("list");
    const results: unknown[] = [];
    for (const side of this.#pair.sides) {
      const { producerId } = identity(side, producer);
      const response = await side.connection.response(transactionCalls.list, version, {
        stateFilters,
        producerIdFilters: isByProducer ? [producerId] : [],
        ...(version >= 1 ? { durationFilter } : {}),
        ...(version >= 2 ? { transactionalIdPattern: pattern } : {}),
      });
      const ownTransactions = response.transactionStates.filter((each) =>
        each.transactionalId.startsWith(this.#topic),
      );
      const leaves = side.flatten({ ...response, transactionStates: ownTransactions });
      results.push(Object.fromEntries(leaves));
    }
    this.#pair.compare(`ListTransactions ${pattern}`, results[0], results[1]);
  }

  #patterns(): string[] {
    const topic = this.#topic;
    return [`${topic}-a`, topic, `${topic}-[ab]`, `${topic}.*`, ".*", "(", "a{2,1}", "x{1001}"];
  }

  async #findCoordinator(): Promise<void> {
    const random = this.#random;
    const version = random.between(0, 6);
    const keys = [this.#ids[0]!.transactionalId, "", this.#ids[1]!.transactionalId, "new"];
    const keyType = random.chance(0.8) ? TRANSACTION_KEY_TYPE : random.pick([7, -1]);
    this.#pair.step("find");
    await this.#pair.send(
      transactionCalls.findCoordinator,
      version,
      version >= 4
        ? { keyType, coordinatorKeys: random.sample(keys, random.below(4)) }
        : { key: random.pick(keys), ...(version >= 1 ? { keyType } : {}) },
    );
  }

  /** Returns the transactional id, or occasionally an empty or unknown one. */
  #pickTransactionalId({ transactionalId }: TrackedTransaction): string {
    return this.#random.chance(0.05) ? this.#random.pick(["", "nobody's"]) : transactionalId;
  }

  /** Makes the producer id and epoch in the responses current, if both brokers returned one. */
  #adoptIdentity(
    id: TrackedTransaction | undefined,
    responses: readonly (ProducerIdentity | undefined)[],
  ): void {
    const [naruResponse, kafkaResponse] = responses;
    if (naruResponse === undefined || kafkaResponse === undefined) return;
    if (naruResponse.producerId < 0 || kafkaResponse.producerId < 0) return;
    const producerIndex = this.#pair.naru.producers.length;
    for (const [index, side] of this.#pair.sides.entries()) {
      const { producerId, producerEpoch } = responses[index]!;
      side.producers.push({ id: producerId, epoch: producerEpoch });
    }
    if (id === undefined) return;
    if (id.producer >= 0) id.previousProducers.push(id.producer);
    id.producer = producerIndex;
  }
}

interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

function identity(
  side: BrokerSide,
  { producer }: Pick<TrackedTransaction, "producer">,
  epochDelta = 0,
): Identity {
  const known = side.producers[producer];
  if (known === undefined) return { producerId: 5_000_000, producerEpoch: 0 };
  return { producerId: known.id, producerEpoch: Math.max(0, known.epoch + epochDelta) };
}
