import assert from "node:assert/strict";
import { test } from "node:test";

import type { Connection, Network, NetworkError, Receiver } from "../network.ts";
import { simulatedRuntime } from "./simulated-runtime.ts";
import type { SimulatedRuntime } from "./simulated-runtime.ts";

/** Records the events of one end of a connection. */
class Recorder implements Receiver {
  readonly pieces: Uint8Array[] = [];
  drainedCount = 0;
  readonly closings: (NetworkError | undefined)[] = [];

  receiveInto(): Uint8Array | undefined {
    return undefined;
  }

  received(bytes: Uint8Array): void {
    this.pieces.push(bytes.slice());
  }

  drained(): void {
    this.drainedCount += 1;
  }

  closed(error: NetworkError | undefined): void {
    this.closings.push(error);
  }

  bytes(): Buffer {
    return Buffer.concat(this.pieces);
  }
}

interface Pair {
  readonly client: Connection;
  readonly server: Connection;
  readonly atClient: Recorder;
  readonly atServer: Recorder;
}

async function connect(
  sim: SimulatedRuntime,
  networks: { from: Network; to: Network; host: string },
  atServer = new Recorder(),
): Promise<Pair> {
  const accepted: Connection[] = [];
  const listener = await networks.to.listen({ host: "0.0.0.0", port: 0 }, (connection) => {
    accepted.push(connection);
    return atServer;
  });
  const atClient = new Recorder();
  const address = { host: networks.host, port: listener.port, timeoutMs: 1000 };
  const client = await sim.run(networks.from.connect(address, atClient));
  return { client, server: accepted[0]!, atClient, atServer };
}

function local(sim: SimulatedRuntime, atServer?: Recorder): Promise<Pair> {
  return connect(sim, { from: sim.network, to: sim.network, host: "localhost" }, atServer);
}

function text(content: string): Uint8Array[] {
  return [Buffer.from(content)];
}

test("bytes arrive complete and in order, in chunks that depend on the seed", async () => {
  const cuts = new Set<string>();
  for (let seed = 0; seed < 20; seed += 1) {
    const sim = simulatedRuntime({ seed });
    const { client, atServer, atClient } = await local(sim);
    const sent = Uint8Array.from({ length: 100_000 }, (_, at) => at % 251);
    for (let at = 0; at < sent.length; at += 1000) client.write([sent.subarray(at, at + 1000)]);
    await sim.clock.runUntilIdle();
    assert.deepEqual(new Uint8Array(atServer.bytes()), sent);
    assert.ok(atClient.drainedCount > 0);
    cuts.add(atServer.pieces.map((piece) => piece.byteLength).join());
  }
  assert.equal(cuts.size, 20);
});

test("bytes are read into the receiver's buffer if it supplies one", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const frame = new Uint8Array(10);
  class Assembler extends Recorder {
    filled = 0;
    override receiveInto(): Uint8Array {
      return frame.subarray(this.filled);
    }
    override received(bytes: Uint8Array): void {
      assert.equal(bytes.buffer, frame.buffer);
      assert.equal(bytes.byteOffset, this.filled);
      this.filled += bytes.byteLength;
    }
  }
  const { client } = await local(sim, new Assembler());
  client.write(text("0123456789"));
  await sim.clock.runUntilIdle();
  assert.equal(Buffer.from(frame).toString(), "0123456789");
});

test("the shared read buffer is overwritten after received() returns, so a retained view is garbage", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const views: Uint8Array[] = [];
  class Keeper extends Recorder {
    override received(bytes: Uint8Array): void {
      views.push(bytes);
    }
  }
  const { client } = await local(sim, new Keeper());
  client.write(text("secret"));
  await sim.clock.runUntilIdle();
  assert.equal(Buffer.concat(views).includes("s"), false);
});

test("a paused reader causes backpressure, and nothing is lost when it resumes", async () => {
  const sim = simulatedRuntime({ seed: 3 });
  const { client, server, atServer } = await local(sim);
  server.pause();
  const block = new Uint8Array(50_000).fill(1);
  let blockCount = 1;
  for (; client.write([block]) || blockCount < 20; blockCount += 1) await sim.clock.advance(100);
  assert.equal(atServer.pieces.length, 0);
  assert.ok(client.queuedBytes > 0, "the window is full, so the writer queues");
  server.resume();
  await sim.clock.runUntilIdle();
  assert.equal(client.queuedBytes, 0);
  assert.equal(atServer.bytes().length, blockCount * block.length);
});

test("end() sends the queued bytes, and then each side closes once without an error", async () => {
  const sim = simulatedRuntime({ seed: 4 });
  const { client, server, atServer, atClient } = await local(sim);
  client.write(text("last words"));
  client.end();
  assert.equal(client.write(text("too late")), false);
  server.write(text("reply"));
  await sim.clock.runUntilIdle();
  assert.equal(atServer.bytes().toString(), "last words");
  assert.equal(atClient.bytes().toString(), "reply");
  assert.deepEqual([atServer.closings, atClient.closings], [[undefined], [undefined]]);
});

test("destroy closes the local end without an error, and resets the peer", async () => {
  const sim = simulatedRuntime({ seed: 5 });
  const { client, atServer, atClient } = await local(sim);
  client.destroy();
  client.destroy();
  assert.equal(client.write(text("too late")), false);
  await sim.clock.runUntilIdle();
  assert.deepEqual(atClient.closings, [undefined]);
  assert.deepEqual(
    atServer.closings.map((error) => error?.code),
    ["ECONNRESET"],
  );
});

