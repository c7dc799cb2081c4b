// Produces the model's records, and injects the faults that remove some of them from the log.
import type { Kafka, Producer, ProducerRecord } from "@naru/client";
import type { FaultyWorld } from "@naru/harness/simulation/fault-injection";
import { isHealthy, type Plan } from "./plan.ts";

export const TOPIC = "numbers";
/** The value of aborted records, which no listener may receive. */
export const ABORTED = "aborted";

/** Each pair of these rows has the same hash in the offset metadata. */
export const COLLIDING_ROWS = [
  ["row 1tda7p04", "row csoso0"],
  ["row i4nletl", "row 1v45enx5"],
  ["row 1v8mqzll", "row kx7rfsw"],
] as const;

export function isColliding(row: string | undefined): boolean {
  return COLLIDING_ROWS.flat().some((each) => each === row);
}

export function isHot(row: string | undefined): boolean {
  return row === "row 0" || row === COLLIDING_ROWS[0][0];
}

/** Returns the Kafka key of a row's records. */
export function keyOf(row: string | null, { hasOrderingKey }: Plan): string | null {
  return hasOrderingKey ? "tenant" : row;
}

/** The hot rows need more space in the offset metadata than its budget keeps in reserve. */
const RUNS = { length: 24, rowCount: 5 };
const SCATTERED = { recordCount: 33_000, hotRowCount: 12, coldRowCount: 300 };
const BURST_SIZE_MAX = 20;
const PAUSE_MS_MAX = 150;
/** How long listeners may read the records that a fault is about to remove. */
const EXPOSURE_MS_MAX = 6_000;
/** Only the source topic is on these brokers alone, and it accepts an unclean election. */
const REPLICAS = [2, 3];
const uncleanConfigs = { "unclean.leader.election.enable": "true", "min.insync.replicas": "1" };

export class Writer {
  /** When the first fault began that can reuse offsets. */
  firstLossMs = Infinity;
  /** The ID of the topic that the first records are written to. */
  topicId: string | undefined;
  /** The messages are the numbers below this one. */
  writtenCount = 0;
  readonly #world: FaultyWorld;
  readonly #plan: Plan;
  readonly #kafka: Kafka;
  readonly #rowCount: number;

  constructor(world: FaultyWorld, plan: Plan) {
    this.#world = world;
    this.#plan = plan;
    this.#kafka = world.kafka;
    this.#rowCount = 2 + world.random.integer(20);
  }

  async createTopic(): Promise<void> {
    const length = this.#plan.partitionCount;
    const replicasAssignments = Array.from({ length }, () => REPLICAS);
    const { topicId } = await this.#kafka
      .admin()
      .createTopic(
        this.#plan.faults === "unclean election"
          ? { name: TOPIC, replicasAssignments, configs: uncleanConfigs }
          : { name: TOPIC, numPartitions: length },
      );
    this.topicId ??= topicId;
  }

