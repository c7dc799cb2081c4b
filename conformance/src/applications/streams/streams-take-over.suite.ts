import assert from "node:assert/strict";
import * as path from "node:path";
import { Kafka, topic, type Admin } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { KafkaStreams } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { repository } from "@naru/harness/brokers/naru";
import {
  compileProgram,
  javaStreams,
  QUICK_START,
} from "@naru/harness/kafka-streams/java-programs";
import { hasCaughtUp, shopTopology } from "@naru/harness/kafka-streams/shop";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output, RunningProcess } from "@naru/harness/processes";
import { PermanentError, until } from "@naru/harness/waiting";
import type { Suite } from "../../runner/suite.ts";

const inputs = ["lines", "clicks", "orders", "payments"];
const outputs = ["word-counts", "window-counts", "session-counts", "shipments"];
const PARTITIONS = 2;
const LIMIT_MS = 300_000;

type Input = { topic: string; key: string; value: string; timestamp: number };
type Result = { readonly key: Buffer | null; readonly value: Buffer | null };

/** Migrates an application from Kafka Streams to `@naru/streams` and back, on Apache Kafka. */
export const streamsTakeOver: Suite = {
  name: "streams-take-over",
  about: "an application runs in Kafka Streams, in @naru/streams, and in Kafka Streams again",
  targets: ["naru"],
  needs: [apacheKafka, javaStreams],
  limitMs: 3 * LIMIT_MS,
  checkLimitMs: 2 * LIMIT_MS,
  async run({ check, directory, isLong }) {
    const program = await compileProgram("Shop", directory);
    const smallInternalTopics = {
      "offsets.topic.num.partitions": "1",
      "transaction.state.log.num.partitions": "1",
    };
    await using broker = await startKafka({
      settings: { ...smallInternalTopics, "group.initial.rebalance.delay.ms": "0" },
    });
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
    const admin = kafka.admin();
    await admin.createTopics(
      [...inputs, ...outputs].map((name) => ({ name, numPartitions: PARTITIONS })),
    );
    const javaArgs = [
      ...QUICK_START,
      ...program,
      "all",
      "application.id=shop",
      "processing.guarantee=exactly_once_v2",
      `bootstrap.servers=${broker.bootstrap}`,
      `state.dir=${directory}/java`,
      `session.timeout.ms=${isLong ? 45_000 : 6_000}`,
      "heartbeat.interval.ms=500",
      "transaction.timeout.ms=60000",
      "__emit.interval.ms.kstreams.outer.join.spurious.results.fix__=0",
    ];
    const options = {
      applicationId: "shop",
      processingGuarantee: "exactly_once_v2",
      stateDir: `${directory}/ours`,
    } as const;
    const runNaru = async (): Promise<void> => {
      await using streams = new KafkaStreams(kafka, shopTopology(), options);
      await streams.start();
      await Promise.race([waitUntilCaughtUp(admin), streams.ended]);
    };
    await check("counts, windows, sessions and a join match an uninterrupted run", async () => {
      const phases = inputPhases(Date.now() - 600_000);
      for (const [index, records] of phases.entries()) {
        await kafka.producer().send(records);
        await (index === 1 ? runNaru() : runJava(javaArgs, admin));
      }
      await compareResults(kafka, phases.flat());
    });
    await check("internal topics have Java's names, partitions and configuration", async () => {
      await using streams = new KafkaStreams(kafka, shopTopology(), {
        ...options,
        applicationId: "ours",
      });
      await streams.start();
      assert.deepEqual(
        await internalTopicsOf(admin, "ours"),
        await internalTopicsOf(admin, "shop"),
      );
    });
    await check("kafka-streams-application-reset prints the same as Kafka's tool", () =>
      compareResetTools(broker.bootstrap),
    );
  },
};

/**
 * Returns three phases of input, of ten seconds each. Windows, sessions and joins span the phase
 * boundaries, and the final records close all windows.
 */
