import assert from "node:assert/strict";
import { once } from "node:events";
import { get } from "node:http";
import { after, test } from "node:test";
import { startBroker, startController, type Broker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { freePort } from "@naru/harness/ports";
import { scrape } from "@naru/harness/scrape";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { slow } from "@naru/harness/test-size";
import { until } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { orders } from "./crash-workload.ts";
import { batchOf, TestClient } from "./test-client.ts";
import { matchesSegmentCall } from "./world.ts";

const WAIT_MS = 60_000;
const config = { "naru.metrics.port": 0 };
const TOPIC = "kafka_server_brokertopicmetrics_";
const SHARE_PARTITION = "kafka_server_sharepartitionmetrics_";
const REQUEST = "kafka_network_requestmetrics_";
const CONTROLLER = "kafka_controller_kafkacontroller_";

after(removeAllDirectories);

async function assertMetrics(
  { metricsUrl }: Pick<Broker, "metricsUrl">,
  expected: Record<string, number | undefined>,
): Promise<void> {
  const found = await scrape(metricsUrl!);
  assert.deepEqual(
    Object.fromEntries(Object.keys(expected).map((key) => [key, found.get(key)])),
    expected,
  );
}

async function probe(port: number, path: string): Promise<string> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, {
    headers: { connection: "close" },
  });
  return `${response.status} ${(await response.text()).trim()}`;
}

test("the size limit reports its deletions and the exempt records", slow, async () => {
  const limitBytes = 33_554_432;
  await using broker = await startBroker({
    config: { ...config, "naru.retention.total.bytes": limitBytes },
  });
  const client = await TestClient.connect(nodeRuntime().network, broker.bootstrapServers);
  const batch = batchOf(["x".repeat(1_000_000)], { timestamp: Date.now() });
  for (const topic of ["orders", "orders-dlt"]) await client.createTopic(topic);
  await client.produce({ topic: "orders-dlt", partition: 0 }, batch);
  for (let count = 0; count < 34; count += 1) await client.produce(orders, batch);
  client.close();

  const deleted = "naru_retention_deleted_segments_total";
  await until(
    "a deletion",
    WAIT_MS,
    async () => (await scrape(broker.metricsUrl!)).get(deleted) === 1 || undefined,
  );
  await assertMetrics(broker, {
    naru_retention_limit_bytes: limitBytes,
    naru_retention_counted_bytes: 32 * batch.length,
    naru_retention_exempt_bytes: batch.length,
    naru_retention_deleted_bytes_total: 2 * batch.length,
  });
});

test("traffic, errors and syncs are counted, and totals outlive a deleted topic", async () => {
  await using broker = await startBroker({ config, dataDir: newDirectory("metrics") });
  const client = await TestClient.connect(nodeRuntime().network, broker.bootstrapServers);
  await client.createTopic("orders");
  const batch = batchOf(["a", "b", "c"], { timestamp: Date.now() });
  await client.produce(orders, batch);
  await client.produce({ topic: "unknown", partition: 0 }, batch);
  await client.fetchAll(orders);
  await assertMetrics(broker, {
    naru_disk_reserve_bytes: 67_108_864,
    [`${TOPIC}messagesin_total{topic="orders"}`]: 3,
    [`${TOPIC}bytesin_total{topic="orders"}`]: batch.length,
    [`${TOPIC}bytesout_total{topic="orders"}`]: batch.length,
    [`${TOPIC}totalproducerequests_total{topic="unknown"}`]: undefined,
    [`${REQUEST}totaltimems_count_total{request="Produce"}`]: 2,
    [`${REQUEST}totaltimems_count_total{request="FetchFollower"}`]: 0,
    [`${REQUEST}errors_total{request="Produce",error="UNKNOWN_TOPIC_OR_PARTITION"}`]: 1,
    [`${CONTROLLER}globalpartitioncount`]: 1,
    'kafka_log_log_size{topic="orders",partition="0"}': batch.length,
    'kafka_server_socket_server_metrics_connection_count{listener="PLAINTEXT"}': 1,
    'naru_disk_sync_seconds_count_total{file="segment"}': 1,
  });
  await client.deleteTopic("orders");
  await assertMetrics(broker, {
    [`${TOPIC}messagesin_total{topic="orders"}`]: undefined,
    [`${TOPIC}messagesin_total`]: 3,
    [`${CONTROLLER}globalpartitioncount`]: 0,
  });
  client.close();
});

