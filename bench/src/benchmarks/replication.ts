import {
  apacheKafka,
  naruInPageCache,
  naruOnDisk,
  availableBrokers,
} from "../brokers/available-brokers.ts";
import { startThreeBrokers, type ThreeBrokers } from "../brokers/three-brokers.ts";
import { producerPerfTest } from "../load/producer-perf-test.ts";
import { withTopic } from "../load/topics.ts";
import { cpuSecondsOf, memoryOf } from "../measure/process-usage.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const LOAD = { topic: "measured", records: 200_000, recordBytes: 1024, producer: { acks: "all" } };
const COLUMNS = ["records/s", "MB/CPU-s", "idle, MB", "kill -9 to next record, s"] as const;

type Figures = Partial<Record<(typeof COLUMNS)[number], number>>;

export const replicationBenchmark: Benchmark = {
  name: "replication",
  about: "Three brokers: produce (1 KB, 6 partitions, 3 replicas, acks=all), memory and failover",
  async run(report, { rounds }) {
    const spreads = new Spreads();
    const addFigures = ({ name }: ThreeBrokers, figures: Figures): void => {
      for (const [column, value] of Object.entries(figures)) spreads.of(name, column).add(value);
    };
    const clusters: ThreeBrokers[] = [];
    for (const contestant of await availableBrokers(report, [
      naruOnDisk,
      naruInPageCache,
      apacheKafka,
    ])) {
      clusters.push(await startThreeBrokers(contestant));
    }
    for (const cluster of clusters)
      addFigures(cluster, { "idle, MB": sum(cluster, (pid) => memoryOf(pid).nowMb) });
    // Round 0 is a warm-up and is discarded. Failover runs last, since a restarted broker is cold.
    for (let round = 0; round <= rounds; round += 1) {
      for (const cluster of round % 2 === 0 ? clusters : clusters.toReversed()) {
        const figures = await produce(cluster);
        if (round > 0) addFigures(cluster, figures);
      }
    }
    for (let round = 0; round < rounds; round += 1) {
      for (const cluster of clusters) {
        if (round > 0) await cluster.restartThird();
        addFigures(cluster, await failOver(cluster, `killed-${round}`));
      }
    }
    report.line(
      "CPU and memory are those of all processes: Naru's four, Kafka's three. A record counts once.",
    );
    const rows = clusters.map(({ name }) => [
      name,
      ...COLUMNS.map((column) => spreads.of(name, column).toString()),
    ]);
    report.table([["", ...COLUMNS], ...rows]);
    for (const { kafka } of clusters) await kafka.close();
    await Promise.all(clusters.flatMap(({ processes }) => processes.map((each) => each.kill())));
  },
};

function produce(cluster: ThreeBrokers): Promise<Figures> {
  const first = cluster.processes[0]!;
  return withTopic(first, { topic: LOAD.topic, partitions: 6 }, async () => {
    const before = sum(cluster, cpuSecondsOf);
    const { recordsPerSecond } = await producerPerfTest(first, LOAD);
    const megabytes = (LOAD.records * LOAD.recordBytes) / 2 ** 20;
    return {
      "records/s": recordsPerSecond,
      "MB/CPU-s": megabytes / (sum(cluster, cpuSecondsOf) - before),
    };
  });
}

async function failOver({ kafka, processes }: ThreeBrokers, topic: string): Promise<Figures> {
  await kafka.admin().createTopic({ name: topic, replicasAssignments: [[3, 2, 1]] });
  await using producer = kafka.producer();
  await producer.send({ topic, value: "before" });
  const startMs = performance.now();
  await processes[2]!.kill();
  await producer.send({ topic, value: "after" });
  return { "kill -9 to next record, s": (performance.now() - startMs) / 1000 };
}

function sum({ processes }: ThreeBrokers, figureOf: (pid: number) => number): number {
  return processes.reduce((total, { pid }) => total + figureOf(pid), 0);
}
