// Tests on real sockets, for what the simulated network cannot show: operating system buffers and
// bounded memory use.
import assert from "node:assert/strict";
import * as net from "node:net";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { slow } from "@naru/harness/test-size";

import { nodeRuntime } from "@naru/runtime/node";

import type { Api } from "./api.ts";
import { ClientConnection } from "./client-connection.ts";
import { defaultNetworkLimits, type NetworkLimits } from "./network-limits.ts";
import { echoApi, echoRequest, loggerInto, requestFrame } from "./network.fixture.ts";
import { SocketServer } from "./socket-server.ts";

const ECHO = 3;
const SUM = 10;
const MIB = 1_048_576;

/** Returns a checksum of the request body, to detect corrupted bytes. */
const sumApi: Api<Uint8Array, number> = {
  key: SUM,
  name: "Sum",
  minVersion: 0,
  maxVersion: 0,
  requiredAcls: [],
  decode: (reader) => reader.bytes("body", false),
  handle: (bytes) => sumOf(bytes),
  encode: (writer, sum) => writer.int32(sum),
};

function sumOf(bytes: Uint8Array): number {
  let sum = 0;
  for (const byte of bytes) sum = (sum * 31 + byte) | 0;
  return sum;
}

async function start(receiveBy: "onread" | "data", limits: Partial<NetworkLimits> = {}) {
  const lines: string[] = [];
  const apis = [echoApi(ECHO, (text) => text), sumApi];
  const server = await SocketServer.listen({
    runtime: nodeRuntime({ receiveBy }),
    logger: loggerInto(lines),
    listeners: [{ name: "PLAINTEXT", host: "127.0.0.1", port: 0 }],
    table: { find: (key) => apis.find((api) => api.key === key) },
    limits: { ...defaultNetworkLimits, ...limits },
  });
  return { server, lines, port: server.endpoints[0]!.port };
}

/** A socket that collects response frames. */
class Client {
  readonly socket: net.Socket;
  #bytes = Buffer.alloc(0);
  #waiting: (() => void)[] = [];

