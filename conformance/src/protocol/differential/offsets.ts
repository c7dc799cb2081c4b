import type { SeededRandom } from "@naru/harness/seeded-random";
import { calls } from "@naru/harness/wire/calls";
import { build, codecs, randomRecords } from "./batches.ts";
import { createCommonTopic } from "./common-topic.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { Scenario } from "./scenario.ts";

const BATCHES = 30;
const QUERY_COUNT = 60;
const TIMEOUT_MS = 10_000;
const FIRST_VERSION_WITH_ISOLATION = 2;
const FIRST_VERSION_WITH_EPOCHS = 4;
const LATEST = -1;
const SENTINEL_TIMESTAMPS = [LATEST, -2, -3, -4, -5, -6, -7, -100] as const;

/** Looks up offsets by timestamp and leader epoch, with small segments and index intervals. */
export const offsets: Scenario = {
  name: "offsets",
  async run(pair, random, scope) {
    const name = scope.topic;
    const configs = {
      "internal.segment.bytes": random.pick(["1000", "3000", "100000"]),
      "index.interval.bytes": random.pick(["0", "100", "4096"]),
      "retention.ms": "-1",
    };
    pair.step("nothing deleted");
    await createCommonTopic(pair, { name, partitions: 2, configs });
    const startMs = Date.now() - 100_000_000;
    for (let i = 0; i < BATCHES; i += 1) await append(pair, random, { name, startMs });
    for (let i = 0; i < QUERY_COUNT; i += 1) {
      if (random.chance(0.03)) await deleteRecords(pair, random, name);
      if (random.chance(0.85)) await listOffsets(pair, random, { name, startMs });
      else await offsetForLeaderEpoch(pair, random, name);
    }
  },
};

interface FilledTopic {
  readonly name: string;
  readonly startMs: number;
}

async function append(
  pair: BrokerPair,
  random: SeededRandom,
  { name, startMs }: FilledTopic,
): Promise<void> {
  const timeMs = startMs + random.between(0, 1_000);
  const count = random.between(1, 8);
  const spreadMs = random.pick([0, 5, 300]);
  const records = build({
    records: randomRecords(random, { count, timeMs, spreadMs, valueBytesMax: 200 }),
    options: { compression: random.chance(0.5) ? random.pick(codecs) : "none" },
  });
  await pair.send(calls.produce, 9, {
    transactionalId: null,
    acks: -1,
    timeoutMs: TIMEOUT_MS,
    topicData: [{ name, partitionData: [{ index: 0, records }] }],
  });
}

async function deleteRecords(pair: BrokerPair, random: SeededRandom, name: string): Promise<void> {
  const partitions = [{ partitionIndex: 0, offset: random.between(0, 60) }];
  const topics = [{ name, partitions }];
  await pair.send(calls.deleteRecords, 2, { topics, timeoutMs: TIMEOUT_MS });
  pair.step("after DeleteRecords");
}

async function listOffsets(
  pair: BrokerPair,
  random: SeededRandom,
  { name, startMs }: FilledTopic,
): Promise<void> {
  const version = random.between(1, 11);
  const requested = random.sample([0, 1, 2], random.chance(0.8) ? 1 : 2);
  if (random.chance(0.05)) requested.push(requested[0]!);
  const partitions = requested.map((partitionIndex) => ({
    partitionIndex,
    timestamp: random.chance(0.3)
      ? random.pick(SENTINEL_TIMESTAMPS)
      : startMs + random.between(-400, 1_400),
    ...(version >= FIRST_VERSION_WITH_EPOCHS && random.chance(0.1)
      ? { currentLeaderEpoch: random.pick([0, 1, 5, -1]) }
      : {}),
  }));
  const topic = random.chance(0.05) ? random.pick(["not there", ""]) : name;
  await pair.send(calls.listOffsets, version, {
    replicaId: random.chance(0.1) ? random.pick([-2, 0, 1, 9]) : -1,
    ...(version >= FIRST_VERSION_WITH_ISOLATION ? { isolationLevel: random.below(2) } : {}),
    topics: [{ name: topic, partitions }],
  });
}

async function offsetForLeaderEpoch(
  pair: BrokerPair,
  random: SeededRandom,
  name: string,
): Promise<void> {
  const version = random.between(2, 4);
  await pair.send(calls.offsetForLeaderEpoch, version, {
    ...(version >= 3 ? { replicaId: -1 } : {}),
    topics: [
      {
        topic: random.chance(0.1) ? "not there" : name,
        partitions: [
          {
            partition: random.below(3),
            currentLeaderEpoch: random.pick([-1, -1, 0, 1]),
            leaderEpoch: random.pick([-1, 0, 0, 1, 2]),
          },
        ],
      },
    ],
  });
}
