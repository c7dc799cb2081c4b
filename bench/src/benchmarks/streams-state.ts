import { hash } from "node:crypto";
import * as timers from "node:timers/promises";
import { Kafka } from "@naru/client";
import { compiledProgram, javaStreams } from "@naru/harness/kafka-streams/java-programs";
import { RunningProcess } from "@naru/harness/processes";
import { SeededRandom } from "@naru/harness/seeded-random";
import { newDirectory } from "@naru/harness/temp-directories";
import { mergeWalJob } from "../../../packages/streams/src/node/merge-wal.job.ts";
import type { Benchmark } from "../benchmark.ts";
import { naruInPageCache, present, startAll } from "../brokers/contestants.ts";
import { compiled } from "../load/compiled.ts";
import { cpuSecondsOf, memoryOf, writtenBytesOf } from "../measure/process-usage.ts";
import type { Report } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";

const ROW_COUNT = 3_000_000;
const RECORD_COUNT = 1_000_000;
const KEY_COUNT = 20_000;
const columns = ["CPU-seconds", "MB written", "peak MB"];

interface Workload {
  readonly operators: readonly string[];
  readonly rounds: number;
  records(): Iterable<{ topic: string; key: string; value: string; timestamp?: number }>;
}

/** Compares the restoration of a large store with Kafka Streams. */
export const streamsRestoreBenchmark: Benchmark = {
  name: "streams-restore",
  about: "Restoring 3 million random keys, compared with Kafka Streams",
  rounds: 1,
  run(report, { rounds }) {
    report.line(`\n${ROW_COUNT} rows with 32-byte keys and 150-byte random values.`);
    return compare(report, {
      operators: ["table"],
      rounds,
      *records() {
        for (let index = 0; index < ROW_COUNT; index += 1) {
          const key = hash("md5", `${index}`);
          const value = (hash("sha512", key) + hash("md5", key)).slice(0, 150);
          yield { topic: "app-rows-changelog", key, value };
        }
      },
    });
  },
};

/** Compares the CPU time of windowed operators with Kafka Streams. */
export const streamsWindowsBenchmark: Benchmark = {
  name: "streams-windows",
  about: "Tumbling windows, sessions and a stream-stream join, compared with Kafka Streams",
  rounds: 1,
  run(report, { rounds }) {
    report.line(
      `\n${RECORD_COUNT} records per input, 1 ms apart, ${KEY_COUNT} keys, 10 s windows.`,
    );
    return compare(report, {
      operators: ["windows", "sessions", "join"],
      rounds,
      *records() {
        const random = new SeededRandom(1);
        const endMs = Date.now();
        for (let timestamp = endMs - RECORD_COUNT; timestamp < endMs; timestamp += 1) {
          for (const topic of ["left", "right"])
            yield { topic, key: `k${random.below(KEY_COUNT)}`, value: `${timestamp}`, timestamp };
        }
      },
    });
  },
};

async function compare(report: Report, workload: Workload): Promise<void> {
  const missing = await javaStreams.missing();
  if (missing !== undefined) return report.line(`Not measured: ${missing}.`);
  const commands = {
    naru: [process.execPath, await compiled("streams-state", [mergeWalJob])],
    java: ["java", ...(await compiledProgram("Stateful", newDirectory("bench-classes")))],
  };
  const cases = workload.operators.flatMap((operator) =>
    Object.entries(commands).map(([who, command]) => ({
      name: `${operator}, ${who}`,
      command: [...command, operator],
    })),
  );

  const spreads = new Spreads();
  for (let round = 0; round < workload.rounds; round += 1) {
    for (const { name, command } of cases) {
      for (const [at, figure] of (await measure(report, workload, command)).entries())
        spreads.of(name, columns[at]!).add(figure);
    }
  }

  report.line("One partition. The figures cover the application's process, including its startup.");
  report.table([
    ["", ...columns],
    ...cases.map(({ name }) => [name, ...columns.map((each) => spreads.of(name, each).toString())]),
  ]);
}

/** Runs a program against a new broker, and returns its figures in the order of `columns`. */
async function measure(report: Report, workload: Workload, command: string[]): Promise<number[]> {
  const { broker } = (await startAll(await present(report, [naruInPageCache])))[0]!;
  await using _stop = { [Symbol.asyncDispose]: () => broker.stop() };
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
  const names = ["left", "right", "out", "app-rows-changelog"];
  await kafka.admin().createTopics(names.map((name) => ({ name, numPartitions: 1 })));
  await kafka.producer().sendAll(workload.records());
  await kafka.producer().send({ topic: "left", key: "last", value: "" });

  const words = [...command.slice(1), broker.bootstrap, "app", newDirectory("bench-streams")];
  const program = new RunningProcess(command[0]!, words);
  while (program.stdout === "") {
    if (!program.isRunning) throw new Error(`The application exited.\n${program.output}`);
    await timers.setTimeout(20);
  }

  const { pid } = program;
  const figures = [cpuSecondsOf(pid), writtenBytesOf(pid) / 1e6, memoryOf(pid).peakMb];
  console.error(`${command.at(-1)}: ${figures[0]} CPU-seconds, output ${program.stdout.trim()}`);
  program.signal("SIGKILL");
  await program.exited;
  return figures;
}
