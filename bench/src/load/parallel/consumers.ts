import * as fs from "node:fs";
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { downloadJars } from "@naru/harness/apache-kafka/maven";
import { output } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { CONTROL, type Report } from "../../measure/report.ts";
import { bundleProgram } from "../bundle-program.ts";
import {
  CONCURRENCY,
  type ConsumerSettings,
  LISTENER_DEFAULTS,
  VALUE_BYTES,
} from "./parallel-load.ts";

const pom = path.join(import.meta.dirname, "pom.xml");
const [, version] = /<parallel-consumer\.version>(.*?)</.exec(fs.readFileSync(pom, "utf8"))!;

export const parallelConsumerVersion = `Parallel Consumer ${version}`;

/** Returns the command line of a consumer process. */
export type ConsumerCommand = (settings: ConsumerSettings) => [command: string, ...args: string[]];

export const libraries = ["naru", "kafkajs", "parallel-consumer"] as const;
type Library = (typeof libraries)[number];

/** Builds the consumers that can run on this machine, and returns them by name. */
export async function buildConsumers(
  report: Report,
  selected: readonly Library[],
): Promise<Map<string, ConsumerCommand>> {
  const program = await bundleProgram("parallel");
  const node =
    (client: string, ...tuning: number[]): ConsumerCommand =>
    (settings) => [
      process.execPath,
      program,
      client,
      JSON.stringify(settings),
      ...tuning.map(String),
    ];

  const consumers: [string, ConsumerCommand][] = [];
  if (selected.includes("naru")) consumers.push(["naru", node("naru")], [CONTROL, node("naru")]);
  if (selected.includes("kafkajs")) {
    const tuned = node("kafkajs", LISTENER_DEFAULTS.maxBufferedBytes);
    consumers.push(["kafkajs", node("kafkajs")], ["kafkajs, tuned", tuned]);
  }
  if (selected.includes("parallel-consumer"))
    consumers.push(...(await buildParallelConsumers(report)));
  return new Map(consumers);
}

async function buildParallelConsumers(report: Report): Promise<[string, ConsumerCommand][]> {
  const jars = path.join(cacheDirectory, "parallel-consumer", "libs");
  const reason = await downloadJars({ name: parallelConsumerVersion, pom, libraries: jars });
  if (reason !== undefined) {
    report.warn(`${parallelConsumerVersion} is unavailable: ${reason}.`);
    return [];
  }

  // Running the source file would add the compiler's memory to each trial.
  const classes = newDirectory("parallel-consumer");
  const classpath = `${jars}/*:${classes}`;
  const source = path.join(import.meta.dirname, "ParallelConsumer.java");
  await output("javac", ["-cp", classpath, "-d", classes, source]);

  const main = ["-Xmx256M", "-cp", classpath, "ParallelConsumer"];
  const java =
    (...tuning: number[]): ConsumerCommand =>
    ({ bootstrap, topic, groupId }) => [
      "java",
      ...[...main, bootstrap, topic, groupId, CONCURRENCY, ...tuning].map(String),
    ];
  const { maxBufferedBytes, commitIntervalMs } = LISTENER_DEFAULTS;
  return [
    ["parallel consumer", java()],
    ["parallel consumer, tuned", java(maxBufferedBytes / VALUE_BYTES, commitIntervalMs)],
  ];
}
