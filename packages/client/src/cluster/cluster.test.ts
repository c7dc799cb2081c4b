import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { decodeMetadataRequest, encodeMetadataResponse } from "@naru/protocol/messages/metadata";
import { script, ScriptedCluster } from "../scripted-broker.fixture.ts";

test("the client uses the highest version that an older broker supports", async () => {
  const cluster = await ScriptedCluster.start();
  cluster.topics.set("t", { leaders: [1] });
  cluster.versions.set(apis.Metadata.key, { min: 0, max: 4 });
  const seen: number[] = [];
  const originalScript = cluster.scripts.get(apis.Metadata.key)!;
  cluster.on(apis.Metadata, (reader, writer, version) => {
    seen.push(version);
    return originalScript(reader, writer, version);
  });
  const view = await cluster.run(cluster.client().refresh(null));
  assert.deepEqual([...view.topics.keys()], ["t"]);
  assert.deepEqual(seen, [4]);
});

test("a request without a common API version fails locally, and the error has both ranges", async () => {
  const cluster = await ScriptedCluster.start();
  cluster.versions.set(apis.Metadata.key, { min: 90, max: 95 });
  await assert.rejects(cluster.run(cluster.client().refresh(null)), {
    code: "UNSUPPORTED_VERSION",
    message: /13 or earlier\. The broker supports versions 90-95\. The request was not sent/,
  });
});

test("a request timeout closes the connection, and the next request reconnects", async () => {
  const cluster = await ScriptedCluster.start();
  let silences = 1;
  const originalScript = cluster.scripts.get(apis.Metadata.key)!;
  cluster.on(apis.Metadata, (reader, writer, version) => {
    silences -= 1;
    return silences >= 0 ? Promise.resolve("silent") : originalScript(reader, writer, version);
  });
  const client = cluster.client({ requestTimeoutMs: 2_000 });
  await assert.rejects(cluster.run(client.refresh(null)), { code: "TIMED_OUT" });
  assert.equal((await cluster.run(client.refresh(null))).clusterId, "scripted");
});

test("the error lists all bootstrap servers when none is reachable", async () => {
  const cluster = await ScriptedCluster.start();
  const client = cluster.client({ bootstrapServers: "nobody:1,broker1:9093" });
  await assert.rejects(cluster.run(client.refresh(null)), {
    code: "CONNECTION_FAILED",
    message: /no bootstrap server responded \(nobody:1, broker1:9093\)\. Check that/,
  });
});

test("concurrent requests receive their responses in the order sent", async () => {
  const cluster = await ScriptedCluster.start();
  let count = 0;
  cluster.on(
    apis.Metadata,
    script(decodeMetadataRequest, encodeMetadataResponse, () => {
      count += 1;
      return { brokers: [], clusterId: String(count), controllerId: -1, topics: [] };
    }),
  );
  const client = cluster.client();
  const views = await cluster.run(Promise.all([1, 2, 3].map(() => client.refresh(null))));
  assert.deepEqual(
    views.map(({ clusterId }) => clusterId),
    ["1", "2", "3"],
  );
});
