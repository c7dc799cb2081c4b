import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { apis, codeOf } from "@naru/protocol";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
} from "@naru/protocol/messages/find-coordinator";
import {
  metadataCall,
  decodeMetadataRequest,
  encodeMetadataResponse,
  type MetadataRequest,
  type MetadataResponseDraft,
} from "@naru/protocol/messages/metadata";
import { ProtocolError } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { Cluster } from "./cluster.ts";
import { intervalsOf, ScriptedCluster, script, TOPIC_ID } from "../scripted-broker.fixture.ts";

function requestsTo(cluster: ScriptedCluster, api: string): string[] {
  return cluster.requests.filter((entry) => entry.startsWith(`${api}@`));
}

describe("metadata updates", () => {
  test("combine the topics requested during an in-flight request into one request", async () => {
    const brokers = await ScriptedCluster.start();
    for (const name of ["a", "b", "c"]) brokers.topics.set(name, { leaders: [1] });
    const client = brokers.client();
    await brokers.run(
      Promise.all([
        client.updates.update(["a"]),
        client.updates.update(["b"]),
        client.updates.update(["c"]),
      ]),
    );
    assert.equal(requestsTo(brokers, "Metadata").length, 2);
    assert.deepEqual([...client.metadata.topics.keys()].toSorted(), ["a", "b", "c"]);
    client.close();
  });

  test("refresh followed topics after metadata.max.age.ms", async () => {
    const brokers = await ScriptedCluster.start();
    brokers.topics.set("a", { leaders: [1] });
    const client = brokers.client({ metadataMaxAgeMs: 5_000 });
    let changes = 0;
    client.updates.follow({ followedTopics: ["a"], metadataChanged: () => (changes += 1) });
    await brokers.run(client.updates.update());
    brokers.topics.set("a", { leaders: [1, 1] });
    await brokers.run(brokers.sim.clock.after(5_100));
    assert.equal(client.metadata.topic("a")?.partitions.length, 2);
    assert.equal(changes, 2);
    client.close();
  });

  for (const [followedTopics, expected] of [
    [["awaited"], ["new", "awaited"]],
    ["all", ["new", "all"]],
  ] as const) {
    test(`request an auto-creatable topic separately from the followed topics (${String(followedTopics)})`, async () => {
      const brokers = await ScriptedCluster.start();
      const requests: string[] = [];
      const missing = { errorCode: codeOf("UNKNOWN_TOPIC_OR_PARTITION"), topicId: TOPIC_ID };
      const respond = ({ topics }: MetadataRequest): MetadataResponseDraft => {
        const names = topics?.map(({ name }) => name!);
        requests.push(names?.join() ?? "all");
        const results = names?.map((name) => ({ ...missing, name, partitions: [] })) ?? [];
        return { brokers: [], clusterId: "c", controllerId: 1, topics: results };
      };
      brokers.on(apis.Metadata, script(decodeMetadataRequest, encodeMetadataResponse, respond));
      const client = brokers.client();
      client.updates.follow({ followedTopics });
      await brokers.run(client.updates.update(["new"], { allowAutoTopicCreation: true }));
      if (requests.length === 1) await brokers.run(client.updates.update());
      assert.deepEqual(requests, expected);
      assert.equal(client.metadata.errorOf("new"), "UNKNOWN_TOPIC_OR_PARTITION");
      client.close();
    });
  }

  test("disable auto-creation for a topic that became known while the request was queued", async () => {
    const brokers = await ScriptedCluster.start();
    const mayCreate: boolean[] = [];
    const respond = ({ allowAutoTopicCreation }: MetadataRequest): MetadataResponseDraft => {
      mayCreate.push(allowAutoTopicCreation);
      const topics = [{ errorCode: 0, topicId: TOPIC_ID, name: "a", partitions: [] }];
      return { brokers: [], clusterId: "c", controllerId: 1, topics };
    };
    brokers.on(apis.Metadata, script(decodeMetadataRequest, encodeMetadataResponse, respond));
    const client = brokers.client();
    const update = (): Promise<unknown> =>
      client.updates.update(["a"], { allowAutoTopicCreation: true });
    await brokers.run(Promise.all([update(), update()]));
    assert.deepEqual(mayCreate, [true, false]);
    client.close();
  });

  test("log one warning when no broker responds, and another on recovery", async () => {
    const brokers = await ScriptedCluster.start();
    const warnings: string[] = [];
    const warn = (message: string): void => void warnings.push(message);
    const client = brokers.client({ logger: { ...silentLogger, warn } });
    const originalScript = brokers.scripts.get(apis.Metadata.key)!;
    brokers.on(apis.Metadata, async () => "hang-up");
    await brokers.run(client.updates.update());
    await brokers.run(client.updates.update());
    brokers.on(apis.Metadata, originalScript);
    await brokers.run(client.updates.update());
    assert.equal(warnings.length, 2);
    assert.match(warnings[0]!, /^metadata: .*broker1:9092.* Retrying\.$/);
    assert.equal(warnings[1], "metadata: recovered.");
    client.close();
  });

  test("drop a deleted topic when all topics are requested", async () => {
    const brokers = await ScriptedCluster.start();
    for (const name of ["a", "b"]) brokers.topics.set(name, { leaders: [1] });
    const client = brokers.client();
    client.updates.follow({ followedTopics: "all" });
    await brokers.run(client.updates.update());
    brokers.topics.delete("b");
    await brokers.run(client.updates.update());
    assert.deepEqual([...client.metadata.topics.keys()], ["a"]);
    client.close();
  });

  test("back off between repeated requests for a known topic", async () => {
    const brokers = await ScriptedCluster.start();
    brokers.topics.set("a", { leaders: [1] });
    const client = brokers.client();
    await brokers.run(client.updates.update(["a"]));
    const startMs = brokers.sim.clock.monotonicMs();
    for (let count = 0; count < 5; count += 1) await brokers.run(client.updates.update(["a"]));
    assert.ok(brokers.sim.clock.monotonicMs() - startMs >= 400);
    client.close();
  });

  test("back off when the broker closes the connection, as one that requires SASL does", async () => {
    const brokers = await ScriptedCluster.start();
    brokers.on(apis.Metadata, () => Promise.resolve("hang-up"));
    const client = brokers.client();
    const startMs = brokers.sim.clock.monotonicMs();
    for (let count = 0; count < 5; count += 1) await brokers.run(client.updates.update(["a"]));
    assert.ok(brokers.sim.clock.monotonicMs() - startMs >= 400);
    client.close();
  });

  test("resolve pending calls when the client closes", async () => {
    const brokers = await ScriptedCluster.start();
    const client = brokers.client();
    const update = client.updates.update(["a"]);
    client.close();
    await brokers.run(update);
    assert.equal(client.metadata.topic("a"), undefined);
  });
});

