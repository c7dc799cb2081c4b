// Tests an embedded broker through its public API, with real sockets and files.
import assert from "node:assert/strict";
import * as fs from "node:fs/promises";
import * as net from "node:net";
import * as os from "node:os";
import * as path from "node:path";
import { describe, test, type TestContext } from "node:test";
import { nodeRuntime } from "@naru/runtime/node";
import { startBroker, type Broker, type BrokerOptions } from "../src/index.ts";
import { TestClient, batchOf } from "./test-client.ts";

const runtime = nodeRuntime();
const orders = { topic: "orders", partition: 0 };

function connect(broker: Broker): Promise<TestClient> {
  return TestClient.connect(runtime.network, broker.bootstrapServers);
}

function send(client: TestClient, value: string): ReturnType<TestClient["produce"]> {
  return client.produce(orders, batchOf([value], { timestamp: runtime.clock.nowMs() }));
}

async function newDirectory(context: TestContext): Promise<string> {
  const directory = await fs.mkdtemp(path.join(os.tmpdir(), "naru-broker-"));
  context.after(() => fs.rm(directory, { recursive: true, force: true }));
  return path.join(directory, "data");
}

describe("an embedded broker", () => {
  test("runs in memory by default, and several instances get distinct ports", async () => {
    await using one = await startBroker();
    await using two = await startBroker();
    await using three = await startBroker({ config: { "num.partitions": 3 } });
    const ports = [one, two, three].map(({ endpoints }) => endpoints[0]!.port);
    assert.equal(new Set(ports).size, 3);
    for (const broker of [one, two, three]) {
      assert.equal(broker.dataDir, undefined);
      const client = await connect(broker);
      assert.deepEqual(await client.topics(), new Map());
      await client.createTopic("orders");
      assert.deepEqual(await send(client, "a"), { error: "NONE", baseOffset: 0 });
      assert.deepEqual([...(await client.fetchAll(orders)).records.values()], ["a"]);
      client.close();
    }
  });

  test("does not use the given runtime's disk in memory mode", async () => {
    const baseRuntime = nodeRuntime();
    const refuse = (path: string): never => assert.fail(`the broker used ${path}`);
    Object.assign(baseRuntime.disk, { makeFolder: refuse, open: refuse, lock: refuse });
    await using broker = await startBroker({ runtime: baseRuntime });
    assert.equal(broker.dataDir, undefined);
  });

  test("accepts timestamps years in the future in memory mode, but not with a data directory", async (context) => {
    const timestamp = runtime.clock.nowMs() + 5 * 365 * 24 * 3_600_000;
    const responses: string[] = [];
    for (const options of [{ memory: true }, { dataDir: await newDirectory(context) }]) {
      await using broker = await startBroker(options);
      const client = await connect(broker);
      await client.createTopic("orders");
      responses.push((await client.produce(orders, batchOf(["a"], { timestamp }))).error);
      client.close();
    }
    assert.deepEqual(responses, ["NONE", "INVALID_TIMESTAMP"]);
  });

  test("accepts a write right after startup", async (context) => {
    await using broker = await startBroker({ dataDir: await newDirectory(context) });
    const client = await connect(broker);
    await client.createTopic("orders");
    assert.deepEqual(await send(client, "a"), { error: "NONE", baseOffset: 0 });
    client.close();
  });

  test("keeps its cluster id and records in the data directory across restarts", async (context) => {
    const dataDir = await newDirectory(context);
    let clusterId: string;
    {
      await using broker = await startBroker({ dataDir });
      clusterId = broker.clusterId;
      assert.equal(broker.dataDir, dataDir);
      const client = await connect(broker);
      await client.createTopic("orders");
      await send(client, "a");
      client.close();
    }
    await using broker = await startBroker({ dataDir });
    assert.equal(broker.clusterId, clusterId);
    const client = await connect(broker);
    assert.deepEqual(await send(client, "b"), { error: "NONE", baseOffset: 1 });
    assert.deepEqual([...(await client.fetchAll(orders)).records.values()], ["a", "b"]);
    client.close();
  });

  test("completes a waiting fetch when it closes", async () => {
    const broker = await startBroker();
    const client = await connect(broker);
    await client.createTopic("orders");
    const waiting = client.fetch(orders, 0, { maxWaitMs: 60_000 });
    // Round trips on another connection ensure that the broker has received the fetch.
    const other = await connect(broker);
    await other.topics();
    await other.topics();
    await broker.close();
    assert.equal((await waiting).error, "NOT_LEADER_OR_FOLLOWER");
    await client.wire.closedByBroker;
    await broker.closed;
  });

  test("can be closed twice concurrently", async () => {
    const broker = await startBroker();
    await Promise.all([broker.close(), broker.close()]);
    await broker.closed;
    await assert.rejects(connect(broker));
  });
});

describe("a failed startup", () => {
  test("on a locked data directory does not affect the running broker", async (context) => {
    const dataDir = await newDirectory(context);
    await using broker = await startBroker({ dataDir });
    await assert.rejects(startBroker({ dataDir }), (error: Error & { code?: string }) => {
      assert.match(error.message, /\.lock/);
      return true;
    });
    const client = await connect(broker);
    await client.createTopic("orders");
    assert.equal((await send(client, "a")).error, "NONE");
    client.close();
  });

  test("on a port that is in use releases the lock and the other listeners", async (context) => {
    const dataDir = await newDirectory(context);
    const taken = net.createServer().listen(0, "127.0.0.1");
    await new Promise((resolve) => taken.once("listening", resolve));
    const { port } = taken.address() as net.AddressInfo;
    const two = await freePort();
    const listeners = `A://127.0.0.1:${two},B://127.0.0.1:${port}`;
    const protocols = "A:PLAINTEXT,B:PLAINTEXT,CONTROLLER:PLAINTEXT";
    const config = {
      listeners,
      "listener.security.protocol.map": protocols,
      "inter.broker.listener.name": "A",
    };
    await assert.rejects(startBroker({ dataDir, config }), /in use|EADDRINUSE/);
    await new Promise((resolve) => taken.close(resolve));
    await using broker = await startBroker({ dataDir, config });
    assert.deepEqual(
      broker.endpoints.map((endpoint) => endpoint.port),
      [two, port],
    );
  });

  test("with invalid settings reports all errors, and does not create the data directory", async (context) => {
    const dataDir = await newDirectory(context);
    const options: BrokerOptions = {
      dataDir,
      host: "0.0.0.0",
      config: { "num.partitions": "many", "log.segment.bytes": -5 },
    };
    await assert.rejects(startBroker(options), (error: Error & { code?: string }) => {
      assert.match(error.message, /num\.partitions/);
      assert.match(error.message, /log\.segment\.bytes/);
      return true;
    });
    await assert.rejects(fs.stat(dataDir));
    const everywhere = { dataDir, config: { listeners: "PLAINTEXT://:0" } };
    await assert.rejects(startBroker(everywhere), /insecure-listen/);
    await assert.rejects(fs.stat(dataDir));
  });
});

async function freePort(): Promise<number> {
  const server = net.createServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const { port } = server.address() as net.AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}
