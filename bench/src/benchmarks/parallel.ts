import { randomInt } from "node:crypto";
import { Kafka } from "@naru/client";
import { describeFailure, run } from "@naru/harness/processes";
import type { Benchmark } from "../benchmark.ts";
import { naruOnDisk, availableBrokers, startAll } from "../brokers/available-brokers.ts";
import { hasConfluent } from "../load/clients/confluent.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import {
  CONCURRENCIES,
  HANDLER_MS,
  KEY_COUNT,
  PARALLEL_PARTITION_COUNT,
  type ParallelKind,
  TRIAL_MS,
  WARM_UP_MS,
} from "../load/parallel/parallel-load.ts";
import { CONTROL } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";
import { interleave } from "../table/table-config.ts";

const TOPIC = "parallel";
const VALUE_BYTES = 100;
/** More than a trial can handle, so that no partition runs out of records. */
const RECORD_COUNT = (1.5 * CONCURRENCIES.key * (WARM_UP_MS + TRIAL_MS)) / HANDLER_MS;
const ORDERINGS = ["partition", "key"] as const;

/** Measures the throughput of a handler that waits, as for a database, and checks the key order. */
export const parallelBenchmark: Benchmark = {
  name: "parallel",
  about: `A handler that waits ${HANDLER_MS} ms: listeners beside KafkaJS and Confluent's client`,
  rounds: 5,
  async run(report, { rounds }) {
    const program = await bundleProgram("parallel");
    const settings = { "group.initial.rebalance.delay.ms": "0" };
    const { broker } = (await startAll(await availableBrokers(report, [naruOnDisk]), settings))[0]!;
    await fill(broker.bootstrap);

    const peers: ParallelKind[] = hasConfluent(report) ? ["kafkajs", "confluent"] : ["kafkajs"];
    const trials = [
      ...ORDERINGS.flatMap((kind) => ["naru", CONTROL].map((name) => ({ name, kind }))),
      ...peers.map((kind) => ({ name: kind, kind })),
    ];
    const spreads = new Spreads();
    for (const { name, kind } of interleave(trials, rounds)) {
      const rate = await measureRate([program, kind, broker.bootstrap, TOPIC]);
      // A peer has only partition order, which is also key order.
      for (const ordering of name === kind ? ORDERINGS : [kind])
        spreads.of(ordering, name).add(rate);
    }
    await broker.stop();

    const names = ["naru", CONTROL, ...peers, "limit"];
    const rows = [["records/s", ...names]];
    for (const ordering of ORDERINGS) {
      const measurement = `${ordering} order`;
      spreads.of(ordering, "limit").add((1_000 * CONCURRENCIES[ordering]) / HANDLER_MS);
      for (const name of names) report.record(measurement, name, spreads.of(ordering, name));
      rows.push([measurement, ...names.map((name) => spreads.of(ordering, name).toString())]);
    }
    report.table(rows);
  },
};

/** Writes records with random keys. A value is the record's sequence number within its key. */
async function fill(bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  await kafka.admin().createTopic({ name: TOPIC, numPartitions: PARALLEL_PARTITION_COUNT });

  const counts = new Uint32Array(KEY_COUNT);
  const records = Array.from({ length: RECORD_COUNT }, () => {
    const key = randomInt(KEY_COUNT);
    const sequence = counts[key]!;
    counts[key] = sequence + 1;
    return { topic: TOPIC, key: String(key), value: String(sequence).padStart(VALUE_BYTES, "0") };
  });
  await kafka.producer().sendAll(records);
}

async function measureRate(args: readonly string[]): Promise<number> {
  const finished = await run(process.execPath, args, { limitMs: 60_000 });

  const rate = /^records\/s: (.+)$/m.exec(finished.stdout)?.[1];
  if (rate === undefined) throw new Error(describeFailure(process.execPath, args, finished));
  return Number(rate);
}
