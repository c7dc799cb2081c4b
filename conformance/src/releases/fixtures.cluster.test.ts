// Opens the data that each release wrote (see write-fixtures.ts) with the current code. A fixture's
// `contents.txt` lists what clients could read while the release was running.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { DatabaseSync } from "node:sqlite";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { startBroker } from "@naru/broker";
import { Kafka, serdes, topic } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import { startMonitor, type LagHistory } from "@naru/monitor";
import { nodeRuntime } from "@naru/runtime/node";
import { startSchemaRegistry } from "@naru/schema-registry";
import { SchemaRegistryClient, avro, jsonSchema, protobuf } from "@naru/schema-registry/serdes";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { repository } from "@naru/harness/brokers/naru";
import { killAllProcesses, output } from "@naru/harness/processes";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { bySize, sample, slow } from "@naru/harness/test-size";
import { until } from "@naru/harness/waiting";
import {
  derivedKey,
  parseMarkerName,
} from "../../../packages/broker/src/log/journal/journal-marker.ts";
import { LAST_RELEASE } from "../../../tools/releases/release-list.ts";
import { copyLikeKubectl } from "../storage/kubectl-copy.ts";
import {
  CLICK_MS,
  JOB_COUNT,
  foreignKeyJoin,
  jobOptions,
  shareOptions,
  shareArgs,
  taggedState,
  taggedValue,
  unfinishedJobs,
  windowedState,
  wordCount,
} from "./applications.ts";
import { restoreBackup } from "./backup-archive.ts";
import {
  DETACHED_VALUE,
  TRUNCATED_VALUE,
  clientOf,
  contentsOf,
  savedFiles,
} from "./cluster-contents.ts";
import { COMBINED_FIXTURES } from "./combined-node.ts";
import { invoice, invoiceTopics, schemasOf } from "./invoices.ts";
import { resumesIsolatedKeys } from "./isolated-keys.ts";
import { processesReplacedJobs, rebuildsStore } from "./lost-records.ts";
import { authorizerArgs, cidrAcls, metadataLevelOf } from "./metadata-levels.ts";
import { assertLimitWaitsResume } from "./monitor-limits.ts";
import { assertOutageResumes } from "./monitor-outage.ts";
import { INHERITED_PARTITION_COUNT, restoreController } from "./restored-controller.ts";
import { resumesRocksDbState } from "./rocksdb-state.ts";
import { startNaru } from "./started-naru.ts";

interface Opened {
  readonly kafka: Kafka;
  readonly directory: string;
  readonly bootstrapServers: string;
}

interface Fixture {
  readonly args?: string[];
  readonly beforeStart?: (directory: string) => Promise<void>;
  readonly checks: ((opened: Opened) => Promise<void>)[];
}

const fixtures: Record<string, Fixture> = {
  stopped: { checks: [appendsAfterOldRecords] },
  killed: { checks: [appendsAfterOldRecords, abortsOpenTransaction] },
  cluster: { args: ["--brokers=3"], checks: [appendsAfterOldRecords] },
  secure: { args: ["--secure"], checks: [appendsAfterOldRecords, enforcesAcls] },
  applications: { checks: [keepsMonitorHistory, resumesStreams, resumesListener] },
  journal: { checks: [appendsAfterOldRecords] },
  registry: { checks: [servesSchemas] },
  "share-group": { args: shareArgs, checks: [resumesShareGroup] },
  "tagged-state": { checks: [readsTaggedState] },
  "windowed-state": { checks: [keepsWindowsWithNewSettings] },
  "saved-records": {
    args: ["--brokers=3", `--set=naru.saved.records.retention.ms=${Number.MAX_SAFE_INTEGER}`],
    checks: [appendsAfterOldRecords, keepsSavedRecords],
  },
  "metadata-31": { args: authorizerArgs, checks: [hasLevel(31)] },
  "metadata-32": { args: authorizerArgs, checks: [hasLevel(32), appliesCidrAcls] },
  "metadata-33": { args: authorizerArgs, checks: [hasLevel(33), appliesCidrAcls] },
  "log-start-marker": { checks: [appendsAfterOldRecords] },
  "restored-controller": { args: ["--brokers=2"], checks: [inheritsControllerSettings] },
  "detached-segments": {
    args: ["--set=naru.saved.records.retention.ms=1"],
    checks: [appendsAfterOldRecords, keepsDetachedSegment],
  },
  "foreign-key-join": { checks: [resumesForeignKeyJoin] },
  "monitor-outage": { checks: [assertOutageResumes] },
  "monitor-limits": { checks: [assertLimitWaitsResume] },
  "running-backup": {
    beforeStart: restoreBackup,
    checks: [appendsAfterOldRecords, abortsOpenTransaction],
  },
  "stopped-backup": { beforeStart: restoreBackup, checks: [appendsAfterOldRecords] },
  "checkpoint-epochs": { checks: [rebuildsStore] },
  "offset-metadata-epoch": { checks: [processesReplacedJobs] },
  "isolated-keys": { checks: [resumesIsolatedKeys] },
  "rocksdb-state": { checks: [resumesRocksDbState] },
};

