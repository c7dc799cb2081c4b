// Naru has no Raft, so these tests script the quorum of real brokers. The combined-nodes and
// broker-alerts suites run the same commands against Apache Kafka's controllers.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { QuorumInfo, RaftVoter } from "@naru/client";
import { ProtocolError, ZERO_UUID } from "@naru/protocol";
import { CommandRig, ownerOf } from "../command.fixture.ts";

/** A voter that has "stopped" sent its last fetch at the first DescribeQuorum. */
type Voters = Record<number, "running" | "lagging" | "stopped" | "absent">;

/** Starts brokers 1 to 3. Voter 1 leads. */
async function clusterWith(t: TestContext, voters: Voters, directoryId = "d"): Promise<CommandRig> {
  const rig = await CommandRig.startCluster("abc");
  let stopped: number | undefined;

  t.mock.method(
    ownerOf("describeMetadataQuorum"),
    "describeMetadataQuorum",
    async (): Promise<QuorumInfo> => {
      const running = rig.sim.clock.nowMs();
      stopped ??= running;
      const times = { running, stopped, absent: undefined };
      const states = Object.entries(voters).map(([id, state]) => ({
        replicaId: Number(id),
        replicaDirectoryId: directoryId,
        logEndOffset: 9,
        lastFetchTimestamp: { ...times, lagging: running }[state],
        lastCaughtUpTimestamp: { ...times, lagging: running - 6_000 }[state],
      }));
      return {
        leaderId: 1,
        leaderEpoch: 1,
        highWatermark: 9,
        voters: states,
        observers: [],
        nodes: [],
      };
    },
  );
  t.mock.method(ownerOf("removeRaftVoter"), "removeRaftVoter", async ({ voterId }: RaftVoter) => {
    Reflect.deleteProperty(voters, voterId);
  });

  return rig;
}

async function exits(rig: CommandRig, line: string, code: number, text: RegExp): Promise<void> {
  const result = await rig.line(line);
  assert.match(result.out + result.err, text);
  assert.equal(result.code, code);
}

function stop(rig: CommandRig, id: number): Promise<void> {
  return rig.sim.run(rig.brokers.get(id)!.close());
}

test("broker list shows each voter's state, and reports a voter that has no broker", async (t) => {
  const rig = await clusterWith(t, { 1: "running", 2: "lagging", 4: "absent" });

  await exits(
    rig,
    "broker list",
    0,
    /STATE +VOTER\n.* leader\n.* lagging\n.* -\n.*\nVoter 4 .* offline/,
  );
  await exits(rig, "broker list --json", 0, /"voter":"leader".*"voter":"lagging".*"voter":null/);
});

test("a quorum that cannot be described does not stop list or remove, but is not safe", async (t) => {
  const rig = await CommandRig.startCluster("abc");
  t.mock.method(ownerOf("describeMetadataQuorum"), "describeMetadataQuorum", () =>
    Promise.reject(new ProtocolError("UNSUPPORTED_VERSION", "Not supported.")),
  );
  await stop(rig, 3);

  await exits(rig, "broker list", 0, /STATE\n/);
  await exits(rig, "broker safe-to-stop 1", 1, /unknown. Not supported/);
  await exits(rig, "broker remove 3", 0, /Removed broker 3[^]*If node 3 is a voter/);
});

test("broker list reports a quorum that does not respond within a second", async (t) => {
  const rig = await CommandRig.startCluster("a");
  const { clock } = rig.sim;
  t.mock.method(
    ownerOf("describeMetadataQuorum"),
    "describeMetadataQuorum",
    (options: { signal: AbortSignal }) => clock.after(60_000, options.signal),
  );

  const startMs = clock.monotonicMs();
  await exits(rig, "broker list", 0, /running\n.*voters is unknown/);
  assert.ok(clock.monotonicMs() - startMs < 1_100);
});

for (const [third, id, code, text] of [
  ["running", 1, 0, /Node 1 is safe/],
  ["stopped", 2, 1, /1 of 3 voters in sync[^]*Voter 3 .* offline/],
  ["lagging", 2, 1, /Voter 3 .* lagging/],
  ["stopped", 3, 0, /Node 3 is safe/],
  ["running", 7, 1, /neither a broker nor a voter/],
] as const) {
  test(`safe-to-stop ${id} exits with ${code} while voter 3 is ${third}`, async (t) => {
    const rig = await clusterWith(t, { 1: "running", 2: "running", 3: third });
    await exits(rig, `broker safe-to-stop ${id}`, code, text);
  });
}

test("safe-to-stop protects min.insync.replicas, last replicas and a single controller", async () => {
  const rig = await CommandRig.startCluster("abc");
  const create = "--bootstrap-server localhost:9092 --create --replica-assignment";
  await rig.kafkaTopics(`${create} 1:2:3 --topic orders --config min.insync.replicas=2`);
  await rig.kafkaTopics(`${create} 2:3 --topic pair --config min.insync.replicas=1`);
  await rig.kafkaTopics(`${create} 1 --topic single`);

  await exits(rig, "broker safe-to-stop 2", 0, /is safe/);
  await exits(rig, "broker safe-to-stop 1", 1, /single-0 has no other replica/);
  await exits(rig, "broker safe-to-stop 100", 1, /0 of 1 voters/);

  await stop(rig, 3);
  await exits(
    rig,
    "broker safe-to-stop 2",
    1,
    /orders-0 .* 1 of 3 .* is 2.\n.*pair-0 .* no in-sync/,
  );
});