function inputPhases(startMs: number): Input[][] {
  const recordsAt = (second: number): Input[] =>
    ["a", "b", "c", "d", "é"]
      .flatMap((key, index) => [
        { topic: "lines", key, value: `Kafka ${key} w${second % 4}` },
        { topic: "clicks", key, value: "click" },
        { topic: "orders", key: `${key}${second}`, value: "book" },
        ...(index === second % 5
          ? []
          : [{ topic: "payments", key: `${key}${second + 4 * (index - 2)}`, value: "paid" }]),
      ])
      .map((record) => ({ ...record, timestamp: startMs + second * 1_000 }));
  const seconds = (first: number): number[] =>
    Array.from({ length: 10 }, (_, index) => first + index);
  return [seconds(0), seconds(10), [...seconds(20), 100, 101]].map((phase) =>
    phase.flatMap(recordsAt),
  );
}

async function runJava(args: readonly string[], admin: Admin): Promise<void> {
  const java = new RunningProcess("java", args, { limitMs: LIMIT_MS });
  await waitUntilCaughtUp(admin, java);
  java.endInput();
  assert.equal((await java.exited).code, 0, java.output);
}

async function waitUntilCaughtUp(admin: Admin, java?: RunningProcess): Promise<void> {
  await until("all input is committed", LIMIT_MS, async () => {
    if (java?.isRunning === false) throw new PermanentError(java.output);
    return (await hasCaughtUp(admin, "shop", (inputs.length + 1) * PARTITIONS)) || undefined;
  });
}

async function compareResults(kafka: Kafka, records: readonly Input[]): Promise<void> {
  using driver = new TopologyTestDriver(shopTopology());
  for (const record of records) driver.inputTopic(topic(record.topic)).pipeRecord(record);
  for (const name of outputs) {
    const summary = (results: readonly Result[]): string[] => {
      const pairs = results.map(
        ({ key, value }) => [key?.toString("hex"), value?.toString("hex")] as const,
      );
      // Final results must appear exactly once. For table updates, compare the last value per key.
      const counted =
        name === "shipments" || name === "window-counts" ? pairs : [...new Map(pairs)];
      return counted
        .filter(([, value]) => value !== undefined)
        .map(String)
        .sort();
    };
    const expected = summary(driver.outputTopic(topic(name)).readRecordsToList());
    await using consumer = kafka.consumer({
      topics: [name],
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
    });
    const found: Result[] = [];
    for await (const record of consumer.records({ until: "end" })) found.push(record);
    assert.notDeepEqual(expected, []);
    assert.deepEqual(summary(found), expected);
  }
}

async function internalTopicsOf(admin: Admin, applicationId: string): Promise<object[]> {
  const names = (await admin.listTopics())
    .map(({ name }) => name)
    .filter((name) => name.startsWith(`${applicationId}-`))
    .sort();
  const topics = await admin.describeTopics(names);
  return (await admin.describeConfigs(names.map((name) => ({ type: "topic", name })))).map(
    ({ name, entries }, at) => ({
      name: name.slice(applicationId.length),
      partitionCount: topics[at]!.partitions.length,
      configs: Object.fromEntries(
        [...entries]
          .filter(([, { isDefault }]) => !isDefault)
          .map(([key, { value }]) => [key, value]),
      ),
    }),
  );
}

async function compareResetTools(bootstrap: string): Promise<void> {
  using tools = new KafkaTools();
  const args = [
    "--bootstrap-server",
    bootstrap,
    ..."--application-id ours --input-topics lines --to-offset 3 --dry-run".split(" "),
  ];
  const kafkaOutput = await tools.runClass("org.apache.kafka.tools.StreamsResetter", args);
  const actual = await output(
    path.join(repository, "bin", "kafka-streams-application-reset.sh"),
    args,
  );
  const sortedTokens = (text: string): string[] => text.split(/[\n[\]]|, /).sort();
  assert.deepEqual(sortedTokens(actual), sortedTokens(kafkaOutput.stdout));
}