test("share sessions, in-flight records and acknowledgements are counted", async () => {
  await using broker = await startBroker({ config });
  await using kafka = new Kafka({
    bootstrapServers: broker.bootstrapServers,
    logger: silentLogger,
  });
  await kafka.admin().createTopic({ name: "jobs" });
  await kafka.producer().sendAll(["a", "b", "c"].map((value) => ({ topic: "jobs", value })));
  await kafka
    .admin()
    .alterShareGroupOffsets("g", [{ topic: "jobs", partition: 0, startOffset: 0 }]);
  const consumer = kafka.shareConsumer({
    groupId: "g",
    topics: ["jobs"],
    shareAcknowledgementMode: "explicit",
  });
  const [first, second] = await consumer.poll({ timeoutMs: WAIT_MS });
  await consumer.reject(first!);
  await assertMetrics(broker, {
    kafka_server_sharesessioncache_sharesessionscount: 1,
    'kafka_server_group_coordinator_metrics_share_group_count{state="Stable"}': 1,
    'kafka_server_share_coordinator_metrics_num_partitions{state="active"}': 50,
    kafka_server_share_coordinator_metrics_write_total: 1,
    'kafka_server_sharegroupmetrics_recordacknowledgements_total{acktype="Reject"}': 1,
    [`${SHARE_PARTITION}inflightmessagecount{group="g",topic="jobs",partition="0"}`]: 2,
    [`${TOPIC}totalshareacknowledgementrequests_total{topic="jobs"}`]: 1,
  });
  await consumer.release(second!);
  for (const _ of [2, 3, 4, 5]) await consumer.release(await consumer.poll({ timeoutMs: WAIT_MS }));
  await assertMetrics(broker, { naru_share_delivery_limit_archived_records_total: 1 });
});

test("a broker is alive but unready during recovery and from the start of a shutdown", async () => {
  // Virtual time stands still while the real HTTP requests are in flight.
  const sim = simulatedRuntime({ seed: 1 });
  const port = await freePort();
  const recovering = Promise.withResolvers<void>();
  const starting = startBroker({
    runtime: sim.node("localhost"),
    dataDir: "/data",
    config: { "naru.metrics.port": port },
    logger: {
      ...silentLogger,
      info: (line) => line.includes("is registered") && recovering.resolve(),
    },
  });
  assert.equal(await until("the endpoint", WAIT_MS, () => probe(port, "/readyz")), "503 starting");
  await sim.run(recovering.promise);
  assert.equal(await probe(port, "/readyz"), "503 recovering");
  assert.equal(await probe(port, "/healthz"), "200 alive");
  const broker = await sim.run(starting);
  assert.equal(await probe(port, "/readyz"), "200 ready");
  const closing = broker.close();
  assert.equal(await probe(port, "/readyz"), "503 in controlled shutdown");
  assert.equal(await probe(port, "/healthz"), "200 alive");
  await sim.run(sim.clock.after(WAIT_MS));
  await closing;
  await assert.rejects(probe(port, "/healthz"));
});

test("a full disk marks the log directory as offline for a minute", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const machine = sim.node("localhost");
  const port = await freePort();
  const starting = startBroker({
    runtime: machine,
    dataDir: "/data",
    config: { "naru.metrics.port": port },
  });
  await until("the endpoint", WAIT_MS, () => probe(port, "/healthz"));
  const broker = await sim.run(starting);
  const client = await sim.run(TestClient.connect(machine.network, broker.bootstrapServers));
  await sim.run(client.createTopic("orders"));
  const freeSpace = machine.disk.failAt(matchesSegmentCall("orders-0", "append"), "ENOSPC");
  await sim.run(client.produce(orders, batchOf(["a"], { timestamp: sim.clock.nowMs() })));
  await assertMetrics(broker, { kafka_log_logmanager_offlinelogdirectorycount: 1 });
  freeSpace();
  await sim.run(sim.clock.after(61_000));
  await assertMetrics(broker, { kafka_log_logmanager_offlinelogdirectorycount: 0 });
  const closing = broker.close();
  await sim.run(sim.clock.after(WAIT_MS));
  await closing;
});

