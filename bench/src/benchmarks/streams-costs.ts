import * as path from "node:path";
import { pathToFileURL } from "node:url";
import { Kafka } from "@naru/client";
import { newDirectory } from "@naru/harness/temp-directories";
import { mergeWalJob } from "../../../packages/streams/src/node/merge-wal.job.ts";
import { checkOut } from "../../../tools/releases/checkout.ts";
import { type Benchmark, selectedParts } from "../benchmark.ts";
import { availableBrokers, naruInPageCache, startAll } from "../brokers/available-brokers.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { StreamsApplication } from "../load/streams-application.ts";
import { backlogRecords, measureState } from "../load/streams-costs/backlog-state.ts";
import {
  BACKLOG,
  backlogMetrics,
  backlogName,
  backlogRecordCount,
  BASELINE,
  delayName,
  LIVE,
  outputTopic,
  resultKinds,
  type Route,
  routes,
  type Size,
  sizes,
  statistics,
  type Trial,
  type Variant,
  variants,
} from "../load/streams-costs/costs-load.ts";
import { measureDelays } from "../load/streams-costs/live-delays.ts";
import type { Report } from "../measure/report.ts";
import { percentile } from "../measure/spread.ts";

const tasks = ["live", "backlog"] as const;

interface Testbed {
  readonly report: Report;
  readonly kafka: Kafka;
  readonly bootstrapServers: string;
  /** The path of each variant's bundle. */
  readonly programs: ReadonlyMap<Variant, string>;
}

/** Measures each variant once, in new processes. The variants run one after the other. */
export const streamsCostsBenchmark: Benchmark = {
  name: "streams-costs",
  about: `Delays of results and state during a backlog, compared with Naru ${BASELINE.version}`,
  parts: [...tasks, ...sizes, ...variants],
  async run(report, { only }) {
    using release = checkOut(BASELINE.commit);
    const programs = new Map<Variant, string>();
    for (const variant of selectedParts(variants, only))
      programs.set(variant, await bundle(variant === "baseline" ? release.directory : undefined));

    const [running] = await startAll(await availableBrokers(report, [naruInPageCache]), {
      "group.initial.rebalance.delay.ms": "0",
    });
    const { broker } = running!;
    await using _stop = { [Symbol.asyncDispose]: () => broker.stop() };
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
    const testbed = { report, kafka, bootstrapServers: broker.bootstrap, programs };

    for (const task of selectedParts(tasks, only))
      for (const size of selectedParts(sizes, only))
        await (task === "live" ? measureLive : measureBacklog)(testbed, size);
    report.valueTable([...programs.keys()]);
  },
};

function bundle(checkout: string | undefined): Promise<string> {
  if (checkout === undefined) return bundleProgram("streams-costs", [mergeWalJob]);

  const job = path.join(checkout, "packages/streams/src/node/merge-wal.job.ts");
  return bundleProgram("streams-costs", [{ moduleUrl: pathToFileURL(job).href }], checkout);
}

async function measureLive(testbed: Testbed, size: Size): Promise<void> {
  const { report, kafka } = testbed;
  const { partitionCount, keyCount } = LIVE.sizes[size];

  const measure = async (variant: Variant, route: Route): Promise<void> => {
    const input = `${variant}-${size}-${route}`;
    await kafka.admin().createTopic({ name: input, numPartitions: partitionCount });
    const { trial, application } = await start(testbed, { variant, route, input });
    const delays = await measureDelays(kafka, trial, keyCount);
    await application.close();

    for (const kind of resultKinds) {
      for (const [statistic, fraction] of Object.entries(statistics)) {
        const name = delayName(size, route, kind, statistic);
        report.recordValue(name, variant, percentile(delays[kind], fraction));
      }
    }
  };

  for (const variant of testbed.programs.keys())
    await Promise.all(routes.map((route) => measure(variant, route)));
}

async function measureBacklog(testbed: Testbed, size: Size): Promise<void> {
  const { report, kafka } = testbed;
  const [input, backlogCount] = [`backlog-${size}`, backlogRecordCount(size)];
  await kafka.admin().createTopic({ name: input, numPartitions: BACKLOG.partitionCount });
  await using producer = kafka.producer();
  await producer.sendAll(backlogRecords(input, backlogCount));

  for (const variant of testbed.programs.keys()) {
    const settings = { variant, route: "repartition", input, backlogCount } as const;
    const { trial, application } = await start(testbed, settings);
    const figures = await measureState(kafka, trial, application);
    for (const metric of backlogMetrics)
      report.recordValue(backlogName(size, metric), variant, figures[metric]);
  }
}

/** Creates the output topics of a trial, and starts its application. */
async function start(
  { kafka, bootstrapServers, programs }: Testbed,
  settings: Omit<Trial, "bootstrapServers" | "applicationId" | "stateDir">,
): Promise<{ trial: Trial; application: StreamsApplication }> {
  const { input, variant } = settings;
  const applicationId = `${variant}-on-${input}`;
  const stateDir = newDirectory("bench-streams");
  const trial = { ...settings, bootstrapServers, applicationId, stateDir };
  const outputs = resultKinds.map((kind) => ({ name: outputTopic(trial, kind), numPartitions: 1 }));
  await kafka.admin().createTopics(outputs);

  console.error(`  measuring ${applicationId}`);
  const commandLine = [process.execPath, programs.get(variant)!, JSON.stringify(trial)] as const;
  return { trial, application: await StreamsApplication.start(commandLine) };
}