describe("connections", () => {
  test("are closed after connections.max.idle.ms, and reopened on demand", async () => {
    const brokers = await ScriptedCluster.start();
    const client = brokers.client({ connectionsMaxIdleMs: 1_000 });
    await brokers.run(client.refresh([]));
    const first = await client.connection(1);
    await brokers.run(brokers.sim.clock.after(2_500));
    assert.equal(first.isOpen, false);
    const second = await brokers.run(Promise.resolve(client.connection(1)));
    assert.equal(second.isOpen, true);
    client.close();
  });

  // The backoff starts at 50 ms, doubles up to 1,000 ms, and varies by 20% (KIP-144).
  for (const [jitter, expectedMs] of [
    [0, [40, 80, 160, 320, 640, 800, 800]],
    [0.75, [55, 110, 220, 440, 880, 1_100, 1_100]],
  ] as const) {
    test(`are reopened with exponential backoff, which a success resets: jitter ${jitter}`, async () => {
      const brokers = await ScriptedCluster.start({ networkLatencyMsMax: 0 });
      const client = brokers.clientWithJitter(jitter);
      client.metadata.learnBrokers([{ nodeId: 2, host: "late", port: 9092, rack: null }]);
      const connect = () => brokers.run(Promise.resolve(client.connection(2)));
      const backoffsMs = async (count: number): Promise<number[]> => {
        const failuresMs: number[] = [];
        while (failuresMs.length <= count) {
          await assert.rejects(connect(), { code: "CONNECTION_FAILED" });
          failuresMs.push(brokers.nowMs);
        }
        return intervalsOf(failuresMs);
      };
      assert.deepEqual(await backoffsMs(7), expectedMs);
      await brokers.listen(2, "late");
      (await connect()).close();
      brokers.sim.links.crash("late");
      assert.deepEqual(await backoffsMs(2), expectedMs.slice(0, 2));
      client.close();
    });
  }

  test("skip an unreachable bootstrap server, and use the other brokers", async () => {
    const brokers = await ScriptedCluster.start({ brokerCount: 2 });
    const client = brokers.client({ bootstrapServers: "nobody:9092,broker2:9092" });
    await brokers.run(client.refresh([]));
    await brokers.run(client.refresh([]));
    assert.deepEqual(requestsTo(brokers, "Metadata"), ["Metadata@2", "Metadata@1"]);
    client.close();
  });

  test("fail over from an unresponsive broker, which is then tried last", async () => {
    const brokers = await ScriptedCluster.start({ brokerCount: 2 });
    const metadata = brokers.scripts.get(apis.Metadata.key)!;
    brokers.on(apis.Metadata, (...request) =>
      brokers.requests.at(-1) === "Metadata@1" ? Promise.resolve("silent") : metadata(...request),
    );
    const client = brokers.client({ bootstrapServers: "broker1:9092,broker2:9092" });
    await brokers.run(client.refresh([]));
    await brokers.run(client.refresh([]));
    assert.deepEqual(requestsTo(brokers, "Metadata"), ["Metadata@1", "Metadata@2", "Metadata@2"]);
    client.close();
  });
});

