import type { Producer } from "@naru/client";
import { readRecords } from "@naru/protocol";
import { pick } from "../nemesis.ts";
import { storedBatches } from "../replica-logs.ts";
import { readAll } from "../workloads/workload.ts";
import { LogModel, SEGMENT_MS, type Policy, type WrittenRecord } from "./log-model.ts";
import {
  HOUR_MS,
  runningBrokers,
  SETTLE_MS,
  type RetentionWorkload,
  type Round,
  type Scenario,
} from "./scenario.ts";
import type { TopicPlan } from "./topic-plans.ts";

/** Longer than a round, so that retention and compaction run during a transaction. */
export const TRANSACTION_TIMEOUT_MS = 37 * HOUR_MS;
const KEY_COUNT = 16;
const IDLE_MS_MAX = 150 * HOUR_MS;

/** Writes to one topic, and checks its records on every replica and through a consumer. */
export class TopicWorkload implements RetentionWorkload {
  readonly #scenario: Scenario;
  readonly #plan: TopicPlan;
  #model: LogModel;
  /** The records of earlier topics with the same name. */
  readonly #deletedTopicRecords: WrittenRecord[] = [];
  #idleUntilMs = 0;
  #endTransaction: (() => Promise<void>) | undefined;

  constructor(scenario: Scenario, plan: TopicPlan) {
    this.#scenario = scenario;
    this.#plan = plan;
    this.#model = new LogModel(pick(scenario.random, plan.policies));
  }

  async prepare(): Promise<void> {
    await this.#scenario.kafka.admin().createTopic({
      name: this.#plan.name,
      replicationFactor: 3,
      configs: configsOf(this.#model.policy),
    });
  }

  async act(): Promise<void> {
    const { kafka, clock, random } = this.#scenario;
    const { policies, operation, hasTransactions } = this.#plan;

    if (random.integer(8) === 0) {
      if (policies.length > 1) await this.#reconfigure(pick(random, policies));
      if (operation === "delete records") await this.#deleteRecords();
      if (operation === "recreate") await this.#recreate();
    }

    if (clock.nowMs() < this.#idleUntilMs) return;
    if (random.integer(12) === 0) this.#idleUntilMs = clock.nowMs() + random.integer(IDLE_MS_MAX);

    if (hasTransactions === true && random.integer(2) === 0) await this.#beginTransaction();
    await using producer = kafka.producer();
    await this.#write(producer, { isAborted: false });
  }

  async endTransaction(): Promise<void> {
    await this.#endTransaction?.();
    this.#endTransaction = undefined;
  }

  async check(round: Round): Promise<void> {
    const { kafka, cluster, clock, audit } = this.#scenario;
    const { name } = this.#plan;
    this.#model.advanceTo(clock.nowMs(), round);

    const { replicas } = (await kafka.admin().describeTopic(name)).partitions[0]!;
    for (const id of runningBrokers(this.#scenario)) {
      const disk = cluster.disk(`b${id}`);
      const label = `${name} on b${id}`;
      // As in Kafka, a replica that was removed while its broker was offline remains as a stray.
      const exists = disk
        .list("/data")
        .some((entry) => entry.name.startsWith(`${name}-0`) && !entry.name.endsWith("-stray"));
      audit.check(label, replicas.includes(id) ? "assigned replica" : "unassigned replica", {
        exists,
      });
      if (!exists || !replicas.includes(id)) continue;

      const stored = storedBatches(disk, `/data/${name}-0`)
        .flatMap((batch) => (batch.isControl ? [] : [...readRecords(batch)]))
        .map(({ offset, value }) => ({ offset, value: String(value && Buffer.from(value)) }));
      this.#compare(label, stored, "ruleOnDisk");
    }

    this.#compare(`${name} for a consumer`, await readAll(kafka, name), "ruleForConsumer");
  }

  #compare(
    label: string,
    found: readonly { offset: number; value: string }[],
    ruleMethod: "ruleOnDisk" | "ruleForConsumer",
  ): void {
    const { audit } = this.#scenario;
    const values = new Map(found.map(({ offset, value }) => [offset, value]));

    for (const record of this.#model.records) {
      const exists = values.get(record.offset) === String(record.value);
      audit.check(`offset ${record.offset} of ${label}`, this.#model[ruleMethod](record), {
        exists,
      });
    }
    for (const { offset, value } of this.#deletedTopicRecords) {
      const exists = values.get(offset) === value;
      audit.check(`offset ${offset} of ${label}`, "record of a deleted topic", { exists });
    }
  }

  async #write(
    sender: Pick<Producer, "send">,
    { isAborted }: { isAborted: boolean },
  ): Promise<void> {
    const { clock, random } = this.#scenario;
    for (let count = 1 + random.integer(3); count > 0; count -= 1) {
      // The keys are skewed, so that some are overwritten within hours and others only after weeks.
      const key = `key ${random.integer(1 + random.integer(KEY_COUNT))}`;
      const timestamp = clock.nowMs();
      const value =
        random.integer(5) === 0 ? null : `${timestamp}`.padEnd(500 + random.integer(500));

      const { offset } = await sender.send({ topic: this.#plan.name, key, value, timestamp });
      this.#model.append({ offset, key, value, timestamp, isAborted });
    }
  }

  async #beginTransaction(): Promise<void> {
    const { kafka, clock, random } = this.#scenario;
    const producer = kafka.producer({
      transactionalId: this.#plan.name,
      transactionTimeoutMs: TRANSACTION_TIMEOUT_MS,
    });
    const transaction = await producer.beginTransaction();
    const isAborted = random.integer(2) === 0;
    await this.#write(transaction, { isAborted });

    this.#endTransaction = async (): Promise<void> => {
      // A later record rolls the segment, so only the open transaction prevents its compaction.
      await this.#write(transaction, { isAborted });
      await clock.after(SETTLE_MS);

      await (isAborted ? transaction.abort() : transaction.commit());
      await producer.close();
    };
  }

  async #reconfigure(policy: Policy): Promise<void> {
    const { kafka, report } = this.#scenario;
    const { name } = this.#plan;
    report(`set ${name} to ${JSON.stringify(policy)}`);

    await kafka.admin().incrementalAlterConfigs([{ type: "topic", name, set: configsOf(policy) }]);
    this.#model.policy = policy;
  }

  async #deleteRecords(): Promise<void> {
    const { kafka, random, report } = this.#scenario;
    const { name: topic } = this.#plan;
    const remaining = this.#model.records.filter(
      ({ offset }) => offset >= this.#model.deletedBefore,
    );
    if (remaining.length === 0) return;

    const beforeOffset = pick(random, remaining).offset + 1;
    report(`delete the records of ${topic} before offset ${beforeOffset}`);
    await kafka.admin().deleteRecords([{ topic, partition: 0, beforeOffset }]);
    this.#model.deletedBefore = beforeOffset;
  }

  async #recreate(): Promise<void> {
    const { kafka, report } = this.#scenario;
    report(`delete and create ${this.#plan.name}`);

    await kafka.admin().deleteTopic(this.#plan.name);
    this.#deletedTopicRecords.push(...this.#model.records);
    this.#model = new LogModel(this.#model.policy);
    await this.prepare();
  }
}

function configsOf(policy: Policy): Record<string, string> {
  const entries = Object.entries({ ...policy, "segment.ms": SEGMENT_MS });
  return Object.fromEntries(entries.map(([key, value]) => [key, String(value)]));
}