test("a dedicated controller reports fenced brokers and offline partitions", async () => {
  await using controller = await startController({
    port: 0,
    config: { ...config, "node.id": 100 },
  });
  await using broker = await startBroker({
    config: {
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": `127.0.0.1:${controller.port}`,
    },
  });
  assert.equal(broker.metricsUrl, undefined);
  await using kafka = new Kafka(broker.clientOptions());
  await kafka.admin().createTopic({ name: "orders", numPartitions: 2, replicationFactor: 1 });
  await broker.close();
  await assertMetrics(controller, {
    naru_ready: 1,
    naru_disk_free_bytes: undefined,
    kafka_server_kafkaserver_brokerstate: undefined,
    [`${CONTROLLER}activecontrollercount`]: 1,
    [`${CONTROLLER}fencedbrokercount`]: 1,
    [`${CONTROLLER}offlinepartitionscount`]: 2,
  });
});

test("a broker that misses its heartbeats is unready", async () => {
  await using controller = await startController({
    port: 0,
    config: { "node.id": 100, "broker.session.timeout.ms": 500 },
  });
  const port = await freePort();
  await using broker = await startBroker({
    config: {
      "naru.metrics.port": port,
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": `127.0.0.1:${controller.port}`,
      "broker.heartbeat.interval.ms": 600_000,
    },
  });
  await until(
    "the fencing",
    WAIT_MS,
    async () => (await probe(port, "/readyz")) === "503 fenced" || undefined,
  );
  await assertMetrics(broker, { naru_ready: 0 });
});

test("a broker without a controller stays ready, and reports the age of its last heartbeat", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const options = { runtime: sim, config: { "node.id": 100 } };
  const controller = await sim.run(startController(options));
  const remote = {
    "process.roles": "broker",
    "controller.quorum.bootstrap.servers": "localhost:9093",
  };
  const port = await freePort();
  const starting = startBroker({ runtime: sim, config: { ...remote, "naru.metrics.port": port } });
  await until("the endpoint", WAIT_MS, () => probe(port, "/healthz"));
  const broker = await sim.run(starting);
  const ageAfter = async (ms: number) => {
    await sim.run(sim.clock.after(ms));
    return (await scrape(broker.metricsUrl!)).get("naru_controller_heartbeat_age_seconds")!;
  };
  try {
    assert.ok((await ageAfter(5_000)) < 3);
    await assertMetrics(broker, {
      naru_cluster_active_controllers: 1,
      naru_cluster_fenced_brokers: 0,
    });
    await sim.run(controller.close());
    assert.ok((await ageAfter(60_000)) >= 60);
    await assertMetrics(broker, { naru_ready: 1, naru_cluster_active_controllers: 0 });
    assert.ok(!(await scrape(broker.metricsUrl!)).has("naru_cluster_fenced_brokers"));
    await sim.run(startController(options));
    assert.ok((await ageAfter(5_000)) < 3);
  } finally {
    await Promise.all([broker.close(), sim.run(sim.clock.after(WAIT_MS))]);
  }
});

test("a failed authentication is counted", async () => {
  await using broker = await startBroker({ config, security: { users: { alice: "secret" } } });
  const sasl = { mechanism: "SCRAM-SHA-512", username: "alice", password: "wrong" } as const;
  await using kafka = new Kafka({ ...broker.clientOptions(), sasl, logger: silentLogger });
  await assert.rejects(kafka.admin().listTopics());
  const name = "kafka_server_socket_server_metrics_failed_authentication_total";
  assert.deepEqual([...(await scrape(`${broker.metricsUrl}?name[]=${name}`)).values()], [1]);
});

test("the endpoint binds to loopback, and rejects other hosts, methods and paths", async () => {
  await using broker = await startBroker({ config });
  const url = new URL(broker.metricsUrl!);
  assert.equal(url.hostname, "127.0.0.1");
  const [response] = await once(get(url, { headers: { host: "other.test" } }), "response");
  assert.equal(response.resume().statusCode, 403);
  assert.equal((await fetch(url, { method: "POST" })).status, 405);
  assert.match(await probe(Number(url.port), "/"), /^404/);
  await assert.rejects(
    startBroker({ config: { "naru.metrics.port": url.port } }),
    /EADDRINUSE.*--metrics-port/,
  );
});

test("a failed startup releases the metrics port", async () => {
  const own = { "naru.metrics.port": await freePort() };
  for (const start of [startBroker, startController, startBroker])
    await assert.rejects(
      start({ port: 0, config: { ...own, "authorizer.class.name": "x" } }),
      /authorizer/,
    );
});
