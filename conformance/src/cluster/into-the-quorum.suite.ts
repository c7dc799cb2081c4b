import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { eventually, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { quorumPort } from "@naru/harness/ports";
import { apacheKafka } from "@naru/harness/prerequisites";
import { JavaLoad } from "./java-load.ts";
import { interrupt, kill, pidOf, CliSession } from "./cli-session.ts";
import type { Suite, SuiteContext } from "../runner/suite.ts";

const METADATA = "__cluster_metadata-0";

/** Runs the commands of docs/operating/kraft-quorum.md on other ports. */
export const intoTheQuorum: Suite = {
  name: "into-the-quorum",
  about: "a node under load migrates to an Apache Kafka quorum and grows to three brokers",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 10 * WAIT_TIMEOUT_MS,
  checkLimitMs: 3 * WAIT_TIMEOUT_MS,
  async run(context) {
    const { check, isLong, note } = context;
    await check("quorum start reports that both Java and Kafka are missing", async () => {
      await using naru = new CliSession();
      const stdout = await naru.runExpectingFailure("quorum start", {
        KAFKA_HOME: "",
        JAVA_HOME: naru.directory,
      });
      assert.match(stdout, /found no Java, expected Java 17[^]*--kafka-home or KAFKA_HOME/);
      assert.deepEqual(fs.readdirSync(naru.directory), []);
    });
    await check("a single node becomes a cluster, and loses nothing", () =>
      migrateSingleNode(context),
    );
    await check("the quorum enforces the ACLs and defaults of the migrated node", keepsSettings);
    if (!isLong)
      return note("--all adds: kill -9 at every step, brokers that run on, three machines");
    await check(
      "after kill -9 at any step, the old node starts or the migration completes",
      killedAtEachStep,
    );
    await check("brokers keep running while their controller migrates", () =>
      migrateNaruController(context),
    );
    await check("three machines form a quorum, and replace a controller", onThreeMachines);
  },
};

async function migrateSingleNode({ note, isLong }: SuiteContext): Promise<void> {
  await using naru = new CliSession();
  const port = await quorumPort();
  const bootstrapServers = [port - 1, port + 1, port + 3].map((each) => `localhost:${each}`).join();
  const serverFlag = `--bootstrap-server ${bootstrapServers}`;
  const singleNodeCommand = `start --port ${port - 1} --set group.initial.rebalance.delay.ms=0`;
  const controllers = `--controllers localhost:${port}`;
  const migrateCommand = `quorum start --from ./naru-data --port ${port}`;
  const node = await naru.start(singleNodeCommand);
  await naru.run(`topic create orders --partitions 3 ${serverFlag}`);
  using load = new JavaLoad(bootstrapServers, "orders", ["classic"]);
  await load.waitForProgress();
  assert.match(await naru.runExpectingFailure(migrateCommand), /\.lock: locked by/);
  await interrupt(node);
  assert.match(
    await naru.runExpectingFailure(`${singleNodeCommand} ${controllers}`),
    /naru quorum start --from/,
  );
  const quorum = await naru.start(migrateCommand);
  assert.ok(fs.existsSync(path.join(naru.directory, "naru-quorum", METADATA)));
  assert.match(await naru.runExpectingFailure(singleNodeCommand), /naru start --controllers/);
  const first = await naru.start(`${singleNodeCommand} ${controllers}`);
  await load.waitForProgress();
  note(`longest gap of the move into the quorum: ${load.takeLongestGapMs()} ms`);
  assert.match(
    await naru.runExpectingFailure(`topic create early ${serverFlag}`),
    /replication factor of 3/,
  );
  for (const id of [2, 3]) {
    await naru.start(
      `start ${controllers} --node-id ${id} --port ${port + 2 * id - 3} --data-dir ./broker-${id}`,
    );
  }
  await eventually("three brokers", async () =>
    assert.equal((await naru.run(`broker list ${serverFlag}`)).match(/running/g)?.length, 3),
  );
  await naru.run(`topic alter --all --replication-factor 3 ${serverFlag}`);
  await load.waitForProgress();
  note(`longest gap while replicas were copied: ${load.takeLongestGapMs()} ms`);
  const { leaderId, voters } = await naru.quorum(`localhost:${port + 200}`);
  assert.deepEqual(voters, [100, 101, 102]);
  process.kill(pidOf(quorum, `controller-${leaderId}`), "SIGKILL");
  await naru.run(`topic create later ${serverFlag}`);
  await assertSafeSettings(bootstrapServers);
  await (isLong ? kill(first) : interrupt(first));
  note(
    `${await load.finish()} records; longest gap after the end of broker 1: ${load.takeLongestGapMs()} ms`,
  );
  assert.match(
    await naru.runExpectingFailure(singleNodeCommand),
    /naru start --controllers localhost:\d+/,
  );
  // The broker's only bootstrap controller may be the one that was killed.
  await naru.start(`${singleNodeCommand} ${controllers}`);
}

async function keepsSettings(): Promise<void> {
  await using naru = new CliSession();
  const port = await quorumPort();
  const [singleNodeCommand, serverFlag] = [
    `start --port ${port - 1}`,
    `--bootstrap-server localhost:${port - 1}`,
  ];
  const node = await naru.start(
    `${singleNodeCommand} --set num.partitions=4 --set allow.everyone.if.no.acl.found=true ` +
      "--set authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  );
  await naru.run(`topic create orders ${serverFlag}`);
  await naru.run(`acl allow ANONYMOUS --consume orders --group reports ${serverFlag}`);
  await interrupt(node);
  const migrateCommand = `quorum start --from ./naru-data --host localhost --port ${port}`;
  assert.match(
    await naru.runExpectingFailure(`${migrateCommand} --set authorizer.class.name=`),
    /--allow-no-authorizer/,
  );
  const quorum = await naru.start(migrateCommand);
  // The broker has no authorizer, so a denial below comes from the controllers.
  await naru.start(
    `${singleNodeCommand} --controllers localhost:${port} --set authorizer.class.name=`,
  );
  assert.match(
    await naru.runExpectingFailure(`topic alter orders --config retention.ms=1 ${serverFlag}`),
    /authoriz/i,
  );
  await naru.run(`topic create later --replication-factor 1 ${serverFlag}`);
  assert.ok(fs.existsSync(path.join(naru.directory, "naru-data/later-3")));
  const join = `quorum start --join localhost:${port} --port ${port + 100} --data-dir ./second`;
  assert.match(
    await naru.runExpectingFailure(join),
    /has an authorizer, but this controller has none/,
  );
  await interrupt(quorum);
  const quorumWithoutAuthorizer = naru.launch(`${migrateCommand} --set authorizer.class.name=`);
  await eventually("the warning", () =>
    assert.match(quorumWithoutAuthorizer.stderr, /Warning: .* contains ACLs/),
  );
}

async function assertSafeSettings(bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const { features } = await kafka.admin().describeFeatures();
  assert.equal(features.find(({ name }) => name.startsWith("eligible."))?.finalizedLevel, 1);
  const [config] = await kafka.admin().describeConfigs([{ type: "topic", name: "orders" }]);
  assert.equal(config?.entries.get("min.insync.replicas")?.value, "2");
}

/** Kills the migration as soon as its files show that a step was reached, then reruns it. */
async function killedAtEachStep(): Promise<void> {
  await using naru = new CliSession();
  const port = await quorumPort();
  const [singleNodeCommand, serverFlag] = [
    `start --port ${port - 1}`,
    `--bootstrap-server localhost:${port - 1}`,
  ];
  const migrateCommand = `quorum start --from ./naru-data --port ${port}`;
  const fileExists = (name: string): boolean => fs.existsSync(path.join(naru.directory, name));
  const readPlan = (): string =>
    fs.readFileSync(path.join(naru.directory, "naru-quorum/quorum.json"), "utf8");
  const steps = [
    () => fileExists("naru-quorum/quorum.json"),
    () => fileExists(`naru-quorum/${METADATA}`),
    () => fileExists("naru-quorum/controller-100"),
    () => fileExists("naru-quorum/controller-100.log"),
    () => readPlan().includes("retired"),
    () => !fileExists(`naru-data/${METADATA}`),
    () => fileExists("naru-quorum/controller-102.log"),
    () => readPlan().split('"voter"').length > 2,
    () => readPlan().split('"voter"').length > 3,
  ];
  const topics: string[] = [];
  for (const isReached of steps) {
    if (topics.length === 0 || fileExists(`naru-data/${METADATA}`)) {
      const node = await naru.start(singleNodeCommand);
      topics.push(`topic-${topics.length}`);
      await naru.run(`topic create ${topics.at(-1)} ${serverFlag}`);
      await kill(node);
    } else assert.match(await naru.runExpectingFailure(singleNodeCommand), /--controllers/);
    const child = naru.launch(migrateCommand);
    while (!isReached()) {
      assert.ok(child.isRunning, child.output);
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    await kill(child);
  }
  const quorum = await naru.start(migrateCommand);
  assert.deepEqual((await naru.quorum(`localhost:${port}`)).voters, [100, 101, 102]);
  await naru.start(`${singleNodeCommand} --controllers localhost:${port}`);
  assert.deepEqual((await naru.run(`topic list ${serverFlag}`)).match(/topic-\d/g), topics);
  await interrupt(quorum);
}

async function migrateNaruController({ note }: SuiteContext): Promise<void> {
  await using naru = new CliSession();
  const port = await quorumPort();
  const bootstrap = `localhost:${port - 1}`;
  const clusterCommand = `start --brokers 3 --data-dir ./cluster --port ${port - 1}`;
  const cluster = await naru.start(clusterCommand);
  await naru.run(`topic create orders --partitions 3 --bootstrap-server ${bootstrap}`);
  using load = new JavaLoad(bootstrap, "orders", ["consumer"]);
  await load.waitForProgress();
  load.takeLongestGapMs();
  process.kill(pidOf(cluster, "controller"), "SIGTERM");
  await eventually("the controller's end", () => assert.match(cluster.stderr, /controller exited/));
  await naru.start("quorum start --from ./cluster");
  assert.deepEqual((await naru.quorum(`localhost:${port}`)).voters, [100, 101, 102]);
  await naru.run(`topic create later --bootstrap-server ${bootstrap}`);
  await load.waitForProgress();
  note(`longest gap while the controller moved: ${load.takeLongestGapMs()} ms`);
  await interrupt(cluster);
  assert.match(await naru.runExpectingFailure(clusterCommand), /--controllers/);
  await naru.start(`${clusterCommand} --controllers localhost:${port}`);
  await load.finish();
}

/** Starts three controllers concurrently, with loopback addresses in place of separate machines. */
async function onThreeMachines(): Promise<void> {
  await using naru = new CliSession();
  const port = await quorumPort();
  const firstController = `127.0.0.1:${port}`;
  const startCommand = (machine: number): string =>
    `quorum start --host 127.0.0.${machine} --port ${port} --data-dir ./machine-${machine}`;
  assert.match(await naru.runExpectingFailure("quorum start --host a"), /--insecure-listen/);
  const machines = await Promise.all(
    [
      startCommand(1),
      `${startCommand(2)} --join ${firstController}`,
      `${startCommand(3)} --join ${firstController}`,
    ].map((line) => naru.start(line)),
  );
  assert.deepEqual((await naru.quorum(firstController)).voters, [100, 101, 102]);
  await kill(machines.find(({ stdout }) => stdout.includes("controller-102"))!);
  await eventually("a silent voter", async () =>
    assert.match(
      await naru.run(`quorum describe --controllers ${firstController}`),
      /102 +voter .* (([3-9]|\d\d+)\.\d s ago|-)$/m,
    ),
  );
  assert.match(
    await naru.runExpectingFailure(`quorum remove 101 --controllers ${firstController}`),
    /1 of the 2 remaining voters are running/,
  );
  await naru.run(`quorum remove 102 --controllers ${firstController}`);
  await naru.start(`${startCommand(4)} --join ${firstController}`);
  assert.equal((await naru.quorum(firstController)).voters.length, 3);
}
