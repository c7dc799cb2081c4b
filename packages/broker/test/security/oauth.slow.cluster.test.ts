import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { after, test } from "node:test";
import { startBroker, type Broker, type TestAcl } from "@naru/broker";
import { Kafka } from "@naru/client";
import { fromProperties } from "@naru/client/config";
import type { MetadataResponse } from "@naru/protocol/messages/metadata";
import { download, nodeRuntime } from "@naru/runtime/node";
import { startCluster } from "@naru/testing";
import { RawSession } from "@naru/harness/security/raw-session";
import { TestKeys } from "@naru/harness/security/test-keys";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { parseBrokerConfig } from "../../src/config/parse-broker-config.ts";
import { nodeSaslOptions } from "../../src/server/security/node-sasl-options.ts";
import { loggerInto } from "./simulated-secure-broker.ts";

const { network } = nodeRuntime();
const keys = await TestKeys.make(newDirectory("tokens"));
const thief = await TestKeys.make(newDirectory("thief"));
const urls: string[] = [];
const issuer = http.createServer(({ url = "", headers }, response) => {
  urls.push(url);
  const pour = (): void => void response.write(Buffer.alloc(65_536, " "));
  if (url === "/moved") response.writeHead(302, { location: "/keys" }).end();
  else if (url === "/endless") response.on("drain", pour).emit("drain");
  else if (url === "/hanging") response.write("{");
  else if (headers.authorization === `Basic ${btoa("node:hunter2")}`)
    response.end(JSON.stringify({ access_token: keys.token({ sub: "naru-superuser" }) }));
  else response.end(url === "/keys" ? keys.keySet : thief.keySet);
});
await once(issuer.listen(0, "127.0.0.1"), "listening");
const address = `http://127.0.0.1:${(issuer.address() as AddressInfo).port}`;
after(() => {
  issuer.close().closeAllConnections();
  removeAllDirectories();
});

function configOf(route: string): Record<string, string> {
  return {
    ...keys.settings,
    "sasl.enabled.mechanisms": "OAUTHBEARER,PLAIN",
    "sasl.oauthbearer.jwks.endpoint.url": address + route,
    "sasl.oauthbearer.jwt.validator.class":
      "org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator",
  };
}

async function isLetIn(broker: Broker, token: string): Promise<boolean> {
  using talk = await RawSession.open(network, broker.bootstrapServers);
  await talk.handshake("OAUTHBEARER");
  await talk.sendSasl(`n,,\u0001auth=Bearer ${token}\u0001\u0001`);
  return (await talk.probe()) === "NONE";
}

test("only an unexpired token signed by the issuer for this audience is accepted", async () => {
  const lines: string[] = [];
  await using broker = await startBroker({
    security: {},
    config: configOf("/keys"),
    logger: loggerInto(lines),
  });
  assert.ok(await isLetIn(broker, keys.token()));
  const unsigned = (alg: string): string => keys.token({}, { alg }).replace(/\.[^.]*$/, "");
  const symmetric = unsigned("HS256");
  const secret = keys.signer.publicKey.export({ type: "spki", format: "pem" });
  const digest = createHmac("sha256", secret).update(symmetric).digest("base64url");
  const forged = {
    unsigned: `${unsigned("none")}.`,
    "signed with the public key as a secret": `${symmetric}.${digest}`,
    "signed with another key": thief.token(),
    "with a key address": thief.token({}, { kid: "two", jku: `${address}/thief` }),
    "with its own key": thief.token(
      {},
      { kid: "three", jwk: thief.signer.publicKey.export({ format: "jwk" }) },
    ),
    "of another issuer": keys.token({ iss: "https://other.example" }),
    "for another audience": keys.token({ aud: "mail" }),
    expired: keys.token({ exp: 1e9 }),
    "without an expiry": keys.token({ exp: undefined }),
    "without a subject": keys.token({ sub: "" }),
  };
  for (const [what, token] of Object.entries(forged))
    assert.equal(await isLetIn(broker, token), false, what);
  assert.deepEqual(urls, ["/keys", "/keys"]);
  assert.match(lines.join(), /"aud" claim/);
  assert.doesNotMatch(lines.join(), /eyJ/);
});

