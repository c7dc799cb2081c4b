import { hash } from "node:crypto";
import * as timers from "node:timers/promises";
import { Kafka } from "@naru/client";
import { compileProgram, javaStreamsMissing } from "@naru/harness/kafka-streams/java-programs";
import { RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { mergeWalJob } from "../../../packages/streams/src/node/merge-wal.job.ts";
import type { Benchmark } from "../benchmark.ts";
import { PEER_VERSION } from "../brokers/apache-kafka.ts";
import { naruInPageCache, availableBrokers, startAll } from "../brokers/available-brokers.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { cpuSecondsOf, memoryOf, writtenBytesOf } from "../measure/process-usage.ts";
import type { Report } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";

const ROW_COUNT = 3_000_000;
const columns = ["CPU-seconds", "MB written", "peak MB"];

/** Compares the restoration of a large store with Kafka Streams. */
export const streamsRestoreBenchmark: Benchmark = {
  name: "streams-restore",
  about: "Restoring 3 million random keys, compared with Kafka Streams",
  rounds: 1,
  run: (report, { rounds }) => compare(report, rounds),
};

function* changelog(): Iterable<{ topic: string; key: string; value: string }> {
  for (let index = 0; index < ROW_COUNT; index += 1) {
    const key = hash("md5", `${index}`);
    const value = (hash("sha512", key) + hash("md5", key)).slice(0, 150);
    yield { topic: "app-rows-changelog", key, value };
  }
}

async function compare(report: Report, rounds: number): Promise<void> {
  report.line(`\n${ROW_COUNT} rows with 32-byte keys and 150-byte random values.`);
  const missing = await javaStreamsMissing(PEER_VERSION);
  if (missing !== undefined) return report.line(`Not measured: ${missing}.`);
  const commands = {
    naru: [process.execPath, await bundleProgram("streams-state", [mergeWalJob])],
    java: [
      "java",
      ...(await compileProgram("Stateful", newDirectory("bench-classes"), PEER_VERSION)),
    ],
  };
  const cases = Object.entries(commands);

  const spreads = new Spreads();
  for (let round = 0; round < rounds; round += 1) {
    for (const [name, command] of cases) {
      for (const [at, figure] of (await measure(report, command)).entries())
        spreads.of(name, columns[at]!).add(figure);
    }
  }

  report.line("One partition. The figures cover the application's process, including its startup.");
  report.table([
    ["", ...columns],
    ...cases.map(([name]) => [name, ...columns.map((each) => spreads.of(name, each).toString())]),
  ]);
}

/** Runs a program against a new broker, and returns its figures in the order of `columns`. */
async function measure(report: Report, command: string[]): Promise<number[]> {
  const { broker } = (await startAll(await availableBrokers(report, [naruInPageCache])))[0]!;
  await using _stop = { [Symbol.asyncDispose]: () => broker.stop() };
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
  const names = ["left", "app-rows-changelog"];
  await kafka.admin().createTopics(names.map((name) => ({ name, numPartitions: 1 })));
  await kafka.producer().sendAll(changelog());
  await kafka.producer().send({ topic: "left", key: "last", value: "" });

  const args = [...command.slice(1), broker.bootstrap, "app", newDirectory("bench-streams")];
  const program = new RunningProcess(command[0]!, args);
  while (program.stdout === "") {
    if (!program.isRunning) throw new Error(`The application exited.\n${program.output}`);
    await timers.setTimeout(20);
  }

  const { pid } = program;
  const figures = [cpuSecondsOf(pid), writtenBytesOf(pid) / 1e6, memoryOf(pid).peakMb];
  console.error(`${command[0]}: ${figures[0]} CPU-seconds, output ${program.stdout.trim()}`);
  program.signal("SIGKILL");
  await program.exited;
  return figures;
}
