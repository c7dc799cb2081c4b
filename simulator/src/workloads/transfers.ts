import type { Kafka, Producer } from "@naru/client";
import {
  brokenTransactions,
  duplicates,
  inconsistentOffsets,
  lostReads,
  type Findings,
  type Read,
  type Transacted,
} from "../checkers.ts";
import {
  follow,
  PARTITIONS,
  RECOVERY_TIMEOUT_MS,
  patient,
  readAll,
  type Stage,
  type Workload,
} from "./workload.ts";

const TOPIC = "transfers";
const PLANS = ["committed", "committed", "aborted", "fenced"] as const;

/**
 * Runs transactions across all partitions. Each is committed, aborted, or fenced by a newer
 * producer.
 */
export class Transfers implements Workload {
  readonly topics = [{ name: TOPIC }];
  readonly #stage: Stage;
  readonly #kafka: Kafka;
  readonly #transactions: Transacted[] = [];
  readonly #polled: Read[] = [];
  readonly #findings: Findings = [];

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#kafka = stage.cluster.kafka("writer", patient);
  }

  run(): Promise<unknown> {
    return Promise.all([
      this.#write(),
      follow(this.#stage, TOPIC, (read) => this.#polled.push(read)),
    ]);
  }

  async check(kafka: Kafka): Promise<Findings> {
    const log = await readAll(kafka, TOPIC);
    return [
      ...this.#findings,
      ...brokenTransactions(this.#transactions, log),
      ...duplicates(log),
      ...lostReads(this.#polled, log),
      ...inconsistentOffsets([...this.#polled, ...log]),
    ];
  }

  async #write(): Promise<void> {
    const { cluster, faultsEnded } = this.#stage;
    const { clock, random } = cluster.sim;
    while (!faultsEnded.aborted) {
      const producer = this.#producer();
      while (await this.#transact(producer, PLANS[random.integer(PLANS.length)]!)) {
        if (faultsEnded.aborted) break;
        await clock.after(random.integer(8_000));
      }
      await producer.close({ timeoutMs: 0 });
    }
    await this.#fence();
    await this.#kafka.close();
  }

  /** Runs one transaction, and resolves to whether the producer is still usable. */
  async #transact(producer: Producer, plan: (typeof PLANS)[number]): Promise<boolean> {
    const values = PARTITIONS.map((partition) => `t${this.#transactions.length}-${partition}`);
    let outcome: Transacted["outcome"] = "aborted";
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
      if (outcome !== "fenced") this.#stage.report(`${values.join()} failed: ${String(error)}`);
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
