import { ONE_UUID } from "@naru/protocol";
import type { SeededRandom } from "@naru/harness/seeded-random";
import { adminCalls } from "@naru/harness/wire/admin-calls";
import { calls } from "@naru/harness/wire/calls";
import type { BrokerSide } from "./broker-side.ts";
import { createCommonTopic } from "./common-topic.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { Scenario } from "./scenario.ts";

const STEPS = 40;
const FIRST_METADATA_WITH_AUTO_CREATION = 4;
const FIRST_METADATA_WITH_OPERATIONS = 8;
const FIRST_METADATA_WITH_IDS = 10;
/** The first version that can look up topics by id alone (KIP-516). */
const FIRST_METADATA_BY_ID = 12;

/** Requests metadata about brokers, and about existing, missing and invalid topics. */
export const cluster: Scenario = {
  name: "cluster",
  async run(pair, random, scope) {
    const names = [`${scope.topic}-x`, `${scope.topic}.y`, `${scope.topic}_z`];
    for (const [index, name] of names.entries()) {
      await createCommonTopic(pair, { name, partitions: index + 1 });
    }
    const unusualNames = ["", ".", "..", "a b", "x".repeat(250), "ü", `${scope.topic}-none`];
    for (let step = 0; step < STEPS; step += 1) {
      const kind = random.next();
      if (kind < 0.5) await metadata(pair, random, { names, unusualNames });
      else if (kind < 0.75) await describeTopicPartitions(pair, random, { names, unusualNames });
      else if (kind < 0.85) await describeCluster(pair, random);
      else if (kind < 0.9) await listConfigResources(pair, random);
      else if (kind < 0.95) await describeLogDirs(pair, random, names);
      else await describeProducersOf(pair, random, { names, unusualNames });
    }
  },
};

interface Topics {
  readonly names: readonly string[];
  readonly unusualNames: readonly string[];
}

async function metadata(
  pair: BrokerPair,
  random: SeededRandom,
  { names, unusualNames }: Topics,
): Promise<void> {
  const version = random.between(0, 13);
  // Old versions always auto-create a missing topic, which Kafka does asynchronously.
  const others =
    version < FIRST_METADATA_WITH_AUTO_CREATION ? unusualNames.slice(0, -1) : unusualNames;
  const requested = [
    ...random.sample(names, random.below(3)),
    ...random.sample(others, random.below(3)),
  ];
  if (requested.length > 0 && random.chance(0.1)) requested.push(requested[0]!);
  const isById = version >= FIRST_METADATA_BY_ID && random.chance(0.3);
  const topics = (side: BrokerSide): { name: string | null; topicId?: string }[] => {
    if (!isById) return requested.map((name) => ({ name }));
    const ids = names.map((name) => ({ name: null, topicId: side.topicId(name) }));
    return [...ids, { name: null, topicId: ONE_UUID }];
  };
  // In version 0, an empty list means all topics, including those of other sequences.
  if (requested.length === 0 && version === 0) return;
  await pair.send(calls.metadata, version, (side) => ({
    topics: topics(side),
    ...(version >= FIRST_METADATA_WITH_AUTO_CREATION ? { allowAutoTopicCreation: false } : {}),
    ...(version >= FIRST_METADATA_WITH_OPERATIONS
      ? { includeTopicAuthorizedOperations: version % 2 === 0 }
      : {}),
    ...(version >= FIRST_METADATA_WITH_OPERATIONS && version <= FIRST_METADATA_WITH_IDS
      ? { includeClusterAuthorizedOperations: version % 2 === 0 }
      : {}),
  }));
}

async function describeTopicPartitions(
  pair: BrokerPair,
  random: SeededRandom,
  { names, unusualNames }: Topics,
): Promise<void> {
  const requested = [
    ...random.sample(names, random.between(1, 3)),
    ...random.sample(unusualNames, random.below(2)),
  ];
  if (random.chance(0.1)) requested.push(requested[0]!);
  const cursor = random.chance(0.3)
    ? {
        topicName: random.pick([...requested, "zzz", "a"]),
        partitionIndex: random.pick([0, 1, 2, -1, 9]),
      }
    : null;
  await pair.send(adminCalls.describeTopicPartitions, 0, {
    topics: requested.map((name) => ({ name })),
    responsePartitionLimit: random.pick([2000, 1, 2, 3, 5]),
    cursor,
  });
}

async function describeCluster(pair: BrokerPair, random: SeededRandom): Promise<void> {
  const version = random.between(0, 2);
  await pair.send(adminCalls.describeCluster, version, {
    includeClusterAuthorizedOperations: random.chance(0.5),
    ...(version >= 1 ? { endpointType: random.pick([1, 1, 2, 0, 3]) } : {}),
    ...(version >= 2 ? { includeFencedBrokers: random.chance(0.5) } : {}),
  });
}

async function listConfigResources(pair: BrokerPair, random: SeededRandom): Promise<void> {
  // Type 2 lists the topics of all sequences, which exist on both brokers.
  const version = random.between(0, 1);
  const resourceTypes = random.sample([4, 8, 16, 32, 2, 99], random.between(1, 2));
  await pair.send(adminCalls.listConfigResources, version, version === 0 ? {} : { resourceTypes });
}

async function describeLogDirs(
  pair: BrokerPair,
  random: SeededRandom,
  names: readonly string[],
): Promise<void> {
  const topics = [{ topic: random.pick([...names, "nowhere"]), partitions: [0, 7] }];
  await pair.send(adminCalls.describeLogDirs, random.between(1, 4), { topics });
}

async function describeProducersOf(
  pair: BrokerPair,
  random: SeededRandom,
  { names, unusualNames }: Topics,
): Promise<void> {
  const topics = random
    .sample([...names, ...unusualNames], 2)
    .map((name) => ({ name, partitionIndexes: random.sample([0, 1, 5, -1], 2) }));
  await pair.send(adminCalls.describeProducers, 0, { topics });
}
