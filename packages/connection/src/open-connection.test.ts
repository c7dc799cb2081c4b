import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { apis, codeOf } from "@naru/protocol";
import { metadataCall } from "@naru/protocol/messages/metadata";
import type { Connection } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { apiCall } from "./api-call.ts";
import { BrokerConnection } from "./broker-connection.ts";
import { openConnection } from "./open-connection.ts";
import type { SaslOptions } from "./sasl/sasl-options.ts";
import { ScriptedListener } from "./scripted-listener.fixture.ts";

const alice = { mechanism: "PLAIN", username: "alice", password: "hunter2" } as const;
const aliceLogsIn = ["SaslHandshake", String.raw`SaslAuthenticate "\u0000alice\u0000hunter2"`];

async function world() {
  const sim = simulatedRuntime({ seed: 7 });
  const listener = await ScriptedListener.start(sim);
  const options = {
    runtime: sim,
    clientId: "test",
    connectTimeoutMs: 1_000,
    requestTimeoutMs: 9_000,
  };
  const open = (sasl?: SaslOptions, signal?: AbortSignal): Promise<BrokerConnection> =>
    sim.run(openConnection({ host: "broker", port: 9092 }, { ...options, sasl }, signal));
  return { sim, listener, open };
}

test("ApiVersions is retried with version 0 if the UNSUPPORTED_VERSION response is malformed", async () => {
  const { listener, open } = await world();
  // The response of librdkafka's mock broker, whose API count has one byte instead of four.
  listener.versionsRefusal = Buffer.from("00230100120000000200000000", "hex");
  assert.ok((await open()).versions?.has(apis.Metadata.key));
});

test("connects to an endpoint that disconnects on ApiVersions 4", async () => {
  const { listener, open } = await world();
  listener.apiVersionsMax = 3;
  assert.ok((await open()).versions.has(apis.Metadata.key));
});

test("ignores the response to a request that expects none", async () => {
  const { sim, open } = await world();
  const connection = await open();
  await sim.run(connection.request(metadataCall, { topics: [] }, { isUnanswered: true }));
  await sim.run(connection.request(metadataCall, { topics: [] }));
  assert.equal(connection.isOpen, true);
});

test("a malformed or failed ApiVersions response is retriable", async () => {
  const { listener, open } = await world();
  for (const body of ["0000ff", "ffff010000000000"]) {
    listener.versionsRefusal = Buffer.from(body, "hex");
    await assert.rejects(open(), { retriable: true, message: /ApiVersions failed/ });
  }
});

test("only the response to a request with `allocate` arrives in the caller's buffer", async () => {
  const { sim, open } = await world();
  const connection = await open();
  const buffers: Uint8Array[] = [];
  const allocate = (bytes: number): Uint8Array => buffers[buffers.push(new Uint8Array(bytes)) - 1]!;
  const send = (options = {}) => connection.request(metadataCall, { topics: [] }, options);
  const [before, own] = await sim.run(Promise.all([send(), send({ allocate }), send()]));
  assert.deepEqual(own, before);
  // A response starts with its correlation id, and ApiVersions had id 0.
  assert.deepEqual(
    buffers.map((buffer) => Buffer.from(buffer).readInt32BE()),
    [2],
  );
});

test("a request that expects no response resolves only after the socket has drained", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const accepted: Connection[] = [];
  const silent = { receiveInto: () => undefined, received() {}, drained() {}, closed() {} };
  const listening = sim.node("slow").network.listen({ host: "slow", port: 9092 }, (connection) => {
    connection.pause();
    accepted.push(connection);
    return silent;
  });
  await sim.run(listening);
  const options = { runtime: sim, clientId: "c", connectTimeoutMs: 1_000, requestTimeoutMs: 9_000 };
  const address = { host: "slow", port: 9092 };
  const connection = await sim.run(BrokerConnection.connect(address, options));
  const large = apiCall(
    apis.Produce,
    (writer) => writer.raw(new Uint8Array(1_000_000)),
    () => undefined,
  );
  let isSent = false;
  const sent = connection.request(large, undefined, { version: 9, isUnanswered: true });
  void sent.then(() => (isSent = true));
  await sim.run(sim.clock.after(5_000));
  assert.equal(isSent, false);
  accepted[0]!.resume();
  await sim.run(sent);
  connection.close();
});

