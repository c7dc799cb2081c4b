import type { Kafka } from "@naru/client";
import { deferred } from "@naru/runtime";
import {
  orderViolations,
  duplicates,
  fallingWatermarks,
  groupSkips,
  inconsistentOffsets,
  lostWrites,
  nonmonotonicPolls,
  lostReads,
  type Findings,
  type Read,
  type Sent,
  type Watermark,
} from "../checkers.ts";
import { ElectableReplicas } from "../electable-replicas.ts";
import {
  follow,
  PARTITIONS,
  RECOVERY_TIMEOUT_MS,
  patient,
  readAll,
  type Stage,
  type Workload,
} from "./workload.ts";

const TOPIC = "numbers";
const COPIES = "copies";

/**
 * An idempotent producer writes numbers. A standalone consumer and a consumer group read them, and
 * a transactional copier must copy each one exactly once.
 */
export class Numbers implements Workload {
  readonly topics = [{ name: TOPIC, configs: { "segment.ms": "30000" } }, { name: COPIES }];
  readonly #stage: Stage;
  readonly #replicas: ElectableReplicas;
  readonly #sent: Sent[] = [];
  readonly #polled: Read[] = [];
  readonly #processed: Read[] = [];
  readonly #watermarks: Watermark[] = [];
  #acknowledgement = deferred<void>();
  #isWritten = false;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#replicas = new ElectableReplicas(stage.cluster, TOPIC);
  }

  /**
   * Resolves at the next acknowledgement, when the followers do not have the new high watermark
   * yet.
   */
  get acknowledgement(): Promise<void> {
    return this.#acknowledgement.promise;
  }

  run(): Promise<unknown> {
    const following = follow(this.#stage, TOPIC, (read) => {
      this.#polled.push(read);
      this.#replicas.promised(read);
    });
    const watching = this.#replicas.watch(this.#stage.faultsEnded);
    return Promise.all([
      this.#write(),
      following,
      watching,
      this.#pollEndOffsets(),
      this.#work(),
      this.#copy(),
    ]);
  }

  /** Checks the invariants of the log itself, which must hold for any leader. */
  async checkLog(kafka: Kafka): Promise<Findings> {
    const log = await readAll(kafka, TOPIC);
    const reads = [...this.#polled, ...this.#processed];
    return [
      ...lostWrites(this.#sent, log),
      ...duplicates(log),
      ...orderViolations(this.#sent, log),
      ...inconsistentOffsets([...reads, ...log]),
      ...lostReads(reads, log),
      ...groupSkips(this.#processed, log),
    ];
  }

  async check(kafka: Kafka): Promise<Findings> {
    const [numbers, copies] = [await readAll(kafka, TOPIC), await readAll(kafka, COPIES)];
    const text = (reads: readonly Read[]): string => reads.map(({ value }) => value).join();
    return [
      ...(await this.checkLog(kafka)),
      ...nonmonotonicPolls(this.#polled),
      ...fallingWatermarks(this.#watermarks),
      ...(text(numbers) === text(copies)
        ? []
        : [`eos copy: ${numbers.length} records, ${copies.length} copies.`]),
    ];
  }

  async #write(): Promise<void> {
    const { cluster, faultsEnded, report } = this.#stage;
    const { clock, random } = cluster.sim;
    await using kafka = cluster.kafka("writer", patient);
    const producer = kafka.producer({
      deliveryTimeoutMs: RECOVERY_TIMEOUT_MS,
      maxBlockMs: RECOVERY_TIMEOUT_MS,
    });
    const sends: Promise<void>[] = [];
    // The last record is sent after the faults end, and lets the consumers finish.
    for (let number = 0; !this.#isWritten; number += 1) {
      if (random.integer(3) === 0) await clock.after(random.integer(3_000));
      this.#isWritten = faultsEnded.aborted;
      const record = { partition: random.integer(PARTITIONS.length), value: `n${number}` };
      this.#sent.push({ ...record, producer: "writer", offset: undefined });
      const sending = producer.send({ topic: TOPIC, ...record }).then(
        ({ offset }) => this.#onAcknowledged(number, { ...record, offset }),
        (error: unknown) => report(`${record.value} was not acknowledged: ${String(error)}`),
      );
      sends.push(sending);
    }
    await Promise.all(sends);
  }

  #onAcknowledged(number: number, record: Read): void {
    this.#sent[number] = { ...record, producer: "writer" };
    this.#replicas.promised(record);
    this.#acknowledgement.resolve();
    this.#acknowledgement = deferred();
  }

  async #pollEndOffsets(): Promise<void> {
    const { cluster, faultsEnded } = this.#stage;
    await using kafka = cluster.kafka("reader", patient);
    const queries = PARTITIONS.map((partition) => ({
      topic: TOPIC,
      partition,
      spec: "latest" as const,
    }));
    while (!faultsEnded.aborted) {
      for (const { partition, offset, leaderEpoch = -1 } of await kafka
        .admin()
        .listOffsets(queries)) {
        this.#watermarks.push({ partition, offset, leaderEpoch });
      }
      await cluster.sim.clock.after(1_000);
    }
  }

  /** Consumes in a group whose members keep joining and leaving. */
  async #work(): Promise<void> {
    const { cluster, faultsEnded, over } = this.#stage;
    const { clock, random } = cluster.sim;
    const done = new Set<string>();
    while (!this.#isComplete(done.size)) {
      const kafka = cluster.kafka("reader", patient);
      const consumer = kafka.consumer({
        groupId: "workers",
        clientRack: "b2",
        groupProtocol: random.integer(2) === 0 ? "classic" : "consumer",
        topics: [TOPIC],
        autoOffsetReset: "earliest",
        autoCommitIntervalMs: 500,
      });
      const stop = (): void => consumer.stop();
      // After the faults, one member stays, because each rebalance extends the sessions of dead
      // members.
      if (faultsEnded.aborted) over.addEventListener("abort", stop);
      else clock.schedule(random.integer(60_000), stop);
      for await (const { partition, offset, value } of consumer) {
        this.#processed.push({ partition, offset, value: String(value) });
        if (this.#isComplete(done.add(String(value)).size)) break;
      }
      await kafka.close({ timeoutMs: 5_000 });
    }
  }

  async #copy(): Promise<void> {
    const { cluster, over } = this.#stage;
    const kafka = cluster.kafka("copier", patient);
    const consumer = kafka.consumer({
      groupId: "copier",
      clientRack: "b3",
      topics: [TOPIC],
      enableAutoCommit: false,
      autoOffsetReset: "earliest",
    });
    // Two consecutive faults can exceed the default timeout of a minute, which would fence the
    // producer.
    const producer = kafka.producer({
      transactionalId: "copier",
      transactionTimeoutMs: RECOVERY_TIMEOUT_MS,
      maxBlockMs: RECOVERY_TIMEOUT_MS,
    });
    over.addEventListener("abort", () => consumer.stop());
    let copied = 0;
    for await (const batch of consumer.batches()) {
      const records = batch.records.map(({ partition, value }) => ({
        topic: COPIES,
        partition,
        value,
      }));
      if (await producer.transaction(batch, (tx) => tx.send(records))) copied += records.length;
      if (this.#isComplete(copied)) break;
    }
    await kafka.close({ timeoutMs: 5_000 });
  }

  #isComplete(count: number): boolean {
    return this.#stage.over.aborted || (this.#isWritten && count >= this.#sent.length);
  }
}
