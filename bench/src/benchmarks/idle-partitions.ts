import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import type { Benchmark } from "../benchmark.ts";
import {
  apacheKafka,
  naruBaseline,
  naruControl,
  naruOnDisk,
  availableBrokers,
  startAll,
} from "../brokers/available-brokers.ts";
import { startThreeBrokers } from "../brokers/three-brokers.ts";
import { idleLoad, type IdleTopic } from "../load/idle-load.ts";
import { JavaClient } from "../load/java-client.ts";
import type { Report } from "../measure/report.ts";
import { Spread } from "../measure/spread.ts";
import { interleave } from "../table/table-config.ts";
import { removeBroker } from "../table/testbed.ts";

const PARTITION_COUNTS = [3, 200, 2_000];
const WARM_UP_MS = 8_000;
const ROUND_MS = 1_000;

interface Trial {
  readonly broker: string;
  readonly measurement: string;
  /** Returns the median latency in milliseconds. */
  run(durationMs: number): Promise<number>;
}

export const idlePartitionsBenchmark: Benchmark = {
  name: "idle-partitions",
  about: "Latency of one busy partition among idle ones, with Naru's client and Java's",
  rounds: 5,
  async run(report, { rounds }) {
    await using stack = new AsyncDisposableStack();
    const clients = new Map([["Naru", idleLoad]]);
    if ((await apacheKafka.unavailableReason()) === undefined) {
      const java = stack.use(new JavaClient());
      clients.set("Java", (topic, durationMs) =>
        java.run("idle", topic, topic.partitions, durationMs),
      );
    }

    const trials: Trial[] = [];
    for (const { contestant, broker } of await startAll(
      await availableBrokers(report, [naruOnDisk, naruControl, apacheKafka]),
    )) {
      stack.adopt(broker, removeBroker);
      for (const count of PARTITION_COUNTS) {
        const topic = await createTopic(broker.bootstrap, count);
        for (const [client, load] of clients) {
          const measurement = `${client} client, ${count} partitions`;
          trials.push({ broker: contestant.name, measurement, run: (ms) => load(topic, ms) });
        }
      }
    }
    await measure(report, trials, rounds);
  },
};

export const idleClusterBenchmark: Benchmark = {
  name: "idle-cluster",
  about: "Like idle-partitions, with Naru's client and three replicas on Naru",
  rounds: 5,
  async run(report, { rounds }) {
    await using stack = new AsyncDisposableStack();
    const trials: Trial[] = [];
    for (const contestant of await availableBrokers(report, [naruOnDisk, ...naruBaseline])) {
      // Each count has its own cluster, because a follower fetches all topics in one session.
      for (const count of [3, 2_000]) {
        const { kafka, processes } = await startThreeBrokers(contestant);
        for (const broker of processes) stack.adopt(broker, removeBroker);
        await kafka.close();

        const topic = await createTopic(processes[0]!.bootstrap, count);
        const measurement = `${count} partitions`;
        trials.push({ broker: contestant.name, measurement, run: (ms) => idleLoad(topic, ms) });
      }
    }
    await measure(report, trials, rounds);
  },
};

/** Creates a topic with one record in each partition. */
async function createTopic(bootstrap: string, partitions: number): Promise<IdleTopic> {
  const topic = `idle-${partitions}`;
  await using kafka = new Kafka({ bootstrapServers: bootstrap, logger: silentLogger });
  await kafka.admin().createTopic({ name: topic, numPartitions: partitions });

  const records = Array.from({ length: partitions }, (_, partition) => ({
    topic,
    partition,
    value: "first",
  }));
  await kafka.producer().send(records);
  return { bootstrap, topic, partitions };
}

async function measure(report: Report, trials: readonly Trial[], rounds: number): Promise<void> {
  for (const trial of trials) await trial.run(WARM_UP_MS);

  const spreads = new Map(trials.map((trial) => [trial, new Spread()]));
  for (const trial of interleave(trials, rounds))
    spreads.get(trial)!.add(1_000 * (await trial.run(ROUND_MS)));

  const rows = [["", "", "send to receipt, µs"]];
  for (const [{ broker, measurement }, spread] of spreads) {
    report.record(measurement, broker, spread);
    rows.push([broker, measurement, spread.toString()]);
  }
  report.table(rows);
}
