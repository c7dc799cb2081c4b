// Runs a release, and stores the data that it writes as testdata/COMMIT/*.tar.gz. Existing
// fixtures are kept. The combined nodes need Java and Maven.
//
//   node --conditions=@naru/source conformance/src/releases/write-fixtures.ts COMMIT
import * as fs from "node:fs";
import * as path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type * as Client from "@naru/client";
import type * as Listener from "@naru/listener";
import type * as Monitor from "@naru/monitor";
import type * as Registry from "@naru/schema-registry";
import type * as Serdes from "@naru/schema-registry/serdes";
import type * as Streams from "@naru/streams";
import type * as RocksDb from "@naru/streams/rocksdb";
import { newerApacheKafka } from "@naru/harness/prerequisites";
import { killAllProcesses, output } from "@naru/harness/processes";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { checkOut } from "../../../tools/releases/checkout.ts";
import {
  CLICK_MS,
  JOB_COUNT,
  foreignKeyJoin,
  jobOptions,
  keptForever,
  shareOptions,
  shareArgs,
  taggedState,
  unfinishedJobs,
  windowedState,
  wordCount,
  words,
} from "./applications.ts";
import { writeBackup } from "./backup-archive.ts";
import {
  DETACHED_VALUE,
  EMPTIED_TOPIC,
  TRUNCATED_VALUE,
  clientOf,
  contentsOf,
  savedFiles,
} from "./cluster-contents.ts";
import {
  combinedNode,
  controllerOf,
  REMOVED_NODE_IDS,
  VOTERS_FLAG,
  withMetadataDirectory,
} from "./combined-node.ts";
import {
  fillAndDeleteRecords,
  fillAndLeaveTransactionOpen,
  fillBroker,
  fillSecure,
} from "./fill-broker.ts";
import { invoice, invoiceTopics, schemasOf } from "./invoices.ts";
import { isolateKeys } from "./isolated-keys.ts";
import { loseChangelogRecords, loseCompletedJobs, type Release } from "./lost-records.ts";
import { authorizerArgs, cidrAcls } from "./metadata-levels.ts";
import { recordLimitWaits } from "./monitor-limits.ts";
import { recordOutage } from "./monitor-outage.ts";
import { INHERITED_PARTITION_COUNT, restoreController } from "./restored-controller.ts";
import { fillRocksDbState } from "./rocksdb-state.ts";
import { cliOf, startNaru, type StartOptions } from "./started-naru.ts";

const WAIT_MS_MAX = 60_000;
const [commit] = process.argv.slice(2);
if (commit === undefined) throw new Error("Pass the commit of a release.");
const checkout = checkOut(commit);
const sources = checkout.directory;
process.on("exit", () => {
  killAllProcesses();
  removeAllDirectories();
  checkout[Symbol.dispose]();
});

type Fill = (
  kafka: Client.Kafka,
  environment: { directory: string; bootstrapServers: string },
) => Promise<void>;

interface FixtureOptions extends Omit<StartOptions, "sources" | "directory"> {
  /** Default: a new temporary directory. */
  readonly directory?: string;
  readonly isKilled?: boolean;
  readonly beforeStart?: (directory: string) => Promise<void>;
  readonly afterStop?: (directory: string) => Promise<void> | void;
}

async function writeFixture(name: string, fill: Fill, options: FixtureOptions = {}): Promise<void> {
  const archive = path.join(import.meta.dirname, "testdata", commit!, `${name}.tar.gz`);
  if (fs.existsSync(archive)) return;
  const directory = options.directory ?? newDirectory(name);
  await options.beforeStart?.(directory);
  {
    await using naru = await startNaru({ ...options, sources, directory });
    const kafka = clientOf(directory, naru.bootstrapServers);
    await fill(kafka, { directory, bootstrapServers: naru.bootstrapServers });
    const contents = await contentsOf(kafka, { isSecure: name === "secure" });
    fs.writeFileSync(path.join(directory, "contents.txt"), contents.join("\n"));
    if (options.isKilled === true) await naru.kill();
    await kafka.close({ timeoutMs: 1_000 });
  }
  await options.afterStop?.(directory);

  fs.mkdirSync(path.dirname(archive), { recursive: true });
  // Unlike git, tar stores hard links.
  await output("tar", ["-czf", archive, "--exclude=naru-controller.log", "."], { cwd: directory });
  console.log(`wrote ${archive}`);
}

