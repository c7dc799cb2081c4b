import assert from "node:assert/strict";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import * as net from "node:net";
import { isDeno, until } from "./child.mjs";

const READY = /Try in another terminal/;

async function accepts(host, port) {
  const socket = net.connect({ host, port });
  const [{ status }] = await Promise.allSettled([once(socket, "connect")]);
  socket.destroy();
  return status === "fulfilled";
}

/** Returns the addresses of `localhost`, except any that this machine has disabled. */
async function localhostAddresses() {
  const addresses = [];
  for (const { address } of await lookup("localhost", { all: true })) {
    const server = net.createServer().listen(0, address);
    const [{ status }] = await Promise.allSettled([once(server, "listening")]);
    if (status === "fulfilled") addresses.push(address);
    server.close();
  }
  return addresses;
}

function produce(naru, flags) {
  return naru(`produce words ${flags}`, "café\r\n나루\n").exits();
}

async function consume(naru, flags) {
  const consumer = naru(`consume words --from-beginning --exit-at-end ${flags}`);
  assert.equal(await consumer.exits(), "café\n나루\n");
}

export const commandChecks = {
  async "a broker locks its data directory, and recovers it after a kill"({ naru, port }) {
    const server = `--bootstrap-server=localhost:${port}`;
    const killed = naru(`start --port=${port}`);
    await killed.prints(READY);
    await produce(naru, server);

    const rejected = naru("start --port=0");
    await rejected.exits(1);
    assert.match(rejected.output, /locked by/);

    await killed.close();
    const restarted = naru(`start --port=${port}`);
    await restarted.prints(READY);
    await consume(naru, server);
    await restarted.stop();
  },

  async "the broker and its HTTP servers listen on every address of localhost"({ naru, port }) {
    const [page, registry, metrics] = [port + 1, port + 2, port + 3];
    const broker = naru(
      `start --port=${port} --console --console-port=${page} --schema-registry-port=${registry} --metrics-port=${metrics}`,
    );
    await broker.prints(/console is at/);
    await broker.prints(/schema registry is at/);

    for (const host of await localhostAddresses()) {
      for (const each of [port, page, registry, metrics]) {
        assert.ok(await accepts(host, each), `${host} refused a connection to port ${each}`);
      }
    }

    const get = async (url) => (await fetch(`http://localhost:${url}`)).text();
    assert.match(await get(`${page}/`), /main\.js/);
    assert.equal(await get(`${registry}/subjects`), "[]");
    assert.match(await get(`${metrics}/metrics`), /^# TYPE /m);
    await broker.stop();
  },

  async "--secure serves TLS and SCRAM, except on Deno"({ naru, port }) {
    // The default ports of the two internal listeners may belong to another test.
    const listeners = `SASL_SSL://localhost:${port},INTERNAL://localhost:${port + 1},CONTROLLER://localhost:${port + 2}`;
    const broker = naru(
      `start --secure --port=${port} --set listeners=${listeners} --set advertised.listeners=${listeners}`,
    );
    if (isDeno) {
      await broker.exits(1);
      return assert.match(broker.output, /cannot verify client certificates/);
    }
    await broker.prints(READY);

    const admin = "--command-config=naru-secure/admin.properties";
    await naru(`topic create words ${admin}`).exits();
    await produce(naru, admin);
    await consume(naru, admin);
    await broker.stop();
  },

  async "--brokers starts a cluster whose nodes exit with their parent"({ naru, port }) {
    const cluster = naru(`start --brokers=2 --memory --port=${port}`);
    await cluster.prints(READY);
    await produce(naru, `--bootstrap-server=localhost:${port}`);
    await consume(naru, `--bootstrap-server=localhost:${port + 2}`);

    await cluster.close();
    for (const each of [port, port + 1, port + 2]) {
      await until(async () => !(await accepts("127.0.0.1", each)));
    }
  },
};