test("safe-to-stop lists unreplicated partitions last, and --allow-unreplicated accepts only those", async () => {
  const rig = await CommandRig.startCluster("abc");
  const create = "--bootstrap-server localhost:9092 --create --replica-assignment";
  await rig.kafkaTopics(`${create} 1${",1".repeat(11)} --topic cache`);
  await rig.kafkaTopics(`${create} 1:3 --topic orders --config min.insync.replicas=1`);
  const allowing = "broker safe-to-stop 1 --allow-unreplicated";

  await exits(rig, "broker safe-to-stop 1", 1, /and 2 more.\n.*--allow-unreplicated/);
  await exits(rig, allowing, 0, /is safe[^]*12 partitions .* unavailable.* cache-0/);

  await stop(rig, 3);
  await exits(rig, "broker safe-to-stop 1", 1, /to stop.\n +orders-0 .*\n +cache-0/);
  await exits(rig, allowing, 1, /to stop.\n +orders-0 would have no in-sync replica.\s*$/);
});

for (const [method, text] of [
  ["listTopics", /1 replica\(s\) of topics that were not described/],
  ["describeConfigs", /unknown min.insync.replicas/],
  ["describeLogDirs", /did not list its replicas[^]*no in-sync replica/],
] as const) {
  test(`a node is not safe to stop if ${method} returns nothing`, async (t) => {
    const rig = await CommandRig.startCluster("abc");
    await rig.line("topic create orders --replication-factor 3");
    await exits(rig, "broker safe-to-stop 1", 0, /is safe/);

    t.mock.method(ownerOf(method), method, async () => []);
    await exits(rig, "broker safe-to-stop 1", 1, text);
  });
}

test("broker remove removes the voter first, and completes when it is repeated", async (t) => {
  const voters: Voters = { 1: "running", 2: "running", 3: "stopped" };
  const rig = await clusterWith(t, voters);
  await stop(rig, 3);
  const interrupted = (): Promise<void> => Promise.reject(new Error("interrupted"));
  t.mock.method(ownerOf("unregisterBroker"), "unregisterBroker", interrupted, { times: 1 });

  await exits(rig, "broker remove 3", 1, /The voters are 1, 2/);
  assert.equal(voters[3], undefined);
  await exits(rig, "broker remove 3", 0, /^Removed broker 3/);
});

for (const [name, voters, id, code, text] of [
  ["keeps a running controller", { 2: "running", 3: "lagging" }, 3, 1, /node 3 is running/],
  ["keeps the majority", { 2: "stopped", 3: "absent" }, 3, 1, /majority.*Voter 2/],
  ["removes the voter of an unregistered broker", { 4: "absent" }, 4, 0, /Removed voter 4/],
] as const) {
  test(`broker remove ${name}`, async (t) => {
    const all: Voters = { 1: "running", ...voters };
    const rig = await clusterWith(t, all);
    await stop(rig, 3);

    await exits(rig, `broker remove ${id}`, code, text);
    assert.equal(id in all, code === 1);
    await exits(rig, "broker list", 0, /9096/);
  });
}

test("broker remove keeps a dedicated controller", async (t) => {
  const rig = await clusterWith(t, { 100: "running", 101: "running", 102: "absent" });
  await exits(rig, "broker remove 102", 1, /does not exist/);
});

test("broker remove explains why a static voter remains", async (t) => {
  const rig = await clusterWith(t, { 1: "running", 2: "running", 3: "absent" }, ZERO_UUID);
  await stop(rig, 3);

  await exits(rig, "broker remove 3", 0, /Removed broker 3[^]*remains a voter.*kraft.version=1/);
  await exits(rig, "broker remove 3", 1, /remains a voter/);
});

test("broker remove unregisters the controller of a known node only", async (t) => {
  const rig = await clusterWith(t, { 1: "running", 2: "running", 3: "absent" });
  const unregistered: number[] = [];
  t.mock.method(ownerOf("unregisterController"), "unregisterController", async (id: number) => {
    unregistered.push(id);
  });
  await stop(rig, 3);

  await exits(rig, "broker remove 7", 1, /does not exist/);
  await exits(rig, "broker remove 3", 0, /Unregistered controller 3/);
  assert.deepEqual(unregistered, [3]);
});

test("broker remove keeps the broker if describing the quorum times out", async (t) => {
  const rig = await CommandRig.startCluster("ab");
  t.mock.method(ownerOf("describeMetadataQuorum"), "describeMetadataQuorum", () =>
    Promise.reject(new ProtocolError("REQUEST_TIMED_OUT", "Timed out.")),
  );
  await stop(rig, 2);

  await exits(rig, "broker remove 2", 1, /Timed out/);
  await exits(rig, "broker list", 0, /9094/);
});
