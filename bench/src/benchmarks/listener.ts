import { Kafka } from "@naru/client";
import { output } from "@naru/harness/processes";
import { naruInPageCache, present, startAll } from "../brokers/contestants.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { compiled } from "../load/compiled.ts";
import type { ListenerFigures, ListenerKind } from "../load/listeners/listener-load.ts";
import { producerPerfTest } from "../load/producer-perf-test.ts";
import { withTopic } from "../load/topics.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const LIMIT_MS = 180_000;
const RECORDS = 1_000_000;
const PARTITIONS = 6;
const SLOW_RECORDS = 10_000;
const KEYS = 1_000;
const IDLE_LISTENERS = 20;
const contestants = ["naru", "kafkajs"] as const;

interface Measuring {
  readonly broker: MeasuredBroker;
  readonly rounds: number;
  readonly spreads: Spreads;
  /** Path of the compiled listener program. */
  readonly program: string;
}

/** Measures listeners: CPU per handler call, throughput with key ordering, and idle cost. */
export const listenerBenchmark: Benchmark = {
  name: "listener",
  about: "Listeners compared with KafkaJS's eachMessage: CPU, key ordering and idle cost",
  async run(report, { rounds }) {
    const [running] = await startAll(await present(report, [naruInPageCache]));
    if (running === undefined) return;
    const { broker } = running;
    const spreads = new Spreads();
    const measuring = { broker, rounds, spreads, program: await compiled("listeners") };
    await measureCalls(measuring);
    report.line(`\nA handler that does nothing, ${RECORDS.toLocaleString("en")} records of 100 B`);
    const columns = ["records/CPU-s", "records/s", "MB"];
    report.table([
      ["", ...columns],
      ...contestants.map((name) => [
        name,
        ...columns.map((column) => spreads.of(name, column).toString()),
      ]),
    ]);
    await measureKeys(measuring);
    report.line(`\nA handler of 5 ms, ordering key, concurrency 100, 1 partition, ${KEYS} keys`);
    report.line(`${SLOW_RECORDS} records in ${spreads.of("by-key", "seconds").toString()} s`);
    const idle = await runProgram(measuring, "idle", { topic: "idle", count: IDLE_LISTENERS });
    const percent = (100 * idle.cpuSeconds) / idle.seconds;
    report.line(`\n${IDLE_LISTENERS} listeners with four retry topics each, without records`);
    report.line(`${percent.toFixed(2)} % of a core, ${idle.rssMb.toFixed(0)} MB`);
    await broker.stop();
  },
};

async function measureCalls(measuring: Measuring): Promise<void> {
  const { broker, rounds, spreads } = measuring;
  const topic = "measured";
  await withTopic(broker, { topic, partitions: PARTITIONS }, async () => {
    const load = { topic, records: RECORDS, recordBytes: 100, producer: { acks: "1" } };
    await producerPerfTest(broker, load);
    for (let round = 0; round < rounds; round += 1) {
      for (const kind of round % 2 === 0 ? contestants : contestants.toReversed()) {
        const figures = await runProgram(measuring, kind, { topic, count: RECORDS });
        spreads.of(kind, "records/s").add(RECORDS / figures.seconds);
        spreads.of(kind, "records/CPU-s").add(RECORDS / figures.cpuSeconds);
        spreads.of(kind, "MB").add(figures.rssMb);
      }
    }
  });
}

async function measureKeys(measuring: Measuring): Promise<void> {
  const { broker, rounds, spreads } = measuring;
  const topic = "keyed";
  await withTopic(broker, { topic, partitions: 1 }, async () => {
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
    const records = Array.from({ length: SLOW_RECORDS }, (_, index) => {
      return { topic, key: `${index % KEYS}`, value: "x".repeat(100) };
    });
    await kafka.producer().send(records);
    for (let round = 0; round < rounds; round += 1) {
      const { seconds } = await runProgram(measuring, "by-key", { topic, count: SLOW_RECORDS });
      spreads.of("by-key", "seconds").add(seconds);
    }
  });
}

async function runProgram(
  { program, broker }: Measuring,
  kind: ListenerKind,
  { topic, count }: { readonly topic: string; readonly count: number },
): Promise<ListenerFigures> {
  const words = [program, kind, broker.bootstrap, topic, String(count)];
  const text = await output(process.execPath, words, { limitMs: LIMIT_MS });
  return JSON.parse(text.trimEnd().split("\n").at(-1)!) as ListenerFigures;
}