  constructor(port: number) {
    this.socket = net.connect(port, "127.0.0.1");
    this.socket.setNoDelay(true);
    this.socket.on("error", () => {});
    this.socket.on("data", (bytes: Buffer) => {
      this.#bytes = Buffer.concat([this.#bytes, bytes]);
      for (const wake of this.#waiting.splice(0)) wake();
    });
  }

  async next(): Promise<Buffer> {
    for (;;) {
      const size = this.#bytes.length >= 4 ? this.#bytes.readInt32BE(0) : Infinity;
      if (this.#bytes.length >= 4 + size) {
        const frame = this.#bytes.subarray(4, 4 + size);
        this.#bytes = this.#bytes.subarray(4 + size);
        return frame;
      }
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
  }

  closed(): Promise<void> {
    return new Promise((resolve) => {
      if (this.socket.closed) resolve();
      else this.socket.once("close", () => resolve());
    });
  }
}

function sumRequest(bytes: Uint8Array, correlationId: number): Uint8Array {
  return requestFrame({ key: SUM, version: 0, correlationId }, (writer) =>
    writer.bytes(bytes, false),
  );
}

function bytesOf(length: number, seed: number): Uint8Array {
  return Uint8Array.from({ length }, (_, index) => (index * 7 + seed) & 0xff);
}

for (const receiveBy of ["onread", "data"] as const) {
  test(`frames of all sizes arrive intact when reading with ${receiveBy}`, slow, async () => {
    const { server, port } = await start(receiveBy);
    const client = new Client(port);
    const other = new Client(port);
    const sizes = [1, 60_000, 65_536, 1_000_000, 5_000_000, 12, 300_000, 9];
    for (const [index, size] of sizes.entries()) {
      client.socket.write(sumRequest(bytesOf(size, index), index));
      other.socket.write(sumRequest(bytesOf(size, index + 100), index));
    }
    for (const [index, size] of sizes.entries()) {
      assert.equal((await client.next()).readInt32BE(4), sumOf(bytesOf(size, index)));
      assert.equal((await other.next()).readInt32BE(4), sumOf(bytesOf(size, index + 100)));
    }
    assert.equal(server.stats.heldRequestBytes, 0);
    client.socket.destroy();
    other.socket.destroy();
    await server.close(0);
  });
}

/** Waits for `count` requests, and returns the most that one event-loop iteration handled. */
async function mostInTurn(server: SocketServer, count: number): Promise<number> {
  let most = 0;
  for (let served = server.stats.requests; served < count; served = server.stats.requests) {
    await nextTurn();
    most = Math.max(most, server.stats.requests - served);
  }
  return most;
}

test("a busy connection yields to the event loop after 1 MiB", slow, async () => {
  const { server, port } = await start("onread");
  const client = new Client(port);
  const frame = sumRequest(bytesOf(MIB / 16, 0), 0);
  const frameCount = 512;
  client.socket.write(Buffer.concat(Array.from({ length: frameCount }, () => frame)));
  const most = await mostInTurn(server, frameCount);
  client.socket.destroy();
  await server.close(0);
  // 1 MiB, plus the frames left over from the previous iteration's last read.
  assert.ok(most <= 24, `one iteration served ${most} frames of 64 KiB`);
});

test("a high-throughput connection reads 256 KiB at a time, and others read 64 KiB", async (context) => {
  const { mock } = context.mock.method(ClientConnection.prototype, "receiveInto");
  const { server, port } = await start("onread");
  const client = new Client(port);
  const nextBufferBytes = async (frameCount: number): Promise<number | undefined> => {
    const frame = sumRequest(bytesOf(16_384, 0), 0);
    client.socket.write(Buffer.concat(Array.from({ length: frameCount }, () => frame)));
    for (let left = frameCount; left > 0; left -= 1) await client.next();
    return mock.calls.at(-1)!.result?.length;
  };
  const sizes = [await nextBufferBytes(3), await nextBufferBytes(100)];
  client.socket.destroy();
  await server.close(0);
  assert.deepEqual(sizes, [undefined, 262_144]);
});

test("3,000 simultaneous requests are spread over several event-loop iterations", async () => {
  const { server, port } = await start("onread");
  const clients = Array.from({ length: 100 }, () => new Client(port));
  const send = (count: number): Promise<unknown> =>
    Promise.all(
      clients.map(async (client) => {
        const requests = Array.from({ length: count }, (_, id) => echoRequest(ECHO, id, "hello"));
        client.socket.write(Buffer.concat(requests));
        for (const id of requests.keys()) assert.equal((await client.next()).readInt32BE(0), id);
      }),
    );
  await send(1);
  const [most] = await Promise.all([mostInTurn(server, 3_100), send(30)]);
  assert.equal(server.stats.heldRequestBytes, 0);
  for (const { socket } of clients) socket.destroy();
  await server.close(0);
  assert.ok(most <= 700, `one iteration served ${most} requests`);
});

test("deferred requests still get responses after the client half-closes the connection", async () => {
  const { server, port } = await start("onread");
  const client = new Client(port);
  const requests = Array.from({ length: 2_000 }, (_, id) => echoRequest(ECHO, id, "hello"));
  client.socket.end(Buffer.concat(requests));
  await client.closed();
  // Size, correlation id and text.
  assert.equal(client.socket.bytesRead, requests.length * (4 + 4 + 7));
  for (const id of requests.keys()) assert.equal((await client.next()).readInt32BE(0), id);
  await server.close(0);
});

test("idle connections, a partial frame, garbage and a 2 GiB size prefix do not affect other clients", async () => {
  const { server, lines, port } = await start("onread", { frameTimeoutMs: 300 });
  const idle = Array.from({ length: 100 }, () => new Client(port));
  const half = new Client(port);
  half.socket.write(echoRequest(ECHO, 1, "half").subarray(0, 10));
  const garbage = new Client(port);
  garbage.socket.write("GET / HTTP/1.1\r\n\r\n");
  const huge = new Client(port);
  huge.socket.write(Uint8Array.of(0x7f, 0xff, 0xff, 0xff, 0, 3));
  await Promise.all([garbage.closed(), huge.closed(), half.closed()]);
  const requester = new Client(port);
  for (let id = 0; id < 1_000; id += 1) {
    requester.socket.write(echoRequest(ECHO, id, "fine"));
    assert.equal((await requester.next()).readInt32BE(0), id);
  }
  assert.equal(server.stats.connections, 101);
  assert.equal(server.stats.heldRequestBytes, 0);
  assert.equal(lines.length, 3);
  for (const client of [...idle, requester]) client.socket.destroy();
  await server.close(0);
});

test("a client that never reads gets backpressure instead of unbounded buffering", async () => {
  const { server, port } = await start("onread");
  const deaf = new Client(port);
  deaf.socket.pause();
  const request = echoRequest(ECHO, 1, "z".repeat(30_000));
  const burst = Buffer.concat(Array.from({ length: 30 }, () => request));
  const bursts = 100;
  for (let index = 0; index < bursts; index += 1) deaf.socket.write(burst);
  const requester = new Client(port);
  for (let id = 0; id < 500; id += 1) {
    requester.socket.write(echoRequest(ECHO, id, "fine"));
    await requester.next();
  }
  // The 3,000 requests would produce 90 MB of responses. The backlog and the socket buffers hold
  // only a few MB.
  const served = server.stats.requests - 500;
  assert.ok(served > 30 && served < 1_000, `${served} requests were served`);
  deaf.socket.destroy();
  requester.socket.destroy();
  await server.close(0);
});

test("close() closes open connections and refuses new ones", async () => {
  const { server, port } = await start("onread");
  const client = new Client(port);
  client.socket.write(echoRequest(ECHO, 1, "a"));
  await client.next();
  await server.close(1_000);
  await client.closed();
  const late = new Client(port);
  const error = await new Promise<NodeJS.ErrnoException>((resolve) =>
    late.socket.once("error", resolve),
  );
  assert.equal(error.code, "ECONNREFUSED");
});