  /** Produces bursts of numbers up to `count`. A failure can produce duplicates. */
  async writeUpTo(count: number): Promise<void> {
    await using producer = this.#kafka.producer();
    while (this.writtenCount < count) {
      const records = this.#nextBurst();
      if (this.#plan.hasAbortedInput) await this.#writeTransaction(records);
      else await producer.send(records);
      // Only a backlog makes a listener isolate keys.
      await this.#sleepAtMost(PAUSE_MS_MAX * (this.#plan.isolateHotKeys ? 2 : records.length));
    }
  }

  /**
   * Produces a backlog in which every tenth record has a row. While the rows are locked, the other
   * records leave more ranges than a commit can list. Half of the locked records have hot rows.
   */
  async writeScatteredBacklog(): Promise<void> {
    const { recordCount, hotRowCount, coldRowCount } = SCATTERED;
    const { random } = this.#world;
    const nextRow = (): string =>
      random.next() < 0.5
        ? `hot ${random.integer(hotRowCount)}`
        : `cold ${random.integer(coldRowCount)}`;

    await using producer = this.#kafka.producer();
    await producer.send(
      Array.from({ length: recordCount }, (_, at) =>
        this.#nextRecord(at % 10 === 0 ? nextRow() : null),
      ),
    );
  }

  /**
   * Injects the plan's fault. No record is in flight meanwhile. Calls `beforeRemoval` once the
   * listeners have had time to read the records that it removes.
   */
  async removeRecords(beforeRemoval: () => Promise<void>): Promise<void> {
    const { faults } = this.#plan;
    if (isHealthy(this.#plan) || faults === "crashes") return beforeRemoval();
    if (faults === "deleted records") return beforeRemoval().then(() => this.#deleteRecords());

    // A log that loses a transaction marker blocks its readers permanently.
    while (await this.#hasOpenTransaction().catch(() => true)) await this.#sleepAtMost(500);
    this.firstLossMs = Math.min(this.firstLossMs, this.#kafka.runtime.clock.nowMs());
    if (faults === "unclean election") return this.#electUncleanly(beforeRemoval);

    if (faults === "power loss") await this.#writeUnsafely();
    await beforeRemoval();
    await (faults === "power loss" ? this.#world.losePower() : this.#recreateTopic());
  }

  async #electUncleanly(beforeRemoval: () => Promise<void>): Promise<void> {
    const { brokers } = this.#world;
    const leader = await this.#until(async () => {
      const partitions = await this.#partitions();
      return partitions.every(({ isr }) => isr.length === 2) && partitions[0]!.leader!;
    });
    const follower = REPLICAS.find((id) => id !== leader)!;

    brokers.crash(follower);
    await this.#untilAllAreLedBy(leader);
    await this.#writeUnsafely();
    await beforeRemoval();

    // The follower replaces the leader directly, so that the new records have the very next epoch.
    await this.#world.startApart(follower, leader);
    brokers.crash(leader);
    this.#world.heal();
    await this.#untilAllAreLedBy(follower);
    await brokers.start(leader);
  }

  async #recreateTopic(): Promise<void> {
    const admin = this.#kafka.admin();
    const succeeds = (call: Promise<unknown>, code: string): Promise<boolean> =>
      call.then(
        () => true,
        (error: { code?: string }) => error.code === code,
      );
    await this.#until(() => succeeds(admin.deleteTopic(TOPIC), "UNKNOWN_TOPIC_OR_PARTITION"));
    await this.#until(() => succeeds(this.createTopic(), "TOPIC_ALREADY_EXISTS"));
  }

  async #deleteRecords(): Promise<void> {
    await this.#until(async () => {
      const ends = await this.#endOffsets("read_committed");
      const deletions = ends.map((end, partition) => {
        const beforeOffset = Math.max(0, end - this.#world.random.integer(30));
        return { topic: TOPIC, partition, beforeOffset };
      });
      return this.#kafka.admin().deleteRecords(deletions);
    });
  }

  async #writeUnsafely(): Promise<void> {
    await using producer: Producer = this.#kafka.producer({ acks: 1, enableIdempotence: false });
    for (let count = 0; count < 3; count += 1) await producer.send(this.#nextBurst());
    await this.#sleepAtMost(EXPOSURE_MS_MAX);
  }

  /** Uses a new producer per attempt, which aborts an earlier attempt's open transaction. */
  async #writeTransaction(records: readonly ProducerRecord[]): Promise<void> {
    for (let isAborted = this.#world.random.next() < 0.3; ; isAborted = false) {
      await using producer = this.#kafka.producer({ transactionalId: "writer" });
      const sent = isAborted ? records.map((each) => ({ ...each, value: ABORTED })) : records;
      try {
        return await producer.transaction(async (transaction) => {
          await transaction.send(sent);
          if (isAborted) throw new Error("on purpose");
        });
      } catch {
        await this.#sleepAtMost(100);
      }
    }
  }

  #nextBurst(): ProducerRecord[] {
    const length = 1 + this.#world.random.integer(BURST_SIZE_MAX);
    return Array.from({ length }, () => this.#nextRecord(this.#nextRow()));
  }

  #nextRecord(row: string | null): ProducerRecord {
    return {
      topic: TOPIC,
      partition: this.#world.random.integer(this.#plan.partitionCount),
      key: keyOf(row, this.#plan),
      value: String(this.writtenCount++),
      headers: row === null ? {} : { row },
    };
  }

  /** One record in ten has no row. Two have the same hot row, or five with `isolateHotKeys`. */
  #nextRow(): string | null {
    const { random } = this.#world;
    const { isolateHotKeys, hasRecurringRuns } = this.#plan;
    const kind = random.integer(10);
    if (kind === 0) return null;

    const run = Math.floor(this.writtenCount / RUNS.length) % RUNS.rowCount;
    const hotIndex = hasRecurringRuns ? run : 0;
    const index = kind < (isolateHotKeys ? 6 : 3) ? hotIndex : 1 + random.integer(this.#rowCount);
    const collidingRows = isolateHotKeys === "with collisions" ? COLLIDING_ROWS.flat() : [];
    return collidingRows[index] ?? `row ${index}`;
  }

  async #hasOpenTransaction(): Promise<boolean> {
    const stable = await this.#endOffsets("read_committed");
    return stable.join() !== (await this.#endOffsets("read_uncommitted")).join();
  }

  async #endOffsets(isolationLevel: "read_committed" | "read_uncommitted"): Promise<number[]> {
    const queries = Array.from({ length: this.#plan.partitionCount }, (_, partition) => {
      return { topic: TOPIC, partition, spec: "latest" as const };
    });
    const ends = await this.#kafka.admin().listOffsets(queries, { isolationLevel });
    return ends.map(({ offset }) => offset);
  }

  async #partitions() {
    return (await this.#kafka.admin().describeTopics([TOPIC]))[0]!.partitions;
  }

  #untilAllAreLedBy(id: number): Promise<boolean> {
    return this.#until(async () =>
      (await this.#partitions()).every(({ leader, isr }) => leader === id && isr.length === 1),
    );
  }

  /** Repeats a call until it returns a truthy value. The other faults can make it fail. */
  async #until<Result>(call: () => Promise<Result | false>): Promise<Result> {
    for (let count = 1; ; count += 1) {
      const result = await call().catch((error: unknown) => {
        if (count > 300) throw error;
        return false as const;
      });
      if (result) return result;
      await this.#sleepAtMost(1_000);
    }
  }

  #sleepAtMost(ms: number): Promise<void> {
    return this.#kafka.runtime.clock.after(this.#world.random.integer(ms));
  }
}
