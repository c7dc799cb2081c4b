import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker, startController, type Broker, type BrokerOptions } from "@naru/broker";
import { silentLogger, type Logger } from "@naru/runtime";
import { CONTROLLER, SimulatedCluster } from "./simulated-cluster.ts";

/** Starts a broker directly, without the settings that `SimulatedCluster` applies. */
function join(
  cluster: SimulatedCluster,
  host: string,
  { config, ...more }: BrokerOptions = {},
): Promise<Broker> {
  return startBroker({
    runtime: cluster.machine(host),
    host,
    port: 9092,
    dataDir: "/data",
    insecureListen: true,
    config: {
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": `${CONTROLLER}:9093`,
      ...config,
    },
    ...more,
  });
}

function clusterTest(name: string, run: (cluster: SimulatedCluster) => Promise<void>): void {
  test(name, () => {
    const cluster = new SimulatedCluster(1);
    return cluster.run(() => run(cluster));
  });
}

clusterTest("a single node with a CONTROLLER listener accepts more brokers", async (cluster) => {
  const node = { runtime: cluster.machine("b1"), dataDir: "/data", insecureListen: true };
  const alone = await startBroker({ ...node, host: "b1", port: 9092 });
  const kafka = cluster.kafka("app");
  await kafka.admin().createTopic({ name: "old" });
  await alone.close();
  const grown = await startBroker({
    ...node,
    config: { listeners: "PLAINTEXT://b1:9092,CONTROLLER://b1:0" },
  });
  const controllers = `b1:${grown.controllerEndpoint?.port}`;
  await join(cluster, "b2", {
    config: { "node.id": 2, "controller.quorum.bootstrap.servers": controllers },
  });
  await kafka.admin().createTopic({ name: "new", replicasAssignments: [[2, 1]] });
  await kafka.producer().send({ topic: "new", value: "on both" });
  const topics = await kafka.admin().describeTopics(["old", "new"]);
  assert.deepEqual(
    topics.map(({ partitions }) => partitions[0]?.isr),
    [[1], [2, 1]],
  );
});

clusterTest(
  "a controller listener on a public address requires insecureListen",
  async ({ sim: runtime }) => {
    const listeners = "PLAINTEXT://localhost:9092,CONTROLLER://:9093";
    await assert.rejects(
      startBroker({ runtime, config: { listeners } }),
      /CONTROLLER.*--insecure-listen/,
    );
    await assert.rejects(startController({ runtime, host: "0.0.0.0" }), /--insecure-listen/);
  },
);

clusterTest("a node id in use is rejected, and no data directory is created", async (cluster) => {
  await cluster.startAll();
  await assert.rejects(join(cluster, "b4"), /Broker 1 is already running at b1:9092.*--node-id/);
  assert.equal(cluster.disk("b4").stat("/data"), undefined);
});

clusterTest(
  "a data directory of another cluster is rejected and left unchanged",
  async (cluster) => {
    await cluster.startAll();
    await cluster.close();
    cluster.replaceDisk(CONTROLLER);
    await cluster.start(CONTROLLER);
    const files = (): unknown =>
      cluster
        .disk("b1")
        .list("/data")
        .filter(({ name }) => name !== ".lock");
    const before = files();
    await assert.rejects(join(cluster, "b1"), /belong to different clusters.*--restore-from/);
    assert.deepEqual(files(), before);
  },
);

clusterTest("a broker stops if its id was reused during a network partition", async (cluster) => {
  await cluster.start(CONTROLLER);
  const first = await join(cluster, "b1");
  cluster.sim.links.partition(["b1"], [CONTROLLER, "b4"]);
  await join(cluster, "b4");
  cluster.sim.links.heal();
  await assert.rejects(first.closed, /another process has registered as broker 1/);
});

clusterTest("startup waits for an unreachable controller, and warns once", async (cluster) => {
  const lines: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => lines.push(line) };
  await assert.rejects(join(cluster, "b1", { logger }), /60000 ms \(initial.broker.registration/);
  assert.match(lines.join("\n"), /^No controller answers at controller:9093.*$/);
});

clusterTest(
  "a manually configured broker logs the settings that cannot take effect, with the fix",
  async (cluster) => {
    const lines: string[] = [];
    const note = (line: string): void => void lines.push(line);
    await cluster.start(CONTROLLER);
    await join(cluster, "b1", {
      logger: { ...silentLogger, warn: note, error: note },
      config: { "min.insync.replicas": 3 },
    });
    await assert.rejects(
      cluster.kafka("app").admin().listConsumerGroupOffsets("g", { timeoutMs: 5_000 }),
    );
    assert.equal(lines.length, 2);
    assert.match(lines[0]!, /--entity-default --add-config min.insync.replicas=3/);
    assert.match(
      lines[1]!,
      /__consumer_offsets .* factor of 3 .* offsets.topic.replication.factor/,
    );
  },
);

