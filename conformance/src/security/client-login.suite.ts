import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { inspect } from "node:util";
import { Kafka } from "@naru/client";
import { openConnection, type BrokerConnection, type SaslOptions } from "@naru/connection";
import { metadataCall } from "@naru/protocol/messages/metadata";
import type { TlsOptions } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { repository } from "@naru/harness/brokers/naru";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { type ProcessResult, run } from "@naru/harness/processes";
import { alice, SESSION_MS, startSecuredKafka, type SecuredKafka } from "./secured-kafka.ts";
import type { Check, Suite } from "../runner/suite.ts";

/** Number of concurrent requests, and number of SASL sessions that the load must span. */
const LOAD = { requestCount: 20, sessionCount: 3 };
const runtime = nodeRuntime();

interface ConnectOptions {
  readonly port: number;
  readonly host?: string;
  readonly tls?: TlsOptions | undefined;
  readonly sasl?: SaslOptions | undefined;
}

/** Tests the client side of TLS and SASL against Apache Kafka's listeners. */
export const clientLogin: Suite = {
  name: "client-login",
  about:
    "Naru's client authenticates to Apache Kafka with TLS and each SASL mechanism, or reports why not",
  targets: ["naru"],
  needs: [apacheKafka, command("keytool")],
  async run({ check, directory }) {
    await using kafka = await startSecuredKafka(directory);
    await checkMechanisms(check, kafka);
    await checkClient(check, kafka);
    await checkTools(check, kafka, directory);
    await checkTls(check, kafka);
    await check("an expiring session reauthenticates on its connection, busy or idle", () =>
      reauthenticateUnderLoad(kafka),
    );
  },
};

function connect({
  port,
  host = "localhost",
  tls,
  sasl,
}: ConnectOptions): Promise<BrokerConnection> {
  const limits = { connectTimeoutMs: 10_000, requestTimeoutMs: 10_000 };
  return openConnection({ host, port }, { runtime, clientId: "naru", ...limits, tls, sasl });
}

async function brokerCount(connection: BrokerConnection): Promise<number> {
  const response = await connection.request(metadataCall, { topics: [] });
  return response.brokers.length;
}

async function connectAndVerify(login: ConnectOptions): Promise<void> {
  const connection = await connect(login);
  try {
    assert.equal(await brokerCount(connection), 1);
  } finally {
    connection.close();
  }
}

/** Returns an unsigned JWT, which Kafka's unsecured OAUTHBEARER validator accepts. */
function tokenOf(subject: string): string {
  const seconds = Math.floor(Date.now() / 1000);
  const claims = { sub: subject, iat: seconds, exp: seconds + 3_600 };
  const parts = [{ alg: "none" }, claims].map((part) =>
    Buffer.from(JSON.stringify(part)).toString("base64url"),
  );
  return `${parts.join(".")}.`;
}

function javaSettings(trustStore: string, password: string): string {
  const module = "org.apache.kafka.common.security.scram.ScramLoginModule";
  return [
    "security.protocol=SASL_SSL",
    "sasl.mechanism=SCRAM-SHA-512",
    `sasl.jaas.config=${module} required username="${alice.username}" password="${password}";`,
    "ssl.truststore.type=PEM",
    `ssl.truststore.location=${trustStore}`,
  ].join("\n");
}

/** Tests authentication through the `Kafka` client instead of a single connection. */
async function checkClient(check: Check, { ca, saslSslPort }: SecuredKafka): Promise<void> {
  const clientWithPassword = (password: string): Kafka => {
    const sasl = { mechanism: "SCRAM-SHA-256", username: alice.username, password } as const;
    return new Kafka({ bootstrapServers: `localhost:${saslSslPort}`, ssl: { ca }, sasl });
  };
  await check("a client produces and consumes with the correct password", async () => {
    await using kafka = clientWithPassword(alice.password);
    const { offset } = await kafka.producer().send({ topic: "letters", value: "a" });
    assert.equal(offset, 0);
    await using consumer = kafka.consumer({ topics: ["letters"], autoOffsetReset: "earliest" });
    for await (const record of consumer.records({ until: "end" })) {
      assert.equal(String(record.value), "a");
    }
  });
  await check("a wrong password fails immediately, and appears in no error or log", async () => {
    await using kafka = clientWithPassword("hunter2");
    const authFailure = { code: "SASL_AUTHENTICATION_FAILED" };
    await assert.rejects(kafka.producer().send({ topic: "letters", value: "b" }), authFailure);
    const iterator = kafka.consumer({ topics: ["letters"] })[Symbol.asyncIterator]();
    await assert.rejects(iterator.next(), authFailure);
    assert.doesNotMatch(inspect(kafka, { depth: 20, showHidden: true }), /hunter2/);
  });
}

