import { ZERO_UUID } from "@naru/protocol";
import type { SeededRandom } from "@naru/harness/seeded-random";
import { adminCalls } from "@naru/harness/wire/admin-calls";
import { calls } from "@naru/harness/wire/calls";
import type { BrokerPair } from "./broker-pair.ts";
import type { TopicScope, Scenario } from "./scenario.ts";

const STEPS = 50;
const TIMEOUT_MS = 10_000;
const TOPIC = 2;
const FIRST_DELETION_BY_ID = 6;

/** Creates, alters and deletes topics and configurations with valid and invalid arguments. */
export const administration: Scenario = {
  name: "admin",
  async run(pair, random, scope) {
    await new AdminRun(pair, random, scope).run();
  },
};

/** Valid and invalid values for a sample of topic configuration keys. */
const configValues: Readonly<Record<string, readonly (string | null)[]>> = {
  "retention.ms": ["1000", "-1", "-2", "abc", "", null, "99999999999999999999"],
  "segment.bytes": ["1048576", "100", "2147483648", "1.5"],
  "cleanup.policy": ["delete", "Delete", "delete,delete", "nothing", ""],
  "compression.type": ["producer", "gzip", "uncompressed", "bzip2", ""],
  "compression.gzip.level": ["-1", "9", "0", "10"],
  "compression.zstd.level": ["3", "-5", "23"],
  "max.message.bytes": ["1000", "-1", "0"],
  "min.insync.replicas": ["1", "0", "2", "-3"],
  "message.timestamp.type": ["CreateTime", "LogAppendTime", "Never"],
  "message.timestamp.before.max.ms": ["100", "-5"],
  "unclean.leader.election.enable": ["true", "TRUE", "maybe", null],
  "min.cleanable.dirty.ratio": ["0.5", "2", "x"],
  "flush.messages": ["1", "0"],
  "index.interval.bytes": ["4096", "-1"],
  preallocate: ["false", "0"],
  "no.such.key": ["1"],
  "delete.retention.ms": ["5"],
  "file.delete.delay.ms": ["60000", "-1"],
  "remote.storage.enable": ["false"],
};

class AdminRun {
  readonly #pair: BrokerPair;
  readonly #random: SeededRandom;
  readonly #prefix: string;
  /** The valid topic names that the sequence uses. */
  readonly #names: readonly string[];

  constructor(pair: BrokerPair, random: SeededRandom, scope: TopicScope) {
    this.#pair = pair;
    this.#random = random;
    this.#prefix = scope.topic;
    this.#names = ["a", "b", "c.d", "c_d", "e"].map((name) => `${scope.topic}${name}`);
  }

  async run(): Promise<void> {
    const random = this.#random;
    for (let step = 0; step < STEPS; step += 1) {
      const kind = random.next();
      if (kind < 0.3) await this.#createTopics();
      else if (kind < 0.4) await this.#deleteTopics();
      else if (kind < 0.55) await this.#createPartitions();
      else if (kind < 0.75) await this.#incrementalAlterConfigs();
      else if (kind < 0.82) await this.#alterConfigs();
      else await this.#describeConfigs();
    }
  }

  #randomName(): string {
    const random = this.#random;
    if (random.chance(0.88)) return random.pick(this.#names);
    return random.pick(["", ".", "..", "a b", "y".repeat(250), `${this.#prefix}/`, "__x y"]);
  }

  #randomNames(): string[] {
    const random = this.#random;
    const names = Array.from({ length: random.between(1, 3) }, () => this.#randomName());
    if (random.chance(0.06)) names.push(names[0]!);
    return names;
  }

