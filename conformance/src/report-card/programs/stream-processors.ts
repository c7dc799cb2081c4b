import assert from "node:assert/strict";
import * as path from "node:path";
import { kafkaVersion } from "@naru/harness/apache-kafka/installation";
import {
  compiledProgram,
  javaStreams,
  QUICK_START,
} from "@naru/harness/kafka-streams/java-programs";
import { RunningProcess } from "@naru/harness/processes";
import { brought, broughtJars, build, cardDirectory, makePython, pythonIn } from "../brought.ts";
import { lines, type Program, type Scene } from "./program.ts";

const flinkJars = broughtJars("flink");
const QUIX_VERSION = "3.28.1";
const quix = brought(`quixstreams-${QUIX_VERSION}`, "python3", async (directory) => {
  await makePython(directory, [`quixstreams==${QUIX_VERSION}`]);
});

const KEYS = ["a", "b", "c", "d", "e"];
const ROUNDS = 100;

export const flink: Program = {
  name: "Apache Flink 2.2.1: a job copies a topic exactly once across a failure and its restart",
  needs: [flinkJars],
  async run(scene) {
    const send = (values: string[]) =>
      scene.kafka.producer().send(values.map((value) => ({ topic: "lines", key: value, value })));
    await scene.createTopics({ name: "lines", numPartitions: 3 }, { name: "shouted" });
    await send(lines(0, 400));
    const { directory } = scene.brokers;
    const classPath = [
      "-cp",
      [directory, path.join(flinkJars.directory, "*")].join(path.delimiter),
    ];
    await build("javac", [
      ...classPath,
      "-d",
      directory,
      path.join(cardDirectory, "flink", "Shout.java"),
    ]);
    const words = [...classPath, "Shout", scene.brokers.bootstrap()];
    await scene.start(() => new RunningProcess("java", [...QUICK_START, ...words]));
    await scene.committed("shouted", 400);
    await send(lines(400, 1_000));
    const shouted = (await scene.committed("shouted", 1_000)).map(({ value }) => String(value));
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
  async run(scene) {
    const { directory } = scene.brokers;
    const words = [
      ...QUICK_START,
      ...(await compiledProgram("Shop", directory)),
      "words",
      "application.id=words",
      "processing.guarantee=exactly_once_v2",
      "statestore.cache.max.bytes=0",
      "session.timeout.ms=6000",
      `bootstrap.servers=${scene.brokers.bootstrap()}`,
    ];
    await countTwice(scene, {
      topics: ["lines", "word-counts"],
      start: (state) => new RunningProcess("java", [...words, `state.dir=${state}`]),
      countIn: (value) => Number(Buffer.from(value).readBigInt64BE()),
    });
  },
};

export const quixStreams: Program = {
  name: `Quix Streams ${QUIX_VERSION}: a count by key stays exact across a kill -9 and the loss of its state`,
  needs: [quix],
  run(scene) {
    const words = [path.join(cardDirectory, "quix-streams", "count.py"), scene.brokers.bootstrap()];
    return countTwice(scene, {
      topics: ["clicks", "click-counts"],
      start: (state) => new RunningProcess(pythonIn(quix.directory), [...words, state]),
      countIn: (value) => Number(Buffer.from(value).toString()),
    });
  },
};

interface Counter {
  readonly topics: readonly [input: string, output: string];
  readonly start: (stateDirectory: string) => RunningProcess;
  readonly countIn: (value: Uint8Array) => number;
}

/**
 * Kills the counter and restarts it with no local state, so that it restores from the changelog.
 */
async function countTwice(scene: Scene, { topics, start, countIn }: Counter): Promise<void> {
  const [input, output] = topics;
  await scene.createTopics(...topics.map((name) => ({ name, numPartitions: 3 })));
  const records = Array.from({ length: ROUNDS }, () =>
    KEYS.map((key) => ({ topic: input, key, value: key })),
  ).flat();
  await scene.kafka.producer().send(records);
  await scene.start(() => start(path.join(scene.brokers.directory, "first")));
  await scene.committed(output, records.length);
  await scene.kafka.producer().send(records);
  await scene.start(() => start(path.join(scene.brokers.directory, "second")));
  const counts = await scene.committed(output, 2 * records.length);
  for (const key of KEYS) {
    assert.deepEqual(
      counts.filter((each) => String(each.key) === key).map(({ value }) => countIn(value!)),
      Array.from({ length: 2 * ROUNDS }, (_, index) => index + 1),
    );
  }
}
