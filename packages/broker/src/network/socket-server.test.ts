import assert from "node:assert/strict";
import { test } from "node:test";

import * as fc from "fast-check";

import { AssertionError } from "@naru/runtime";

import {
  connectTo,
  echoApi,
  echoRequest,
  gate,
  requestFrame,
  startRig,
  type RawClient,
} from "./network.fixture.ts";
import { DeferredResponse } from "./deferred-response.ts";
import { defaultNetworkLimits } from "./network-limits.ts";
import { SocketServer } from "./socket-server.ts";

const PLAIN = 3;
const API_VERSIONS = 18;
const echo = echoApi(PLAIN, (text) => text);

const refusals: readonly [what: string, bytes: Uint8Array, line: RegExp][] = [
  ["an unknown API key", echoRequest(999, 1, ""), /API key 999, which is not supported/],
  [
    "an unsupported version",
    requestFrame({ key: PLAIN, version: 9, correlationId: 1 }, () => {}),
    /Echo3 request of version 9, but the supported versions are 0 to 3/,
  ],
  [
    "a truncated body",
    requestFrame({ key: PLAIN, version: 0, correlationId: 1 }, (writer) => writer.int16(100)),
    /malformed Echo3 request: .*text: found 0 bytes/,
  ],
  [
    "a client id longer than the frame",
    Uint8Array.of(0, 0, 0, 10, 0, PLAIN, 0, 0, 0, 0, 0, 1, 0x7f, 0xff),
    /clientId/,
  ],
  ["garbage", new TextEncoder().encode("GET / HTTP/1.1\r\n\r\n"), /looks like an HTTP request/],
];

for (const [what, bytes, line] of refusals) {
  test(`${what} closes the connection, and logs one line with the peer's address`, async () => {
    const { sim, lines, connect } = await startRig({ apis: [echo] });
    const client = await connect();
    client.send(bytes);
    await sim.clock.advance(100);
    assert.equal(client.isClosed, true);
    assert.deepEqual(client.responses(), []);
    assert.equal(lines.length, 1);
    assert.match(lines[0]!, line);
    assert.match(lines[0]!, /^localhost:\d+-localhost:\d+-0: /);
  });
}

test("log messages about rejected connections are rate-limited", async () => {
  const { sim, lines, connect } = await startRig({ apis: [echo] });
  for (let index = 0; index < 50; index += 1) {
    const client = await connect();
    client.send(Buffer.from("SSH-2.0"));
  }
  await sim.clock.advance(500);
  assert.equal(lines.length, 10);
  await sim.clock.advance(20_000);
  const late = await connect();
  late.send(Buffer.from("SSH-2.0"));
  await sim.clock.advance(100);
  assert.match(lines[10]!, /40 more connections were refused or closed/);
});

test("an API that defines unsupportedVersion responds in version 0 and keeps the connection open", async () => {
  const api = echoApi(API_VERSIONS, (text) => text, { unsupportedVersion: () => "35" });
  const { sim, connect } = await startRig({ apis: [api] });
  const client = await connect();
  client.send(requestFrame({ key: API_VERSIONS, version: 77, correlationId: 5 }, () => {}));
  client.send(echoRequest(API_VERSIONS, 6, "still open"));
  await sim.clock.advance(100);
  assert.deepEqual(client.echoes(), ["5: 35", "6: still open"]);
});

test("bytes after a request's body are ignored", async () => {
  const { sim, connect } = await startRig({ apis: [echo] });
  const client = await connect();
  client.send(
    requestFrame({ key: PLAIN, version: 0, correlationId: 1 }, (writer) => {
      writer.string("body", false);
      writer.int32(12_345);
    }),
  );
  await sim.clock.advance(100);
  assert.deepEqual(client.echoes(), ["1: body"]);
});

