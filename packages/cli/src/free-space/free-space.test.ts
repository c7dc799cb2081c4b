import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { CommandRig } from "../command.fixture.ts";

const COMMAND = "free-space --data-dir /broker-1";

async function filled(racks = "a") {
  const rig = await CommandRig.startCluster(racks);
  await rig.line(`topic create orders gone --replication-factor ${racks.length}`);
  await rig.line("topic create prices --config cleanup.policy=compact");
  for (const topic of ["orders", "gone"]) await rig.line(`produce ${topic}`, "a\nb\n");
  await rig.line("topic delete gone");
  assert.match((await rig.line(COMMAND)).err, /locked/);
  await rig.sim.run(rig.brokers.get(1)!.close());
  return rig;
}

test("free-space lists the topics, and deletes records only after a confirmation", async () => {
  const rig = await filled();
  const listed = await rig.line(COMMAND);
  assert.match(listed.err, /Removed .* already deleted/);
  assert.match(listed.out, /^TOPIC +SIZE\norders .*\nprices .*\n$/);
  assert.equal((await rig.line(`${COMMAND} --topic orders`, "no\n")).code, 1);
  assert.equal((await rig.line(COMMAND)).out, listed.out);
  const deleted = await rig.line(`${COMMAND} --topic orders`, "yes\n");
  assert.match(deleted.out, /orders-0 +all .*\norders-0 now starts at offset 2/);
  assert.match((await rig.line(`${COMMAND} --topic orders --yes`)).err, /has no records/);
});

test("free-space reads a combined node's metadata copy, and warns about other replicas", async () => {
  const rig = await filled("ab");
  rig.sim.disk.rename("/broker-1/__cluster_metadata-0", "/broker-1/__cluster_metadata-1");

  const { out, err } = await rig.line(`${COMMAND} --topic orders`, "yes\n");
  assert.match(err, /The other replicas also delete these records/);
  assert.match(out, /orders-0 now starts at offset 2/);
});

test("free-space rejects unsafe topics and invalid options", async () => {
  const rig = await filled("ab");
  for (const [flags, message] of [
    ["--topic prices", /is compacted/],
    ["--topic order", /does not exist/],
    ["--topic orders --bytes much", /expected a size/],
    ["--bytes 1GB", /requires --topic/],
  ] as const) {
    const { code, err } = await rig.line(`${COMMAND} --yes ${flags}`);
    assert.match(err, message);
    assert.equal(code, 1);
  }
  assert.match((await rig.line("free-space --data-dir /none")).err, /not a data directory/);
});

test("free-space shows stray directories and saved records, and keeps them", async () => {
  const rig = await filled();
  const { disk } = rig.sim;
  const stray = `clicks-0.${"0".repeat(32)}-stray`;
  const saved = "00000000000000000002.orders-0.1798300800000.detached.log";
  disk.makeFolder(`/broker-1/${stray}/nested`);
  for (const [name, bytes] of [
    [`${stray}/nested/0.log`, 900],
    [saved, 50],
  ] as const)
    disk.open(`/broker-1/${name}`, { mode: "new" }).append([new Uint8Array(bytes)]);

  await rig.line(COMMAND);
  const { out, err } = await rig.line(COMMAND);
  assert.match(out, new RegExp(`\n${stray} +900 B\n${saved} +50 B\n$`));
  assert.match(err, /move them to another volume/);
});

for (const entity of ["--broker-defaults", "--broker 1"]) {
  test(`free-space rejects a topic that inherits compaction from ${entity}`, async () => {
    const rig = await CommandRig.startCluster("a");
    await rig.kafkaTool(
      "kafka-configs",
      `--bootstrap-server localhost:9092 --alter ${entity} --add-config log.cleanup.policy=compact`,
    );
    await rig.line("topic create prices");
    await rig.sim.run(rig.brokers.get(1)!.close());

    assert.match((await rig.line(`${COMMAND} --topic prices --yes`)).err, /is compacted/);
  });
}

test("free-space follows the static log.cleanup.policy of the last start", async () => {
  const rig = await filled();
  const afterStartWith = async (policy: string, topic: string) => {
    const config = {
      "node.id": 1,
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": "localhost:9093",
      "log.cleanup.policy": policy,
    };
    const options = { runtime: rig.sim, host: "localhost", dataDir: "/broker-1", config };
    await rig.sim.run(async () => (await startBroker(options)).close());
    return await rig.line(`${COMMAND} --topic ${topic} --yes`);
  };

  assert.match((await afterStartWith("compact", "orders")).err, /is compacted/);
  assert.match((await afterStartWith("compact,delete", "orders")).out, /now starts at offset 2/);
});

test("free-space warns before the confirmation if the topic has been compacted", async () => {
  const rig = await filled();
  const declined = async () => (await rig.line(`${COMMAND} --topic orders`, "no\n")).err;
  assert.doesNotMatch(await declined(), /compact/);

  const { disk } = rig.sim;
  disk.open("/broker-1/next", { mode: "new" }).append([Buffer.from("0\n1\norders 0 1\n")]);
  disk.rename("/broker-1/next", "/broker-1/cleaner-offset-checkpoint");
  assert.match(await declined(), /has been compacted/);

  // The default may be compact,delete.
  assert.equal((await rig.line(`${COMMAND} --topic orders --yes`)).code, 0);
});
