import * as path from "node:path";
import { compileSource, javaStreamsMissing } from "@naru/harness/kafka-streams/java-programs";
import { newDirectory } from "@naru/harness/temp-directories";
import { PEER_VERSION } from "../../brokers/apache-kafka.ts";
import { mergeWalJob } from "../../../../packages/streams/src/node/merge-wal.job.ts";
import type { Report } from "../../measure/report.ts";
import { bundleProgram } from "../bundle-program.ts";
import {
  GRACE_MS,
  JAVA_HEAP_MB,
  JOIN_WITHIN_MS,
  type Trial,
  type Variant,
  WINDOW_MS,
} from "./throughput-load.ts";

/** Returns the command line of an application's process. */
export type Program = (trial: Trial) => [command: string, ...args: string[]];

/** Builds the programs of the variants that can run on this machine. */
export async function buildPrograms(
  report: Report,
  variants: readonly Variant[],
): Promise<Map<Variant, Program>> {
  const bundle = await bundleProgram("streams-throughput", [mergeWalJob]);
  const naru: Program = (trial) => [process.execPath, bundle, JSON.stringify(trial)];

  const programs = new Map<Variant, Program>();
  for (const variant of variants) {
    const program = variant === "java" ? await buildJavaProgram(report) : naru;
    if (program !== undefined) programs.set(variant, program);
  }
  return programs;
}

async function buildJavaProgram(report: Report): Promise<Program | undefined> {
  const reason = await javaStreamsMissing(PEER_VERSION);
  if (reason !== undefined) {
    report.warn(`Kafka Streams is unavailable: ${reason}.`);
    return undefined;
  }

  const source = path.join(import.meta.dirname, "Throughput.java");
  const program = await compileSource(source, newDirectory("bench-classes"), PEER_VERSION);

  const main = [`-Xmx${JAVA_HEAP_MB}M`, ...program];
  const windows = [WINDOW_MS, JOIN_WITHIN_MS, GRACE_MS].map(String);
  return (trial) => ["java", ...main, JSON.stringify(trial), ...windows];
}
