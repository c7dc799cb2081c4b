import { output } from "@naru/harness/processes";
import { apacheKafka, naruInPageCache, present, startAll } from "../brokers/contestants.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { clientNames, type ClientFigures, type ClientName } from "../load/clients/client-load.ts";
import { peerClientVersions } from "../load/clients/versions.ts";
import { compiled } from "../load/compiled.ts";
import { consumerPerfTest } from "../load/consumer-perf-test.ts";
import { producerPerfTest } from "../load/producer-perf-test.ts";
import { withTopic } from "../load/topics.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const PARTITIONS = 6;
const LIMIT_MS = 180_000;

interface Case {
  readonly kind: string;
  readonly name: string;
  readonly records: number;
  /** Lower record counts for slow clients, which would otherwise take minutes per round. */
  readonly fewer: Partial<Record<ClientName, number>>;
  readonly only?: readonly ClientName[];
}

/** The row for Kafka's perf tools, in the cases that they support. */
const JAVA = "java";

const cases: readonly Case[] = [
  {
    kind: "single",
    name: "produce, 1 record a call, 1,000 outstanding",
    records: 300_000,
    fewer: { kafkajs: 10_000, platformatic: 10_000 },
  },
  {
    kind: "hundred",
    name: "produce, 100 records a call, 8 outstanding",
    records: 1_500_000,
    fewer: { kafkajs: 200_000, platformatic: 400_000, "kafka-ts": 600_000 },
  },
  { kind: "awaited", name: "produce, each send awaited", records: 2_000, fewer: {} },
  {
    kind: "live",
    name: "from send to the consumer's code, 200 records a second",
    records: 500,
    fewer: {},
  },
  {
    kind: "consume",
    name: "consume 2,000,000 records (216 MB) in a group, by batches where there are any",
    records: 2_000_000,
    fewer: {},
  },
  {
    kind: "each",
    name: "consume 2,000,000 records in a group, record by record",
    records: 2_000_000,
    fewer: {},
    only: ["naru", "kafkajs"],
  },
];

/** Compares JavaScript clients. Each runs in its own process, in interleaved order. */
export const clientsBenchmark: Benchmark = {
  name: "clients",
  about: "JavaScript clients: throughput and CPU with acks=all, 100 B values and 6 partitions",
  async run(report, { rounds }) {
    const contestants = await present(report, [apacheKafka, naruInPageCache]);
    report.line("A CPU-second here is one of the client's process.");
    report.line(`${peerClientVersions}. Java's tools run without a warm-up.`);
    const running = await startAll(contestants, { "group.initial.rebalance.delay.ms": "0" });
    const program = await compiled("clients");
    const spreads = new Spreads();
    for (const { contestant, broker } of running) {
      for (const each of cases) {
        await measureCase(broker, each, { rounds, spreads, of: contestant.name, program });
        report.line(`\n${each.name}; ${contestant.name}`);
        const columns = ["records/s", "CPU-s/million", "MB", "p50 ms", "p99 ms"];
        report.table([
          ["", ...columns],
          ...[...clientsOf(each), ...(hasJava(each) ? [JAVA] : [])].map((name) => [
            name,
            ...columns.map((column) =>
              spreads.of(contestant.name, each.kind, name, column).toString(),
            ),
          ]),
        ]);
      }
    }
    for (const { broker } of running) await broker.stop();
  },
};

async function measureCase(
  broker: MeasuredBroker,
  each: Case,
  to: {
    readonly rounds: number;
    readonly spreads: Spreads;
    readonly of: string;
    readonly program: string;
  },
): Promise<void> {
  const topic = "measured";
  await withTopic(broker, { topic, partitions: PARTITIONS }, async () => {
    const isReading = each.kind === "consume" || each.kind === "each";
    const load = { topic, records: each.records, recordBytes: 100 };
    if (isReading) await producerPerfTest(broker, { ...load, producer: { acks: "1" } });
    for (let round = 0; round < to.rounds; round += 1) {
      if (hasJava(each)) {
        const java = to.spreads.of(to.of, each.kind, JAVA, "records/s");
        java.add(
          isReading
            ? await consumerPerfTest(broker, load)
            : (await producerPerfTest(broker, { ...load, producer: { acks: "all" } }))
                .recordsPerSecond,
        );
      }
      const clients = clientsOf(each);
      for (const name of round % 2 === 0 ? clients : clients.toReversed()) {
        const records = each.fewer[name] ?? each.records;
        const words = [name, each.kind, broker.bootstrap, topic, String(records)];
        const node = [to.program, ...words];
        const text = await output(process.execPath, node, { limitMs: LIMIT_MS });
        const figures = JSON.parse(text.trimEnd().split("\n").at(-1)!) as ClientFigures;
        const add = (column: string, value: number | undefined): void => {
          if (value !== undefined) to.spreads.of(to.of, each.kind, name, column).add(value);
        };
        add("records/s", records / figures.seconds);
        add("CPU-s/million", (figures.cpuSeconds / records) * 1e6);
        add("MB", figures.rssMb);
        add("p50 ms", figures.p50);
        add("p99 ms", figures.p99);
      }
    }
  });
}

function clientsOf({ only = clientNames }: Case): readonly ClientName[] {
  return only;
}

function hasJava({ kind }: Case): boolean {
  return kind === "hundred" || kind === "consume";
}