after(() => {
  killAllProcesses();
  removeAllDirectories();
});

const testdata = path.join(import.meta.dirname, "testdata");
const archives = bySize({
  small: ["991a72d/killed.tar.gz", `${LAST_RELEASE}/applications.tar.gz`],
  medium: fs.globSync("*/*.tar.gz", { cwd: testdata }).toSorted(),
});
for (const archive of archives) {
  const name = path.basename(archive, ".tar.gz");
  if (COMBINED_FIXTURES.some((each) => each === name)) continue;
  const { args = [], beforeStart, checks } = fixtures[name]!;
  test(`the fixture "${name}" of ${path.dirname(archive)} opens with its data intact`, async (t) => {
    const directory = await extract(archive);
    await beforeStart?.(directory);
    await using naru = await startNaru({ sources: repository, directory, args });
    const { bootstrapServers } = naru;
    await using kafka = clientOf(directory, bootstrapServers);
    const expected = fs.readFileSync(path.join(directory, "contents.txt"), "utf8").split("\n");
    assert.deepEqual(await contentsOf(kafka, { isSecure: name === "secure" }), expected);
    assert.doesNotMatch(naru.output(), /damaged/);
    for (const check of checks) {
      await t.test(check.name, () => check({ kafka, directory, bootstrapServers }));
    }

    await kafka.close();
    await naru[Symbol.asyncDispose]();
    assert.deepEqual(new Set(linkCounts(directory, "*")), new Set([1]));
  });
}

test(
  "a controller is restored with the settings that the brokers of d4fc61a5 stored",
  slow,
  async () => {
    const directory = await extract("d4fc61a5/restored-controller.tar.gz");
    await restoreController({ sources: repository, directory });

    await using naru = await startNaru({ sources: repository, directory, args: ["--brokers=2"] });
    await using kafka = clientOf(directory, naru.bootstrapServers);
    await inheritsControllerSettings({ kafka });
  },
);

test("the fixture of d4fc61a5 has a log start offset that only its marker stores", async () => {
  const cwd = await extract("d4fc61a5/log-start-marker.tar.gz");
  assert.deepEqual(fs.globSync("**/*log-start*", { cwd }), [
    path.normalize("data/orders-1/naru-log-start.7.deleted"),
  ]);
});

test("the size that d4fc61a5 recorded in its journal reveals a truncated file", async () => {
  const directory = await extract("d4fc61a5/journal.tar.gz");
  const journal = path.join(directory, "data/naru-journal");
  // The second half has no frames, so only the recorded size shows that it is missing.
  fs.truncateSync(journal, fs.statSync(journal).size / 2);

  await using naru = await startNaru({ sources: repository, directory });
  await naru.kill();
  assert.match(naru.output(), /the journal is missing or damaged/);
});

test("extracting a fixture of 68c72ddd recreates the hard links between its topic ID files", async () => {
  const directory = await extract("68c72ddd/stopped.tar.gz");

  assert.deepEqual(linkCounts(directory, "orders"), [3, 3, 3]);
  assert.deepEqual(linkCounts(directory, "__consumer_offsets"), [2, 2]);
});

for (const name of sample(["stopped", "journal", "cluster"])) {
  test(`a kubectl cp copy of the fixture "${name}" of 68c72ddd opens with its data intact`, async () => {
    const directory = newDirectory("copy");
    copyLikeKubectl({ from: await extract(`68c72ddd/${name}.tar.gz`), to: directory });
    const files = fs.globSync(path.join(directory, "**/partition.metadata"));
    assert.ok(files.some((file) => fs.statSync(file).size === 0));

    const { args = [] } = fixtures[name]!;
    await using naru = await startNaru({ sources: repository, directory, args });
    await using kafka = clientOf(directory, naru.bootstrapServers);

    const expected = fs.readFileSync(path.join(directory, "contents.txt"), "utf8").split("\n");
    assert.deepEqual(await contentsOf(kafka, { isSecure: false }), expected);
  });
}

