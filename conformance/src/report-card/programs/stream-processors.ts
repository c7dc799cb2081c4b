import assert from "node:assert/strict";
import * as path from "node:path";
import { kafkaVersion } from "@naru/harness/apache-kafka/installation";
import {
  compileProgram,
  javaStreams,
  QUICK_START,
} from "@naru/harness/kafka-streams/java-programs";
import { RunningProcess } from "@naru/harness/processes";
import {
  cachedDownload,
  downloadedJars,
  build,
  reportCardDirectory,
  makePython,
  pythonIn,
} from "../cached-download.ts";
import { lines, type Program, type ProgramContext } from "./program.ts";

const flinkJars = downloadedJars("flink");
const QUIX_VERSION = "3.28.1";
const quix = cachedDownload(`quixstreams-${QUIX_VERSION}`, "python3", async (directory) => {
  await makePython(directory, [`quixstreams==${QUIX_VERSION}`]);
});

const KEYS = ["a", "b", "c", "d", "e"];
const ROUNDS = 100;

export const flink: Program = {
  name: "Apache Flink 2.2.1: a job copies a topic exactly once across a failure and its restart",
  needs: [flinkJars],
  async run(context) {
    const send = (values: string[]) =>
      context.kafka.producer().send(values.map((value) => ({ topic: "lines", key: value, value })));
    await context.createTopics({ name: "lines", numPartitions: 3 }, { name: "shouted" });
    await send(lines(0, 400));
    const { directory } = context.brokers;
    const classPath = [
      "-cp",
      [directory, path.join(flinkJars.directory, "*")].join(path.delimiter),
    ];
    await build("javac", [
      ...classPath,
      "-d",
      directory,
      path.join(reportCardDirectory, "flink", "Shout.java"),
    ]);
    const args = [...classPath, "Shout", context.brokers.bootstrap()];
    await context.start(() => new RunningProcess("java", [...QUICK_START, ...args]));
    await context.waitForCommitted("shouted", 400);
    await send(lines(400, 1_000));
    const shouted = (await context.waitForCommitted("shouted", 1_000)).map(({ value }) =>
      String(value),
    );
    assert.deepEqual(
      shouted.toSorted(),
      lines(0, 1_000)
        .map((line) => line.toUpperCase())
        .toSorted(),
    );
  },
};

export const kafkaStreams: Program = {
  name: `Kafka Streams ${kafkaVersion}: a word count stays exact across a kill -9 and the loss of its state`,
  needs: [javaStreams],
  async run(context) {
    const { directory } = context.brokers;
    const args = [
      ...QUICK_START,
      ...(await compileProgram("Shop", directory)),
      "words",
      "application.id=words",
      "processing.guarantee=exactly_once_v2",
      "statestore.cache.max.bytes=0",
      "session.timeout.ms=6000",
      `bootstrap.servers=${context.brokers.bootstrap()}`,
    ];
    await checkCountAcrossRestart(context, {
      topics: ["lines", "word-counts"],
      start: (state) => new RunningProcess("java", [...args, `state.dir=${state}`]),
      decodeCount: (value) => Number(Buffer.from(value).readBigInt64BE()),
    });
  },
};

export const quixStreams: Program = {
  name: `Quix Streams ${QUIX_VERSION}: a count by key stays exact across a kill -9 and the loss of its state`,
  needs: [quix],
  run(context) {
    const args = [
      path.join(reportCardDirectory, "quix-streams", "count.py"),
      context.brokers.bootstrap(),
    ];
    return checkCountAcrossRestart(context, {
      topics: ["clicks", "click-counts"],
      start: (state) => new RunningProcess(pythonIn(quix.directory), [...args, state]),
      decodeCount: (value) => Number(Buffer.from(value).toString()),
    });
  },
};

interface Counter {
  readonly topics: readonly [input: string, output: string];
  readonly start: (stateDirectory: string) => RunningProcess;
  readonly decodeCount: (value: Uint8Array) => number;
}

/**
 * Kills the counter and restarts it with no local state, so that it restores from the changelog.
 */
async function checkCountAcrossRestart(
  context: ProgramContext,
  { topics, start, decodeCount }: Counter,
): Promise<void> {
  const [input, output] = topics;
  await context.createTopics(...topics.map((name) => ({ name, numPartitions: 3 })));
  const records = Array.from({ length: ROUNDS }, () =>
    KEYS.map((key) => ({ topic: input, key, value: key })),
  ).flat();
  await context.kafka.producer().send(records);
  await context.start(() => start(path.join(context.brokers.directory, "first")));
  await context.waitForCommitted(output, records.length);
  await context.kafka.producer().send(records);
  await context.start(() => start(path.join(context.brokers.directory, "second")));
  const counts = await context.waitForCommitted(output, 2 * records.length);
  for (const key of KEYS) {
    assert.deepEqual(
      counts.filter((each) => String(each.key) === key).map(({ value }) => decodeCount(value!)),
      Array.from({ length: 2 * ROUNDS }, (_, index) => index + 1),
    );
  }
}
