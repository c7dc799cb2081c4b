import { batchesIn } from "@naru/protocol";
import type { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { build, randomRecords } from "./batches.ts";
import type { BrokerSide } from "./broker-side.ts";
import { createCommonTopic } from "./common-topic.ts";
import { describeProducers } from "./idempotence.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { Scenario } from "./scenario.ts";
import { transactionCalls } from "./transaction-calls.ts";
import {
  GROUP_KEY_TYPE,
  TRANSACTION_KEY_TYPE,
  untilCoordinated,
  untilMarkersWritten,
} from "./transactional-ids.ts";

const PARTITIONS = 3;
const STEPS = 60;
const MARKER_STEPS = 8;
const TIMEOUT_MS = 10_000;
const READY_LIMIT_MS = 20_000;
const READ_COMMITTED = 1;
const LATEST = -1;

/** Simulates old and new transactional producers that send valid and invalid requests. */
export const transactions: Scenario = {
  name: "transactions",
  async run(pair, random, scope) {
    const run = new TransactionRun(pair, random, scope.topic);
    await run.begin();
    for (let step = 0; step < STEPS; step += 1) await run.step();
    // These steps come last, because the coordinator cannot recover from stray markers.
    for (let step = 0; step < MARKER_STEPS; step += 1) await run.writeStrayMarkers();
  },
};

/** A transactional id and its current producer, as an index into each side's `producers`. */
interface Writer {
  readonly transactionalId: string;
  /** Uses KIP-890, where the broker adds partitions and bumps the epoch after each transaction. */
  readonly usesKip890: boolean;
  producer: number;
  readonly sequences: Map<number, number>;
}

class TransactionRun {
  readonly #pair: BrokerPair;
  readonly #random: SeededRandom;
  readonly #topic: string;
  readonly #writers: Writer[];
  readonly #timeMs = Date.now();

  constructor(pair: BrokerPair, random: SeededRandom, topic: string) {
    this.#pair = pair;
    this.#random = random;
    this.#topic = topic;
    this.#writers = [true, false].map((usesKip890) => ({
      transactionalId: `${topic}-${usesKip890 ? "new" : "old"}`,
      usesKip890,
      producer: -1,
      sequences: new Map(),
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
      for (const { transactionalId } of this.#writers) {
        await untilCoordinated(side, TRANSACTION_KEY_TYPE, transactionalId);
      }
    }
    for (const writer of this.#writers) await this.#init(writer);
  }

  async step(): Promise<void> {
    const random = this.#random;
    const writer = random.pick(this.#writers);
    const roll = random.next();
    if (roll < 0.4) await this.#produce(writer);
    else if (roll < 0.52) await this.#commitOffsets(writer);
    else if (roll < 0.6 && !writer.usesKip890) await this.#addPartitions(writer);
    else if (roll < 0.64 && !writer.usesKip890) await this.#addOffsets(writer);
    else if (roll < 0.82) await this.#end(writer);
    else if (roll < 0.88) await this.#init(writer);
    await this.#compareState();
  }

  async writeStrayMarkers(): Promise<void> {
    await this.#writeMarkers(this.#random.pick(this.#writers));
    await this.#compareState();
  }

  async #init(writer: Writer): Promise<void> {
    const { transactionalId, usesKip890 } = writer;
    this.#pair.step(`init of ${transactionalId}`);
    const request = { transactionalId, transactionTimeoutMs: 60_000 };
    await this.#untilMarkersWritten(writer);
    const lines: string[] = [];
    const producer = this.#pair.naru.producers.length;
    for (const side of this.#pair.sides) {
      const before = side.producers[writer.producer]?.id;
      const response = await side.send(calls.initProducerId, usesKip890 ? 5 : 2, request);
      if (response === undefined || response === "no answer")
        throw new Error("InitProducerId failed.");
      const { errorCode, producerId: id, producerEpoch: epoch } = response;
      side.producers.push({ id, epoch });
      lines.push(`error ${errorCode}, epoch ${epoch}, ${id === before ? "same" : "new"} id`);
    }
    this.#pair.compare("InitProducerId", lines[0], lines[1]);
    await this.#untilMarkersWritten(writer);
    writer.producer = producer;
    writer.sequences.clear();
  }

  async #produce(writer: Writer): Promise<void> {
    const random = this.#random;
    const version = writer.usesKip890 ? random.between(12, 13) : random.between(3, 11);
    const partitions = random.sample([0, 1, 2], random.chance(0.7) ? 1 : 2);
    const isTransactional = !random.chance(0.04);
    const epochDelta = random.chance(0.08) ? random.pick([-1, 1]) : 0;
    const sequenceDelta = random.chance(0.1) ? random.pick([-1, 1, 2]) : 0;
    const transactionalId = random.chance(0.03) ? null : writer.transactionalId;
    const batches = partitions.map((index) => {
      const sequence = Math.max(0, (writer.sequences.get(index) ?? 0) + sequenceDelta);
      const records = randomRecords(random, { count: random.between(1, 3), timeMs: this.#timeMs });
      return { index, sequence, records };
    });
    this.#pair.step(`produce of ${writer.transactionalId}`);
    const [naruResponse] = await this.#pair.send(calls.produce, version, (side: BrokerSide) => ({
      transactionalId,
      acks: -1,
      timeoutMs: TIMEOUT_MS,
      topicData: [
        {
          ...(version >= 13 ? { topicId: side.topicId(this.#topic) } : { name: this.#topic }),
          partitionData: batches.map(({ index, sequence, records }) => {
            const { id, epoch } = side.producers[writer.producer]!;
            const producer = { producerId: id, producerEpoch: Math.max(0, epoch + epochDelta) };
            const options = { ...producer, baseSequence: sequence, isTransactional };
            return { index, records: build({ records, options }) };
          }),
        },
      ],
    }));
    for (const { index, sequence, records } of batches) {
      const response = naruResponse?.responses[0]?.partitionResponses.find(
        (each) => each.index === index,
      );
      if (response?.errorCode === 0) writer.sequences.set(index, sequence + records.length);
    }
  }

  async #commitOffsets(writer: Writer): Promise<void> {
    const random = this.#random;
    const version = writer.usesKip890 ? 5 : random.between(0, 4);
    const epochDelta = random.chance(0.1) ? random.pick([-1, 1]) : 0;
    const topic = random.chance(0.05) ? "not there" : this.#topic;
    const member =
      version >= 3 && random.chance(0.15)
        ? { memberId: random.pick(["", "m"]), generationId: random.pick([-1, 0, 3]) }
        : {};
    const partitions = random.sample([0, 1, 2, 3], random.between(1, 2)).map((partitionIndex) => ({
      partitionIndex,
      committedOffset: random.below(1_000),
      committedMetadata: random.chance(0.2) ? null : "m",
    }));
    const groupId = random.chance(0.05) ? "" : this.#topic;
    this.#pair.step(`offsets of ${writer.transactionalId}`);
    await this.#pair.send(transactionCalls.commitOffsets, version, (side: BrokerSide) => ({
      transactionalId: writer.transactionalId,
      groupId,
      ...identity(side, writer, epochDelta),
      ...member,
      topics: [{ name: topic, partitions }],
    }));
  }

  async #addPartitions(writer: Writer): Promise<void> {
    const random = this.#random;
    const partitions = random.sample([0, 1, 2], random.between(1, 3));
    this.#pair.step(`add partitions of ${writer.transactionalId}`);
    await this.#untilMarkersWritten(writer);
    const version = random.between(0, 3);
    await this.#pair.send(transactionCalls.addPartitions, version, (side: BrokerSide) => {
      const { producerId, producerEpoch } = identity(side, writer, 0);
      return {
        v3AndBelowTransactionalId: writer.transactionalId,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: [{ name: this.#topic, partitions }],
      };
    });
  }

  async #addOffsets(writer: Writer): Promise<void> {
    this.#pair.step(`add offsets of ${writer.transactionalId}`);
    await this.#untilMarkersWritten(writer);
    const version = this.#random.between(0, 3);
    await this.#pair.send(transactionCalls.addOffsets, version, (side: BrokerSide) => ({
      transactionalId: writer.transactionalId,
      ...identity(side, writer, 0),
      groupId: this.#topic,
    }));
  }

  async #end(writer: Writer): Promise<void> {
    const random = this.#random;
    const committed = random.chance(0.6);
    const version = writer.usesKip890 ? 5 : random.between(0, 4);
    const epochDelta = random.chance(0.05) ? random.pick([-1, 1]) : 0;
    this.#pair.step(`end of ${writer.transactionalId}`);
    const responses = await this.#pair.send(transactionCalls.end, version, (side: BrokerSide) => ({
      transactionalId: writer.transactionalId,
      ...identity(side, writer, epochDelta),
      committed,
    }));
    await this.#untilMarkersWritten(writer);
    // Kafka returns no producer id if there was no transaction to end.
    const hasProducerId = responses.every(
      (response) => response?.errorCode === 0 && response.producerId >= 0,
    );
    if (!writer.usesKip890 || !hasProducerId) return;
    writer.sequences.clear();
    for (const [index, side] of this.#pair.sides.entries()) {
      const { producerId: id, producerEpoch: epoch } = responses[index]!;
      side.producers[writer.producer] = { id, epoch };
    }
  }

  /** Sends WriteTxnMarkers directly, as an operator or a buggy coordinator would. */
  async #writeMarkers(writer: Writer): Promise<void> {
    const random = this.#random;
    const version = random.between(1, 2);
    const epochDelta = random.pick([-1, 0, 0, 1]);
    const marker = {
      transactionResult: random.chance(0.5),
      coordinatorEpoch: random.pick([0, 0, 0, 1, -1]),
      ...(version >= 2 ? { transactionVersion: random.pick([0, 1, 2]) } : {}),
      topics: [{ name: this.#topic, partitionIndexes: random.sample([0, 1, 2, 3], 2) }],
    };
    this.#pair.step(`markers for ${writer.transactionalId}`);
    await this.#pair.send(transactionCalls.writeMarkers, version, (side: BrokerSide) => ({
      markers: [{ ...identity(side, writer, epochDelta), ...marker }],
    }));
  }

  async #compareState(): Promise<void> {
    const name = this.#topic;
    await describeProducers(this.#pair, name);
    const requested = [0, 1, 2].map((partitionIndex) => ({ partitionIndex, timestamp: LATEST }));
    await this.#pair.send(calls.listOffsets, 9, {
      replicaId: -1,
      isolationLevel: READ_COMMITTED,
      topics: [{ name, partitions: requested }],
    });
    await this.#fetch();
    for (const requireStable of [false, true]) {
      const topics = [{ name, partitionIndexes: [0, 1, 2] }];
      const groups = [{ groupId: name, topics: this.#random.chance(0.5) ? topics : null }];
      await this.#pair.send(transactionCalls.fetchOffsets, 9, { requireStable, groups });
    }
  }

  /**
   * Compares read_committed fetches. Ignores aborted transactions beyond the returned batches,
   * which Kafka lists up to the next index entry.
   */
  async #fetch(): Promise<void> {
    const partitions = [0, 1, 2].map((partition) => ({
      partition,
      fetchOffset: this.#random.chance(0.7) ? 0 : this.#random.below(4),
      partitionMaxBytes: 1_048_576,
    }));
    const topics = [{ topic: this.#topic, partitions }];
    const request = { maxWaitMs: 0, minBytes: 0, isolationLevel: READ_COMMITTED, topics };
    const results: unknown[] = [];
    for (const side of this.#pair.sides) {
      const response = await side.connection.response(calls.fetch, 12, request);
      for (const found of response.responses.flatMap((topic) => topic.partitions)) {
        const batches = [...batchesIn(found.records ?? new Uint8Array(0))];
        const end = batches.at(-1)?.lastOffset ?? -1;
        found.abortedTransactions =
          found.abortedTransactions?.filter(({ firstOffset }) => firstOffset <= end) ?? null;
      }
      results.push(Object.fromEntries(side.flatten(response)));
    }
    this.#pair.compare("Fetch", results[0], results[1]);
  }

  /** Waits for the markers, which Kafka writes after it responds. */
  async #untilMarkersWritten({ transactionalId }: Writer): Promise<void> {
    await untilMarkersWritten(this.#pair, transactionalId);
  }
}

function identity(
  side: BrokerSide,
  writer: Writer,
  epochDelta: number,
): { producerId: number; producerEpoch: number } {
  const { id, epoch } = side.producers[writer.producer]!;
  return { producerId: id, producerEpoch: Math.max(0, epoch + epochDelta) };
}