test("the stores of 68c72ddd record each kind of layout", async () => {
  const directory = await extract("68c72ddd/windowed-state.tar.gz");

  const layouts = fs.globSync(path.join(directory, "streams/**/*.sqlite")).map((file) => {
    using store = new DatabaseSync(file);
    return store.prepare("SELECT json ->> 'layout' AS layout FROM checkpoint").get()?.["layout"];
  });
  for (const layout of ["window/3660000", "session/3660000", "suppress/3600000"])
    assert.ok(layouts.includes(layout), `${layout} is not in ${JSON.stringify(layouts)}`);
});

test("each topic ID file of d1197762 is a separate file", async () => {
  const directory = await extract("d1197762/stopped.tar.gz");

  assert.deepEqual(linkCounts(directory, "orders"), [1, 1, 1]);
  assert.deepEqual(linkCounts(directory, "__consumer_offsets"), [1, 1]);
});

test("the offset that d1197762 recorded at its shutdown reveals a truncated metadata log", async () => {
  const dataDir = path.join(await extract("d1197762/stopped.tar.gz"), "data");
  const marker = fs.readFileSync(path.join(dataDir, ".kafka_cleanshutdown"), "utf8");
  const { naruMetadataEndOffset } = JSON.parse(marker) as { naruMetadataEndOffset: number };
  assert.ok(naruMetadataEndOffset > 0, marker);

  const [segment] = fs.globSync(path.join(dataDir, "__cluster_metadata-0/*.log"));
  fs.truncateSync(segment!, fs.statSync(segment!).size - 1);

  await assert.rejects(
    async () => {
      await using _broker = await startBroker({ dataDir, port: 0 });
    },
    new RegExp(`ended at offset ${naruMetadataEndOffset} at the last clean shutdown`),
  );
});

// Instances receive the field from their group leader, which mixed-streams.slow.test.ts covers.
test("the streams assignment that d1197762 stored lists the servers of all members", async () => {
  const directory = await extract("d1197762/applications.tar.gz");

  const segments = fs.globSync(path.join(directory, "data/__consumer_offsets-*/*.log"));
  assert.ok(segments.some((file) => fs.readFileSync(file).includes('"allServers":[null]')));
});

test("the journal keys of a376efb7 are derived from the topic ID", async () => {
  const log = path.join(await extract("a376efb7/journal.tar.gz"), "data/orders-1");
  const metadata = fs.readFileSync(path.join(log, "partition.metadata"), "utf8");
  const topicId = /topic_id: (\S+)/.exec(metadata)![1]!;

  const keys = fs.readdirSync(log).flatMap((name) => parseMarkerName(name)?.key ?? []);
  assert.deepEqual(keys, [derivedKey(topicId, "orders-1")]);
});

test("the streams checkpoint of 18a574df has a leader epoch", async () => {
  const directory = await extract("18a574df/checkpoint-epochs.tar.gz");

  using store = new DatabaseSync(path.join(directory, "streams/word-count/1/0_0/counts.sqlite"));
  const row = store.prepare("SELECT json ->> 'epochs' AS epochs FROM checkpoint").get();
  assert.deepEqual(JSON.parse(String(row?.["epochs"])), { 0: { leaderEpoch: 2, offset: 2 } });
});

test("the offset metadata of 18a574df has a leader epoch and isolated keys", async () => {
  const patterns = { "offset-metadata-epoch": /naru1\w+=2=2/, "isolated-keys": /naru2k.+\.naru1/ };

  for (const [name, pattern] of Object.entries(patterns)) {
    const directory = await extract(`18a574df/${name}.tar.gz`);
    assert.match(fs.readFileSync(path.join(directory, "contents.txt"), "utf8"), pattern);
  }
});

/** Returns the number of hard links to each `partition.metadata` of the matching topics. */
function linkCounts(directory: string, topicGlob: string): number[] {
  const files = fs.globSync(
    path.join(directory, `data/**/${topicGlob}-+([0-9])/partition.metadata`),
  );
  return files.map((file) => fs.statSync(file).nlink);
}

async function extract(archive: string): Promise<string> {
  const directory = newDirectory(path.basename(archive, ".tar.gz"));
  // GNU tar would take the drive letter of a Windows path for a host name.
  const input = fs.readFileSync(path.join(testdata, archive));
  await output("tar", ["-xzf", "-"], { cwd: directory, input });
  return directory;
}