/** Imports the release's modules by directory, and merges their exports. */
async function load<Exports>(...directories: string[]): Promise<Exports> {
  const files = directories.map((each) => path.join(sources, "packages", each, "index.ts"));
  return Object.assign({}, ...(await Promise.all(files.map((file) => import(file))))) as Exports;
}

const runApplications: Fill = async (kafka, { directory, bootstrapServers }) => {
  type Exports = typeof Client & typeof Listener & typeof Monitor & typeof Streams;
  const release = await load<Exports>("client/src", "listener/src", "monitor/src", "streams/src");
  await kafka.admin().createTopics([{ name: "words" }, { name: "jobs" }]);
  await using producer = kafka.producer();
  await producer.send(words.map((key) => ({ topic: "words", key, value: "" })));
  await producer.send(Array.from({ length: JOB_COUNT }, () => ({ topic: "jobs", value: "job" })));
  await using released = new release.Kafka({ bootstrapServers });

  const { streams, countOf } = wordCount(release, released, directory);
  await streams.start();
  await until(async () => (await countOf("a")) === 3);
  await streams.close();

  const listeners = new release.KafkaListeners(released);
  let startedCount = 0;
  listeners.listen("jobs", jobOptions, async (_, { offset }) => {
    startedCount += 1;
    if (unfinishedJobs.includes(offset)) await new Promise(() => {});
  });
  await listeners.start();
  await until(() => Promise.resolve(startedCount === JOB_COUNT));
  await listeners.close({ timeoutMs: 2_000 });

  const history = path.join(directory, "history.sqlite");
  await using monitor = await release.startMonitor(released, { history, intervalMs: 1_000 });
  const read = (): Monitor.LagHistory => monitor.history(jobOptions.groupId, { spanMs: 600_000 });
  await until(() => Promise.resolve(read().points.length >= 3));
  fs.writeFileSync(path.join(directory, "history.json"), JSON.stringify(read().points.slice(0, 2)));
};

/** Concurrent writes to several partitions are synced through the journal. */
const fillJournal: Fill = async (kafka) => {
  await kafka.admin().createTopic({ name: "orders", numPartitions: 3 });
  await using producer = kafka.producer();
  for (let index = 0; index < 20; index += 1) {
    const value = `order ${index}`;
    await producer.send([0, 1, 2].map((partition) => ({ topic: "orders", partition, value })));
  }
};

/** Removes the end of each segment, as a power loss would. Only the journal has those records. */
function loseUnsyncedBytes(directory: string): void {
  for (const file of fs.globSync(path.join(directory, "data/orders-*/*.log"))) {
    fs.truncateSync(file, Math.floor(fs.statSync(file).size * 0.75));
  }
}

/** Gives one of three brokers a record that the others lack, so that it must truncate its log. */
async function divergeOneBroker(directory: string): Promise<void> {
  const run = async (dataDirectory: string, work: (kafka: Client.Kafka) => Promise<unknown>) => {
    await using naru = await startNaru({
      sources,
      directory: dataDirectory,
      args: ["--brokers=3"],
    });
    await using kafka = clientOf(dataDirectory, naru.bootstrapServers);
    await work(kafka);
  };
  await run(directory, fillBroker);
  const copy = newDirectory("diverged");
  fs.cpSync(directory, copy, { recursive: true });
  const record = { topic: "orders", partition: 1, value: TRUNCATED_VALUE };
  await run(copy, (kafka) => kafka.producer().send(record));
  const segment = fs.globSync("data/*/orders-1/*.log", { cwd: copy }).toSorted()[0]!;
  fs.copyFileSync(path.join(copy, segment), path.join(directory, segment));
}

const awaitTruncation: Fill = (_, { directory }) =>
  until(() => Promise.resolve(savedFiles(directory).length > 0));

const fillRegistry: Fill = async (kafka, { directory, bootstrapServers }) => {
  type Exports = typeof Client & typeof Registry & typeof Serdes;
  const modules = ["client/src", "schema-registry/src", "schema-registry/src/serdes"];
  const release = await load<Exports>(...modules);
  await using server = await release.startSchemaRegistry({ bootstrapServers, port: 0 });
  const registry = new release.SchemaRegistryClient(server.url);
  await using released = new release.Kafka({ bootstrapServers });
  for (const topic of invoiceTopics(release, registry)) {
    await kafka.admin().createTopic({ name: topic.name });
    await released.producer().send({ topic, value: invoice });
  }
  await registry.request("PUT", "/config/avro-prefix-value", { compatibility: "FULL" });
  await registry.request("POST", "/subjects/retired/versions", { schema: '"string"' });
  await registry.request("DELETE", "/subjects/retired");
  fs.writeFileSync(path.join(directory, "schemas.json"), JSON.stringify(await schemasOf(registry)));
};

