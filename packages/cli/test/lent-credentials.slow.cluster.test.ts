// Goal: the console and the registry do not let a local user act with their Kafka credentials.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, test } from "node:test";
import { spawnCli } from "@naru/harness/cli-process";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { killAllProcesses } from "@naru/harness/processes";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import { startTestBroker } from "@naru/testing";

const TOKEN = "a-token-of-some-length";
const cwd = newDirectory("lent-credentials");
const broker = await startTestBroker({
  topics: ["salaries"],
  schemaRegistry: true,
  security: { users: { alice: "wonderland" } },
});
const superuser = broker.clientOptions().sasl!;
fs.writeFileSync(`${cwd}/token`, `${TOKEN}\n`);
fs.writeFileSync(
  `${cwd}/admin.properties`,
  `bootstrap.servers=${broker.bootstrapServers}
security.protocol=SASL_PLAINTEXT
sasl.mechanism=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
  username="${superuser.username}" password="${superuser.password}";`,
);

after(async () => {
  killAllProcesses();
  await broker.close();
  removeAllDirectories();
});

async function serve(line: string): Promise<{ url: string } & AsyncDisposable> {
  const child = spawnCli([...line.split(" "), "--command-config=admin.properties"], { cwd });
  return {
    url: /http:\S+\d/.exec(await child.line(0))![0],
    async [Symbol.asyncDispose]() {
      child.signal("SIGTERM");
      await child.exited;
    },
  };
}

const basic = (userInfo: string): string => `Basic ${btoa(userInfo)}`;

async function statusOf(url: string, authorization = "", method = "GET"): Promise<number> {
  const response = await fetch(url, { method, headers: { authorization } });
  await response.arrayBuffer();
  return response.status;
}

test("naru console with a password asks for a Kafka login, and each user has their own access", async () => {
  await using served = await serve("console --listen localhost:0 --no-history");
  const record = `${served.url}/api/record?topic=salaries&partition=0&offset=0`;
  await broker.send({ topic: "salaries", value: "90000" });

  assert.equal(await statusOf(record), 401);
  assert.equal(await statusOf(`${served.url}/metrics`), 401);
  assert.equal(await statusOf(`${served.url}/metrics`, basic("alice:wonderland")), 200);

  const query = { topic: "salaries", partition: 0, offset: 0 };
  const asAlice = await new ConsoleClient(served.url).logIn("alice", "wonderland");
  await assert.rejects(asAlice.query("record", query));
  const asAdmin = await new ConsoleClient(served.url).logIn(superuser.username, superuser.password);
  assert.match(JSON.stringify(await asAdmin.query("record", query)), /90000/);
});

test("naru console --token-file replaces the Kafka login", async () => {
  await using served = await serve("console --listen localhost:0 --no-history --token-file token");

  assert.equal(await statusOf(`${served.url}/metrics`, `Bearer ${TOKEN}`), 200);
  assert.equal(await statusOf(`${served.url}/metrics`, basic("alice:wonderland")), 401);
});

for (const [flags, statuses] of [
  ["", [401, 403, 401, 401, 401]],
  [" --token-file token", [401, 401, 200, 200, 401]],
  [" --token-file token --authenticate", [401, 403, 200, 200, 401]],
  [" --insecure-listen", [200, 200, 200, 200, 200]],
] as const) {
  test(`the callers that may change 'naru schema-registry${flags}'`, async () => {
    await using served = await serve(`schema-registry --port 0${flags}`);
    const callers = [
      "",
      basic("alice:wonderland"),
      basic(`app:${TOKEN}`),
      `Bearer ${TOKEN}`,
      `Bearer ${TOKEN}x`,
    ];

    const found = [];
    for (const caller of callers)
      found.push(await statusOf(`${served.url}/config`, caller, "DELETE"));
    assert.deepEqual(found, statuses);
  });
}

test("startSchemaRegistry with credentials requires authentication, and rejects a short token", async () => {
  const start = async (token?: string): Promise<void> => {
    const options = { ...broker.clientOptions(), logger: silentLogger, token };
    await (await startSchemaRegistry(options)).close();
  };

  await assert.rejects(start(), /has Kafka credentials.*--token-file/);
  await assert.rejects(start(""), /token is too short/);
});

test("the registry of a test broker with security needs no credentials", async () => {
  assert.equal(await statusOf(`${broker.schemaRegistryUrl}/subjects`), 200);
});
