import assert from "node:assert/strict";
import type { Kafka, TopicPartition } from "@naru/client";
import { eventually } from "@naru/harness/brokers/mixed-nodes";
import { PermanentError } from "@naru/harness/waiting";
import { countViolations, Ledger, type LedgerRecord } from "./ledger.ts";
import { PipeliningProducer } from "./pipelining-producer.ts";
import type { ThreeMachines } from "./three-machines.ts";

export interface TopicLayout {
  /** Default: a replica on each of the topic's brokers. */
  readonly replicaCount?: number;
  readonly partitionCount?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

interface Partition extends TopicPartition {
  readonly replicas: readonly number[];
  readonly isCompacted: boolean;
}

const UNCLEAN = "unclean.leader.election.enable";
const COMPACTED_SOON = { "cleanup.policy": "compact", "segment.ms": "5000" };

export const MIXED_TOPICS = {
  orders: {},
  prices: { configs: COMPACTED_SOON },
  // Kafka would elect an empty replica of this topic as soon as its broker registers.
  clicks: { configs: { [UNCLEAN]: "true" } },
  // Each broker has two partitions, which could share files.
  logs: { replicaCount: 1, partitionCount: 6 },
  sessions: { replicaCount: 1, configs: COMPACTED_SOON },
} as const satisfies Record<string, TopicLayout>;

/** Broker settings that keep the workload small and fast. */
export const WORKLOAD_SETTINGS = {
  "offsets.topic.num.partitions": 3,
  "transaction.state.log.num.partitions": 3,
  "group.initial.rebalance.delay.ms": 0,
  "log.cleaner.backoff.ms": 500,
  "log.cleaner.dedupe.buffer.size": 4_194_304,
} as const;

/** The partition for which the groups commit offsets. */
const CONSUMED = { topic: "orders", partition: 0 };

/** The topics, producers and groups of the recovery suites, and the data that they must keep. */
export class MixedWorkload {
  readonly #machines: ThreeMachines;
  readonly #commandConfig: string | undefined;
  #ledger = new Ledger();
  #partitions: readonly Partition[] = [];
  /** The committed offset of each group. */
  #offsets = { billing: 0, reports: 0 };

  /** Each operation uses a new client, because a rebuild changes the cluster ID. */
  constructor(machines: ThreeMachines, commandConfig?: string) {
    this.#machines = machines;
    this.#commandConfig = commandConfig;
  }

  /** Expects the data that another workload has written so far, instead of its own. */
  copyFrom(other: MixedWorkload): void {
    this.#ledger = other.#ledger.copy();
    this.#partitions = other.#partitions;
    this.#offsets = { ...other.#offsets };
  }

  /** Creates topics on these brokers, which take turns as leaders. */
  async createTopics(
    topics: Record<string, TopicLayout>,
    brokerIds: readonly number[],
  ): Promise<void> {
    await using kafka = this.#client();

    for (const [topic, layout] of Object.entries(topics)) {
      const { replicaCount = brokerIds.length, partitionCount = 3, configs = {} } = layout;
      const replicasAssignments = Array.from({ length: partitionCount }, (_, partition) =>
        Array.from(
          { length: replicaCount },
          (_id, index) => brokerIds[(partition + index) % brokerIds.length]!,
        ),
      );
      await kafka.admin().createTopic({ name: topic, replicasAssignments, configs });

      const isCompacted = configs["cleanup.policy"] === "compact";
      this.#partitions = this.#partitions.concat(
        replicasAssignments.map((replicas, partition) => ({
          topic,
          partition,
          replicas,
          isCompacted,
        })),
      );
    }
  }

  /** Writes to the mixed topics with librdkafka and in transactions, and commits offsets. */
  async produce({ stoppedId }: { stoppedId?: number } = {}): Promise<void> {
    const online = this.#mixedPartitions().filter(({ replicas }) =>
      replicas.some((id) => id !== stoppedId),
    );