const fillShareGroup: Fill = async (kafka) => {
  await kafka.admin().createTopic({ name: "jobs" });
  const set = { "share.auto.offset.reset": "earliest" };
  await kafka.admin().incrementalAlterConfigs([{ type: "group", name: shareOptions.groupId, set }]);
  await using producer = kafka.producer();
  await producer.send(Array.from({ length: JOB_COUNT }, () => ({ topic: "jobs", value: "job" })));
  await using consumer = kafka.shareConsumer(shareOptions);
  for await (const record of consumer) {
    if (!unfinishedJobs.includes(record.offset)) await consumer.accept(record);
    if (record.offset === JOB_COUNT - 1) break;
  }
};

const fillTaggedState: Fill = async (kafka, { directory, bootstrapServers }) => {
  const release = await load<typeof Client & typeof Streams>("client/src", "streams/src");
  await kafka.admin().createTopic({ name: "words" });
  await kafka.producer().send({ topic: "words", key: "a", value: "" });
  await using released = new release.Kafka({ bootstrapServers });
  const { streams, stateOf } = taggedState(release, released, directory);
  await streams.start();
  await until(async () => (await stateOf("a")) !== null);
  await streams.close();
};

const fillWindowedState: Fill = async (kafka, { directory, bootstrapServers }) => {
  const release = await load<typeof Client & typeof Streams>("client/src", "streams/src");
  for (const name of ["clicks", "views"]) {
    await kafka.admin().createTopic({ name, configs: keptForever });
    await kafka.producer().send({ topic: name, key: "a", value: "old", timestamp: CLICK_MS });
  }

  await using released = new release.Kafka({ bootstrapServers });
  const settings = { directory, sizeMs: 3_600_000, graceMs: 60_000 };
  const { streams, results } = windowedState(release, released, settings);
  await streams.start();
  await until(() => Promise.resolve("join" in results));
  await streams.close();
};

const fillForeignKeyJoin: Fill = async (kafka, { directory, bootstrapServers }) => {
  const release = await load<typeof Client & typeof Streams>("client/src", "streams/src");
  await kafka.admin().createTopics([{ name: "purchases", numPartitions: 2 }, { name: "items" }]);
  await kafka.producer().send([
    { topic: "items", key: "tea", value: "Tea" },
    { topic: "purchases", key: "unmatched", value: "book" },
    { topic: "purchases", key: "matched", value: "tea" },
  ]);

  await using released = new release.Kafka({ bootstrapServers });
  const { streams, titles } = foreignKeyJoin(release, released, directory);
  await streams.start();
  await until(() => Promise.resolve("matched" in titles));
  await streams.close();
};

/** Removes the second of three segments after a crash, before any checkpoint covers it. */
async function loseMiddleSegment(directory: string): Promise<void> {
  const args = ["--set=replica.high.watermark.checkpoint.interval.ms=3600000"];
  await using naru = await startNaru({ sources, directory, args });
  await using kafka = clientOf(directory, naru.bootstrapServers);
  await kafka.admin().createTopic({ name: "large", configs: { "segment.bytes": "1048576" } });

  const producer = kafka.producer({ acks: 1, enableIdempotence: false, compressionType: "none" });
  for (const value of ["before the gap", "lost", DETACHED_VALUE])
    await producer.send({ topic: "large", value: value.padEnd(600_000) });
  await naru.kill();

  for (const file of fs.globSync(path.join(directory, "data/large-0/*01.*"))) fs.rmSync(file);
}

/** Requires full-checkpoint-disk.ts. */
const deleteRecordsOnFullDisk: Fill = async (kafka, environment) => {
  await fillJournal(kafka, environment);
  fs.writeFileSync(path.join(environment.directory, "disk-full"), "");
  await kafka.admin().deleteRecords([{ topic: "orders", partition: 1, beforeOffset: 7 }]);
};

const fillAndBackUp: Fill = async (kafka, { directory }) => {
  await fillAndLeaveTransactionOpen(kafka);
  await writeBackup({ sources, directory });
};