async function appendsAfterOldRecords({ kafka }: Opened) {
  const sent = await kafka.producer().send({ topic: "orders", partition: 1, value: "new" });
  assert.equal(sent.offset, 20);
}

async function abortsOpenTransaction({ kafka }: Opened) {
  const topicPartition = { topic: "orders", partition: 0 };
  await kafka.producer({ transactionalId: "open" }).transaction(async (transaction) => {
    await transaction.send({ ...topicPartition, value: "new" });
  });
  await using consumer = kafka.consumer({ isolationLevel: "read_committed" });
  await consumer.assign([topicPartition]);
  consumer.seek({ ...topicPartition, offset: 20 });
  const [first] = await consumer.poll({ timeoutMs: 60_000 });
  assert.equal(String(first?.value), "new");
}

async function enforcesAcls({ directory, bootstrapServers }: Opened) {
  await using alice = new Kafka({
    bootstrapServers,
    ssl: { ca: fs.readFileSync(path.join(directory, "secure/ca.crt"), "utf8") },
    sasl: { mechanism: "SCRAM-SHA-512", username: "alice", password: "test-only" },
  });
  const producer = alice.producer();
  await producer.send({ topic: "orders", value: "allowed" });
  await assert.rejects(producer.send({ topic: "large", value: "denied" }), {
    code: "TOPIC_AUTHORIZATION_FAILED",
  });
}

async function keepsMonitorHistory({ directory, bootstrapServers }: Opened) {
  const written = JSON.parse(
    fs.readFileSync(path.join(directory, "history.json"), "utf8"),
  ) as LagHistory["points"];
  // The monitor expires old history, so set its clock to a minute after the fixture was written.
  const runtime = nodeRuntime();
  runtime.clock.nowMs = () => written[0]!.timeMs + 60_000;
  const history = path.join(directory, "history.sqlite");
  await using monitor = await startMonitor(
    { bootstrapServers, runtime },
    { history, intervalMs: 1_000 },
  );
  const { points } = monitor.history(jobOptions.groupId, { spanMs: 600_000 });
  assert.deepEqual(
    points.slice(0, written.length).map((point) => ({ ...point })),
    written,
  );
}

async function resumesStreams({ kafka, directory }: Opened) {
  const application = wordCount({ serdes, topic, KafkaStreams, StreamsBuilder }, kafka, directory);
  await using streams = application.streams;
  await streams.start();
  assert.equal(streams.metrics()["restore-total"], 0, "the state directory was not used");
  assert.deepEqual(await Promise.all(["a", "b", "c"].map(application.countOf)), [3, 1, 1]);
  await kafka.producer().send({ topic: "words", key: "b", value: "" });
  while ((await application.countOf("b")) === 1) await sleep(10);
  assert.deepEqual(await Promise.all(["a", "b", "c"].map(application.countOf)), [3, 2, 1]);
}

async function resumesListener({ kafka }: Opened) {
  await kafka.producer().send({ topic: "jobs", value: "new" });
  const handled: number[] = [];
  const last = Promise.withResolvers<void>();
  await using listeners = new KafkaListeners(kafka);
  listeners.listen("jobs", { ...jobOptions, concurrency: 1 }, (_, { offset }) => {
    handled.push(offset);
    if (offset === JOB_COUNT) last.resolve();
  });
  await listeners.start();
  await last.promise;
  assert.deepEqual(handled, [...unfinishedJobs, JOB_COUNT]);
}

async function servesSchemas({ kafka, directory, bootstrapServers }: Opened) {
  await using server = await startSchemaRegistry({ bootstrapServers, port: 0 });
  const registry = new SchemaRegistryClient(server.url);
  for (const invoices of invoiceTopics({ topic, avro, jsonSchema, protobuf }, registry)) {
    await kafka.producer().send({ topic: invoices, value: invoice });
    await using consumer = kafka.consumer({ topics: [invoices], autoOffsetReset: "earliest" });
    const values = [];
    for await (const { value } of consumer.records({ until: "end" })) values.push(value);
    assert.partialDeepStrictEqual(values, [invoice, invoice]);
  }
  // Producing the new records must not have registered a schema or a version.
  const written = fs.readFileSync(path.join(directory, "schemas.json"), "utf8");
  assert.deepEqual(await schemasOf(registry), JSON.parse(written));
  const config = await registry.request("GET", "/config/avro-prefix-value");
  assert.partialDeepStrictEqual(config, { compatibilityLevel: "FULL" });
}

