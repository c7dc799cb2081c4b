import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as net from "node:net";
import * as os from "node:os";
import * as path from "node:path";
import { test } from "node:test";
import { startCluster } from "./start-cluster.ts";
import { startTestBroker } from "./start-test-broker.ts";

const addresses = Object.values(os.networkInterfaces()).flat();
const skip = !addresses.some((each) => each?.address === "::1") && "this machine has no ::1";

/** Returns the loopback addresses that accept a connection on the port of an address or URL. */
async function acceptingHosts(address: string | undefined) {
  const port = Number(/:(\d+)/.exec(address!)![1]);
  const hosts = [];
  for (const host of ["127.0.0.1", "::1"]) {
    const socket = net.connect({ host, port });
    const error = await new Promise((resolve) =>
      socket.on("connect", resolve).on("error", resolve),
    );
    socket.destroy();
    if (error === undefined) hosts.push(host);
  }
  return hosts;
}

test("servers accept connections on both addresses of localhost by default", { skip }, async () => {
  await using broker = await startTestBroker({
    schemaRegistry: true,
    config: { "naru.metrics.port": 0 },
  });
  await using cluster = await startCluster({ brokers: 1 });

  assert.match(broker.bootstrapServers, /^127\.0\.0\.1:\d+$/);
  const { bootstrapServers, schemaRegistryUrl, metricsUrl } = broker;
  for (const address of [bootstrapServers, schemaRegistryUrl, metricsUrl, cluster.bootstrapServers])
    assert.deepEqual(await acceptingHosts(address), ["127.0.0.1", "::1"], address);
});

test("a configured numeric address is the only one that is bound", async () => {
  for (const options of [
    { host: "127.0.0.1" },
    { config: { listeners: "PLAINTEXT://127.0.0.1:0" } },
  ]) {
    await using broker = await startTestBroker(options);
    assert.deepEqual(await acceptingHosts(broker.bootstrapServers), ["127.0.0.1"]);
  }
});

for (const start of [startTestBroker, startCluster]) {
  test(`${start.name} restarts with the same topics, and creates new ones`, async (t) => {
    const dataDir = fs.mkdtempSync(path.join(os.tmpdir(), "naru-restart-"));
    t.after(() => fs.rmSync(dataDir, { recursive: true }));
    {
      await using first = await start({ dataDir, topics: ["orders"] });
      await first.send({ topic: "orders", value: "book" });
    }

    await using second = await start({
      dataDir,
      topics: ["orders", "invoices"],
      timeoutMs: 30_000,
    });
    assert.equal((await second.records("orders")).length, 1);
    assert.deepEqual(await second.records("invoices"), []);
  });
}

test("a topic is created on a disk that takes seconds to sync", async () => {
  await using cluster = await startCluster({ time: "virtual" });
  cluster.controller.disk.slow(3_000);

  await cluster.createTopic("orders");
  assert.deepEqual(await cluster.records("orders"), []);
});
