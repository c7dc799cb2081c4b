import * as timers from "node:timers/promises";
import { kafkaVersion } from "@naru/harness/apache-kafka/installation";
import {
  MixedNodes,
  type Kind,
  createEverywhere,
  untilMetadataArrived,
} from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka, serverArgs } from "../brokers/apache-kafka.ts";
import { cpuSecondsOf, memoryOf } from "../measure/process-usage.ts";
import type { Report } from "../measure/report.ts";
import { percentile, Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const MB = 2 ** 20;
const PRODUCED_MB = 256;
const MOVED_MB = 1_024;
const THROTTLE_MB = 50;
const VALUE = new Uint8Array(1_024);
/**
 * Replica lists by setup. Brokers 1 to 3 are Apache Kafka, and 4 to 6 are Naru. Each rotation of a
 * list becomes one partition's assignment.
 */
const teams: Readonly<Record<string, readonly (readonly number[])[]>> = {
  "Apache Kafka": [
    [1, 2, 3],
    [3, 2, 1],
  ],
  Naru: [
    [4, 5, 6],
    [6, 5, 4],
  ],
  both: [
    [1, 4, 2],
    [4, 1, 5],
  ],
};

export const quorumBenchmark: Benchmark = {
  name: "quorum",
  about: "Replicated produce in a KRaft quorum with Java brokers, Naru brokers, and both",
  run: (report, { rounds }) =>
    withBrokers(report, 3, async (nodes) => {
      const spreads = new Spreads();
      // Round 0 is a warm-up and is discarded.
      for (let round = 0; round <= rounds; round += 1) {
        for (const [name, lists] of round % 2 === 0
          ? Object.entries(teams)
          : Object.entries(teams).toReversed()) {
          const figures = await produceOn(nodes, lists);
          if (round > 0)
            figures.forEach((value, index) => spreads.of(name, String(index)).add(value));
        }
      }
      report.line(
        `\n${PRODUCED_MB} MB in records of 1 KB, 6 partitions, 3 replicas, acks=all, by our client`,
      );
      const columns = ["MB/s", "MB per CPU-second of the brokers", "MB of memory a broker"];
      const rows = Object.keys(teams).map((name) => [
        name,
        ...columns.map((_, index) => String(spreads.of(name, String(index)))),
      ]);
      report.table([["", ...columns], ...rows]);
    }),
};

export const moveBenchmark: Benchmark = {
  name: "move",
  about: "A throttled reassignment of 1 GB: its rate, and the latency of a concurrent producer",
  run: (report) =>
    withBrokers(report, 2, async (nodes) => {
      const rows = [
        ["Apache Kafka", ...(await move(nodes, [1, 2]))],
        ["Naru", ...(await move(nodes, [3, 4]))],
      ];
      report.line(
        `\nOne move each, at ${THROTTLE_MB} MB/s. The producer writes with acks=all to another topic on both brokers.`,
      );
      report.table([
        ["", "MB/s", "CPU-seconds", "p50 / p99 ms before", "p50 / p99 ms during"],
        ...rows,
      ]);
    }),
};

/** Runs `measure` on one Apache Kafka controller, `count` Java brokers and `count` Naru brokers. */
async function withBrokers(
  report: Report,
  count: number,
  measure: (nodes: MixedNodes) => Promise<void>,
): Promise<void> {
  const missing = await apacheKafka.missing();
  if (missing !== undefined) return report.line(`Not measured: ${missing}.`);
  report.line(
    `Apache Kafka ${kafkaVersion} with the flags of its own script. Both kinds acknowledge from the page cache.`,
  );
  const settings = {
    "min.insync.replicas": 2,
    "naru.acks.all.flush": "page-cache",
    "log.segment.delete.delay.ms": 0,
  };
  await using nodes = await MixedNodes.create({
    controllers: 1,
    brokers: 2 * count,
    settings,
    server: serverArgs,
  });
  const kindOf = (id: number): Kind => (id <= count ? "java" : "naru");
  await Promise.all(nodes.brokerIds.map((id) => nodes.start(id, kindOf(id))));
  await measure(nodes);
}

let topicCount = 0;

async function newTopic(
  nodes: MixedNodes,
  assignment: readonly (readonly number[])[],
  configs = {},
): Promise<string> {
  const topic = `measured-${(topicCount += 1)}`;
  await createEverywhere(nodes, topic, assignment, configs);
  // Wait for replication to start, since a follower's first fetch can be delayed by a second.
  await nodes.kafka
    .producer()
    .send(assignment.map((_, partition) => ({ topic, partition, value: VALUE })));
  return topic;
}

async function produceOn(
  nodes: MixedNodes,
  lists: readonly (readonly number[])[],
): Promise<number[]> {
  const topic = await newTopic(
    nodes,
    lists.flatMap((ids) => ids.map((_, at) => [...ids.slice(at), ...ids.slice(0, at)])),
  );
  const ids = [...new Set(lists.flat())];
  const { seconds, cpuSeconds } = await costOf(nodes, ids, () => fill(nodes, topic, PRODUCED_MB));
  await nodes.admin.deleteTopics([topic]);
  const memoryMb = ids.reduce((sum, id) => sum + memoryOf(nodes.process(id).pid).nowMb, 0);
  return [PRODUCED_MB / seconds, PRODUCED_MB / cpuSeconds, memoryMb / ids.length];
}

async function move(nodes: MixedNodes, [from, to]: readonly [number, number]): Promise<string[]> {
  const { admin } = nodes;
  const both = (key: string, value: string): Record<string, string> =>
    Object.fromEntries(
      ["leader", "follower"].map((side) => [`${side}.replication.throttled.${key}`, value]),
    );
  const topic = await newTopic(nodes, [[from]], both("replicas", "*"));
  const beside = await newTopic(nodes, [[from, to]]);
  await fill(nodes, topic, MOVED_MB);
  const set = both("rate", String(THROTTLE_MB * MB));
  await admin.incrementalAlterConfigs(
    [from, to].map((id) => ({ type: "broker", name: String(id), set })),
  );
  await untilMetadataArrived(nodes);
  const before = await latencyUntil(nodes, beside, timers.setTimeout(4_000));
  const moving = costOf(nodes, [from, to], async () => {
    await admin.alterPartitionReassignments([{ topic, partition: 0, targetReplicas: [to] }]);
    while ((await admin.listPartitionReassignments()).length > 0) await timers.setTimeout(200);
  });
  const during = await latencyUntil(nodes, beside, moving);
  const { seconds, cpuSeconds } = await moving;
  await admin.deleteTopics([topic]);
  return [(MOVED_MB / seconds).toFixed(1), cpuSeconds.toFixed(1), before, during];
}

async function fill({ kafka }: MixedNodes, topic: string, megabytes: number): Promise<void> {
  await using producer = kafka.producer({ batchSize: 65_536 });
  const megabyte = Array.from({ length: MB / VALUE.length }, () => ({ topic, value: VALUE }));
  let left = megabytes;
  const lanes = Array.from({ length: 8 }, async () => {
    while (left-- > 0) await producer.send(megabyte);
  });
  await Promise.all(lanes);
}

async function latencyUntil(
  { kafka }: MixedNodes,
  topic: string,
  end: Promise<unknown>,
): Promise<string> {
  await using producer = kafka.producer({ lingerMs: 0 });
  const latencies: number[] = [];
  const ended = end.then(() => true);
  while (!(await Promise.race([ended, timers.setTimeout(10, false)]))) {
    const startMs = performance.now();
    await producer.send({ topic, value: VALUE });
    latencies.push(performance.now() - startMs);
  }
  return [0.5, 0.99].map((share) => percentile(latencies, share).toFixed(1)).join(" / ");
}

async function costOf(
  nodes: MixedNodes,
  ids: readonly number[],
  work: () => Promise<void>,
): Promise<Record<"seconds" | "cpuSeconds", number>> {
  const cpu = (): number => ids.reduce((sum, id) => sum + cpuSecondsOf(nodes.process(id).pid), 0);
  const [startMs, before] = [performance.now(), cpu()];
  await work();
  return { seconds: (performance.now() - startMs) / 1_000, cpuSeconds: cpu() - before };
}
