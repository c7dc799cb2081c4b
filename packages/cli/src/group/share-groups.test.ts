import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

const GROUP = "--bootstrap-server localhost:9092 --group workers";

/** A topic with the records a, b and c, and a share group at its start. */
async function queue() {
  const rig = await CommandRig.start({
    "offsets.topic.num.partitions": 1,
    "share.coordinator.state.topic.num.partitions": 1,
  });
  const manage = (line: string) => rig.kafkaTool("kafka-share-groups", `${GROUP} ${line}`);
  const consume = (line = "") =>
    rig.kafkaTool(
      "kafka-console-share-consumer",
      `${GROUP} --topic jobs --timeout-ms 2000 --formatter-property print.delivery=true ${line}`,
    );
  await rig.line("topic create jobs");
  await rig.line("produce jobs", "a\nb\nc\n");
  await manage("--reset-offsets --topic jobs --to-earliest --execute");
  return { rig, manage, consume };
}

test("the console share consumer acknowledges only the records it prints, with release, reject or accept", async () => {
  const { consume } = await queue();
  assert.equal((await consume("--max-messages 1 --release")).out, "Delivery:1\ta\n");
  assert.equal((await consume("--max-messages 1 --reject")).out, "Delivery:2\ta\n");
  const rest = await consume();
  assert.equal(rest.out, "Delivery:1\tb\nDelivery:1\tc\n");
  assert.match(rest.err, /TimeoutException\nProcessed a total of 2 messages/);
  assert.equal(rest.code, 0);
  assert.equal((await consume()).out, "");
});

test("a record that cannot be formatted is redelivered unless --reject-message-on-error is set", async () => {
  const { consume } = await queue();
  const asLong =
    "--max-messages 1 --value-deserializer org.apache.kafka.common.serialization.LongDeserializer";
  assert.equal((await consume(asLong)).code, 1);
  assert.equal((await consume(`${asLong} --reject-message-on-error`)).code, 0);
  assert.equal((await consume()).out, "Delivery:1\tb\nDelivery:1\tc\n");
});

test("the console share consumer applies share properties and rejects consumer properties", async () => {
  const { consume } = await queue();
  const refused = await consume("--command-property auto.offset.reset=earliest");
  assert.equal(refused.code, 1);
  assert.match(refused.err, /share\.auto\.offset\.reset/);
  await consume("--max-messages 1 --command-property share.acquire.mode=batch_optimized");
  assert.equal((await consume()).out, "Delivery:2\tb\nDelivery:2\tc\n");
});

test("the console share consumer does not configure a new group", async () => {
  const { rig } = await queue();
  const group = "--bootstrap-server localhost:9092 --group new";

  const line = `${group} --topic jobs --timeout-ms 5000`;
  assert.equal((await rig.kafkaTool("kafka-console-share-consumer", line)).out, "");
  assert.doesNotMatch((await rig.kafkaTool("kafka-configs", `${group} --describe`)).out, /share\./);
});

test("the console share consumer fails if a broker error ends the read", async () => {
  const { rig } = await queue();
  await rig.line("group reset-offsets classic --topic jobs --to earliest");
  const line = "--bootstrap-server localhost:9092 --group classic --topic jobs";

  const { code, err } = await rig.kafkaTool("kafka-console-share-consumer", line);

  assert.equal(code, 1);
  assert.match(err, /terminating consumer process/);
});

test("naru group and naru lag show, reset and delete a share group", async () => {
  const { rig, consume } = await queue();
  await consume("--max-messages 2");
  assert.match((await rig.line("group list")).out, /workers +Empty +share/);
  assert.match(
    (await rig.line("group describe workers")).out,
    /share group, Empty.*\n.*START-OFFSET +END-OFFSET +LAG\njobs +0 +\d +3 +1\n/,
  );
  assert.match((await rig.line("group members workers")).err, /has no members/);
  assert.match((await rig.line("lag --once")).out, /workers \(share\) +1 /);
  await rig.line("group reset-offsets workers --to 1");
  assert.equal((await consume()).out, "Delivery:1\tb\nDelivery:1\tc\n");
  assert.equal((await rig.line("group delete workers")).code, 0);
  assert.match((await rig.line("group describe workers")).err, /does not exist/);
});

test("kafka-share-groups changes nothing in a dry run, and does not delete a consumer group", async () => {
  const { rig, manage } = await queue();
  await manage("--reset-offsets --all-topics --to-latest --dry-run");
  assert.match((await manage("--describe")).out, /jobs +0 +0 +3\n/);
  await rig.line("group reset-offsets billing --to 0 --topic jobs");
  assert.match((await manage("--delete --group billing")).out, /'billing' is not a share group/);
  assert.match((await rig.line("group list")).out, /TYPE\nbilling.*\n$/);
});

test("a broker starts with share settings that earlier releases accepted", async () => {
  const rig = await CommandRig.start({
    "group.share.assignors": "com.example.Assignor",
    "group.share.record.lock.duration.ms": 5_000,
  });
  const altered = await rig.kafkaTool(
    "kafka-configs",
    `${GROUP} --alter --add-config consumer.session.timeout.ms=50000`,
  );
  assert.equal(altered.code, 0, altered.err);
});