/** Checks that Kafka's tools and Naru's accept the same properties file. */
async function checkTools(check: Check, kafka: SecuredKafka, directory: string): Promise<void> {
  const [file, wrongPasswordFile] = ["client.properties", "wrong.properties"].map((name) =>
    path.join(directory, name),
  ) as [string, string];
  const trustStore = path.join(directory, "ca.pem");
  fs.writeFileSync(trustStore, kafka.ca);
  fs.writeFileSync(file, javaSettings(trustStore, alice.password));
  fs.writeFileSync(wrongPasswordFile, javaSettings(trustStore, "hunter2"));
  const server = ["--bootstrap-server", `localhost:${kafka.saslSslPort}`];
  const runNaruTool = (tool: string, args: readonly string[], input = ""): Promise<ProcessResult> =>
    run(path.join(repository, "bin", `${tool}.sh`), [...server, ...args], { input });
  using kafkaTools = new KafkaTools();

  await check("one properties file authenticates both Kafka's tools and Naru's", async () => {
    const config = ["--command-config", file];
    await kafkaTools.output("kafka-topics", [...server, ...config, "--create", "--topic", "t"]);
    const { stdout } = await runNaruTool("kafka-topics", [...config, "--list", "--topic", "t"]);
    assert.equal(stdout, "t\n");
    const sent = await runNaruTool(
      "kafka-console-producer",
      [...config, "--topic", "t"],
      "hello\n",
    );
    assert.equal(sent.code, 0, sent.stderr);
    const consumeOneArgs = ["--topic", "t", "--from-beginning", "--max-messages", "1"];
    assert.equal(
      (await runNaruTool("kafka-console-consumer", [...config, ...consumeOneArgs])).stdout,
      "hello\n",
    );
  });
  await check("Naru's tools exit at once if --command-config has a wrong password", async () => {
    const { code, stdout } = await runNaruTool("kafka-topics", [
      "--command-config",
      wrongPasswordFile,
      "--list",
    ]);
    assert.equal(code, 1);
    assert.match(stdout, /SCRAM-SHA-512 login failed/);
    assert.doesNotMatch(stdout, /hunter2/);
  });
}

async function checkMechanisms(check: Check, kafka: SecuredKafka): Promise<void> {
  const { ca, saslSslPort: port } = kafka;
  const bearer = (value: string): SaslOptions => ({
    mechanism: "OAUTHBEARER",
    token: async () => ({ value, extensions: { logicalCluster: "lkc-1" } }),
  });
  for (const mechanism of ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const) {
    await check(`${mechanism}: the correct password is accepted`, () =>
      connectAndVerify({ port, tls: { ca }, sasl: { mechanism, ...alice } }),
    );
    await check(
      `${mechanism}: a wrong password fails immediately and is not disclosed`,
      async () => {
        const sasl = { mechanism, username: alice.username, password: "hunter2" };
        const error = await failureOf({ port, tls: { ca }, sasl });
        assert.equal(error.code, "SASL_AUTHENTICATION_FAILED");
        assert.equal(error.retriable, false);
        assert.match(
          error.message,
          new RegExp(`^localhost:${port}: the ${mechanism} login failed: `),
        );
        assert.doesNotMatch(inspect(error, { depth: 9 }), /hunter2/);
      },
    );
  }
  await check("OAUTHBEARER: a valid token is accepted", () =>
    connectAndVerify({ port, tls: { ca }, sasl: bearer(tokenOf("alice")) }),
  );
  await check("OAUTHBEARER: a malformed token fails immediately", async () => {
    const error = await failureOf({ port, tls: { ca }, sasl: bearer("nonsense") });
    assert.equal(error.code, "SASL_AUTHENTICATION_FAILED");
    assert.match(error.message, /invalid_token/);
  });
}

async function checkTls(check: Check, kafka: SecuredKafka): Promise<void> {
  const { ca, identity, saslSslPort, sslPort } = kafka;
  await check("the client presents its certificate if the listener requests one", () =>
    connectAndVerify({ port: sslPort, tls: { ca, ...identity } }),
  );
  const tlsFailures: readonly (readonly [string, ConnectOptions, RegExp])[] = [
    [
      "no certificate of one's own",
      { port: sslPort, tls: { ca } },
      /requires a trusted client certificate/,
    ],
    ["an unknown authority", { port: saslSslPort, tls: {} }, /untrusted certificate authority/],
    [
      "a wrong host name",
      { port: saslSslPort, tls: { ca, servername: "broker.example" } },
      /broker\.example/,
    ],
    ["no TLS where the port speaks it", { port: saslSslPort }, /this port uses TLS/],
  ];
  for (const [description, login, message] of tlsFailures) {
    await check(`${description}: fails immediately with a clear error`, async () => {
      const error = await failureOf(login);
      assert.match(error.message, message);
      assert.deepEqual([error.code, error.retriable], ["TLS_FAILED", false]);
    });
  }
}

interface Failure extends Error {
  readonly code?: string;
  readonly retriable?: boolean;
}

async function failureOf(login: ConnectOptions): Promise<Failure> {
  try {
    await connectAndVerify(login);
  } catch (error) {
    if (error instanceof Error) return error;
  }
  throw new Error("found a connection that was let in, expected an error.");
}

/** Keeps requests in flight across several reauthentications of one connection. */
async function reauthenticateUnderLoad({ ca, saslSslPort: port }: SecuredKafka): Promise<void> {
  let tokenCount = 0;
  const token = async (): Promise<{ value: string }> => {
    tokenCount += 1;
    return { value: tokenOf("alice") };
  };
  const connection = await connect({
    port,
    tls: { ca },
    sasl: { mechanism: "OAUTHBEARER", token },
  });
  const send = async (): Promise<void> => {
    while (tokenCount <= LOAD.sessionCount) assert.equal(await brokerCount(connection), 1);
  };
  await Promise.all(Array.from({ length: LOAD.requestCount }, send));
  // An idle connection outlives its session, so the next request must reauthenticate.
  await runtime.clock.after(SESSION_MS + 500);
  assert.equal(await brokerCount(connection), 1);
  assert.ok(connection.isOpen, `expected an open connection after ${tokenCount} logins`);
  connection.close();
}
