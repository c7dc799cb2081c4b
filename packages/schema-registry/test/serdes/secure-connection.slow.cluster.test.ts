import assert from "node:assert/strict";
import { once } from "node:events";
import * as fs from "node:fs";
import * as http from "node:http";
import * as https from "node:https";
import { connect, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { pipeline } from "node:stream";
import { test } from "node:test";
import { TestKeys } from "@naru/harness/security/test-keys";
import { SchemaRegistryClient } from "@naru/schema-registry/serdes";

async function listen(server: http.Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

test("Java properties configure OAuth and a client certificate, with and without a proxy", async (t) => {
  const directory = fs.mkdtempSync(`${tmpdir()}/naru-registry-`);
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const keys = await TestKeys.make(directory);
  const pem = await keys.identity("CN=localhost");
  const secure = { key: pem, cert: pem, ca: keys.authority.certificate, requestCert: true };
  await using registry = https.createServer(secure, ({ headers }, response) =>
    response.end(JSON.stringify(headers.authorization)),
  );
  await using issuer = http.createServer((_, response) => response.end('{"access_token":"token"}'));
  await using proxy = http.createServer(({ url }, response) => response.end(JSON.stringify(url)));
  const port = await listen(registry);
  const tunnels: unknown[] = [];
  proxy.on("connect", ({ url }, socket) => {
    tunnels.push(url);
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(socket, connect(port, "127.0.0.1"), socket, () => {});
  });
  const properties = {
    "schema.registry.url": `https://127.0.0.1:${port}`,
    "schema.registry.ssl.truststore.type": "PEM",
    "schema.registry.ssl.truststore.location": keys.fileOf("ca.crt"),
    "schema.registry.ssl.keystore.type": "PEM",
    "schema.registry.ssl.keystore.location": keys.write("client.pem", pem),
    "bearer.auth.credentials.source": "OAUTHBEARER",
    "bearer.auth.issuer.endpoint.url": `http://127.0.0.1:${await listen(issuer)}`,
    "bearer.auth.client.id": "shop",
    "bearer.auth.client.secret": "secret",
    "max.retries": "0",
  };
  const get = (options: object) =>
    new SchemaRegistryClient({ properties, ...options }).request("GET", "/a");
  const proxied = { proxyHost: "127.0.0.1", proxyPort: await listen(proxy) };
  assert.deepEqual([await get({}), await get(proxied)], ["Bearer token", "Bearer token"]);
  assert.deepEqual(tunnels, [`127.0.0.1:${port}`]);
  assert.equal(
    await get({ ...proxied, url: `http://127.0.0.1:${port}` }),
    `http://127.0.0.1:${port}/a`,
  );
  await assert.rejects(get({ ssl: {} }), /certificate/);

  keys.write("ca.crt", await keys.identity("CN=other"));
  const client = new SchemaRegistryClient({ properties });
  await assert.rejects(client.request("GET", "/a"), /certificate/);
  keys.write("ca.crt", keys.authority.certificate);
  assert.equal(await client.request("GET", "/a"), "Bearer token");
});
