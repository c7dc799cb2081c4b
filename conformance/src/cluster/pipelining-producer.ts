import assert from "node:assert/strict";
import * as path from "node:path";
import type { TopicPartition } from "@naru/client";
import { WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { lastLines, RunningProcess } from "@naru/harness/processes";
import { pythonCommand } from "../runner/toolchains.ts";
import type { Ledger } from "./ledger.ts";

const PROGRAM = path.join(import.meta.dirname, "../../programs/pipelining/producer.py");
/** The limit of an idempotent producer for each partition. */
const IN_FLIGHT_MAX = 5;
const BURST_INTERVAL_MS = 1_000;
/** Captures a batch's broker and partition from librdkafka's log, and its outcome if it has one. */
const BATCH_LINE = /(\d+: \S+ \[\d+\]): (?:Produce MessageSet|MessageSet .*? (delivered|error.*))/;

/** An idempotent librdkafka producer. It sends bursts of batches until it is finished. */
export class PipeliningProducer implements Disposable {
  /** Batches that got KAFKA_STORAGE_ERROR while later batches of their partition were in flight. */
  pipelinedRejectionCount = 0;
  /** Log lines of OUT_OF_ORDER_SEQUENCE_NUMBER that directly followed KAFKA_STORAGE_ERROR. */
  readonly sequenceErrors: string[] = [];

  readonly #ledger: Ledger;
  readonly #process: RunningProcess;
  readonly #timer: NodeJS.Timeout;
  /** The partition of each unacknowledged value. */
  readonly #pending = new Map<string, TopicPartition>();
  /** By broker and partition. */
  readonly #pipelines = new Map<string, { inFlightCount: number; isRejected: boolean }>();

  constructor(
    ledger: Ledger,
    partitions: readonly TopicPartition[],
    settings: Record<string, string>,
  ) {
    this.#ledger = ledger;
    this.#process = new RunningProcess(pythonCommand, [PROGRAM], {
      limitMs: 2 * WAIT_TIMEOUT_MS,
      onLine: (line, stream) =>
        stream === "stdout" ? this.#acknowledge(line) : this.#trackBatch(line),
    });
    this.#process.write(`${JSON.stringify(settings)}\n`);

    this.#sendBurst(partitions);
    this.#timer = setInterval(() => this.#sendBurst(partitions), BURST_INTERVAL_MS);
  }

  /** Stops sending, and waits until every record is acknowledged. */
  async finish(): Promise<void> {
    clearInterval(this.#timer);
    const { code, stderr } = await this.#process.finish();

    assert.equal(code, 0, lastLines(stderr));
    assert.equal(this.#pending.size, 0, lastLines(stderr));
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    this.#process.signal("SIGKILL");
  }

  /** Skips partitions with unacknowledged records, so that an outage builds no backlog. */
  #sendBurst(partitions: readonly TopicPartition[]): void {
    const busy = new Set(this.#pending.values());

    for (const partition of partitions.filter((each) => !busy.has(each))) {
      const records = this.#ledger.add("librdkafka", partition, IN_FLIGHT_MAX);
      for (const { value } of records) this.#pending.set(value, partition);
      this.#process.write(records.map((record) => `${JSON.stringify(record)}\n`).join(""));
    }
  }

  #acknowledge(value: string): void {
    this.#pending.delete(value);
    this.#ledger.setOutcome(value, "acknowledged");
  }

  #trackBatch(line: string): void {
    const [, replica, outcome] = BATCH_LINE.exec(line) ?? [];
    if (replica === undefined) return;

    const pipeline = this.#pipelines.get(replica) ?? { inFlightCount: 0, isRejected: false };
    this.#pipelines.set(replica, pipeline);
    pipeline.inFlightCount += outcome === undefined ? 1 : -1;
    if (outcome === undefined) return;

    if (pipeline.isRejected && outcome.includes("out of order sequence"))
      this.sequenceErrors.push(line);
    pipeline.isRejected = outcome.includes("Disk error");
    if (pipeline.isRejected && pipeline.inFlightCount > 0) this.pipelinedRejectionCount += 1;
  }
}
