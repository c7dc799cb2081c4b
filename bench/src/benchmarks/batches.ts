import { Kafka, type ProducerRecord } from "@naru/client";
import { output } from "@naru/harness/processes";
import { SeededRandom } from "@naru/harness/seeded-random";
import type { Benchmark } from "../benchmark.ts";
import { availableBrokers, naruOnDisk, startAll } from "../brokers/available-brokers.ts";
import { INSERT_MS, MANY_PARTITIONS, type BatchClient } from "../load/batches/batch-load.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { jobs, type Jobs } from "../load/parallel/parallel-load.ts";
import { CONTROL } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";
import { interleave } from "../table/table-config.ts";

/** More than the fastest possible consumer can process in a trial. */
const RECORD_COUNT = 240_000;
const VALUE_BYTES = 200;

interface Setup extends Pick<Benchmark, "name" | "about"> {
  readonly numPartitions: number;
  readonly clients: ReadonlyMap<string, BatchClient>;
}

const loads: Record<string, Jobs> = {
  uniform: jobs.uniform,
  zipf: jobs.zipf,
  few: (random) => ({ key: String(random.below(50)), handlerMs: INSERT_MS }),
  runs: jobs.runs,
};

/** Measures bulk inserts from one partition that keep each key in order. */
export const batchesBenchmark = benchmarkOf({
  name: "batches",
  about: `Key-ordered batches with a ${INSERT_MS} ms insert, beside partition order and KafkaJS`,
  numPartitions: 1,
  clients: new Map([
    ["naru", "key"],
    [CONTROL, "key"],
    ["naru, filling", "filling"],
    ["naru, partition order", "partition"],
    ["kafkajs", "kafkajs"],
  ]),
});

/** Measures the same inserts from many partitions. */
export const topicBatchesBenchmark = benchmarkOf({
  name: "topic-batches",
  about: `Batches that fill from ${MANY_PARTITIONS} partitions, beside batch: true and KafkaJS`,
  numPartitions: MANY_PARTITIONS,
  clients: new Map([
    ["naru, filling", "filling"],
    [CONTROL, "filling"],
    ["naru", "key"],
    ["naru, partition order", "partition"],
    ["kafkajs", "kafkajs"],
    ["kafkajs, by partition", "kafkajs-partitions"],
  ]),
});

function benchmarkOf({ numPartitions, clients, ...description }: Setup): Benchmark {
  return {
    ...description,
    parts: Object.keys(loads),
    async run(report, { rounds, only }) {
      const program = await bundleProgram("batches");
      const settings = { "group.initial.rebalance.delay.ms": "0" };
      const { broker } = (
        await startAll(await availableBrokers(report, [naruOnDisk]), settings)
      )[0]!;
      const rows = [["records/s", ...clients.keys()]];

      for (const [topic, load] of Object.entries(loads)) {
        if (only.length > 0 && !only.includes(topic)) continue;
        await fill(broker.bootstrap, { topic, numPartitions }, load);

        const spreads = new Spreads();
        for (const [name, client] of interleave([...clients], rounds)) {
          const rate = await output(process.execPath, [program, client, broker.bootstrap, topic]);
          spreads.of(name, topic).add(Number(rate));
        }

        for (const name of clients.keys())
          report.record(`${topic}: records/s`, name, spreads.of(name, topic));
        rows.push([
          topic,
          ...[...clients.keys()].map((name) => spreads.of(name, topic).toString()),
        ]);
      }

      report.table(rows);
      await broker.stop();
    },
  };
}

async function fill(
  bootstrapServers: string,
  { topic, numPartitions }: { topic: string; numPartitions: number },
  load: Jobs,
): Promise<void> {
  const random = new SeededRandom(1);
  const counts = new Map<string, number>();
  const records = Array.from({ length: RECORD_COUNT }, (_, index): ProducerRecord => {
    const { key } = load(random, index);
    const number = counts.get(key) ?? 0;
    counts.set(key, number + 1);
    return { topic, key, value: String(number).padEnd(VALUE_BYTES) };
  });

  await using kafka = new Kafka({ bootstrapServers });
  await kafka.admin().createTopic({ name: topic, numPartitions });
  await kafka.producer().sendAll(records);
}
