import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { agentProcesses } from "@naru/lab/node";
import { GB, layeredSettings, SpeedBench, type Agents } from "@naru/lab/tools";
import { nodeRuntime } from "@naru/runtime/node";
import { output } from "@naru/harness/processes";
import { installKafkaTools, toolArgs } from "../brokers/apache-kafka.ts";
import {
  apacheKafka,
  naruInPageCache,
  availableBrokers,
  startAll,
} from "../brokers/available-brokers.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import type { ClientFigures } from "../load/clients/client-load.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { withTopic } from "../load/topics.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const [topic, partitions] = ["measured", 6];
const [LARGE_COUNT, SMALL_COUNT] = [800_000, 1_500_000];
const TRIAL_MS = 2_000;
const INTERVAL_MS = 100;
const limits = { limitMs: 180_000 };
const runtime = nodeRuntime();

/** Throughput in records per second. */
interface Rates {
  readonly whole?: number;
  /**
   * Excludes the warm-up: the second half of a perf tool's run, or a result that already omits it.
   */
  readonly warm: number;
}

/** Compares the throughput of the lab's load generator and Naru's perf tools with Kafka's tools. */
export const labBenchmark: Benchmark = {
  name: "lab",
  about: "The lab's load generator compared with Kafka's perf tools, on 6 partitions",
  async run(report, { rounds }) {
    await installKafkaTools();
    await availableBrokers(report, [apacheKafka, naruInPageCache]);
    const settings = {
      "group.initial.rebalance.delay.ms": "0",
      "log.segment.delete.delay.ms": "0",
    };
    const { broker } = (await startAll([naruInPageCache], settings))[0]!;
    using agents = agentProcesses(runtime.clock, 1);
    using directory = fs.mkdtempDisposableSync(path.join(os.tmpdir(), "naru-bench-"));
    const payloadFile = path.join(directory.path, "payloads.txt");
    fs.writeFileSync(payloadFile, "x".repeat(1_024));
    const trials = trialsOn(broker, agents, {
      payloadFile,
      clientProgram: await bundleProgram("clients"),
    });
    const spreads = new Spreads();
    const runTrial = async (trial: Trial): Promise<void> => {
      for (const [name, run] of Object.entries(trial)) {
        const { whole, warm } = await run();
        console.error(`${name}: ${Math.round(warm)} records/s`);
        if (whole !== undefined) spreads.of(name, "whole").add(whole);
        spreads.of(name, "warm").add(warm);
      }
    };
    for (let round = 0; round < rounds; round += 1) {
      for (const trial of trials)
        await withTopic(broker, { topic, partitions }, () => runTrial(trial));
    }
    const names = trials.flatMap((trial) => Object.keys(trial)).sort();
    report.table([
      ["records/s", "whole run", "without the warm-up"],
      ...names.map((name) => [
        name,
        ...["whole", "warm"].map((part) => String(spreads.of(name, part))),
      ]),
    ]);
    report.line(
      `A tool's run has ${LARGE_COUNT.toLocaleString("en")} records, and its first half counts as the warm-up.`,
    );
    await broker.stop();
  },
};

/** Named loads that run in sequence on one new topic. */
type Trial = Record<string, () => Promise<Rates>>;

function trialsOn(
  broker: MeasuredBroker,
  agents: Agents,
  { payloadFile, clientProgram }: Record<"payloadFile" | "clientProgram", string>,
): Trial[] {
  const [randomPayload, fromFile] = ["--record-size=1024", `--payload-file=${payloadFile}`];
  return [
    {
      "produce 1 KB: Kafka's tool, --record-size": () => produce("Kafka's", broker, randomPayload),
    },
    {
      "produce 1 KB: Kafka's tool, --payload-file": () => produce("Kafka's", broker, fromFile),
      "consume 1 KB: Kafka's tool": () => consume("Kafka's", broker),
    },
    {
      "produce 1 KB: the look-alike": () => produce("ours", broker, randomPayload),
      "consume 1 KB: the look-alike": () => consume("ours", broker),
    },
    {
      "produce 1 KB: the lab's load": () => labLoad(broker, agents, 1_024),
      "produce 108 B: the lab's load": () => labLoad(broker, agents, 108),
      async "produce 108 B: the client's benchmark (8 are a key)"() {
        const args = [clientProgram, "naru", "hundred", broker.bootstrap, topic, `${SMALL_COUNT}`];
        const figures: ClientFigures = JSON.parse(await output(process.execPath, args, limits));
        return { warm: SMALL_COUNT / figures.seconds };
      },
    },
  ];
}

async function labLoad(broker: MeasuredBroker, agents: Agents, bytes: number): Promise<Rates> {
  const bench = new SpeedBench({
    cluster: { access: { bootstrapServers: broker.bootstrap }, runtime },
    agents,
    payloads: [new Uint8Array(bytes)],
    bytesMax: 10 * GB,
    signal: new AbortController().signal,
  });
  const settings = layeredSettings([
    { scope: "topic", key: "partitions", value: partitions },
    { scope: "topic", key: "replication.factor", value: 1 },
  ]);
  return { warm: (await bench.intake(settings, TRIAL_MS)).bytesPerSecond / bytes };
}

type ToolVendor = "Kafka's" | "ours";

async function produce(
  vendor: ToolVendor,
  broker: MeasuredBroker,
  payload: string,
): Promise<Rates> {
  const flags = [payload, "--throughput=-1", `--warmup-records=${LARGE_COUNT / 2}`];
  const text = await perfTool(vendor, "Producer", broker, flags);
  const [whole, warm] = text.matchAll(/([\d.]+) records\/sec.*50th/g);
  return { whole: Number(whole?.[1]), warm: Number(warm?.[1]) };
}

/** Runs a consumer perf tool. The rates exclude the time to join the group. */
async function consume(vendor: ToolVendor, broker: MeasuredBroker): Promise<Rates> {
  const flags = ["--show-detailed-stats", `--reporting-interval=${INTERVAL_MS}`, "--hide-header"];
  const lines = (await perfTool(vendor, "Consumer", broker, flags)).match(/^\d{4}-.*/gm) ?? [];
  let ms = 0;
  const totals = lines.map((line) => {
    const [count = 0, , , fetchMs = 0] = line.split(", ").slice(4).map(Number);
    ms += fetchMs;
    return { count, ms };
  });
  const last = totals.at(-1)!;
  const half = totals.findLast(({ count }) => count <= LARGE_COUNT / 2)!;
  return {
    whole: (last.count * 1_000) / last.ms,
    warm: ((last.count - half.count) * 1_000) / (last.ms - half.ms),
  };
}

function perfTool(
  vendor: ToolVendor,
  side: "Producer" | "Consumer",
  { bootstrap }: MeasuredBroker,
  flags: readonly string[],
): Promise<string> {
  const args = [
    `--bootstrap-server=${bootstrap}`,
    `--topic=${topic}`,
    `--num-records=${LARGE_COUNT}`,
    ...flags,
  ];
  const script = `../../../bin/kafka-${side.toLowerCase()}-perf-test.sh`;
  return vendor === "ours"
    ? output(path.join(import.meta.dirname, script), args, limits)
    : output("java", toolArgs(`org.apache.kafka.tools.${side}Performance`, args), limits);
}
