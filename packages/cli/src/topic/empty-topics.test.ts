import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

const READ = "consume t --from-beginning --exit-at-end";

test("topic empty deletes the records of every partition, but only after confirmation", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create t --partitions 2");
  await rig.line("produce t --partitioner roundRobin", "a\na\n");

  assert.match((await rig.line("topic empty t", "yes\n")).err, /--yes is required/);
  rig.isInteractive = true;
  assert.equal((await rig.line("topic empty t", "no\n")).code, 1);
  assert.equal((await rig.line(READ)).out, "a\na\n");

  assert.equal((await rig.line("topic empty t", "yes\n")).out, "Emptied topic t.\n");
  assert.deepEqual(await rig.line(READ), { code: 0, out: "", err: "" });
});

test("topic empty explains why a compacted, internal or missing topic is rejected", async () => {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line("topic create t --partitions 2 --config cleanup.policy=compact");
  await rig.line("topic create _schemas other");
  await rig.line("produce t --key-separator :", "k:a\n");
  await rig.line(`${READ} --group g`);

  const result = await rig.line("topic empty t __consumer_offsets _schemas typo other --yes");
  assert.deepEqual([result.code, result.out], [1, "Emptied topic other.\n"]);
  assert.match(result.err, /compact,delete.*\n(.* internal topic.\n){2}.*'typo' does not exist/);

  await rig.line("topic alter t --config cleanup.policy=compact,delete");
  await rig.line("topic empty t --yes");
  assert.equal((await rig.line(READ)).out, "");
});

test("enabling compaction and deleting the offsets topic print what is lost", async () => {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line("produce t", "a\n");
  await rig.line(`${READ} --group g`);

  const altered = await rig.line("topic alter t --config cleanup.policy=compact");
  assert.match(altered.err, /records without a key/);
  assert.match((await rig.line("topic delete __consumer_offsets --yes")).err, /skips its backlog/);
  assert.equal((await rig.line("topic delete t")).err, "");
});
