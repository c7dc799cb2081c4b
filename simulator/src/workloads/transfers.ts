import type { Kafka, Producer } from "@naru/client";
import {
  atomicityViolations,
  duplicates,
  inconsistentOffsets,
  lostReads,
  type Findings,
  type ConsumedRecord,
  type TransactionResult,
} from "../checkers.ts";
import {
  tailTopic,
  PARTITIONS,
  RECOVERY_TIMEOUT_MS,
  longTimeouts,
  readAll,
  type WorkloadContext,
  type Workload,
} from "./workload.ts";

const TOPIC = "transfers";
const PLANNED_OUTCOMES = ["committed", "committed", "aborted", "fenced"] as const;

/**
 * Runs transactions across all partitions. Each is committed, aborted, or fenced by a newer
 * producer.
 */
export class TransactionWorkload implements Workload {
  readonly topics = [{ name: TOPIC }];
  readonly #context: WorkloadContext;
  readonly #kafka: Kafka;
  readonly #transactions: TransactionResult[] = [];
  readonly #polled: ConsumedRecord[] = [];
  readonly #findings: Findings = [];

  constructor(context: WorkloadContext) {
    this.#context = context;
    this.#kafka = context.cluster.kafka("writer", longTimeouts);
  }

  run(): Promise<unknown> {
    return Promise.all([
      this.#write(),
      tailTopic(this.#context, TOPIC, (read) => this.#polled.push(read)),
    ]);
  }

  async check(kafka: Kafka): Promise<Findings> {
    const log = await readAll(kafka, TOPIC);
    return [
      ...this.#findings,
      ...atomicityViolations(this.#transactions, log),
      ...duplicates(log),
      ...lostReads(this.#polled, log),
      ...inconsistentOffsets([...this.#polled, ...log]),
    ];
  }

  async #write(): Promise<void> {
    const { cluster, faultsEnded } = this.#context;
    const { clock, random } = cluster.sim;
    while (!faultsEnded.aborted) {
      const producer = this.#producer();
      while (
        await this.#transact(producer, PLANNED_OUTCOMES[random.integer(PLANNED_OUTCOMES.length)]!)
      ) {
        if (faultsEnded.aborted) break;
        await clock.after(random.integer(8_000));
      }
      await producer.close({ timeoutMs: 0 });
    }
    await this.#fence();
    await this.#kafka.close();
  }

  /** Runs one transaction, and resolves to whether the producer is still usable. */
  async #transact(producer: Producer, plan: (typeof PLANNED_OUTCOMES)[number]): Promise<boolean> {
    const values = PARTITIONS.map((partition) => `t${this.#transactions.length}-${partition}`);
    let outcome: TransactionResult["outcome"] = "aborted";
    try {
      const transaction = await producer.beginTransaction();
      await transaction.send(
        values.map((value, partition) => ({ topic: TOPIC, partition, value })),
      );
      if (plan === "fenced") await this.#fence();
      outcome = plan === "committed" ? "unknown" : plan;
      await (plan === "aborted" ? transaction.abort() : transaction.commit());
      outcome = plan;
      if (plan === "fenced")
        this.#findings.push(`fencing: the commit of ${values.join()} was acknowledged.`);
      return true;
    } catch (error) {
      if (outcome !== "fenced") this.#context.report(`${values.join()} failed: ${String(error)}`);
      return false;
    } finally {
      this.#transactions.push({ values, outcome });
    }
  }

  /**
   * Initializes a new producer with the same transactional id, which aborts the open transaction.
   */
  async #fence(): Promise<void> {
    await using successor = this.#producer();
    await (await successor.beginTransaction()).abort();
  }

  #producer(): Producer {
    return this.#kafka.producer({ transactionalId: TOPIC, maxBlockMs: RECOVERY_TIMEOUT_MS });
  }
}