/** Leaves the backup as the only copy of the data. */
function removeDataDirectory(directory: string): void {
  fs.rmSync(path.join(directory, "data"), { recursive: true });
}

async function raiseMetadataLevel(kafka: Client.Kafka, level: number): Promise<void> {
  await kafka.admin().updateFeatures([{ name: "metadata.version", level, type: "upgrade" }]);
}

function fillAtLevel(level: number): Fill {
  return async (kafka, environment) => {
    await raiseMetadataLevel(kafka, level);
    await fillJournal(kafka, environment);
    if (level >= 32) await kafka.admin().createAcls(cidrAcls);
  };
}

/** Leaves a cluster whose `num.partitions` is stored only in the controller settings files. */
async function loseController(directory: string): Promise<void> {
  const args = ["--brokers=2", `--set=num.partitions=${INHERITED_PARTITION_COUNT}`];
  {
    await using _first = await startNaru({ sources, directory, args });
  }
  await restoreController({ sources, directory });
}

/** A single node that becomes a combined node is the only voter, so it can start alone. */
async function fillSingleNode(directory: string): Promise<void> {
  await using naru = await startNaru({ sources, directory });
  await using kafka = clientOf(directory, naru.bootstrapServers);
  await fillAndDeleteRecords(kafka);
}

/** Adds and removes two voters, so that the log has the record that level 33 introduced. */
const fillCombinedNode: Fill = async (kafka, { directory }) => {
  const admin = kafka.admin();
  await raiseMetadataLevel(kafka, 33);
  await admin.createTopic({ name: "combined", replicationFactor: 1 });
  await kafka.producer().send({ topic: "combined", value: "written by a combined node" });

  const others = await Promise.all(
    REMOVED_NODE_IDS.map((id) =>
      startNaru({ sources, directory: newDirectory("voter"), ...combinedNode(id) }),
    ),
  );
  for (const [index, id] of REMOVED_NODE_IDS.entries()) {
    const remove = ["quorum", "remove", `${id}`, `--controllers=${controllerOf(1)}`];
    await output(process.execPath, [...cliOf(sources), ...remove]);
    await others[index]![Symbol.asyncDispose]();
    await admin.unregisterController(id);
  }

  const { voters } = await admin.describeMetadataQuorum();
  fs.writeFileSync(path.join(directory, "voter.txt"), voters[0]!.replicaDirectoryId);
};

async function rebuildQuorum(directory: string): Promise<void> {
  const line = `quorum rebuild ${VOTERS_FLAG} --data-dir data --metadata-dir metadata --yes`;
  await output(process.execPath, [...cliOf(sources), ...line.split(" ")], { cwd: directory });
}

/** Leaves a node that has not started since its rebuild, so that it still has the marker. */
async function rebuildAfterStop(directory: string): Promise<void> {
  await rebuildQuorum(directory);

  const marker = fs.readFileSync(path.join(directory, "data/naru-quorum-rebuild.json"), "utf8");
  const { clusterId } = JSON.parse(marker) as { clusterId: string };
  const file = path.join(directory, "contents.txt");
  fs.writeFileSync(
    file,
    fs.readFileSync(file, "utf8").replace(/^cluster .*/m, `cluster ${clusterId}`),
  );
}

async function startAndStop(directory: string): Promise<void> {
  await using _single = await startNaru({ sources, directory });
}

async function loseOnlyReplica(directory: string): Promise<void> {
  {
    await using naru = await startNaru({ sources, directory });
    await using kafka = clientOf(directory, naru.bootstrapServers);
    await kafka.producer().send({ topic: EMPTIED_TOPIC, value: "lost" });
  }
  fs.rmSync(path.join(directory, `data/${EMPTIED_TOPIC}-0`), { recursive: true });
}

/** A new combined node would wait for the other two, but a rebuilt one starts alone. */
function soleVoter(runSingleNode = startAndStop): FixtureOptions {
  const directory = newDirectory("sole-voter");
  const node = withMetadataDirectory(directory);
  const oneReplica = ["default", "offsets.topic", "transaction.state.log"].map(
    (prefix) => `--set=${prefix}.replication.factor=1`,
  );

  const beforeStart = async (): Promise<void> => {
    await runSingleNode(directory);
    fs.mkdirSync(path.join(directory, "metadata"));
    await rebuildQuorum(directory);
  };
  return { ...node, directory, beforeStart, args: [...node.args, ...oneReplica] };
}

