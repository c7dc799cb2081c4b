import { setTimeout } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { createManyTopics } from "@naru/harness/console/sample-data";
import { serve, type HttpProcess } from "@naru/harness/http-process";
import { naruCommand, startNaruInMemory } from "@naru/harness/brokers/naru";
import { newDirectory } from "@naru/harness/temp-directories";
import { bundle } from "../brokers/naru.ts";
import { cpuSecondsOf, memoryOf } from "../measure/process-usage.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const TOPICS = 500;
const PARTITIONS = 20;
const GROUPS = 1_000;
const INTERVAL_MS = 10_000;
const topicPartitions = Array.from({ length: TOPICS * PARTITIONS }, (_, index) => ({
  topic: `topic-${Math.floor(index / PARTITIONS)}`,
  partition: index % PARTITIONS,
}));

export const monitorBenchmark: Benchmark = {
  name: "monitor",
  about: "Cost of naru monitor with 10,000 partitions, 1,000 groups and 100,000 moving offsets",
  async run(report, { rounds }) {
    bundle();
    await using broker = await startNaruInMemory();
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
    await createManyTopics(kafka, { count: TOPICS, numPartitions: PARTITIONS });
    await produceAndCommitAll(kafka, 0);
    const probeUrl = import.meta.resolve("../measure/longest-iteration.mjs");
    const probe = `NODE_OPTIONS=--import=${probeUrl}`;
    const args = [
      "monitor",
      `--bootstrap-server=${broker.bootstrap}`,
      `--history=${newDirectory("bench")}/history`,
      "--listen",
    ];
    await using monitor = await serve("env", [probe, naruCommand, ...args], "/burrow/admin/ready");
    const figures = new Spreads();
    const names = new Set<string>();
    const add = (measurements: Record<string, number>): void => {
      for (const [name, value] of Object.entries(measurements)) {
        names.add(name);
        figures.of(name).add(value);
      }
    };
    for (let round = 0; round <= rounds; round += 1) {
      const measurements = await measureInterval(monitor, kafka, round);
      if (round > 0) add(measurements);
    }
    for (let round = 0; round < rounds; round += 1) add(await scrape(monitor));
    monitor.process.signal("SIGUSR2");
    const { wallMs } = JSON.parse(await monitor.process.line(rounds + 2));
    add({ "longest iteration during the scrapes, ms": wallMs });
    add({ "MB at most, with start and scrapes": memoryOf(monitor.process.pid).peakMb });
    report.table([
      ["", "naru monitor"],
      ...Array.from(names, (name) => [name, figures.of(name).toString()]),
    ]);
  },
};

/** Produces a record to every partition, and commits offsets for each group's 100 partitions. */
async function produceAndCommitAll(kafka: Kafka, offset: number): Promise<void> {
  await using producer = kafka.producer({ batchSize: 256, enableIdempotence: false });
  await producer.send(topicPartitions.map((topicPartition) => ({ ...topicPartition, value: "x" })));
  const commits = Array.from({ length: GROUPS }, (_, group) => {
    const first = (group * 100) % topicPartitions.length;
    return kafka.admin().alterConsumerGroupOffsets(
      `group-${group}`,
      topicPartitions
        .slice(first, first + 100)
        .map((topicPartition) => ({ ...topicPartition, offset })),
    );
  });
  await Promise.all(commits);
}

async function measureInterval(
  { process: child }: HttpProcess,
  kafka: Kafka,
  round: number,
): Promise<Record<string, number>> {
  const [beganMs, cpuSeconds] = [performance.now(), cpuSecondsOf(child.pid)];
  await Promise.all([produceAndCommitAll(kafka, round + 1), setTimeout(INTERVAL_MS)]);
  child.signal("SIGUSR2");
  const { wallMs, cpuMs } = JSON.parse(await child.line(round + 1));
  return {
    "% of a core":
      (100_000 * (cpuSecondsOf(child.pid) - cpuSeconds)) / (performance.now() - beganMs),
    MB: memoryOf(child.pid).nowMb,
    "longest iteration, ms": wallMs,
    "longest iteration, CPU ms": cpuMs,
  };
}

async function scrape({ url, process: child }: HttpProcess): Promise<Record<string, number>> {
  const [beganMs, cpuSeconds] = [performance.now(), cpuSecondsOf(child.pid)];
  const done = new AbortController();
  const slowestOtherMs = slowestResponseMs(
    `${url}/v3/kafka/default/consumer/group-7/lag`,
    done.signal,
  );
  let bytes = 0;
  for await (const chunk of (await fetch(`${url}/metrics`)).body!) bytes += chunk.length;
  done.abort();
  return {
    "/metrics, s": (performance.now() - beganMs) / 1_000,
    "/metrics, CPU-seconds": cpuSecondsOf(child.pid) - cpuSeconds,
    "/metrics, MB": bytes / 2 ** 20,
    "slowest other request meanwhile, ms": await slowestOtherMs,
  };
}

async function slowestResponseMs(url: string, signal: AbortSignal): Promise<number> {
  let slowestMs = 0;
  while (!signal.aborted) {
    const beganMs = performance.now();
    await (await fetch(url)).text();
    slowestMs = Math.max(slowestMs, performance.now() - beganMs);
    await setTimeout(50);
  }
  return slowestMs;
}
