import { Kafka, type KafkaOptions, type NewTopic } from "@naru/client";
import { silentLogger, type Runtime } from "@naru/runtime";

/** The options of a test cluster for `StaleBroker`. */
export const THREE_BROKERS = { time: "virtual", seed: 1, brokers: 3 } as const;

/** Longer than a controller needs to fence a broker and to elect new leaders. */
const FAILOVER_MS = 12_000;

/** The part of a test cluster that `StaleBroker` uses. */
interface TestCluster {
  clientOptions(): KafkaOptions;
  runtime(name: string): Runtime;
  createTopic(name: string, options: Omit<NewTopic, "name">): Promise<void>;
  disconnect(sideA: readonly number[], sideB: readonly (number | "controller")[]): void;
}

/**
 * Makes broker 1 of three stale: it loses the other nodes, but clients still reach it. It is also
 * the first bootstrap server. Call the methods inside the cluster's `run`.
 */
export class StaleBroker {
  /** The warnings of all clients from `connect`. */
  readonly warnings: string[] = [];
  readonly #cluster: TestCluster;

  constructor(cluster: TestCluster) {
    this.#cluster = cluster;
  }

  /** Creates a topic with one partition and three replicas. */
  createTopic(name: string, leaderId: 1 | 2, configs: NewTopic["configs"] = {}): Promise<void> {
    const replicasAssignments = [[leaderId, 3 - leaderId, 3]];
    return this.#cluster.createTopic(name, { replicasAssignments, configs });
  }

  /** Creates the internal topics, so that one broker coordinates all groups and transactions. */
  async placeCoordinators(leaderId: 1 | 2): Promise<void> {
    for (const name of ["__consumer_offsets", "__transaction_state"])
      await this.createTopic(name, leaderId, { "cleanup.policy": "compact" });
  }

  connect(name: string, options: Partial<KafkaOptions> = {}): Kafka {
    const logger = { ...silentLogger, warn: (line: string) => void this.warnings.push(line) };
    const runtime = this.#cluster.runtime(name);
    return new Kafka({ ...this.#cluster.clientOptions(), runtime, logger, ...options });
  }

  /** Cuts broker 1 off, and waits until other brokers lead its partitions. */
  async isolate(): Promise<void> {
    await this.wait(2_000);
    this.#cluster.disconnect([1], [2, 3, "controller"]);
    await this.wait(FAILOVER_MS);
  }

  /** Returns a client that never contacts broker 1 after `isolate`. */
  connectToOthers(): Kafka {
    const bootstrapServers = String(this.#cluster.clientOptions().bootstrapServers).split(",")[2]!;
    return this.connect("others", { bootstrapServers, logger: silentLogger });
  }

  /** Writes each letter as a record, with the letter as its key and its value. */
  async send(topic: string, letters: string): Promise<void> {
    await using kafka = this.connectToOthers();
    await kafka.producer().send(letters.split("").map((key) => ({ topic, key, value: key })));
  }

  wait(ms: number): Promise<void> {
    return this.#cluster.runtime("others").clock.after(ms);
  }
}