async function until(isReached: () => Promise<boolean>): Promise<void> {
  const signal = AbortSignal.timeout(WAIT_MS_MAX);
  while (!(await isReached())) await sleep(100, undefined, { signal });
}

/** Extends the certificates' ten-year validity. This is the only patch applied to the release. */
function extendCertificates(file: string): void {
  const text = fs.readFileSync(file, "utf8");
  const extended = text
    .replace(/notBefore: .*/, 'notBefore: new Date("2020-01-01"),')
    .replace(/notAfter: .*/, 'notAfter: new Date("2200-01-01"),');
  if (extended === text) throw new Error(`${file}: found no validity period to extend.`);
  fs.writeFileSync(file, extended);
}

await writeFixture("stopped", fillAndDeleteRecords);
await writeFixture("killed", fillAndLeaveTransactionOpen, { isKilled: true });
await writeFixture("cluster", fillAndDeleteRecords, { args: ["--brokers=3"] });
extendCertificates(path.join(sources, "packages/cli/src/secure/certificates.ts"));
await writeFixture("secure", fillSecure, { args: ["--secure"] });

await writeFixture("applications", runApplications);
await writeFixture("windowed-state", fillWindowedState);
await writeFixture("journal", fillJournal, { isKilled: true, afterStop: loseUnsyncedBytes });
await writeFixture("registry", fillRegistry);
await writeFixture("share-group", fillShareGroup, { args: shareArgs });
await writeFixture("tagged-state", fillTaggedState);
await writeFixture("saved-records", awaitTruncation, {
  args: ["--brokers=3"],
  beforeStart: divergeOneBroker,
});

for (const level of [31, 32, 33])
  await writeFixture(`metadata-${level}`, fillAtLevel(level), { args: authorizerArgs });
await writeFixture("log-start-marker", deleteRecordsOnFullDisk, {
  env: { NODE_OPTIONS: `--import=${import.meta.resolve("./full-checkpoint-disk.ts")}` },
  isKilled: true,
});
await writeFixture("restored-controller", fillJournal, {
  args: ["--brokers=2"],
  beforeStart: loseController,
});

await writeFixture("foreign-key-join", fillForeignKeyJoin);
await writeFixture("detached-segments", fillJournal, { beforeStart: loseMiddleSegment });

const monitor = await load<typeof Monitor>("monitor/src");
await writeFixture("monitor-outage", (kafka, environment) =>
  recordOutage(monitor, kafka, environment),
);
await writeFixture("monitor-limits", (kafka, environment) =>
  recordLimitWaits(monitor, kafka, environment),
);

await writeFixture("running-backup", fillAndBackUp, {
  isKilled: true,
  afterStop: removeDataDirectory,
});
await writeFixture("stopped-backup", fillAndDeleteRecords, {
  async afterStop(directory) {
    await writeBackup({ sources, directory });
    removeDataDirectory(directory);
  },
});

const packages = await load<Release["packages"]>("client/src", "listener/src", "streams/src");
await writeFixture("checkpoint-epochs", async () => {}, {
  beforeStart: (directory) => loseChangelogRecords({ sources, packages }, directory),
});
await writeFixture("offset-metadata-epoch", async () => {}, {
  beforeStart: (directory) => loseCompletedJobs({ sources, packages }, directory),
});
await writeFixture("isolated-keys", (_, { bootstrapServers }) =>
  isolateKeys(packages, bootstrapServers),
);

const rocksDb: typeof RocksDb = await import(path.join(sources, "packages/streams/src/rocksdb.ts"));
await writeFixture("rocksdb-state", (_, environment) =>
  fillRocksDbState({ ...packages, ...rocksDb }, environment),
);

const missing = await newerApacheKafka.missing();
if (missing !== undefined) throw new Error(`The remaining fixtures need Apache Kafka: ${missing}`);

await writeFixture("combined-node", fillCombinedNode, {
  ...combinedNode(1),
  beforeStart: fillSingleNode,
});

await writeFixture("metadata-directory", fillAndDeleteRecords, soleVoter());
await writeFixture("rebuilt-quorum", fillAndDeleteRecords, {
  ...soleVoter(),
  afterStop: rebuildAfterStop,
});

await writeFixture("emptied-replica", fillAndDeleteRecords, soleVoter(loseOnlyReplica));

process.exit(0);
