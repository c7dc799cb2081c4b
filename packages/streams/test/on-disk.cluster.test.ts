import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { RunningProcess } from "@naru/harness/processes";
import { builder, counts, lines, wordCounts } from "./usage/word-count.ts";
import { listOf } from "./test-cluster.ts";

const stateDir = fs.mkdtempSync(path.join(os.tmpdir(), "naru-streams-test-"));
const broker = await startBroker({
  memory: true,
  config: { "group.initial.rebalance.delay.ms": 0 },
});
const { bootstrapServers } = broker;
const kafka = new Kafka({ bootstrapServers, logger: silentLogger });
after(async () => {
  await kafka.close();
  await broker.close();
  fs.rmSync(stateDir, { recursive: true });
});
await kafka
  .admin()
  .createTopics([lines, wordCounts].map(({ name }) => ({ name, numPartitions: 1 })));
const results = kafka.consumer({
  topics: [wordCounts],
  autoOffsetReset: "earliest",
  isolationLevel: "read_committed",
});

/**
 * One life of an instance. Gives the count of "kafka" at its start, and the records it restored.
 */
async function life(
  line?: string,
  folder = stateDir,
): Promise<[count: number | null, restored: number]> {
  await using streams = new KafkaStreams(kafka, builder, {
    applicationId: "word-count",
    stateDir: folder,
  });
  await streams.start();
  const count = await streams.store(counts).get("kafka");
  if (line !== undefined) {
    await kafka.producer().send({ topic: lines, value: line });
    for await (const { key, value } of results) if (key === "kafka" && value! > (count ?? 0)) break;
  }
  return [count, streams.metrics()["restore-total"]];
}

test("a store on disk, from its first start on", async (context) => {
  await context.test("it reads only the rest of its changelog", async () => {
    // Two blanks make an empty key.
    assert.deepEqual(await life("é  Kafka"), [null, 0]);
    assert.deepEqual(await life("Kafka", `${stateDir}/elsewhere`), [1, 3]);
    assert.deepEqual(await life(), [2, 1]);
    assert.deepEqual(await life(), [2, 0]);
  });

  await context.test("a damaged file is deleted and restored", async () => {
    const file = `${stateDir}/word-count/1/1_0/counts.sqlite`;
    // Its header, which is read at once; then the page of its rows, which the query meets.
    for (const at of [0, 4_096]) {
      fs.writeFileSync(file, fs.readFileSync(file).fill(0xab, at, at + 4_096));
      assert.deepEqual(await life(), [2, 4]);
    }
  });

  await context.test(
    "a failure that nobody awaits ends the process, and names its record",
    async () => {
      const main = path.join(import.meta.dirname, "usage/main.ts");
      const program = new RunningProcess(process.execPath, [
        "--conditions=@naru/source",
        main,
        bootstrapServers,
        stateDir,
      ]);
      assert.equal(await program.line(0), "2");
      await kafka
        .producer()
        .send({ topic: "word-count-counts-repartition", key: "k", value: "no JSON" });
      assert.equal((await program.exited).code, 1);
      assert.match(
        program.stderr,
        /node counts-repartition-source: .* topic \S+-repartition, partition 0, offset 4 /,
      );
    },
  );

  await context.test("it is emptied when its changelog was made anew", async () => {
    const name = "word-count-counts-changelog";
    await kafka.admin().deleteTopics([name, "word-count-counts-repartition"]);
    await kafka.admin().createTopic({ name, numPartitions: 1 });
    // Longer than the old one, so that only the topic's id tells them apart.
    await kafka
      .producer()
      .send(
        Array.from({ length: 9 }, () => ({ topic: name, key: "other", value: Buffer.alloc(8) })),
      );
    assert.deepEqual(await life(), [null, 9]);
  });
});

// Apache Kafka's pull request 7259
test("a global table whose topic is exchanged keeps no row of the old one", async () => {
  for (const name of ["old", "new"]) {
    await kafka.producer().send({ topic: name, key: name, value: "1" });
    const reading = new StreamsBuilder();
    const table = reading.globalTable({ ...lines, name }, { store: "rows" });
    await using streams = new KafkaStreams(kafka, reading, { applicationId: "global", stateDir });
    await streams.start();
    assert.deepEqual(await listOf(streams.store(table).all()), [[name, "1"]]);
  }
});

test("without node:sqlite, start names the way out", async (context) => {
  context.mock.method(process, "getBuiltinModule", () => undefined);
  await assert.rejects(life(), { code: "NO_SQLITE", message: /defaultDslStore: "in_memory"/ });
});