test("a cut connection loses the bytes in flight and resets both ends", async () => {
  const sim = simulatedRuntime({ seed: 6, networkLatencyMsMax: 50 });
  const { client, atServer, atClient } = await local(sim);
  client.write(text("lost"));
  await sim.clock.settle();
  sim.links.cut("localhost", "localhost");
  await sim.clock.runUntilIdle();
  assert.equal(atServer.pieces.length, 0);
  const codes = [...atServer.closings, ...atClient.closings].map((error) => error?.code);
  assert.deepEqual(codes, ["ECONNRESET", "ECONNRESET"]);
});

test("a link that is blocked in one direction delays only that direction, until it is healed", async () => {
  const sim = simulatedRuntime({ seed: 7 });
  const [a, b] = [sim.node("a"), sim.node("b")];
  const pair = await connect(sim, { from: a.network, to: b.network, host: "b" });
  sim.links.block("a", "b");
  pair.client.write(text("request"));
  pair.server.write(text("notice"));
  await sim.clock.runUntilIdle();
  assert.equal(pair.atServer.bytes().toString(), "");
  assert.equal(pair.atClient.bytes().toString(), "notice");
  sim.links.heal();
  await sim.clock.runUntilIdle();
  assert.equal(pair.atServer.bytes().toString(), "request");
});

for (const ending of ["end", "destroy"] as const) {
  test(`a blocked link also delays the notification that the peer has closed (${ending})`, async () => {
    const sim = simulatedRuntime({ seed: 10 });
    const [a, b] = [sim.node("a"), sim.node("b")];
    const pair = await connect(sim, { from: a.network, to: b.network, host: "b" });
    sim.links.block("a", "b");
    if (ending === "end") pair.server.end();
    else pair.client.destroy();
    await sim.clock.runUntilIdle();
    assert.equal(pair.atClient.closings.length, 1);
    assert.equal(pair.atServer.closings.length, 0);
    sim.links.heal();
    await sim.clock.runUntilIdle();
    const code = ending === "end" ? undefined : "ECONNRESET";
    assert.deepEqual(
      pair.atServer.closings.map((error) => error?.code),
      [code],
    );
  });
}

test("connect is refused without a listener, times out in a partition, and can be aborted", async () => {
  const sim = simulatedRuntime({ seed: 8 });
  const [a, b] = [sim.node("a"), sim.node("b")];
  const address = { host: "b", port: 9092, timeoutMs: 500 };
  const refused = a.network.connect(address, new Recorder());
  await assert.rejects(sim.run(refused), { name: "NetworkError", code: "ECONNREFUSED" });
  const encrypted = a.network.connect({ ...address, tls: {} }, new Recorder());
  await assert.rejects(sim.run(encrypted), {
    code: "TLS",
    message: /simulated network has no TLS/,
  });
  await b.network.listen({ host: "b", port: 9092 }, () => new Recorder());
  const again = b.network.listen({ host: "b", port: 9092 }, () => new Recorder());
  await assert.rejects(sim.run(again), { code: "EADDRINUSE" });
  sim.links.partition(["a"], ["b"]);
  const timedOut = a.network.connect(address, new Recorder());
  await assert.rejects(sim.run(timedOut), { code: "TIMEOUT" });
  const controller = new AbortController();
  const aborted = a.network.connect({ ...address, signal: controller.signal }, new Recorder());
  controller.abort(new Error("enough"));
  await assert.rejects(sim.run(aborted), /enough/);
  sim.links.heal();
  await sim.run(a.network.connect(address, new Recorder()));
});

test("a crashed machine resets its peers, fires no timers, and keeps its synced data", async () => {
  const sim = simulatedRuntime({ seed: 9 });
  const [a, b] = [sim.node("a"), sim.node("b")];
  const pair = await connect(sim, { from: a.network, to: b.network, host: "b" });
  b.clock.schedule(1000, () => assert.fail("a timer fired on a crashed machine"));
  const file = b.disk.open("/log", { mode: "new" });
  file.append(text("synced"));
  await sim.run(Promise.all([file.sync(), b.disk.syncFolder("/")]));
  const after = b.crash();
  await sim.clock.runUntilIdle();
  assert.deepEqual(
    pair.atClient.closings.map((error) => error?.code),
    ["ECONNRESET"],
  );
  assert.deepEqual(pair.atServer.closings, [], "a crashed machine gets no callbacks");
  assert.equal(Buffer.from(after.disk.readWhole("/log", 100)).toString(), "synced");
  await assert.rejects(
    b.network.listen({ host: "b", port: 1 }, () => new Recorder()),
    {
      code: "CRASHED",
    },
  );
});

test("a Buffer can be reused once the connection has drained", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const { client, atClient, atServer } = await local(sim);
  const sent = Buffer.alloc(200_000, 1);
  atClient.drained = () => void sent.fill(2);
  client.write([sent]);
  await sim.clock.runUntilIdle();
  assert.equal(sent[0], 2, "the connection has drained");
  assert.ok(atServer.bytes().equals(Buffer.alloc(200_000, 1)));
});
