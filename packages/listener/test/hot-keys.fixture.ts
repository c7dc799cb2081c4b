// A partition with a ledger of its records, and members that process it on virtual time.
import { Kafka } from "@naru/client";
import { KafkaListeners, type Listener, type ListenerOptions } from "@naru/listener";
import { silentLogger, type Runtime } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";

export const HANDLER_MS = 50;
export const BUFFER_BYTES = 200_000;

export interface Entry {
  readonly key: string;
  /** The records of a row must end in order. It is the key unless a test divides that key. */
  readonly row: string;
  readonly sentMs: number;
  readonly previous: Entry | undefined;
  startedMs?: number;
  doneCount: number;
  /** Whether the log no longer has it. */
  isGone?: boolean;
}

type MemberOptions = Omit<ListenerOptions, "batch"> & { readonly batch?: unknown };

export class HotPartition {
  readonly cluster: Cluster;
  readonly kafka: Kafka;
  readonly entries: Entry[] = [];
  readonly warnings: string[] = [];
  /** The records that started before the previous one of their row was done. */
  readonly overtakers: Entry[] = [];
  /** The last record that was processed in each row. */
  readonly table = new Map<string, Entry>();
  /** The number of records in each handler call. */
  readonly callSizes: number[] = [];
  fails: (entry: Entry) => boolean = () => false;
  handlerMs = HANDLER_MS;
  readonly #lastOfRow = new Map<string, Entry>();

  private constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.kafka = this.#connect(cluster.runtime("operator"));
  }

  static async run(
    program: (partition: HotPartition) => Promise<void>,
    settings = {},
  ): Promise<void> {
    const config = { "offsets.topic.num.partitions": 1, ...settings };
    const options = { seed: 1, brokers: 1, writeBackMs: 3_000_000, config };
    await using cluster = await startCluster({ time: "virtual", ...options });
    await cluster.createTopic("t");
    await cluster.run(() => program(new HotPartition(cluster)));
  }

  /** The records that are in the log, and were never processed. */
  get missing(): Entry[] {
    return this.entries.filter(({ doneCount, isGone }) => doneCount === 0 && !isGone);
  }

  get missingKeys(): string[] {
    return [...new Set(this.missing.map(({ key }) => key))].sort();
  }

  get repeatCount(): number {
    return this.entries.filter(({ doneCount }) => doneCount > 1).length;
  }

  /** The rows that do not end at their last record. */
  get staleRows(): string[] {
    return [...this.#lastOfRow].flatMap(([row, last]) =>
      last.isGone || this.table.get(row) === last ? [] : row,
    );
  }

  sleep(ms: number): Promise<void> {
    return this.kafka.runtime.clock.after(ms);
  }

  /** A key may be followed by a slash and its row. A power loss removes unsynced records. */
  async send(
    count: number,
    keyAt: (index: number) => string,
    { isSynced = true } = {},
  ): Promise<Entry[]> {
    const first = this.entries.length;
    const records = Array.from({ length: count }, (_, index) => {
      const row = keyAt(index);
      const [key, sentMs] = [row.split("/")[0]!, this.kafka.runtime.clock.nowMs()];
      const entry = { key, row, sentMs, previous: this.#lastOfRow.get(row), doneCount: 0 };
      this.#lastOfRow.set(row, entry);
      return { topic: "t", key, value: String(this.entries.push(entry) - 1) };
    });

    await using producer = this.kafka.producer({
      batchSize: 2_048,
      ...(!isSynced && { acks: 1, enableIdempotence: false }),
    });
    await producer.send(records);
    return this.entries.slice(first);
  }

  async join(
    options: MemberOptions = {},
    runtime = this.cluster.runtime("app"),
  ): Promise<Listener> {
    const all = {
      groupId: "g",
      ordering: "key",
      concurrency: 20,
      maxBufferedBytes: BUFFER_BYTES,
      retry: { backoff: { delay: 1_000 } },
      ...options,
      consumer: { autoOffsetReset: "earliest", maxPollRecords: 5, ...options.consumer },
    } as { groupId: string };

    const listeners = new KafkaListeners(this.#connect(runtime));
    const listener = listeners.listen("t", all, (values) => this.#handle([values].flat(), runtime));
    await listener.start();
    return listener;
  }

  async commit(): Promise<{ offset: number; metadata: string }> {
    const [{ offset, metadata } = {}] = await this.kafka.admin().listConsumerGroupOffsets("g");
    return { offset: offset!, metadata: metadata ?? "" };
  }

  async #handle(values: readonly string[], { clock }: Runtime): Promise<void> {
    const entries = values.map((value) => this.entries[Number(value)]!);
    this.callSizes.push(entries.length);
    for (const entry of entries) {
      const { previous } = entry;
      entry.startedMs ??= clock.nowMs();
      if (previous?.doneCount === 0 && !previous.isGone && !entries.includes(previous))
        this.overtakers.push(entry);
    }
    if (entries.some(this.fails)) throw new Error("the account is locked");

    await clock.after(this.handlerMs);
    for (const entry of entries) {
      entry.doneCount += 1;
      this.table.set(entry.row, entry);
    }
  }

  #connect(runtime: Runtime): Kafka {
    const log = (line: string): void => void this.warnings.push(line);
    const logger = { ...silentLogger, warn: log, error: log };
    return new Kafka({ bootstrapServers: this.cluster.bootstrapServers, runtime, logger });
  }
}
