// The fixture of format 16: streams stores in RocksDB, with and without a changelog.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import * as client from "@naru/client";
import { until } from "@naru/harness/waiting";
import * as streams from "@naru/streams";
import * as rocksDb from "@naru/streams/rocksdb";

const WAIT_MS_MAX = 60_000;
/** A key of more than 1,024 bytes has its own row format. */
const KEYS = ["a", "b".repeat(2_000)];

type RocksDbPackages = typeof client & typeof streams & typeof rocksDb;

interface Counter {
  readonly application: streams.KafkaStreams;
  /** Returns the count of each key in the store with a changelog, and in the one without. */
  readonly counts: () => Promise<unknown[]>;
}

function counter(packages: RocksDbPackages, kafka: client.Kafka, directory: string): Counter {
  const { serdes, topic, KafkaStreams, StreamsBuilder, rocksDbStorage } = packages;
  const builder = new StreamsBuilder();
  const words = builder.stream(topic("words", { key: serdes.string })).groupByKey();
  const tables = [
    words.count({ store: "logged" }),
    words.count({ store: { name: "unlogged", logging: false } }),
  ];

  const application = new KafkaStreams(kafka, builder, {
    applicationId: "rocksdb",
    stateDir: path.join(directory, "streams"),
    storage: rocksDbStorage(),
    processingGuarantee: "at_least_once",
    commitIntervalMs: 100,
  });
  const counts = () =>
    Promise.all(tables.flatMap((table) => KEYS.map((key) => application.store(table).get(key))));
  return { application, counts };
}

async function countOnceMore(kafka: client.Kafka, { counts }: Counter, expected: number) {
  await kafka.producer().send(KEYS.map((key) => ({ topic: "words", key, value: "" })));
  await until(
    `counts of ${expected}`,
    WAIT_MS_MAX,
    async () => (await counts()).every((count) => count === expected) || undefined,
  );
}

export async function fillRocksDbState(
  packages: RocksDbPackages,
  { directory, bootstrapServers }: { directory: string; bootstrapServers: string },
): Promise<void> {
  await using kafka = new packages.Kafka({ bootstrapServers });
  await kafka.admin().createTopic({ name: "words" });

  const released = counter(packages, kafka, directory);
  await using application = released.application;
  await application.start();
  await countOnceMore(kafka, released, 1);
}

export async function resumesRocksDbState({
  kafka,
  directory,
}: {
  kafka: client.Kafka;
  directory: string;
}): Promise<void> {
  const stores = fs.globSync("streams/**/*.rocksdb", { cwd: directory });
  assert.deepEqual(stores.map((each) => path.basename(each)).toSorted(), [
    "logged.rocksdb",
    "unlogged.rocksdb",
  ]);

  const current = counter({ ...client, ...streams, ...rocksDb }, kafka, directory);
  await using application = current.application;
  await application.start();
  assert.equal(application.metrics()["restore-total"], 0, "the state directory was not used");
  assert.deepEqual(await current.counts(), [1, 1, 1, 1]);

  await countOnceMore(kafka, current, 2);
}