test("the error for a disconnect without a response suggests SASL or TLS", async () => {
  const { sim, listener, open } = await world();
  listener.needsLogin = true;
  const connection = await open();
  await assert.rejects(sim.run(connection.request(metadataCall, { topics: [] })), {
    code: "CONNECTION_FAILED",
    message: /to Metadata\. The listener may require authentication \(sasl\) or TLS\. .* stopped/,
  });
});

test("a connection stays open during a throttle that is longer than request.timeout.ms", async () => {
  const { sim, listener, open } = await world();
  const connection = await open();
  listener.throttleTimeMs = 30_000;
  const send = (): Promise<unknown> => connection.request(metadataCall, { topics: [] });
  await sim.run(send());
  listener.throttleTimeMs = 0;
  await sim.run(send());
  assert.equal(connection.isOpen, true);
});

describe("a connection with SASL", () => {
  test("authenticates before it sends any request other than ApiVersions", async () => {
    const { sim, listener, open } = await world();
    const connection = await open(alice);
    await sim.run(connection.request(metadataCall, { topics: [] }));
    assert.deepEqual(listener.requests, ["ApiVersions", ...aliceLogsIn, "Metadata"]);
  });

  test("re-authenticates before its session expires, and holds other requests meanwhile", async () => {
    const { sim, listener, open } = await world();
    listener.authenticate = () => ({ sessionLifetimeMs: 10_000 });
    const connection = await open(alice);
    const send = (): Promise<unknown> => connection.request(metadataCall, { topics: [] });
    await sim.run(sim.clock.after(8_400));
    await sim.run(send());
    listener.requests.length = 0;
    await sim.run(sim.clock.after(1_200));
    await sim.run(Promise.all([send(), send(), send()]));
    assert.deepEqual(listener.requests, [...aliceLogsIn, "Metadata", "Metadata", "Metadata"]);
  });

  test("fails permanently if its credentials are rejected, and does not expose the password", async () => {
    const { sim, listener, open } = await world();
    const refusal = {
      errorCode: codeOf("SASL_AUTHENTICATION_FAILED"),
      errorMessage: "Invalid username or password",
    };
    listener.authenticate = () => ({ sessionLifetimeMs: 10_000 });
    const connection = await open(alice);
    listener.authenticate = () => refusal;
    const expected = {
      code: "SASL_AUTHENTICATION_FAILED",
      retriable: false,
      message: "broker:9092: the PLAIN login failed: Invalid username or password",
    };
    await assert.rejects(open(alice), expected);
    await sim.run(sim.clock.after(9_600));
    // A failed re-authentication is retriable, because the next connection authenticates again.
    await assert.rejects(sim.run(connection.request(metadataCall, { topics: [] })), {
      retriable: true,
      message: /^broker:9092: re-authentication failed: .*Invalid username or password/,
    });
    assert.equal(connection.isOpen, false);
    assert.doesNotMatch(JSON.stringify(connection), /hunter2/);
  });

  test("reports that the listener does not use SASL", async () => {
    const { listener, open } = await world();
    listener.mechanisms = [];
    await assert.rejects(open(alice), { code: "ILLEGAL_SASL_STATE", message: /does not use SASL/ });
  });
});

test("invalid credentials are rejected before the SASL handshake", async () => {
  const { listener, open } = await world();
  const cases: [object, RegExp][] = [
    [{ ...alice, password: undefined }, /sasl\.password is undefined.*environment variable set\?/],
    [{ ...alice, mechanism: "plain" }, /sasl\.mechanism is 'plain', expected one of PLAIN,/],
    [{ mechanism: "OAUTHBEARER", token: "abc" }, /sasl\.token must be a function/],
  ];
  for (const [sasl, message] of cases) {
    const refused = { code: "SASL_AUTHENTICATION_FAILED", message };
    await assert.rejects(open(sasl as SaslOptions), refused);
  }
  assert.deepEqual(new Set(listener.requests), new Set(["ApiVersions"]));
});

