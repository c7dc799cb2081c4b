// Goal: groups that use the consumer protocol (KIP-848) are described as by Kafka 4.3.1's tool.
// Method: join members with a single heartbeat, and compare with output captured from the real
// tool.
import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterOf } from "@naru/client/tools";
import { consumerGroupHeartbeatCall } from "@naru/protocol/messages/consumer-group-heartbeat";
import { CommandRig } from "../../command.fixture.ts";

/** Creates topic orders with three partitions, and a subscribed static member m1 in group g. */
async function withMember(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line("topic create orders --partitions 3");
  // Resetting offsets sends FindCoordinator, which creates the offsets topic.
  const at = "--bootstrap-server localhost:9092";
  await rig.kafkaTool(
    "kafka-consumer-groups",
    `${at} --reset-offsets --group g --topic orders:0 --to-earliest --execute`,
  );
  const cluster = clusterOf({ runtime: rig.sim, bootstrapServers: ["localhost:9092"] });
  const request = {
    groupId: "g",
    memberId: "m1",
    memberEpoch: 0,
    instanceId: "i1",
    rebalanceTimeoutMs: 60_000,
    subscribedTopicNames: ["orders"],
    topicPartitions: [],
  };
  const { errorCode } = await rig.sim.run(cluster.requestAny(consumerGroupHeartbeatCall, request));
  assert.equal(errorCode, 0);
  cluster.close();
  return rig;
}

async function shown(rig: CommandRig, flags: string): Promise<string> {
  const result = await rig.kafkaTool(
    "kafka-consumer-groups",
    `--bootstrap-server localhost:9092 --describe --group g ${flags}`,
  );
  assert.deepEqual([result.code, result.err], [0, ""]);
  // Mask the client host, which depends on the simulated network.
  return result.out.replaceAll(/\/\S+ +/g, "HOST ").replaceAll(/ +/g, " ");
}

test("--members --verbose shows each member's epoch and target assignment", async () => {
  const rig = await withMember();
  assert.equal(
    await shown(rig, "--members --verbose"),
    "\nGROUP CONSUMER-ID GROUP-INSTANCE-ID HOST CLIENT-ID #PARTITIONS CURRENT-EPOCH " +
      "CURRENT-ASSIGNMENT TARGET-EPOCH TARGET-ASSIGNMENT \n" +
      "g m1 i1 HOST naru 3 2 orders:0,1,2 2 orders:0,1,2 \n",
  );
});

test("--state --verbose shows the group epoch and the target assignment epoch", async () => {
  const rig = await withMember();
  assert.match(
    await shown(rig, "--state --verbose"),
    /GROUP-EPOCH TARGET-ASSIGNMENT-EPOCH #MEMBERS\ng localhost:9092 \(1\) uniform Stable 2 2 1\n$/,
  );
});

test("--describe shows the member assigned to each partition", async () => {
  const rig = await withMember();
  assert.match(await shown(rig, ""), /\ng orders 0 0 0 0 m1 HOST naru\ng orders 1 - 0 - m1 /);
});

test("naru group describe and naru group members support consumer protocol groups", async () => {
  const rig = await withMember();
  assert.match((await rig.line("group describe g")).out, /^g {2}\(Stable, members: 1, /);
  assert.match((await rig.line("group members g")).out, /^m1 .* orders:0,1,2$/m);
});
