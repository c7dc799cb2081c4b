import assert from "node:assert/strict";
import { test } from "node:test";
import { ConnectionError, ProtocolError } from "@naru/protocol";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { rootLogger } from "../root-logger.ts";
import { loginOf } from "./sasl.ts";

/** Returns the mechanism and messages of an authentication against a broker that accepts all. */
async function messagesOf(sasl: object): Promise<string[]> {
  const runtime = simulatedRuntime({ seed: 1 });
  const login = loginOf(sasl as never, runtime, rootLogger({}, runtime.clock));
  const messages = [login.mechanism];
  await login.converse(
    async (bytes) => {
      messages.push(Buffer.from(bytes).toString());
      return new Uint8Array();
    },
    { host: "broker", port: 9092 },
  );
  return messages;
}

test("the built-in mechanisms send the fields that KafkaJS sends", async () => {
  assert.deepEqual(
    await messagesOf({
      mechanism: "plain",
      username: "u",
      password: "p",
      authorizationIdentity: "as",
    }),
    ["PLAIN", "as\0u\0p"],
  );
  assert.deepEqual(
    await messagesOf({
      mechanism: "aws",
      authorizationIdentity: "as",
      accessKeyId: "k",
      secretAccessKey: "s",
    }),
    ["AWS", "as\0k\0s\0"],
  );
  const oauthBearerProvider = () => ({ value: "token", extensions: { logicalCluster: "c" } });
  assert.deepEqual(await messagesOf({ mechanism: "oauthbearer", oauthBearerProvider }), [
    "OAUTHBEARER",
    "n,,\u0001auth=Bearer token\u0001logicalCluster=c\u0001\u0001",
  ]);
});

test("missing credentials fail with a non-retriable error", async () => {
  for (const mechanism of [
    "plain",
    "scram-sha-256",
    "scram-sha-512",
    "aws",
    "oauthbearer",
    "own",
  ]) {
    await assert.rejects(messagesOf({ mechanism, username: "u" }), {
      name: "KafkaJSSASLAuthenticationError",
      retriable: false,
    });
  }
});

test("a provider that throws is retried", async () => {
  const fail = () => Promise.reject(new Error("503"));
  for (const sasl of [
    { mechanism: "oauthbearer", oauthBearerProvider: fail },
    { mechanism: "own", authenticationProvider: () => ({ authenticate: fail }) },
  ]) {
    await assert.rejects(messagesOf(sasl), { retriable: true, message: /503/ });
  }
});

test("a custom mechanism is retried only if the broker's error is retriable", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const login = loginOf(
    {
      mechanism: "own",
      authenticationProvider: ({ saslAuthenticate }) => ({
        async authenticate() {
          const request = { encode: () => Buffer.alloc(8) };
          await saslAuthenticate({ request }).catch(() => Promise.reject(new Error("wrapped")));
        },
      }),
    },
    runtime,
    rootLogger({}, runtime.clock),
  );
  const failingWith = (rejection: Error) =>
    login.converse(() => Promise.reject(rejection), { host: "broker", port: 9092 });
  await assert.rejects(failingWith(new ConnectionError("Too many connects")), { retriable: true });
  await assert.rejects(failingWith(new ProtocolError("SASL_AUTHENTICATION_FAILED")), {
    message: "wrapped",
  });
});