describe("OAUTHBEARER authentication", () => {
  const token = async (): Promise<object> => ({ value: "abc.def", extensions: { pool: "p-1" } });
  const login = { mechanism: "OAUTHBEARER", token } as SaslOptions;
  const first = String.raw`SaslAuthenticate "n,,\u0001auth=Bearer abc.def\u0001pool=p-1\u0001\u0001"`;

  test("sends the token and its extensions", async () => {
    const { listener, open } = await world();
    await open(login);
    assert.deepEqual(listener.requests.slice(2), [first]);
  });

  test("reports the broker's reason for rejecting a token", async () => {
    const { listener, open } = await world();
    listener.authenticate = (message) =>
      message.length > 1
        ? { authBytes: Buffer.from('{"status":"invalid_token"}') }
        : { errorCode: codeOf("SASL_AUTHENTICATION_FAILED"), errorMessage: "invalid_token" };
    await assert.rejects(open({ ...login, token: () => token() } as SaslOptions), {
      code: "SASL_AUTHENTICATION_FAILED",
      message: /invalid_token/,
    });
    assert.deepEqual(listener.requests.slice(2), [first, String.raw`SaslAuthenticate "\u0001"`]);
  });

  test("is retriable if the token provider fails", async () => {
    const { open } = await world();
    const away = (): Promise<never> => Promise.reject(new Error("503"));
    await assert.rejects(open({ mechanism: "OAUTHBEARER", token: away }), {
      retriable: true,
      message: "broker:9092: OAUTHBEARER: sasl.token did not return a token: 503",
    });
  });

  test("is retriable if the token provider hangs or returns no token", async () => {
    const { open } = await world();
    for (const result of [new Promise(() => {}), undefined, { error: "unavailable" }]) {
      const sasl = { mechanism: "OAUTHBEARER", token: async () => result } as SaslOptions;
      await assert.rejects(open(sasl), { retriable: true });
    }
  });

  test("is retriable if a cached token has expired, but not if a new token is rejected", async () => {
    const { listener, open } = await world();
    let value = "first";
    const sasl = { mechanism: "OAUTHBEARER", token: async () => ({ value }) } as const;
    await open(sasl);
    listener.authenticate = () => ({ errorCode: codeOf("SASL_AUTHENTICATION_FAILED") });
    await assert.rejects(open(sasl), { retriable: true, message: /no longer accepted/ });
    value = "second";
    await assert.rejects(open(sasl), { retriable: false });
  });

  test("is retriable after a rejection that is unrelated to the credentials", async () => {
    const { listener, open } = await world();
    for (const [error, errorMessage, retriable] of [
      ["SASL_AUTHENTICATION_FAILED", "[7d0a]: Too many connects", true],
      ["SASL_AUTHENTICATION_FAILED", "[7d0a]: Session too short", true],
      ["UNKNOWN_SERVER_ERROR", null, true],
      ["SASL_AUTHENTICATION_FAILED", "[7d0a]: Access denied", false],
    ] as const) {
      listener.authenticate = () => ({ errorCode: codeOf(error), errorMessage });
      await assert.rejects(
        open({ mechanism: "OAUTHBEARER", token: async () => ({ value: "a" }) }),
        { retriable },
      );
    }
  });

  test("is aborted if the connection closes while the token provider hangs", async () => {
    const { sim, open } = await world();
    const token = (): Promise<never> => new Promise(() => {});
    const ending = new AbortController();
    sim.clock.schedule(1_000, () => ending.abort());
    const opening = open({ mechanism: "OAUTHBEARER", token }, ending.signal);
    await assert.rejects(opening, { message: /closed by the client/ });
  });

  test("rejects a malformed token without including it in the error", async () => {
    const { open } = await world();
    const bad = async (): Promise<{ value: string }> => ({ value: "se cret" });
    const message = "broker:9092: OAUTHBEARER: the token is empty or contains invalid characters.";
    await assert.rejects(open({ mechanism: "OAUTHBEARER", token: bad }), { message });
  });
});
