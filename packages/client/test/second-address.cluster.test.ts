import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import * as net from "node:net";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startTestBroker } from "@naru/testing";

// Other systems have only one loopback address by default.
const onLinux = { skip: process.platform !== "linux" };

test("a name's second address is tried if the first one stays silent", onLinux, async (t) => {
  await using broker = await startTestBroker({ host: "127.0.0.1", topics: ["t"] });
  const port = Number(broker.bootstrapServers.split(":").at(-1));
  let silentCount = 0;
  await using silent = net.createServer((socket) => {
    silentCount += 1;
    socket.on("error", () => {}).resume();
  });
  await once(silent.listen(port, "127.0.0.2"), "listening");

  const addresses = ["127.0.0.2", "127.0.0.1"].map((address) => ({ address, family: 4 }));
  t.mock.method(dns, "lookup", (_host: string, _options: object, done: Function) =>
    process.nextTick(done, null, addresses),
  );

  await using kafka = new Kafka({
    bootstrapServers: `brokers.invalid:${port}`,
    requestTimeoutMs: 1_000,
    logger: silentLogger,
  });
  const topics = await kafka.admin().listTopics({ timeoutMs: 20_000 });

  assert.deepEqual([topics.map(({ name }) => name), silentCount], [["t"], 1]);
});

test("the rotation passes an address that refuses connections", onLinux, async (t) => {
  const wasSelecting = net.getDefaultAutoSelectFamily();
  net.setDefaultAutoSelectFamily(false);
  t.after(() => net.setDefaultAutoSelectFamily(wasSelecting));

  await using broker = await startTestBroker({ host: "127.0.0.1", topics: ["t"] });
  const port = Number(broker.bootstrapServers.split(":").at(-1));
  await using closing = net.createServer((socket) => socket.destroy());
  await once(closing.listen(port, "127.0.0.2"), "listening");

  const addresses = ["127.0.0.2", "127.0.0.3", "127.0.0.1"];
  t.mock.method(dns, "lookup", (_host: string, { all }: dns.LookupOptions, done: Function) =>
    all === true
      ? process.nextTick(
          done,
          null,
          addresses.map((address) => ({ address, family: 4 })),
        )
      : process.nextTick(done, null, addresses[0], 4),
  );

  const bootstrapServers = `brokers.invalid:${port}`;
  await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });

  assert.equal((await kafka.admin().listTopics({ timeoutMs: 20_000 })).length, 1);
});