for (const [route, reason] of [
  ["/moved", /status 302/],
  ["/endless", /more than 1048576 bytes/],
] as const) {
  test(`authentication fails if the JWKS response is ${route.slice(1)}`, async () => {
    const lines: string[] = [];
    await using broker = await startBroker({
      security: {},
      config: configOf(route),
      logger: loggerInto(lines),
    });
    assert.equal(await isLetIn(broker, keys.token()), false);
    assert.match(lines.join(), reason);
  });
}

test("a JWKS download times out if the response body stalls", async () => {
  await assert.rejects(
    download(`${address}/hanging`, { maxBytes: 100, timeoutMs: 100 }),
    /timeout/,
  );
});

test("a broker authenticates to its controller with a token, and forwards the client's address", async () => {
  const config = {
    ...configOf("/keys"),
    "sasl.mechanism.controller.protocol": "OAUTHBEARER",
    "sasl.oauthbearer.token.endpoint.url": `${address}/token`,
    "sasl.oauthbearer.client.credentials.client.id": "node",
    "sasl.oauthbearer.client.credentials.client.secret": "hunter2",
    "broker.session.timeout.ms": 30_000,
  };
  const acls: TestAcl[] = [
    { user: "alice", allow: ["ALL"], topic: "here", host: "127.0.0.1" },
    { user: "alice", allow: ["ALL"], topic: "there", host: "10.0.0.1" },
  ];
  await using cluster = await startCluster({ brokers: 1, security: { acls }, config });
  assert.ok(urls.includes("/token"));
  await using kafka = new Kafka({
    bootstrapServers: cluster.bootstrapServers,
    sasl: { mechanism: "OAUTHBEARER", token: async () => ({ value: keys.token() }) },
  });
  await kafka.admin().createTopic({ name: "here" });
  await assert.rejects(kafka.admin().createTopic({ name: "there" }), {
    code: "TOPIC_AUTHORIZATION_FAILED",
  });
});

test("a broker uses its valid token without waiting for the token endpoint", async () => {
  const entries = Object.entries({
    "token.endpoint.url": `${address}/token`,
    "client.credentials.client.id": "node",
    "client.credentials.client.secret": "hunter2",
  }).map(([key, value]) => ({ key: `sasl.oauthbearer.${key}`, value, source: "test" }));
  const sasl = nodeSaslOptions("OAUTHBEARER", parseBrokerConfig(entries).config, loggerInto([]));
  assert.ok(sasl?.mechanism === "OAUTHBEARER");
  await sasl.token(nodeRuntime());

  const requestCount = urls.length;
  await sasl.token(nodeRuntime());
  assert.equal(urls.length, requestCount);
});

test("a client that exceeds its request_percentage is throttled for at most one second", async () => {
  await using broker = await startBroker();
  await using kafka = new Kafka(broker.clientOptions());
  await kafka
    .admin()
    .alterClientQuotas([{ entity: { "client-id": "test" }, quotas: { request_percentage: 1e-9 } }]);
  using talk = await RawSession.open(network, broker.bootstrapServers);
  assert.equal(
    (await talk.send<MetadataResponse>("Metadata", { topics: [] })).throttleTimeMs,
    1_000,
  );
});

test("a client authenticates with the token endpoint in its properties file", async () => {
  await using broker = await startBroker({ security: {}, config: configOf("/keys") });
  const file = `
bootstrap.servers=${broker.bootstrapServers}
security.protocol=SASL_PLAINTEXT
sasl.mechanism=OAUTHBEARER
sasl.oauthbearer.token.endpoint.url=${address}/token
sasl.oauthbearer.client.credentials.client.id=node
sasl.oauthbearer.client.credentials.client.secret=hunter2`;
  await using kafka = new Kafka(fromProperties(file));
  assert.deepEqual(await kafka.admin().listTopics(), []);
});
