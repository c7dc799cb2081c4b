import assert from "node:assert/strict";
import { test } from "node:test";
import { handOverQuorum, readIdentity, readImage, writeIdentity } from "@naru/broker/tools";
import { CommandRig } from "../command.fixture.ts";

const COMMAND = "quorum rebuild --voters a,b,c --data-dir /broker-1";

/** Broker 1 stops first, so only the metadata of broker 2 has the topic "later". */
async function stopped() {
  const rig = await CommandRig.startCluster("ab");
  await rig.line("topic create orders --partitions 2 --replication-factor 2");
  assert.match((await rig.line(COMMAND)).err, /locked/);
  await rig.sim.run(rig.brokers.get(1)!.close());
  await rig.line("topic create later --replication-factor 1 --bootstrap-server localhost:9094");
  await rig.sim.run(rig.brokers.get(2)!.close());
  return rig;
}

test("quorum rebuild shows the possible loss, and changes nothing without a confirmation", async () => {
  const rig = await stopped();
  rig.sim.disk.makeFolder("/broker-1/unknown-4");
  const before = rig.sim.disk.list("/broker-1");

  const { out, code } = await rig.line(`${COMMAND} --from /broker-2`, "no\n");
  assert.equal(code, 1);
  assert.match(out, /broker-1\S+ .* usable\n\S+broker-2\S+ .* best\n/);
  assert.match(out, /Out of sync.*\n {2}orders: 0, 1\nNot on this node.*\n {2}later: 0\n/);
  assert.match(out, /-stray.*\n {2}unknown: 4\n/);
  assert.match((await rig.line(`${COMMAND} --dry-run --yes`)).out, /not compared.*: 2\n/);
  assert.deepEqual(rig.sim.disk.list("/broker-1"), before);
});

test("quorum rebuild uses the best copy, and prints the command for the other survivors", async () => {
  const rig = await stopped();
  const { out } = await rig.line(`${COMMAND} --from /broker-2`, "yes\n");
  assert.ok((await readImage(rig.sim, "/broker-1")).topics.byName("later") !== undefined);

  const [join, clusterId] = /quorum rebuild .* --join (\S+)/.exec(out)!;
  assert.equal((await rig.line(`${join.replaceAll('"', "")} --data-dir /broker-2 --yes`)).code, 0);
  for (const path of ["/broker-1", "/broker-2"])
    assert.equal(readIdentity(rig.sim, path)!.clusterId, clusterId);
  assert.ok((await rig.line(`${COMMAND} --from /broker-2`)).out.includes(join));
  assert.match(
    (await rig.line(`${join.replaceAll('"', "")} --data-dir /broker-1 --yes`)).err,
    /already belongs/,
  );
});

test("quorum rebuild rejects invalid arguments", async () => {
  const rig = await stopped();
  await rig.sim.run(
    writeIdentity(rig.sim, "/other", { clusterId: "x", nodeId: 1, directoryId: undefined }),
  );
  for (const [flags, message] of [
    ["--data-dir /broker-1", /--voters: found ''/],
    ["--data-dir /broker-1 --voters 2@b,3@c", /node 1, which is not in --voters/],
    ["--data-dir /broker-1 --voters 1@a,1@b", /distinct IDs/],
    ["--data-dir /none --voters a,b", /not a data directory/],
    ["--data-dir /broker-1 --voters a,b --metadata-dir /none", /does not exist/],
    ["--data-dir /other --voters a,b", /no usable metadata/],
    ["--data-dir /broker-1 --voters a,b --from /other", /of cluster x, but/],
    ["--data-dir /broker-1 --voters a,b --metadata-dir /broker-2", /belongs to node 2/],
    ["--data-dir /broker-1 --voters a,b --join a:9093", /expected the cluster ID/],
    ["--data-dir /broker-1 --voters a,b --join x --from /broker-2", /cannot be used together/],
  ] as const) {
    const { code, err } = await rig.line(`quorum rebuild --yes ${flags}`);
    assert.match(err, message);
    assert.equal(code, 1);
  }
  assert.equal(rig.sim.disk.stat("/none"), undefined);
});

test("quorum rebuild unregisters a voter that is not in the new list, but not a broker", async () => {
  const rig = await stopped();
  const line = "quorum rebuild --voters 1@a,3@c --data-dir /broker-1";
  assert.match((await rig.line(`${line} --dry-run`)).out, /must start.*: 2\n/);

  const voter = { voterId: 2, voterDirectoryId: "AAAAAAAAAAAAAAAAAAABAQ", endpoints: [] };
  await rig.sim.run(handOverQuorum(rig.sim, "/broker-1", voter));
  assert.match((await rig.line(`${line} --yes`)).out, /will be unregistered: 2\n/);
  assert.deepEqual([...(await readImage(rig.sim, "/broker-1")).brokers.keys()], [1]);
});
