// Authentication and authorization in the console's server.
import assert from "node:assert/strict";
import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { startConsole, type ConsoleOptions, type RunningConsole } from "@naru/console";
import { startMonitor } from "@naru/monitor";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import { SchemaRegistryClient } from "@naru/schema-registry/serdes";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { slow } from "@naru/harness/test-size";

const broker = await startBroker({
  memory: true,
  security: {
    users: { alice: "wonderland" },
    acls: [
      { user: "alice", allow: ["READ"], topic: "orders" },
      { user: "alice", allow: ["DESCRIBE"], topic: "prices" },
      { user: "alice", allow: ["DESCRIBE"], group: "billing" },
    ],
  },
});
const kafka = new Kafka({ ...broker.clientOptions(), logger: silentLogger });
after(() => kafka.close().then(() => broker.close()));
const admin = kafka.admin();
for (const topic of ["orders", "prices", "secret-topic"]) {
  await admin.createTopic({ name: topic });
  await kafka.producer().send({ topic, value: "x" });
  for (const groupId of ["billing", "secret-group"])
    await admin.alterConsumerGroupOffsets(groupId, [{ topic, partition: 0, offset: 0 }]);
}

function start(options: ConsoleOptions): Promise<RunningConsole> {
  return startConsole(kafka, { listen: "localhost:0", ...options });
}

test("a client with SASL or a certificate requires a login or a token, also on loopback", async () => {
  const { bootstrapServers } = broker;
  for (const client of [
    kafka,
    broker.clientOptions(),
    { bootstrapServers, ssl: { pfx: Buffer.from("a") } },
  ])
    await assert.rejects(async () => {
      await (await startConsole(client, { listen: "localhost:0" })).close();
    }, /has Kafka credentials.*--token-file/);
});

test("a foreign Host or Origin, a cross-site form post and path traversal are rejected", async () => {
  await using running = await start({ publicUrl: "https://lag.example", insecureListen: true });
  const own = { origin: running.url, "x-naru-console": "1" };
  const cases = [
    ["GET /api/overview", { host: "evil.example" }, 403],
    ["GET /metrics", { host: "localhost.evil.example" }, 403],
    ["GET /api/overview", { host: "lag.example" }, 200],
    ["GET /api/overview", { host: "[::1]:8092" }, 200],
    ["GET /../package.json", {}, 404],
    ["GET /main.js/..%2f..%2fpackage.json", {}, 404],
    ["GET /api/createTopic?topic=made", own, 404],
    ["OPTIONS /api/createTopic", { origin: "http://evil.example" }, 403],
    ["DELETE /v3/kafka/default/consumer/billing", { origin: "http://evil.example" }, 403],
    ["POST /api/createTopic", { origin: running.url, "content-type": "text/plain" }, 403],
    ["POST /api/createTopic", { ...own, origin: "http://localhost:1" }, 403],
    ["POST /api/createTopic", { "x-naru-console": "1" }, 403],
    ["POST /api/deleteTopic", own, 400],
    ["POST /api/createTopic", own, 200],
  ] as const;
  for (const [line, headers, status] of cases) {
    const [method, path] = line.split(" ");
    const sent = request(running.url, { method, path, headers, agent: false }).end(
      method === "POST" ? '{"topic":"made"}' : undefined,
    );
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    assert.equal(response.resume().statusCode, status, `${line} ${JSON.stringify(headers)}`);
    assert.match(String(response.headers["content-security-policy"]), /^default-src 'none'/);
  }
});

test("remote access requires a token, logout ends the session, and read-only mode rejects changes", async () => {
  await assert.rejects(start({ listen: "0.0.0.0:0" }), /Add --token-file/);
  const token = "sixteen-or-more-letters";
  await using running = await start({ token, readOnly: true });
  const page = new ConsoleClient(running.url);
  const statuses = async (): Promise<number[]> =>
    (
      await Promise.all([
        page.get("/api/groups"),
        page.get("/metrics"),
        page.post("records", { topic: "orders" }),
        page.post("produce", { topic: "orders" }),
      ])
    ).map(({ status }) => status);
  assert.equal((await page.post("logIn", { password: "wrong" })).status, 401);
  assert.deepEqual(await statuses(), [401, 401, 401, 401]);
  await page.logIn("", token);
  assert.deepEqual(await statuses(), [200, 200, 200, 403]);
  for (const name of ["emptyTopic", "deleteGroup", "redrive"])
    assert.match(await (await page.post(name, {})).text(), /--read-only/);
  const liveSearch = await page.post("records", { topic: "orders", from: "live" });
  await page.post("logOut", {});
  assert.match(await liveSearch.text(), /"error":"Authentication is required\."}\n$/);
  assert.deepEqual(await statuses(), [401, 401, 401, 401]);
});

test("a monitor reports the ACLs that it lacks, and shows the groups that it can access", async () => {
  await using monitor = await startMonitor({
    ...broker.clientOptions("alice"),
    logger: silentLogger,
  });
  assert.deepEqual(
    monitor.groups().map(({ groupId, lag }) => [groupId, lag]),
    [["billing", 2]],
  );
  assert.deepEqual(monitor.status.notices.map(({ subject }) => subject).sort(), [
    "DESCRIBE_CONFIGS on topic orders",
    "DESCRIBE_CONFIGS on topic prices",
    "READ on topic __consumer_offsets",
    "READ on topic prices",
  ]);
});