    using producer = this.startPipelining(online);
    await Promise.all([producer.finish(), this.#commitAndAbort(online), this.commitOffset()]);
  }

  startPipelining(partitions = this.#mixedPartitions()): PipeliningProducer {
    const settings = this.#machines.librdkafkaSettings(this.#commandConfig);
    return new PipeliningProducer(this.#ledger, partitions, settings);
  }

  /** Advances the offset of a group without members. */
  async commitOffset(): Promise<void> {
    await using kafka = this.#client();
    const offset = this.#offsets.reports + 1;

    await kafka.admin().alterConsumerGroupOffsets("reports", [{ ...CONSUMED, offset }]);
    this.#offsets.reports = offset;
  }

  /** Sends `count` records to each partition, and returns whether all were acknowledged in time. */
  async send(
    topic: string,
    { count = 10, valueBytes = 10, timeoutMs = 120_000 } = {},
  ): Promise<boolean> {
    await using kafka = this.#client();
    const producer = kafka.producer({
      compressionType: "none",
      deliveryTimeoutMs: timeoutMs,
      requestTimeoutMs: timeoutMs / 2,
    });

    const records = this.#partitionsOf(topic).flatMap((each) =>
      this.#ledger.add("bulk", each, count),
    );
    const sends = records.map(async (record) => {
      await producer.send({ ...record, value: record.value.padEnd(valueBytes) });
      this.#ledger.setOutcome(record.value, "acknowledged");
    });
    return (await Promise.allSettled(sends)).every(({ status }) => status === "fulfilled");
  }

  /** Allows the records of a topic to be missing, because an operator has deleted old segments. */
  expireRecords(topic: string): void {
    for (const partition of this.#partitionsOf(topic)) this.#ledger.expire(partition);
  }

  forgetTopic(topic: string): void {
    this.expireRecords(topic);
    this.#partitions = this.#partitions.filter((each) => each.topic !== topic);
  }

  /** Allows the records of the sole replicas on these brokers to be missing. */
  acceptLostDisks(ids: readonly number[]): void {
    for (const partition of this.#partitionsOnlyOn(ids)) this.#ledger.expire(partition);
  }

  /** Checks that only the sole replicas on these new disks lack a leader, and then elects them. */
  async electEmptiedReplicas(ids: readonly number[]): Promise<void> {
    await using kafka = this.#client();
    const lost = this.#partitionsOnlyOn(ids);
    await this.#untilInSyncExcept(kafka, lost);

    const topics = topicsOf(lost).map((name) => ({ type: "topic", name }) as const);
    await kafka
      .admin()
      .incrementalAlterConfigs(topics.map((topic) => ({ ...topic, set: { [UNCLEAN]: "true" } })));
    await this.#untilInSyncExcept(kafka, []);
    await kafka
      .admin()
      .incrementalAlterConfigs(topics.map((topic) => ({ ...topic, delete: [UNCLEAN] })));

    this.acceptLostDisks(ids);
  }

  /** Compares the cluster's records and committed offsets with the acknowledged ones. */
  async verify(): Promise<void> {
    await using kafka = this.#client();
    const compacted = topicsOf(this.#partitions.filter(({ isCompacted }) => isCompacted));

    // Records can appear lost while a new leader's high watermark or a transaction marker lags.
    await eventually("the acknowledged records and offsets", async () => {
      const violations = await this.#ledger.audit(() => this.#read(kafka), compacted);
      const message = `The records differ from the ledger: ${countViolations(violations)}.`;
      if (violations.some(({ kind }) => kind !== "lost")) throw new PermanentError(message);
      assert.equal(violations.length, 0, message);

      for (const [groupId, offset] of Object.entries(this.#offsets)) {
        const committed = await kafka.admin().listConsumerGroupOffsets(groupId);
        assert.partialDeepStrictEqual(committed, [{ ...CONSUMED, offset }]);
      }
    });
  }

  /** Commits one transaction and aborts another. Both have records and a group member's offset. */
  async #commitAndAbort(partitions: readonly Partition[]): Promise<void> {
    await using kafka = this.#client();
    const producer = kafka.producer({ transactionalId: "import" });
    const member = kafka.consumer({
      groupId: "billing",
      topics: [CONSUMED.topic],
      autoOffsetReset: "earliest",
      enableAutoCommit: false,
      fetchMaxWaitMs: 50,
    });
    await eventually("an assignment", async () => {
      await member.poll({ timeoutMs: 50 });
      assert.notDeepEqual(member.assignment(), []);
    });

    for (const end of ["commit", "abort"] as const) {
      const records = partitions.flatMap((each) => this.#ledger.add("import", each, 4));
      const offset = this.#offsets.billing + 1;

      const transaction = await producer.beginTransaction();
      await Promise.all(records.map((record) => transaction.send(record)));
      await transaction.sendOffsets([{ ...CONSUMED, offset }], member.groupMetadata());
      await transaction[end]();

      for (const { value } of records)
        this.#ledger.setOutcome(value, end === "commit" ? "acknowledged" : "aborted");
      if (end === "commit") this.#offsets.billing = offset;
    }
  }

  async #read(kafka: Kafka): Promise<LedgerRecord[]> {
    const topics = topicsOf(this.#partitions);
    // Fails if a topic is missing, even one without records.
    await kafka.admin().describeTopics(topics);

    await using consumer = kafka.consumer({
      topics,
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
      fetchMaxWaitMs: 50,
    });
    const records: LedgerRecord[] = [];
    for await (const { topic, partition, key, value } of consumer.records({ until: "end" }))
      records.push({ topic, partition, key: String(key), value: String(value).trimEnd() });
    return records;
  }

  async #untilInSyncExcept(kafka: Kafka, leaderless: readonly Partition[]): Promise<void> {
    await eventually("the expected leaders", async () => {
      const topics = await kafka.admin().describeTopics(topicsOf(this.#partitions));

      for (const each of this.#partitions) {
        const state = topics.find(({ name }) => name === each.topic)!.partitions[each.partition]!;
        const message = `${each.topic}: ${JSON.stringify(state)}`;
        if (leaderless.includes(each)) assert.equal(state.leader, undefined, message);
        else
          assert.ok(
            state.leader !== undefined && state.isr.length === each.replicas.length,
            message,
          );
      }
    });
  }

  #mixedPartitions(): Partition[] {
    return this.#partitions.filter(({ topic }) => topic in MIXED_TOPICS);
  }

  #partitionsOf(topic: string): Partition[] {
    return this.#partitions.filter((each) => each.topic === topic);
  }

  #partitionsOnlyOn(ids: readonly number[]): Partition[] {
    return this.#partitions.filter(({ replicas }) => replicas.every((id) => ids.includes(id)));
  }

  #client(): Kafka {
    return this.#machines.client(this.#commandConfig);
  }
}

function topicsOf(partitions: readonly TopicPartition[]): string[] {
  return [...new Set(partitions.map(({ topic }) => topic))];
}
