// Runs a release, and stores the data that it writes as testdata/COMMIT/*.tar.gz. Existing
// fixtures are kept.
//
//   node --conditions=@naru/source conformance/src/releases/write-fixtures.ts COMMIT
import * as fs from "node:fs";
import * as path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type * as Client from "@naru/client";
import type * as Listener from "@naru/listener";
import type * as Monitor from "@naru/monitor";
import type * as Streams from "@naru/streams";
import { endAllProcesses, output } from "@naru/harness/processes";
import { newFolder, removeAllFolders } from "@naru/harness/temp-directories";
import { checkOut } from "../../../tools/releases/checkout.ts";
import { JOB_COUNT, jobOptions, unfinishedJobs, wordCount, words } from "./applications.ts";
import { clientOf, contentsOf } from "./cluster-contents.ts";
import { startNaru } from "./started-naru.ts";

const WAIT_MS_MAX = 60_000;
const [commit] = process.argv.slice(2);
if (commit === undefined) throw new Error("Pass the commit of a release.");
const checkout = checkOut(commit);
const sources = checkout.directory;
process.on("exit", () => {
  endAllProcesses();
  removeAllFolders();
  checkout[Symbol.dispose]();
});

type Fill = (
  kafka: Client.Kafka,
  place: { directory: string; bootstrapServers: string },
) => Promise<void>;

async function writeFixture(
  name: string,
  fill: Fill,
  startWords: readonly string[] = [],
): Promise<void> {
  const archive = path.join(import.meta.dirname, "testdata", commit!, `${name}.tar.gz`);
  if (fs.existsSync(archive)) return;
  const directory = newFolder(name);
  {
    await using naru = await startNaru({ sources, directory, words: startWords });
    const kafka = clientOf(directory, naru.bootstrapServers);
    await fill(kafka, { directory, bootstrapServers: naru.bootstrapServers });
    const contents = await contentsOf(kafka, { isSecure: name === "secure" });
    fs.writeFileSync(path.join(directory, "contents.txt"), contents.join("\n"));
    if (name === "killed") await naru.kill();
    await kafka.close({ timeoutMs: 1_000 });
  }
  fs.mkdirSync(path.dirname(archive), { recursive: true });
  await output("tar", ["-czf", archive, "."], { cwd: directory });
  console.log(`wrote ${archive}`);
}

/** Several segments, every codec, tombstones, transactions, deleted data and group offsets. */
async function fillBroker(kafka: Client.Kafka): Promise<void> {
  const admin = kafka.admin();
  await admin.createTopics([
    { name: "orders", numPartitions: 3, configs: { "max.message.bytes": "500000" } },
    {
      name: "compacted",
      configs: { "cleanup.policy": "compact", "min.compaction.lag.ms": "9007199254740991" },
    },
    { name: "large", configs: { "segment.bytes": "1048576" } },
    { name: "deleted" },
  ]);
  for (const compressionType of ["none", "gzip", "snappy", "lz4", "zstd"] as const) {
    await using producer = kafka.producer({ compressionType });
    const headers = { compressionType };
    await producer.send(
      Array.from({ length: 12 }, (_, index) => {
        return {
          topic: "orders",
          partition: index % 3,
          key: `k${index}`,
          value: `order ${index}`,
          headers,
        };
      }),
    );
  }
  await using producer = kafka.producer();
  for (const value of ["first", "second", null])
    await producer.send({ topic: "compacted", key: "k", value });
  for (const letter of "abcd")
    await producer.send({ topic: "large", value: letter.repeat(400_000) });
  await admin.deleteTopic("deleted");
  await admin.alterConsumerGroupOffsets("billing", [
    { topic: "orders", partition: 0, offset: 7, metadata: "note" },
  ]);
  await using transactional = kafka.producer({ transactionalId: "finished" });
  for (const end of ["abort", "commit"] as const) {
    const transaction = await transactional.beginTransaction();
    await transaction.send({ topic: "orders", partition: 2, value: end });
    await transaction[end]();
  }
}

/** Not for a kill: as in Kafka, the log start offset is only written at the next checkpoint. */
async function fillAndDeleteRecords(kafka: Client.Kafka): Promise<void> {
  await fillBroker(kafka);
  await kafka.admin().deleteRecords([{ topic: "orders", partition: 1, beforeOffset: 2 }]);
}

async function fillAndLeaveTransactionOpen(kafka: Client.Kafka): Promise<void> {
  await fillBroker(kafka);
  const transaction = await kafka.producer({ transactionalId: "open" }).beginTransaction();
  await transaction.send({ topic: "orders", partition: 0, value: "never committed" });
}

async function fillSecure(kafka: Client.Kafka): Promise<void> {
  await fillAndDeleteRecords(kafka);
  const admin = kafka.admin();
  await admin.alterUserScramCredentials([
    { user: "alice", mechanism: "SCRAM-SHA-512", password: "test-only" },
  ]);
  const topic = { resourceType: "topic", resourceName: "orders", patternType: "literal" } as const;
  await admin.createAcls([
    { ...topic, principal: "User:alice", host: "*", operation: "write", permissionType: "allow" },
  ]);
}

const runApplications: Fill = async (kafka, { directory, bootstrapServers }) => {
  const load = (name: string): Promise<object> =>
    import(path.join(sources, `packages/${name}/src/index.ts`));
  const modules = await Promise.all(["client", "listener", "monitor", "streams"].map(load));
  const release = Object.assign({}, ...modules) as typeof Client &
    typeof Listener &
    typeof Monitor &
    typeof Streams;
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

async function until(isReached: () => Promise<boolean>): Promise<void> {
  const signal = AbortSignal.timeout(WAIT_MS_MAX);
  while (!(await isReached())) await sleep(100, undefined, { signal });
}

/** The only change to the release: its certificates would expire after ten years. */
function extendCertificates(file: string): void {
  const text = fs.readFileSync(file, "utf8");
  const extended = text
    .replace(/notBefore: .*/, 'notBefore: new Date("2020-01-01"),')
    .replace(/notAfter: .*/, 'notAfter: new Date("2200-01-01"),');
  if (extended === text) throw new Error(`${file}: found no validity period to extend.`);
  fs.writeFileSync(file, extended);
}

const has = (file: string): boolean => fs.existsSync(path.join(sources, "packages", file));
await writeFixture("stopped", fillAndDeleteRecords);
await writeFixture("killed", fillAndLeaveTransactionOpen);
if (has("cli/src/start/start-cluster.ts"))
  await writeFixture("cluster", fillAndDeleteRecords, ["--brokers=3"]);
if (has("cli/src/secure")) {
  extendCertificates(path.join(sources, "packages/cli/src/secure/certificates.ts"));
  await writeFixture("secure", fillSecure, ["--secure"]);
}
if (has("streams")) await writeFixture("applications", runApplications);
process.exit(0);
