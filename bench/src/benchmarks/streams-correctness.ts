import * as path from "node:path";
import { Kafka } from "@naru/client";
import {
  compileSource,
  javaStreamsMissing,
  QUICK_START,
} from "@naru/harness/kafka-streams/java-programs";
import { newDirectory } from "@naru/harness/temp-directories";
import { mergeWalJob } from "../../../packages/streams/src/node/merge-wal.job.ts";
import { type Benchmark, selectedParts } from "../benchmark.ts";
import { PEER_VERSION } from "../brokers/apache-kafka.ts";
import { apacheKafka, startAll } from "../brokers/available-brokers.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { type CommandLine, StreamsApplication } from "../load/streams-application.ts";
import {
  EXPECTED,
  GRACE_MS,
  inputs,
  type ScenarioName,
  scenarioNames,
  type Trial,
  WINDOW_MS,
} from "../load/streams-correctness/correctness-load.ts";
import { scenarios } from "../load/streams-correctness/scenarios.ts";

const libraries = ["naru", "java"] as const;
type Library = (typeof libraries)[number];

/** Runs every scenario once, and all at the same time, because they mostly wait. */
export const streamsCorrectnessBenchmark: Benchmark = {
  name: "streams-correctness",
  about: "Counts after a stop, a backlog, a wrong clock and kills, compared with Kafka Streams",
  parts: [...scenarioNames, ...libraries],
  async run(report, { only }) {
    const reason =
      (await apacheKafka.unavailableReason()) ?? (await javaStreamsMissing(PEER_VERSION));
    if (reason !== undefined)
      throw new Error(`This benchmark needs Apache Kafka and Kafka Streams: ${reason}`);

    const programs: Record<Library, CommandLine> = {
      naru: [process.execPath, await bundleProgram("streams-correctness", [mergeWalJob])],
      java: await compileJavaProgram(),
    };
    report.line(apacheKafka.version);
    const { broker } = (await startAll([apacheKafka]))[0]!;
    await using _stop = { [Symbol.asyncDispose]: () => broker.stop() };
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });

    const measure = async (scenario: ScenarioName, library: Library): Promise<void> => {
      const trial = trialOf(scenario, library, broker.bootstrap);
      const numPartitions = inputs[scenario].partitionCount;
      const names = Object.values(trial.topics);
      await kafka.admin().createTopics(names.map((name) => ({ name, numPartitions })));

      const count = await scenarios[scenario]({
        kafka,
        trial,
        start: () => StreamsApplication.start([...programs[library], JSON.stringify(trial)]),
        warn: (text) => report.warn(`${trial.applicationId}: ${text}`),
      });
      console.error(`  ${trial.applicationId} counted ${count}`);
      report.recordValue(scenario, library, count);
    };

    const selected = selectedParts(scenarioNames, only);
    for (const scenario of selected) report.recordValue(scenario, EXPECTED, inputs[scenario].count);
    await Promise.all(
      selected.flatMap((scenario) =>
        selectedParts(libraries, only).map((library) => measure(scenario, library)),
      ),
    );
    report.valueTable([...libraries, EXPECTED]);
  },
};

function trialOf(scenario: ScenarioName, library: Library, bootstrapServers: string): Trial {
  const applicationId = `${scenario}-${library}`;
  return {
    scenario,
    bootstrapServers,
    applicationId,
    stateDir: newDirectory("bench-streams"),
    topics: {
      events: `events-${applicationId}`,
      payments: `payments-${applicationId}`,
      output: `output-${applicationId}`,
    },
    windowMs: WINDOW_MS,
    graceMs: GRACE_MS,
  };
}

async function compileJavaProgram(): Promise<CommandLine> {
  const directory = newDirectory("bench-classes");
  const source = path.join(import.meta.dirname, "../load/streams-correctness/Correctness.java");
  const main = await compileSource(source, directory, PEER_VERSION);

  // A killed JVM leaves its native libraries and performance counters in the temporary directory.
  const temporaryFiles = [`-Djava.io.tmpdir=${directory}`, "-XX:-UsePerfData"];
  return ["java", ...QUICK_START, ...temporaryFiles, ...main];
}