test(
  "a Kafka user's ACLs restrict all reads and changes, including lag and history",
  slow,
  async () => {
    // With DESCRIBE on the cluster, ListGroups returns every group to alice.
    await admin.createAcls([
      {
        principal: "User:alice",
        host: "*",
        operation: "describe",
        permissionType: "allow",
        resourceType: "cluster",
        resourceName: "kafka-cluster",
        patternType: "literal",
      },
    ]);
    const { bootstrapServers } = broker;
    await using running = await start({
      logIn: (username, password) => ({
        bootstrapServers,
        sasl: { mechanism: "SCRAM-SHA-512", username, password },
      }),
    });
    const page = new ConsoleClient(running.url);
    assert.equal((await page.post("logIn", { user: "alice", password: "wrong" })).status, 401);
    assert.equal((await page.get("/metrics")).status, 401);
    await page.logIn("alice", "wonderland");
    const seen = [
      "/api/overview",
      "/api/topics?limit=9",
      "/api/topic?topic=orders",
      "/api/group?group=billing",
      "/v3/kafka/default/consumer/billing/lag",
    ];
    const scrape = fetch(`${running.url}/metrics`, {
      headers: { authorization: `Basic ${btoa("alice:wonderland")}` },
    });
    for (const response of await Promise.all([scrape, ...seen.map((path) => page.get(path))])) {
      const text = await response.text();
      assert.ok(
        response.ok && text.includes("orders") && !text.includes("secret"),
        `${response.url}: ${text}`,
      );
    }
    assert.equal((await page.query("group", { group: "billing" })).lag, 2);
    const histories = {
      "billing&topic=orders": 200,
      billing: 403,
      "billing&topic=secret-topic": 403,
      "secret-group&topic=orders": 404,
    };
    for (const [groupId, status] of Object.entries(histories))
      assert.equal(
        (await page.get(`/api/history?spanMs=1&group=${groupId}`)).status,
        status,
        groupId,
      );
    assert.deepEqual((await page.search({ topic: "orders" })).values, ["x"]);
    assert.match((await page.search({ topic: "prices" })).text, /requires READ on topic prices/);
    assert.match(
      await (await page.post("produce", { topic: "orders" })).text(),
      /requires WRITE on topic orders/,
    );
    assert.equal(
      (await page.post("deleteTopic", { topic: "orders", typed: "orders" })).status,
      403,
    );
    for (const name of ["emptyTopic", "deleteGroup"]) {
      const response = await page.post(name, { topic: "orders", group: "orders", typed: "orders" });
      assert.match(await response.text(), /requires DELETE on (topic|group) orders/);
    }
  },
);

test(
  "a redrive needs the user's own ACLs, and a rejected one leaves the letter pending",
  slow,
  async () => {
    const letter = { topic: "orders-dlt", partition: 0, offset: 0, to: "orders" };
    await admin.createTopic({ name: letter.topic });
    const headers = { "kafka_dlt-original-topic": "orders" };
    await kafka.producer().send({ topic: letter.topic, value: "x", headers });
    const alice = {
      principal: "User:alice",
      host: "*",
      permissionType: "allow",
      patternType: "literal",
    } as const;
    await admin.createAcls([
      { ...alice, operation: "read", resourceType: "topic", resourceName: letter.topic },
      { ...alice, operation: "read", resourceType: "group", resourceName: "orders-dlt.redrive" },
    ]);
    await using running = await start({ logIn: () => broker.clientOptions("alice") });
    const page = await new ConsoleClient(running.url).logIn("alice", "wonderland");

    const response = await page.post("redrive", letter);
    assert.match(await response.text(), /requires .* WRITE on topic orders/);
    assert.equal(response.status, 403);
    assert.partialDeepStrictEqual(await page.query("redrivePlan", letter), {
      to: "orders",
      needsCredentials: true,
    });
    assert.deepEqual((await page.search({ topic: "orders" })).values, ["x"]);
  },
);

test("a Kafka user sees only the subjects of topics that they may describe", async () => {
  await using server = await startSchemaRegistry({
    ...broker.clientOptions(),
    logger: silentLogger,
    insecureListen: true,
  });
  for (const name of ["orders-value", "secret-topic-value", "orders-secret-value"])
    await new SchemaRegistryClient(server.url).request("POST", `/subjects/${name}/versions`, {
      schema: '"int"',
    });
  await using running = await start({
    schemaRegistry: server.url,
    logIn: () => broker.clientOptions("alice"),
  });
  const page = await new ConsoleClient(running.url).logIn("alice", "wonderland");
  assert.deepEqual(await page.query("subjects"), ["orders-value"]);
  assert.equal((await page.query("subject", { subject: "orders-value" })).shown.schema, '"int"');
  assert.equal((await page.get("/api/subject?subject=secret-topic-value")).status, 403);
});
