import type { SeededRandom } from "@naru/harness/seeded-random";
import { adminCalls } from "@naru/harness/wire/admin-calls";
import { calls } from "@naru/harness/wire/calls";
import { type BatchPlan, build, codecs, randomRecords } from "./batches.ts";
import type { BrokerSide } from "./broker-side.ts";
import { createCommonTopic } from "./common-topic.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { TopicScope, Scenario } from "./scenario.ts";

const PARTITIONS = 3;
const STEPS = 40;
const TIMEOUT_MS = 10_000;
const SEQUENCE_MAX = 0x7fff_ffff;
const SEQUENCE_MODULUS = 0x8000_0000;

/** A sent batch that may be resent. `producer` is -1 if the batch is not idempotent. */
interface SentBatch extends BatchPlan {
  readonly producer: number;
  readonly partition: number;
}

/** The generator's model of a producer's epoch and next sequence number in one partition. */
interface SequenceState {
  epoch: number;
  next: number;
}

/** Sends idempotent batches with valid and invalid epochs and sequence numbers. */
export const idempotence: Scenario = {
  name: "idempotence",
  async run(pair, random, scope) {
    const sequence = new ProducerSequence(pair, random, scope);
    await sequence.begin();
    await sequence.runSteps(STEPS);
  },
};

/** A sequence of produce requests that can continue after the brokers restart. */
export class ProducerSequence {
  /** The current brokers. A replacement pair must have the same producers and topics. */
  pair: BrokerPair;
  readonly #random: SeededRandom;
  readonly #topic: string;
  readonly #sequenceStates = new Map<string, SequenceState>();
  readonly #sent: SentBatch[] = [];
  readonly #timeMs = Date.now();
  #firstProducer = 0;

  constructor(pair: BrokerPair, random: SeededRandom, scope: TopicScope) {
    this.pair = pair;
    this.#random = random;
    this.#topic = scope.topic;
  }

  async begin(): Promise<void> {
    const { pair } = this;
    await createCommonTopic(pair, {
      name: this.#topic,
      partitions: PARTITIONS,
      configs: { "internal.segment.bytes": "900", "index.interval.bytes": "300" },
    });
    this.#firstProducer = pair.naru.producers.length;
    for (let i = 0; i < 3; i += 1) {
      for (const side of pair.sides) await side.addProducer();
    }
  }

  async runSteps(steps: number): Promise<void> {
    for (let step = 0; step < steps; step += 1) {
      if (this.#random.chance(0.05)) await this.pair.reconnect();
      await this.#produce();
      await describeProducers(this.pair, this.#topic);
    }
  }

  async #produce(): Promise<void> {
    const random = this.#random;
    const partitions = random.sample([0, 1, 2], random.chance(0.7) ? 1 : random.between(2, 3));
    const chosen = partitions.map((partition) => this.#chooseBatch(partition));
    const acks = random.pick([-1, -1, 1, 1, 0]);
    const version = random.between(3, 13);
    const usable =
      version < 7 ? chosen.filter((sent) => sent.options.compression !== "zstd") : chosen;
    if (usable.length === 0) return;
    const draft = (side: BrokerSide): Parameters<typeof calls.produce.encode>[1] => ({
      transactionalId: null,
      acks,
      timeoutMs: TIMEOUT_MS,
      topicData: [
        {
          ...(version >= 13 ? { topicId: side.topicId(this.#topic) } : { name: this.#topic }),
          partitionData: usable.map((sent) => ({
            index: sent.partition,
            records: build(sent, {
              producerId: sent.producer < 0 ? -1 : side.producers[sent.producer]!.id,
            }),
          })),
        },
      ],
    });
    if (acks === 0) await this.#produceWithoutAcks(version, draft);
    else await this.pair.send(calls.produce, version, draft);
    this.#sent.push(...usable);
  }

  /**
   * Produces with acks=0. A second request on the same connection confirms that it was processed.
   */
  async #produceWithoutAcks(
    version: number,
    draft: (side: BrokerSide) => Parameters<typeof calls.produce.encode>[1],
  ): Promise<void> {
    for (const side of this.pair.sides)
      await side.sendWithoutResponse(calls.produce, version, draft(side));
    await describeProducers(this.pair, this.#topic);
  }

  #chooseBatch(partition: number): SentBatch {
    const random = this.#random;
    const before = this.#sent.filter((sent) => sent.partition === partition);
    if (before.length > 0 && random.chance(0.3))
      return before.at(-random.between(1, 7)) ?? before[0]!;
    if (before.length > 0 && random.chance(0.05)) return { ...random.pick(this.#sent), partition };
    if (random.chance(0.15)) return this.#newBatch(partition, -1, {});
    return this.#nextIdempotentBatch(partition);
  }

  #nextIdempotentBatch(partition: number): SentBatch {
    const random = this.#random;
    const producer = this.#firstProducer + random.below(3);
    const key = `${producer}/${partition}`;
    const isFirst = !this.#sequenceStates.has(key);
    const state = this.#sequenceStates.get(key) ?? { epoch: 0, next: 0 };
    this.#sequenceStates.set(key, state);
    if (isFirst && random.chance(0.3))
      state.next = random.pick([7, SEQUENCE_MAX - 2, SEQUENCE_MAX, 1]);
    const roll = random.next();
    const { epoch, next } = this.#perturb(state, roll);
    const sent = this.#newBatch(partition, producer, { producerEpoch: epoch, baseSequence: next });
    if (next === state.next || roll >= 0.2) {
      state.epoch = epoch;
      state.next = (next + sent.records.length) % SEQUENCE_MODULUS;
    }
    return sent;
  }

  /** Returns the expected epoch and sequence number, or one of several kinds of wrong ones. */
  #perturb({ epoch, next }: SequenceState, roll: number): SequenceState {
    const random = this.#random;
    if (roll < 0.1) return { epoch, next: (next + random.between(1, 3)) % SEQUENCE_MODULUS };
    if (roll < 0.15) return { epoch, next: Math.max(0, next - random.between(1, 3)) };
    if (roll < 0.22) return { epoch: epoch + 1, next };
    if (roll < 0.27) return { epoch: epoch + 1, next: 0 };
    if (roll < 0.31) return { epoch: Math.max(0, epoch - 1), next };
    if (roll < 0.33) return { epoch, next: 0 };
    if (roll < 0.35) return { epoch, next: SEQUENCE_MAX - random.below(3) };
    return { epoch, next };
  }

  #newBatch(partition: number, producer: number, options: BatchPlan["options"]): SentBatch {
    const random = this.#random;
    const records = randomRecords(random, { count: random.between(1, 5), timeMs: this.#timeMs });
    const compression = random.chance(0.3) ? random.pick(codecs) : "none";
    return { partition, producer, records, options: { ...options, compression } };
  }
}

/** Compares the producer state of a topic's partitions. */
export async function describeProducers(pair: BrokerPair, topic: string): Promise<void> {
  const partitionIndexes = Array.from({ length: PARTITIONS }, (_, index) => index);
  await pair.send(adminCalls.describeProducers, 0, { topics: [{ name: topic, partitionIndexes }] });
}
