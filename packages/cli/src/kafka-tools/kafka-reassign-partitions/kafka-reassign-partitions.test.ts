// The side-by-side conformance suite compares all messages with Kafka's tool on a Kafka controller.
import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { CommandRig } from "../../command.fixture.ts";

const AT = "--bootstrap-server localhost:9092";
const PLAN = "--reassignment-json-file plan.json";

test("a generated plan is executed, cancelled, executed again and verified", slow, async () => {
  const rig = await CommandRig.startCluster("ab");
  const tool = async (line: string, at = AT): Promise<string> =>
    (await rig.kafkaTool("kafka-reassign-partitions", `${at} ${line}`)).out;
  await rig.kafkaTopics(`${AT} --create --topic orders --replica-assignment 1`);
  await rig.line("produce orders", "book");
  rig.files.set("topics.json", '{"topics": [{"topic": "orders"}]}');
  const generated = await tool("--generate --topics-to-move-json-file topics.json --broker-list 2");
  rig.files.set("plan.json", generated.trimEnd().split("\n").at(-1)!);
  assert.match(await tool(`--execute ${PLAN} --throttle 0`), /Successfully started/);
  assert.match(await tool(`--execute ${PLAN}`), /^Cannot execute/);
  assert.match(
    await tool("--list", "--bootstrap-controller localhost:9093"),
    /orders-0: replicas: 2,1\. adding: 2\. removing: 1\./,
  );
  assert.match(await tool(`--cancel ${PLAN} --preserve-throttles`), /Successfully cancelled/);
  await tool(`--execute ${PLAN}`);
  await rig.sim.clock.advance(2_000);
  assert.match(await tool(`--verify ${PLAN}`), /still in progress\.\n\n$/);
  await tool(`--execute ${PLAN} --additional --throttle 1000`);
  await rig.sim.clock.advance(2_000);
  assert.match(
    await tool(`--verify ${PLAN}`),
    /is completed\.\n\nClearing broker-level throttles on brokers 1,2/,
  );
});
