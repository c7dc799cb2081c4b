import type { SeededRandom } from "@naru/harness/seeded-random";
import { calls } from "@naru/harness/wire/calls";
import { build, codecs, randomRecords } from "./batches.ts";
import type { BrokerSide } from "./broker-side.ts";
import { createCommonTopic } from "./common-topic.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { TopicScope, Scenario } from "./scenario.ts";

const PARTITIONS = 3;
const STEPS = 50;
const TIMEOUT_MS = 10_000;
const MEBIBYTE = 1024 * 1024;
const FIRST_VERSION_WITH_SESSIONS = 7;
const FIRST_VERSION_WITH_EPOCHS = 9;
const FIRST_VERSION_WITH_FETCHED_EPOCHS = 12;
const FIRST_VERSION_WITH_IDS = 13;
const SESSIONS = ["one", "two"] as const;

/** Fetches with random offsets, limits and sessions while records are appended and deleted. */
export const fetching: Scenario = {
  name: "fetch",
  async run(pair, random, scope) {
    await new FetchRun(pair, random, scope).run();
  },
};

/** The generator's model of a fetch session. */
interface Session {
  epoch: number;
  version: number;
}

class FetchRun {
  readonly #pair: BrokerPair;
  readonly #random: SeededRandom;
  readonly #topics: readonly string[];
  readonly #sessions = new Map<string, Session>();
  /** The approximate end offset of each partition. */
  readonly #endOffsets = new Map<string, number>();

  constructor(pair: BrokerPair, random: SeededRandom, scope: TopicScope) {
    this.#pair = pair;
    this.#random = random;
    this.#topics = [`${scope.topic}-a`, `${scope.topic}-b`];
  }

  async run(): Promise<void> {
    for (const name of this.#topics) {
      const configs = { "index.interval.bytes": "100" };
      await createCommonTopic(this.#pair, { name, partitions: PARTITIONS, configs });
    }
    for (let i = 0; i < 12; i += 1) await this.#append();
    for (let step = 0; step < STEPS; step += 1) {
      if (this.#random.chance(0.15)) await this.#append();
      if (this.#random.chance(0.05)) await this.#deleteRecords();
      if (this.#random.chance(0.5)) await this.#fetch();
      else await this.#fetchInSession();
    }
  }

  async #append(): Promise<void> {
    const random = this.#random;
    const topic = random.pick(this.#topics);
    const index = random.below(PARTITIONS);
    const count = random.between(1, 6);
    const records = build({
      records: randomRecords(random, { count, timeMs: Date.now(), valueBytesMax: 300 }),
      options: { compression: random.chance(0.3) ? random.pick(codecs) : "none" },
    });
    const key = `${topic}/${index}`;
    this.#endOffsets.set(key, (this.#endOffsets.get(key) ?? 0) + count);
    await this.#pair.send(calls.produce, 9, {
      transactionalId: null,
      acks: -1,
      timeoutMs: TIMEOUT_MS,
      topicData: [{ name: topic, partitionData: [{ index, records }] }],
    });
  }

  async #deleteRecords(): Promise<void> {
    const random = this.#random;
    const name = random.chance(0.1) ? "nowhere" : random.pick(this.#topics);
    const partitionIndex = random.below(PARTITIONS + 1);
    const end = this.#endOffsets.get(`${name}/${partitionIndex}`) ?? 0;
    const offset = random.pick([
      -1,
      -2,
      random.between(0, end),
      end,
      end + 1,
      random.between(0, end),
    ]);
    this.#pair.step("delete records");
    await this.#pair.send(calls.deleteRecords, random.between(0, 2), {
      topics: [{ name, partitions: [{ partitionIndex, offset }] }],
      timeoutMs: TIMEOUT_MS,
    });
  }

