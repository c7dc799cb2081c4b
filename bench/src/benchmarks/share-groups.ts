import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import {
  apacheKafka,
  naruInPageCache,
  naruOnDisk,
  present,
  startAll,
} from "../brokers/contestants.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { drainShareGroup } from "../load/share-drain.ts";
import { countCpu } from "../measure/process-usage.ts";
import { Spread } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const TOPIC = "jobs";
const RECORD_COUNT = 1_000_000;
const HANDLER_MS = 50;
const WORKER_COUNT = 20;
const WINDOW_MS = 1_500;
/** The JVM needs tens of thousands of requests to compile the share fetch path. */
const KAFKA_WARM_UP_MS = 60_000;
const NARU_WARM_UP_MS = 5_000;
/** The last row has Java's defaults. Kafka's cost per fetch grows with `MaxBytes`. */
const fetchSizes = [
  { name: "500 records, 80 KB", maxRecords: 500, maxBytes: 81_920, isLimited: false },
  { name: "10 records, 32 KB", maxRecords: 10, maxBytes: 32_768, isLimited: true },
  { name: "500 records, 50 MB", maxRecords: 500, maxBytes: 52_428_800, isLimited: false },
];
type FetchSize = (typeof fetchSizes)[number];

export const shareGroupsBenchmark: Benchmark = {
  name: "share-groups",
  about: "Share groups on one partition: time to the first record, broker CPU, and scaling",
  async run(report, { rounds }) {
    const running = await startAll(
      await present(report, [naruOnDisk, naruInPageCache, apacheKafka]),
    );
    report.line(
      "Default settings. Records have 100 bytes, in batches of 16 KB. Each measurement uses a new group.",
    );
    report.line(
      "Rows with MaxRecords and MaxBytes: four raw connections fetch and accept. 500 uses batch_optimized, 10 uses record_limit.",
    );
    report.line(
      `Warm-up: Kafka ${KAFKA_WARM_UP_MS / 1_000} s, Naru ${NARU_WARM_UP_MS / 1_000} s. Other rows use Naru's client.`,
    );
    const subjects = running.map(({ broker }) => new Subject(broker));
    for (const [index, subject] of subjects.entries()) {
      await subject.prepare(
        running[index]!.contestant === apacheKafka ? KAFKA_WARM_UP_MS : NARU_WARM_UP_MS,
      );
    }
    for (let round = 0; round < rounds; round += 1) {
      for (const subject of subjects) await subject.measure();
    }
    report.table([
      ["", ...running.map(({ contestant }) => contestant.name)],
      ...[...subjects[0]!.results.keys()].map((row) => [
        row,
        ...subjects.map(({ results }) => String(results.get(row))),
      ]),
    ]);
    for (const subject of subjects) await subject.close();
  },
};

/** One broker and its measurements. */
class Subject {
  readonly results = new Map<string, Spread>();
  readonly #broker: MeasuredBroker;
  readonly #kafka: Kafka;
  #groupCount = 0;

  constructor(broker: MeasuredBroker) {
    this.#broker = broker;
    this.#kafka = this.#connect();
  }

  async prepare(warmUpMs: number): Promise<void> {
    await this.#kafka.admin().createTopic({ name: TOPIC });
    await using producer = this.#kafka.producer({ batchSize: 16_384 });
    const record = { topic: TOPIC, value: new Uint8Array(100) };
    await producer.sendAll(Array.from({ length: RECORD_COUNT }, () => record));
    await this.#join("first record of the broker's first group, ms");
    for (const endMs = performance.now() + warmUpMs; performance.now() < endMs;) {
      for (const size of fetchSizes.slice(0, 2)) await this.#drain(size);
    }
  }

  async measure(): Promise<void> {
    await this.#join("first record of a later group, ms");
    for (const size of fetchSizes) {
      const { perSecond, perCpuSecond } = await this.#drain(size);
      this.#add(`${size.name}: 1,000 records per CPU-second`, perCpuSecond / 1_000);
      this.#add(`${size.name}: 1,000 records/s`, perSecond / 1_000);
    }
    const [one, many] = [await this.#work(1), await this.#work(WORKER_COUNT)];
    this.#add(`1 worker, ${HANDLER_MS} ms handler: records/s`, one);
    this.#add(`${WORKER_COUNT} workers: times that rate`, many / one);
  }

  async close(): Promise<void> {
    await this.#kafka.close();
    await this.#broker.kill();
  }

  /**
   * Measures the time to a new group's first record. Includes connecting, finding the coordinator
   * and initializing the group's state.
   */
  async #join(row: string): Promise<void> {
    const name = `group-${this.#groupCount++}`;
    const set = { "share.auto.offset.reset": "earliest" };
    await this.#kafka.admin().incrementalAlterConfigs([{ type: "group", name, set }]);
    const startMs = performance.now();
    await using kafka = this.#connect();
    const records = await kafka
      .shareConsumer({ groupId: name, topics: [TOPIC] })
      .poll({ timeoutMs: 60_000 });
    if (records.length === 0) throw new Error(`${name} received no record within 60 s.`);
    this.#add(row, performance.now() - startMs);
  }

  async #drain(size: FetchSize): Promise<{ perSecond: number; perCpuSecond: number }> {
    const groupId = await this.#newGroup();
    const { topicId } = await this.#kafka.admin().describeTopic(TOPIC);
    const [cpuSeconds, startMs] = [countCpu(this.#broker.pid), performance.now()];
    const load = { groupId, topicId, ...size, durationMs: WINDOW_MS, recordCount: RECORD_COUNT };
    const count = await drainShareGroup(this.#broker, load);
    return {
      perSecond: (count * 1_000) / (performance.now() - startMs),
      perCpuSecond: count / cpuSeconds(),
    };
  }

  /** Returns the sum of the workers' rates, once all of them have received a record. */
  async #work(workerCount: number): Promise<number> {
    const groupId = await this.#newGroup();
    const active = new Set<number>();
    let startMs = Infinity;
    const workers = Array.from({ length: workerCount }, async (_, index) => {
      await using kafka = this.#connect();
      const times: number[] = [];
      for await (const _record of kafka.shareConsumer({ groupId, topics: [TOPIC] })) {
        const nowMs = performance.now();
        if (active.add(index).size === workerCount) startMs = Math.min(startMs, nowMs);
        if (nowMs >= startMs) times.push(nowMs);
        if (nowMs >= startMs + WINDOW_MS && times.length > 1) break;
        await sleep(HANDLER_MS);
      }
      return ((times.length - 1) * 1_000) / (times.at(-1)! - times[0]!);
    });
    return (await Promise.all(workers)).reduce((sum, rate) => sum + rate);
  }

  async #newGroup(): Promise<string> {
    const groupId = `group-${this.#groupCount++}`;
    await this.#kafka
      .admin()
      .alterShareGroupOffsets(groupId, [{ topic: TOPIC, partition: 0, startOffset: 0 }]);
    return groupId;
  }

  #connect(): Kafka {
    return new Kafka({ bootstrapServers: this.#broker.bootstrap, logger: silentLogger });
  }

  #add(row: string, value: number): void {
    const spread = this.results.get(row) ?? new Spread();
    spread.add(value);
    this.results.set(row, spread);
  }
}
