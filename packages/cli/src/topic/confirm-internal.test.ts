import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

async function withInternalTopics(): Promise<CommandRig> {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line("topic create _schemas orders --config cleanup.policy=compact");
  await rig.line("group reset-offsets billing --topic orders --to latest");
  return rig;
}

test("topic list hides the internal topics, including _schemas, without --internal", async () => {
  const rig = await withInternalTopics();
  const listed = async (flags: string): Promise<string[]> =>
    JSON.parse((await rig.line(`topic list --json${flags}`)).out).map(
      ({ name, isInternal }: Record<string, string | boolean>) => `${name} ${isInternal}`,
    );

  assert.deepEqual(await listed(""), ["orders false"]);
  assert.deepEqual(await listed(" --internal"), [
    "__consumer_offsets true",
    "_schemas true",
    "orders false",
  ]);
});

for (const line of [
  "topic delete orders _schemas",
  "topic delete __consumer_offsets",
  "topic alter _schemas --partitions 2",
  "topic alter _schemas --delete-config cleanup.policy",
  "topic alter __consumer_offsets --config cleanup.policy=compact,delete",
]) {
  test(`${line} changes nothing without --yes`, async () => {
    const rig = await withInternalTopics();
    const describe = () => rig.line("topic describe orders _schemas __consumer_offsets");
    const before = await describe();

    const rejected = await rig.line(line, "yes\n");
    assert.equal(rejected.code, 1);
    assert.match(rejected.err, /is an internal topic, which stores .*\n--yes is required/);
    rig.isInteractive = true;
    assert.equal((await rig.line(line, "no\n")).code, 1);
    assert.deepEqual(await describe(), before);

    assert.equal((await rig.line(`${line} --yes`)).code, 0);
    assert.notDeepEqual(await describe(), before);
  });
}

test("harmless changes of an internal topic need no confirmation", async () => {
  const rig = await withInternalTopics();

  for (const flags of [
    "--replication-factor 1",
    "--config min.insync.replicas=1",
    "--config cleanup.policy=compact",
  ])
    assert.equal((await rig.line(`topic alter _schemas ${flags}`)).code, 0, flags);
});