  async #fetch(): Promise<void> {
    const random = this.#random;
    const version = random.between(4, 18);
    const topics = random.sample(this.#topics, random.between(1, 2));
    if (random.chance(0.05)) topics.push("not there");
    const requested = this.#partitions(topics, version);
    const limits = this.#limits(requested);
    this.#pair.step("no session");
    await this.#pair.send(calls.fetch, version, (side) => ({
      ...limits,
      ...(version >= FIRST_VERSION_WITH_SESSIONS ? { sessionId: 0, sessionEpoch: -1 } : {}),
      topics: withIds(requested, version, side),
    }));
  }

  async #fetchInSession(): Promise<void> {
    const random = this.#random;
    const name = random.pick(SESSIONS);
    const session = this.#sessions.get(name);
    if (session === undefined || random.chance(0.1)) return this.#beginSession(name);
    const { epoch, version, hasUnknownId } = this.#perturb(session);
    const topics = random.chance(0.5) ? [] : random.sample(this.#topics, 1);
    const requested = this.#partitions(topics, version);
    const forgotten = random.chance(0.25) ? [random.pick(this.#topics)] : [];
    const forgottenPartitions = forgotten.map((topic) => ({
      topic,
      partitions: random.sample([0, 1, 2], 2),
    }));
    const limits = this.#largeLimits();
    this.#pair.step(`session ${name} epoch ${epoch} of ${session.epoch} (version ${version})`);
    const [, kafkaResponse] = await this.#pair.send(calls.fetch, version, (side) => ({
      ...limits,
      sessionId: hasUnknownId ? 77 : side.sessions.get(name)!,
      sessionEpoch: epoch,
      topics: withIds(requested, version, side),
      forgottenTopicsData: withIds(forgottenPartitions, version, side),
    }));
    if (epoch === -1 || kafkaResponse === undefined || kafkaResponse.sessionId === 0) {
      if (!hasUnknownId && kafkaResponse?.errorCode === 0) this.#sessions.delete(name);
    } else if (kafkaResponse.errorCode === 0) session.epoch += 1;
  }

  /**
   * Returns the session's epoch and version, or occasionally a wrong epoch, version or session id.
   */
  #perturb({ epoch, version }: Session): Session & { hasUnknownId: boolean } {
    const random = this.#random;
    const roll = random.next();
    if (roll < 0.05)
      return { epoch: epoch + random.pick([1, -1, 5]), version, hasUnknownId: false };
    if (roll < 0.1) {
      const other = version >= FIRST_VERSION_WITH_IDS ? 12 : 15;
      return { epoch, version: other, hasUnknownId: false };
    }
    if (roll < 0.14) return { epoch, version, hasUnknownId: true };
    return { epoch: roll < 0.18 ? -1 : epoch, version, hasUnknownId: false };
  }

  async #beginSession(name: string): Promise<void> {
    const random = this.#random;
    const version = random.between(FIRST_VERSION_WITH_SESSIONS, 18);
    const requested = this.#partitions(this.#topics, version);
    const limits = this.#largeLimits();
    this.#pair.step(`begin session ${name} (version ${version})`);
    const [naruResponse, kafkaResponse] = await this.#pair.send(calls.fetch, version, (side) => ({
      ...limits,
      sessionId: 0,
      sessionEpoch: 0,
      topics: withIds(requested, version, side),
    }));
    this.#pair.naru.sessions.set(name, naruResponse?.sessionId ?? 0);
    this.#pair.kafka.sessions.set(name, kafkaResponse?.sessionId ?? 0);
    this.#sessions.set(name, { epoch: 1, version });
  }

  /**
   * Picks fetch limits, and reduces the request to one partition if they are small. With several,
   * the result would depend on their order and on the partial batches that only Kafka sends.
   */
  #limits(requested: RequestedTopic[]): Limits {
    const random = this.#random;
    const first = requested[0]!.partitions[0]!;
    if (random.chance(0.5)) return this.#largeLimits();
    requested.splice(0, requested.length, { ...requested[0]!, partitions: [first] });
    first.partitionMaxBytes = random.pick([0, 1, 100, 300, 1_000, MEBIBYTE]);
    return { ...this.#largeLimits(), maxBytes: random.pick([0, 1, 100, 500, 2_000, MEBIBYTE]) };
  }

  #largeLimits(): Limits {
    const random = this.#random;
    return {
      maxWaitMs: random.pick([0, 0, 5, 20]),
      minBytes: random.pick([0, 1, 1, 100, 100_000]),
      maxBytes: MEBIBYTE,
      isolationLevel: random.below(2),
    };
  }

  #partitions(topics: readonly string[], version: number): RequestedTopic[] {
    const random = this.#random;
    return topics.map((topic) => {
      const indexes = random.sample(
        [0, 1, 2, ...(random.chance(0.1) ? [3, -1] : [])],
        random.between(1, 3),
      );
      return { topic, partitions: indexes.map((index) => this.#partition(topic, index, version)) };
    });
  }

  #partition(topic: string, partition: number, version: number): RequestedPartition {
    const random = this.#random;
    const end = this.#endOffsets.get(`${topic}/${partition}`) ?? 0;
    const epochs: { currentLeaderEpoch?: number; lastFetchedEpoch?: number } = {};
    if (version >= FIRST_VERSION_WITH_EPOCHS && random.chance(0.1)) {
      epochs.currentLeaderEpoch = random.pick([0, 0, 1, -1]);
    }
    if (version >= FIRST_VERSION_WITH_FETCHED_EPOCHS && random.chance(0.1)) {
      epochs.lastFetchedEpoch = random.pick([0, 0, 1, 3]);
    }
    return {
      partition,
      fetchOffset: random.chance(0.1)
        ? random.pick([-1, -2, end + 1, end + 100, 2 ** 40])
        : random.between(0, end),
      partitionMaxBytes: MEBIBYTE,
      ...epochs,
    };
  }
}

interface Limits {
  readonly maxWaitMs: number;
  readonly minBytes: number;
  readonly maxBytes: number;
  readonly isolationLevel: number;
}

interface RequestedPartition {
  readonly partition: number;
  readonly fetchOffset: number;
  partitionMaxBytes: number;
  readonly currentLeaderEpoch?: number;
  readonly lastFetchedEpoch?: number;
}

interface RequestedTopic {
  readonly topic: string;
  readonly partitions: RequestedPartition[];
}

function withIds<Topic extends { readonly topic: string }>(
  topics: readonly Topic[],
  version: number,
  side: BrokerSide,
): (Omit<Topic, "topic"> & { topic?: string; topicId?: string })[] {
  if (version < FIRST_VERSION_WITH_IDS) return [...topics];
  return topics.map(({ topic, ...rest }) => ({ ...rest, topicId: side.topicId(topic) }));
}