  async #createTopics(): Promise<void> {
    const random = this.#random;
    const version = random.between(2, 7);
    // Which of two colliding names Kafka creates depends on its hash table order.
    const names = this.#randomNames().filter((name, _, all) => !collidesWithOther(name, all));
    const topics = names.map((name) => this.#newTopic(name, version));
    this.#pair.step("create topics");
    await this.#pair.send(calls.createTopics, version, {
      topics,
      timeoutMs: TIMEOUT_MS,
      validateOnly: random.chance(0.2),
    });
    await this.#refreshTopicIds();
  }

  #newTopic(
    name: string,
    version: number,
  ): Parameters<typeof calls.createTopics.encode>[1]["topics"][number] {
    const random = this.#random;
    const isAssigned = random.chance(0.2);
    const defaultValue = version >= 4 ? [-1] : [1];
    return {
      name,
      numPartitions:
        isAssigned && random.chance(0.8) ? -1 : random.pick([1, 2, 3, 0, -2, ...defaultValue]),
      replicationFactor:
        isAssigned && random.chance(0.8)
          ? -1
          : random.pick([1, 1, 1, 1, 0, 2, -2, ...defaultValue]),
      assignments: isAssigned ? this.#assignments() : [],
      configs: random.chance(0.4) ? this.#settings(1) : [],
    };
  }

  #assignments(): { partitionIndex: number; brokerIds: number[] }[] {
    const random = this.#random;
    return Array.from({ length: random.between(1, 3) }, (_, partitionIndex) => ({
      partitionIndex: random.chance(0.1) ? partitionIndex + 1 : partitionIndex,
      brokerIds: random.chance(0.85) ? [1] : random.pick([[], [2], [1, 1], [1, 2]]),
    }));
  }

  #settings(count: number): { name: string; value: string | null }[] {
    const random = this.#random;
    return random
      .sample(Object.keys(configValues), count)
      .map((name) => ({ name, value: random.pick(configValues[name]!) }));
  }

  async #deleteTopics(): Promise<void> {
    const random = this.#random;
    const version = random.between(1, 6);
    const names = this.#randomNames();
    this.#pair.step("delete topics");
    if (version < FIRST_DELETION_BY_ID) {
      await this.#pair.send(calls.deleteTopics, version, {
        topicNames: names,
        timeoutMs: TIMEOUT_MS,
      });
      return;
    }
    const kinds = names.map(() => random.next());
    await this.#pair.send(calls.deleteTopics, version, (side) => ({
      topics: names.map((name, index) => {
        const kind = kinds[index]!;
        if (kind < 0.45) return { name, topicId: ZERO_UUID };
        if (kind < 0.9) return { name: null, topicId: side.topicId(name) };
        return kind < 0.95
          ? { name, topicId: side.topicId(name) }
          : { name: null, topicId: ZERO_UUID };
      }),
      timeoutMs: TIMEOUT_MS,
    }));
  }

  async #createPartitions(): Promise<void> {
    const random = this.#random;
    const topics = this.#randomNames().map((name) => ({
      name,
      count: random.pick([1, 2, 3, 4, 5, 0, -1]),
      assignments: random.chance(0.8)
        ? null
        : Array.from({ length: random.between(0, 2) }, () => ({
            brokerIds: random.chance(0.8) ? [1] : random.pick([[], [2], [1, 1]]),
          })),
    }));
    this.#pair.step("create partitions");
    await this.#pair.send(calls.createPartitions, random.between(0, 3), {
      topics,
      timeoutMs: TIMEOUT_MS,
      validateOnly: random.chance(0.2),
    });
  }

  #resource(): { resourceType: number; resourceName: string } {
    const random = this.#random;
    if (random.chance(0.85)) return { resourceType: TOPIC, resourceName: this.#randomName() };
    return random.pick([
      { resourceType: 4, resourceName: "1" },
      { resourceType: 4, resourceName: "2" },
      { resourceType: 4, resourceName: "x" },
      { resourceType: 0, resourceName: "a" },
      { resourceType: 99, resourceName: "a" },
      { resourceType: 8, resourceName: "1" },
    ]);
  }

  async #incrementalAlterConfigs(): Promise<void> {
    const random = this.#random;
    const candidates = [this.#resource(), ...(random.chance(0.3) ? [this.#resource()] : [])];
    const resources = withoutDuplicates(candidates).map(({ resourceType, resourceName }) => {
      const configs = this.#settings(1).map(({ name, value }) => ({
        name,
        value,
        configOperation: random.pick([0, 0, 0, 1, 2, 3]),
      }));
      if (random.chance(0.05)) configs.push(configs[0]!);
      // Changing a broker setting would affect all other sequences.
      return { resourceType, resourceName, configs: resourceType === 4 ? [] : configs };
    });
    this.#pair.step("alter configurations");
    await this.#pair.send(calls.alterConfigs, random.between(0, 1), {
      resources,
      validateOnly: random.chance(0.2),
    });
  }

  async #alterConfigs(): Promise<void> {
    const random = this.#random;
    const { resourceType, resourceName } = this.#resource();
    const configs = this.#settings(random.between(0, 1));
    this.#pair.step("alter all configurations");
    await this.#pair.send(adminCalls.alterConfigs, random.between(0, 2), {
      resources: [{ resourceType, resourceName, configs: resourceType === 4 ? [] : configs }],
      validateOnly: random.chance(0.2),
    });
  }

  async #describeConfigs(): Promise<void> {
    const random = this.#random;
    const version = random.between(1, 4);
    const { resourceType, resourceName } = this.#resource();
    const configurationKeys =
      resourceType === TOPIC && random.chance(0.5)
        ? null
        : random.sample([...Object.keys(configValues), "log.dirs"], 3);
    this.#pair.step("describe configurations");
    await this.#pair.send(calls.describeConfigs, version, {
      resources: [{ resourceType, resourceName, configurationKeys }],
      includeSynonyms: random.chance(0.5),
      ...(version >= 3 ? { includeDocumentation: false } : {}),
    });
  }

  /**
   * Refreshes the topic ids, which differ between the brokers and change when a topic is recreated.
   */
  async #refreshTopicIds(): Promise<void> {
    for (const side of this.#pair.sides) await side.loadTopicIds(this.#names);
  }
}

function collidesWithOther(name: string, all: readonly string[]): boolean {
  return name.endsWith("c_d") && all.some((other) => other.endsWith("c.d"));
}

/** Removes duplicate resources, because Kafka's hash table keeps only one of them. */
function withoutDuplicates<
  Resource extends { readonly resourceType: number; resourceName: string },
>(resources: readonly Resource[]): Resource[] {
  return resources.filter(
    (one, index) =>
      resources.findIndex(
        (other) =>
          other.resourceType === one.resourceType && other.resourceName === one.resourceName,
      ) === index,
  );
}