test("a handler exception returns UNKNOWN_SERVER_ERROR and logs the stack trace", async () => {
  const api = echoApi(
    PLAIN,
    (text) => {
      if (text === "later") return Promise.reject(new Error("broken later"));
      throw new Error("broken");
    },
    { errorResponse: (_text, error, message) => `${error} ${message}` },
  );
  const { sim, lines, connect } = await startRig({ apis: [api] });
  const client = await connect();
  client.send(Buffer.concat([echoRequest(PLAIN, 1, "now"), echoRequest(PLAIN, 2, "later")]));
  await sim.clock.advance(100);
  assert.deepEqual(client.echoes(), [
    "1: UNKNOWN_SERVER_ERROR null",
    "2: UNKNOWN_SERVER_ERROR null",
  ]);
  assert.match(lines[0]!, /the handler failed: Error: broken\n.*socket-server\.test/s);
});

test("an exception with a protocol error code returns that error", async () => {
  const api = echoApi(
    PLAIN,
    () => {
      throw Object.assign(new Error("It moved."), { code: "NOT_COORDINATOR" });
    },
    { errorResponse: (_text, error, message) => `${error} ${message}` },
  );
  const { sim, lines, connect } = await startRig({ apis: [api] });
  const client = await connect();
  client.send(echoRequest(PLAIN, 1, ""));
  await sim.clock.advance(100);
  assert.deepEqual(client.echoes(), ["1: NOT_COORDINATOR It moved."]);
  assert.deepEqual(lines, []);
});

test("a handler exception closes the connection if the API defines no error response", async () => {
  const api = echoApi(PLAIN, () => Promise.reject(new Error("broken")));
  const { sim, connect } = await startRig({ apis: [api] });
  const client = await connect();
  client.send(echoRequest(PLAIN, 1, ""));
  await sim.clock.advance(100);
  assert.equal(client.isClosed, true);
});

test("a response that fails to encode closes only its own connection", async () => {
  const api = echoApi(PLAIN, (text) => (text === "bad" ? (7 as never) : text));
  const { sim, connect } = await startRig({ apis: [api] });
  const bad = await connect();
  const good = await connect();
  bad.send(echoRequest(PLAIN, 1, "bad"));
  good.send(echoRequest(PLAIN, 1, "good"));
  await sim.clock.advance(100);
  assert.equal(bad.isClosed, true);
  assert.deepEqual(good.echoes(), ["1: good"]);
});

test("an assertion failure is reported to onBug, also from an asynchronous handler", async () => {
  const sim = (await startRig({ apis: [] })).sim;
  const bugs: string[] = [];
  const later = new DeferredResponse<string>();
  const server = await sim.run(
    SocketServer.listen({
      runtime: sim,
      logger: { error() {}, warn() {}, info() {}, debug() {} },
      listeners: [{ name: "PLAINTEXT", host: "localhost", port: 9_092 }],
      table: {
        find: () =>
          echoApi(PLAIN, (text) => {
            if (text === "later") return later;
            throw new AssertionError("offsets go backwards");
          }),
      },
      limits: defaultNetworkLimits,
      onBug: (error) => bugs.push(error.message),
    }),
  );
  const { port } = server.endpoints[0]!;
  (await connectTo(sim, port)).send(echoRequest(PLAIN, 1, ""));
  (await connectTo(sim, port)).send(echoRequest(PLAIN, 1, "later"));
  await sim.clock.advance(100);
  assert.deepEqual(bugs, ["offsets go backwards"]);
  later.reject(new AssertionError("an epoch shrinks"));
  await sim.clock.advance(100);
  assert.deepEqual(bugs, ["offsets go backwards", "an epoch shrinks"]);
});

