import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { describeFailure, output, run } from "@naru/harness/processes";
import { type Benchmark, selectedParts } from "../benchmark.ts";
import { naruInPageCache, availableBrokers, startAll } from "../brokers/available-brokers.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { hasConfluent } from "../load/clients/confluent.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import {
  type ClientName,
  clientNames,
  codecs,
  measurementName,
  metrics,
  PARTITION_COUNT,
  recordCounts,
  type ServiceFigures,
  supports,
  tasks,
  type Trial,
} from "../load/service/service-load.ts";
import { withTopic } from "../load/topics.ts";
import { CONTROL, type Report } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";
import { interleave } from "../table/table-config.ts";

const LIMIT_MS = 180_000;
const QUICK_DIVISOR = 10;

/** One table of the report. */
interface Case extends Pick<Trial, "task" | "codec" | "recordCount"> {
  readonly clients: readonly ClientName[];
}

/** Compares clients on realistic records. Each runs in its own process, in interleaved order. */
export const serviceBenchmark: Benchmark = {
  name: "service",
  about: "Clients with 700 B JSON events and three headers: CPU, event-loop stalls and memory",
  rounds: 5,
  hasQuickForm: true,
  parts: [...tasks, ...codecs, ...clientNames],
  async run(report, { rounds, isQuick, only }) {
    const cases = selectCases(report, { only, isQuick });
    if (cases.length === 0) throw new Error(`--only ${only.join()} selects nothing that can run.`);

    await output(process.execPath, [path.join(repository, "tools/kafkajs-bundle.mjs")]);
    const program = await bundleProgram("service");
    const contestants = await availableBrokers(report, [naruInPageCache]);
    const [running] = await startAll(contestants, { "group.initial.rebalance.delay.ms": "0" });
    const { broker } = running!;

    for (const each of cases)
      reportCase(report, each, await measureCase(each, { broker, program, rounds }));
    await broker.stop();
  },
};

function selectCases(
  report: Report,
  { only, isQuick }: { only: readonly string[]; isQuick: boolean },
): Case[] {
  const available = selectedParts(clientNames, only).filter(
    (name) => !name.startsWith("confluent") || hasConfluent(report),
  );

  return selectedParts(tasks, only)
    .flatMap((task) =>
      selectedParts(codecs, only).map((codec) => ({
        task,
        codec,
        recordCount: recordCounts[task] / (isQuick ? QUICK_DIVISOR : 1),
        clients: available.filter((client) => supports(client, task, codec)),
      })),
    )
    .filter(({ clients }) => clients.length > 0);
}

function withControl(clients: readonly ClientName[]): (ClientName | typeof CONTROL)[] {
  return clients.flatMap((name) => (name === "naru" ? [name, CONTROL] : [name]));
}

function measureCase(
  { task, codec, recordCount, clients }: Case,
  { broker, program, rounds }: { broker: MeasuredBroker; program: string; rounds: number },
): Promise<Spreads> {
  const topic = `${task}-${codec}`;
  const trial = { task, codec, recordCount, topic, repository, bootstrap: broker.bootstrap };
  return withTopic(broker, { topic, partitions: PARTITION_COUNT }, async () => {
    // These runs write the backlog, create the offsets topic and warm up the broker.
    await runTrial(program, { ...trial, client: "naru", task: "send" });
    if (task === "consume") await runTrial(program, { ...trial, client: "naru" });

    const spreads = new Spreads();
    for (const name of interleave(withControl(clients), rounds)) {
      const figures = await runTrial(program, {
        ...trial,
        client: name === CONTROL ? "naru" : name,
      });
      for (const metric of metrics) spreads.of(name, metric).add(figures[metric]);
    }
    return spreads;
  });
}

async function runTrial(program: string, trial: Trial): Promise<ServiceFigures> {
  const args = [program, JSON.stringify(trial)];
  const finished = await run(process.execPath, args, { limitMs: LIMIT_MS });

  // Clients also log to stdout, and Confluent's process has no exit code.
  const line = finished.stdout.split("\n").find((each) => each.includes(metrics[0]));
  if (line === undefined) throw new Error(describeFailure(process.execPath, args, finished));
  return JSON.parse(line) as ServiceFigures;
}

function reportCase(
  report: Report,
  { task, codec, recordCount, clients }: Case,
  spreads: Spreads,
): void {
  const rows = [["", ...metrics]];
  for (const client of withControl(clients)) {
    rows.push([client, ...metrics.map((metric) => spreads.of(client, metric).toString())]);
    for (const metric of metrics)
      report.record(measurementName(task, codec, metric), client, spreads.of(client, metric));
  }

  report.line(`\n${task}, ${codec}, ${recordCount.toLocaleString("en")} records`);
  report.table(rows);
}