async function resumesShareGroup({ kafka }: Opened) {
  await kafka.producer().send({ topic: "jobs", value: "new" });
  await using consumer = kafka.shareConsumer(shareOptions);
  const deliveries: number[][] = [];
  for await (const { offset, deliveryCount } of consumer) {
    deliveries.push([offset, deliveryCount]);
    if (offset === JOB_COUNT) break;
  }
  assert.deepEqual(deliveries, [...unfinishedJobs.map((offset) => [offset, 2]), [JOB_COUNT, 1]]);
}

async function readsTaggedState({ kafka, directory }: Opened) {
  // The second directory is empty, so its state is restored from the changelog.
  for (const [restoredCount, stateDirectory] of [directory, newDirectory("restored")].entries()) {
    const application = taggedState(
      { serdes, topic, KafkaStreams, StreamsBuilder },
      kafka,
      stateDirectory,
    );
    await using streams = application.streams;
    await streams.start();
    assert.equal(streams.metrics()["restore-total"], restoredCount);
    assert.deepEqual(await application.stateOf("a"), taggedValue);
  }
}

async function keepsWindowsWithNewSettings({ kafka, directory }: Opened) {
  const packages = { serdes, topic, KafkaStreams, StreamsBuilder };
  const settings = { directory, sizeMs: 1_800_000, graceMs: 300_000 };
  const { streams, results } = windowedState(packages, kafka, settings);
  await using _running = streams;
  await streams.start();
  assert.equal(streams.metrics()["restore-total"], 0, "the state directory was not used");

  const click = { topic: "clicks", key: "a", value: "" };
  await kafka.producer().send({ ...click, timestamp: CLICK_MS });
  while (!["window", "unlogged", "session"].every((name) => name in results)) await sleep(10);
  assert.deepEqual({ ...results }, { window: 2, unlogged: 2, session: 2, join: "old" });

  await kafka.producer().send({ ...click, timestamp: CLICK_MS + 86_400_000 });
  while (results["suppressed"] === undefined) await sleep(10);
  await streams.close();
  assert.equal(results["suppressed"], 2);
}

async function keepsSavedRecords({ directory }: Opened) {
  const [file] = savedFiles(directory);
  assert.ok((await fs.promises.readFile(file!)).includes(TRUNCATED_VALUE));
}

async function keepsDetachedSegment({ kafka, directory }: Opened) {
  const sent = await kafka.producer().send({ topic: "large", value: "new" });
  assert.equal(sent.offset, 1);

  const [file] = fs.globSync(path.join(directory, "data/*.detached.log"));
  assert.ok(fs.readFileSync(file!).includes(DETACHED_VALUE));
}

/** An item's update reaches a purchase only through the subscription that the release stored. */
async function resumesForeignKeyJoin({ kafka, directory }: Opened) {
  const packages = { serdes, topic, KafkaStreams, StreamsBuilder };
  const stateDirectories = { "from files": directory, "from changelogs": newDirectory("restored") };

  for (const [value, stateDirectory] of Object.entries(stateDirectories)) {
    const { streams, titles } = foreignKeyJoin(packages, kafka, stateDirectory);
    await using _running = streams;
    await streams.start();
    assert.equal(streams.metrics()["restore-total"] === 0, stateDirectory === directory);

    await kafka.producer().send(["tea", "book"].map((key) => ({ topic: "items", key, value })));
    await until("both results", 60_000, () => titles["matched"] && titles["unmatched"]);
    assert.deepEqual(titles, { matched: value, unmatched: value });
  }
}

function hasLevel(level: number) {
  return async function keepsMetadataLevel({ kafka }: Opened) {
    assert.equal(await metadataLevelOf(kafka), level);
  };
}

async function appliesCidrAcls({ kafka }: Opened) {
  assert.deepEqual(new Set(await kafka.admin().describeAcls()), new Set(cidrAcls));
  await kafka.admin().createTopic({ name: "guarded" });
  await kafka.producer().send({ topic: "guarded", value: "allowed" });
}

async function inheritsControllerSettings({ kafka }: Pick<Opened, "kafka">) {
  await kafka.admin().createTopic({ name: "later" });
  const [later] = await kafka.admin().describeTopics(["later"]);
  assert.equal(later?.partitions.length, INHERITED_PARTITION_COUNT);
}