test("onSent runs after the response is sent, and onClosed if the client disconnects first", async () => {
  const events: string[] = [];
  const never = gate<string>();
  const api = echoApi(PLAIN, (text, context) => {
    context.onSent(() => events.push(`${text} sent or lost`));
    context.onClosed(() => events.push(`${text} closed`));
    return text === "waits" ? never.promise : text;
  });
  const { sim, connect } = await startRig({ apis: [api] });
  const client = await connect();
  client.send(echoRequest(PLAIN, 1, "answered"));
  await sim.clock.advance(100);
  assert.deepEqual(events, ["answered sent or lost"]);
  client.send(echoRequest(PLAIN, 2, "waits"));
  await sim.clock.advance(100);
  client.end();
  await sim.clock.advance(100);
  assert.deepEqual(events, ["answered sent or lost", "waits closed", "waits sent or lost"]);
  never.open("too late");
  await sim.clock.advance(100);
});

test("a handler that closes the connection still delivers its own and earlier responses", async () => {
  const api = echoApi(PLAIN, (text, context) => {
    if (text === "bye") context.closeConnection("the client asked for it");
    return text;
  });
  const { sim, lines, connect } = await startRig({ apis: [api] });
  const client = await connect();
  client.send(Buffer.concat(["a", "bye", "b"].map((text, id) => echoRequest(PLAIN, id, text))));
  await sim.clock.advance(100);
  assert.deepEqual(client.echoes(), ["0: a", "1: bye"]);
  assert.equal(client.isClosed, true);
  assert.match(lines.join(), /the client asked for it/);
});

test("close() completes in-flight requests, and accepts no new requests or connections", async () => {
  const slow = gate<string>();
  const api = echoApi(PLAIN, (text) => (text === "slow" ? slow.promise : text));
  const { sim, server, connect } = await startRig({ apis: [api] });
  const idle = await connect();
  const busy = await connect();
  busy.send(echoRequest(PLAIN, 1, "slow"));
  await sim.clock.advance(100);
  const closing = server.close(30_000);
  await sim.clock.advance(1_000);
  assert.equal(idle.isClosed, true);
  busy.send(echoRequest(PLAIN, 2, "late"));
  slow.open("slow");
  await sim.run(closing);
  await sim.clock.advance(100);
  assert.deepEqual(busy.echoes(), ["1: slow"]);
  assert.equal(busy.isClosed, true);
  await assert.rejects(connect(), /connection refused/);
});

test("close() stops waiting for a stuck request after the grace period", async () => {
  const { sim, server, connect } = await startRig({
    apis: [echoApi(PLAIN, () => gate<string>().promise)],
  });
  const client = await connect();
  client.send(echoRequest(PLAIN, 1, "for ever"));
  await sim.clock.advance(100);
  await sim.run(server.close(5_000));
  await sim.clock.advance(100);
  assert.equal(client.isClosed, true);
});

// Goal: no client input crashes the server or affects another connection.
// Method: send random bytes, and mutated or truncated valid frames. A second client sends a request
// after each input.
test("random and corrupted input does not affect the server or other clients", async () => {
  const { sim, server, connect } = await startRig({ apis: [echo] });
  const valid = Buffer.concat([echoRequest(PLAIN, 1, "one"), echoRequest(PLAIN, 2, "two")]);
  const damaged = fc
    .tuple(fc.nat(valid.length - 1), fc.nat(255), fc.nat(valid.length))
    .map(([at, value, length]) => {
      const bytes = Buffer.from(valid);
      bytes[at] = value;
      return bytes.subarray(0, length);
    });
  const inputs = fc.oneof(fc.uint8Array({ minLength: 1, maxLength: 300 }), damaged);
  const witness: RawClient = await connect();
  let requestCount = 0;
  await fc.assert(
    fc.property(inputs, async (bytes) => {
      const client = await connect();
      if (bytes.length > 0) client.send(bytes);
      witness.send(echoRequest(PLAIN, requestCount, "still there"));
      requestCount += 1;
      await sim.clock.advance(50);
      client.end();
      await sim.clock.advance(50);
      assert.equal(witness.echoes().length, requestCount);
      assert.equal(server.stats.connections, 1);
    }),
    { numRuns: 300 },
  );
});