for (const [what, isMute] of [
  ["cannot be reached", false],
  ["accepts connections and never responds", true],
] as const) {
  test(`closing the client immediately aborts a connection to a broker that ${what}`, async () => {
    const { sim } = await ScriptedCluster.start();
    const silent = { receiveInto: () => undefined, received() {}, drained() {}, closed() {} };
    await sim.run(sim.node("mute").network.listen({ host: "mute", port: 9092 }, () => silent));
    if (!isMute) sim.links.partition(["localhost"], ["mute"]);
    const client = new Cluster({ runtime: sim, bootstrapServers: "mute:9092" });
    const refresh = client.refresh([]);
    await sim.run(sim.clock.after(100));
    client.close();
    const closedMs = sim.clock.monotonicMs();
    await assert.rejects(sim.run(refresh), { code: "CLOSED" });
    assert.equal(sim.clock.monotonicMs(), closedMs);
  });
}

function nameCoordinator(brokers: ScriptedCluster, nodeIdNow: () => number): void {
  brokers.on(
    apis.FindCoordinator,
    script(decodeFindCoordinatorRequest, encodeFindCoordinatorResponse, ({ coordinatorKeys }) => ({
      coordinators: coordinatorKeys.map((key) => ({
        key,
        nodeId: nodeIdNow(),
        host: `broker${nodeIdNow()}`,
        port: 9092,
        errorCode: codeOf("NONE"),
        errorMessage: null,
      })),
    })),
  );
}

test("a coordinator is cached until it returns NOT_COORDINATOR", async () => {
  const brokers = await ScriptedCluster.start({ brokerCount: 2 });
  let nodeId = 1;
  nameCoordinator(brokers, () => nodeId);
  const client = brokers.client();
  const key = { type: "group", id: "g" } as const;
  assert.equal((await brokers.run(client.coordinators.find(key))).nodeId, 1);
  nodeId = 2;
  assert.equal((await brokers.run(client.coordinators.find(key))).nodeId, 1);
  const pending = await brokers.run(
    client.coordinators.with(key, async (coordinator) => {
      if (coordinator.nodeId !== 2) throw new ProtocolError("NOT_COORDINATOR");
      return coordinator.nodeId;
    }),
  );
  assert.equal(pending, 2);
  assert.equal(requestsTo(brokers, "FindCoordinator").length, 2);
  client.close();
});

test("the address from FindCoordinator replaces a stale address in the metadata", async () => {
  const brokers = await ScriptedCluster.start({ brokerCount: 2 });
  nameCoordinator(brokers, () => 2);
  const client = brokers.client();
  client.metadata.learnBrokers([{ nodeId: 2, host: "nobody", port: 9092, rack: null }]);
  const reached = client.coordinators.with({ type: "group", id: "g" }, ({ nodeId }) =>
    Promise.resolve(client.connection(nodeId)),
  );
  assert.equal((await brokers.run(reached)).address.host, "broker2");
  client.close();
});

test("a request timeout replaces the idle connections to that broker, and no others", async () => {
  const brokers = await ScriptedCluster.start({ brokerCount: 2 });
  const client = brokers.client({ requestTimeoutMs: 1_000 });
  await brokers.run(client.refresh([]));
  const open = (nodeId: number, lane: string) =>
    brokers.run(Promise.resolve(client.connection(nodeId, lane)));
  const others = [await open(1, "idle"), await open(1, "busy"), await open(2, "idle")];
  brokers.on(apis.Metadata, async () => "silent");
  const call = metadataCall;
  others[1]!.request(call, { topics: [] }, { timeoutMs: 60_000 }).catch(() => {});
  await assert.rejects(brokers.run(client.requestNode(1, call, { topics: [] })), {
    name: "TimeoutError",
  });
  const next = [await open(1, "idle"), await open(1, "busy"), await open(2, "idle")];
  assert.deepEqual(
    others.map((each) => next.includes(each)),
    [false, true, true],
  );
  client.close();
});