clusterTest("a broker that restarts on another port is reached at the new one", async (cluster) => {
  await cluster.startAll();
  const kafka = cluster.kafka("app");
  await kafka.admin().createTopic({ name: "t", replicasAssignments: [[1, 2, 3]] });
  cluster.kill("b1");
  await join(cluster, "b1", { port: 19_092 });
  await cluster.waitUntilInSync(kafka, ["t"]);
  await kafka.admin().electLeaders("preferred");
  await kafka.producer().send({ topic: "t", value: "on all" });
  const { partitions } = await kafka.admin().describeTopic("t");
  assert.deepEqual([partitions[0]?.leader, partitions[0]?.isr.length], [1, 3]);
});

/** Defines a cluster test that captures warnings and errors. */
function loggedClusterTest(
  name: string,
  run: (cluster: SimulatedCluster, logger: Logger, lines: string[]) => Promise<void>,
): void {
  test(name, () => {
    const lines: string[] = [];
    const keep = (line: string): void => void lines.push(line);
    const logger = { ...silentLogger, warn: keep, error: keep };
    const cluster = new SimulatedCluster(1, { logger });
    return cluster.run(() => run(cluster, logger, lines));
  });
}

function count(lines: readonly string[], pattern: RegExp): number {
  return lines.filter((line) => pattern.test(line)).length;
}

loggedClusterTest(
  "after the controller loses its disk, it and a running broker each suggest --restore-from once",
  async (cluster, _, lines) => {
    await cluster.startAll();
    cluster.replaceDisk(CONTROLLER);
    await cluster.start(CONTROLLER);
    await cluster.sim.clock.after(60_000);
    assert.equal(
      count(lines, /^\d+ ms: b1: The controller .* a different cluster.*--restore-from/),
      1,
    );
    assert.equal(count(lines, /controller: A broker of another cluster.*--restore-from/), 1);
    assert.equal(count(lines, /b1: .*heartbeat/), 1);
  },
);

loggedClusterTest(
  "a follower logs once that the leader has no listener with the inter-broker listener name",
  async (cluster, logger, lines) => {
    await cluster.startAll();
    const config = {
      "node.id": 4,
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": `${CONTROLLER}:9093`,
      listeners: "INSIDE://b4:9092",
      "inter.broker.listener.name": "INSIDE",
      "listener.security.protocol.map": "INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
    };
    await startBroker({
      runtime: cluster.machine("b4"),
      dataDir: "/data",
      insecureListen: true,
      config,
      logger,
    });
    await cluster
      .kafka("app")
      .admin()
      .createTopic({ name: "orders", replicasAssignments: [[1, 4]] });
    await cluster.sim.clock.after(60_000);
    assert.equal(count(lines, /Broker 1 has no listener INSIDE, only PLAINTEXT/), 1);
    assert.equal(count(lines, /controller: Brokers 4 and 1 have no listener name in common/), 1);
  },
);

loggedClusterTest(
  "a duplicate advertised address is logged once",
  async (cluster, logger, lines) => {
    await cluster.startAll();
    await join(cluster, "b4", {
      config: { "node.id": 4, "advertised.listeners": "PLAINTEXT://b1:9092" },
      logger,
    });
    const admin = cluster.kafka("app").admin();
    admin.createTopic({ name: "orders", replicasAssignments: [[4, 2]] }).catch(() => {});
    await cluster.sim.clock.after(90_000);
    assert.equal(count(lines, /controller: Brokers 4 and 1 both advertise b1:9092/), 1);
    // Apache Kafka's controllers do not warn, so the brokers must.
    assert.equal(count(lines, /b2: Brokers 4 and 1 both advertise b1:9092/), 1);
    assert.equal(
      count(lines, /b2: orders-0: the leader, broker 4, keeps returning .* at b1:9092/),
      1,
    );
  },
);

clusterTest("joining fails with the cause if --controllers is a broker's port", async (cluster) => {
  await cluster.startAll();
  const config = { "node.id": 4, "controller.quorum.bootstrap.servers": "b1:9092" };
  await assert.rejects(join(cluster, "b4", { config }), /b1:9092 is a broker's listener/);
});
