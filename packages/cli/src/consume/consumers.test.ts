import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { CommandRig } from "../command.fixture.ts";

async function filled(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line("topic create orders --partitions 2");
  await rig.line("produce orders --partition 0", "a\nb\nc\n");
  await rig.line("produce orders --partition 1", "d\n");
  return rig;
}

const READ = "consume orders --group billing --from-beginning";

test("a group member resumes from the committed offsets", async () => {
  const rig = await filled();
  const first = await rig.line(`${READ} --max-messages 2`);
  const second = await rig.line(`${READ} --exit-at-end`);
  const all = (first.out + second.out).trimEnd().split("\n").toSorted();
  assert.deepEqual(all, ["a", "b", "c", "d"]);
  assert.deepEqual([first.code, second.code], [0, 0]);
  assert.equal((await rig.line(`${READ} --exit-at-end`)).out, "");
  const [group] = JSON.parse((await rig.line("group describe billing --json")).out);
  assert.deepEqual([group.state, group.memberCount], ["Empty", 0]);
  assert.deepEqual(
    group.partitions.map(({ offset, lag }: { offset: number; lag: number }) => [offset, lag]),
    [
      [3, 0],
      [1, 0],
    ],
  );
});

test("each record is consumed once when a second member joins the group", async () => {
  const rig = await filled();
  const lines = [`${READ} --timeout 20000`, `${READ} --timeout 20000`];
  const outputs = await rig.together(lines, { apartMs: 1_000 });
  assert.deepEqual(outputs.join("").trimEnd().split("\n").toSorted(), ["a", "b", "c", "d"]);
});

test("a member leaves the group when standard output is closed", async () => {
  const rig = await filled();
  rig.sim.clock.schedule(9_000, () => rig.outputEnd.abort());
  assert.equal((await rig.line(READ)).code, 0);
  const [group] = JSON.parse((await rig.line("group describe billing --json")).out);
  assert.deepEqual([group.state, group.memberCount], ["Empty", 0]);
});

const failures = [
  ["consume orders --group g --partition 0", /--partition cannot be used with --group/],
  ["consume orders --group g --offset -5", /--offset: found '-5', expected earliest or latest/],
  ["consume nobody --group g", /Topic 'nobody' does not exist/],
] as const;

for (const [line, message] of failures) {
  test(`naru ${line}: fails with an actionable message`, async () => {
    const { code, err } = await (await filled()).line(line);
    assert.match(err, message);
    assert.equal(code, 1);
  });
}

test("a member that reads nothing commits its start position, so later records are not skipped", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create orders");
  await rig.line("produce orders", "before\n");
  assert.equal((await rig.line("consume orders --group billing --timeout 500")).out, "");
  await rig.line("produce orders", "meanwhile\n");
  const { out } = await rig.line("consume orders --group billing --timeout 500");
  assert.equal(out, "meanwhile\n");
});

test("a group that has read to the end of a transaction has no lag", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create orders");
  const kafka = new Kafka({ runtime: rig.sim });
  const producer = kafka.producer({ transactionalId: "a" });
  await rig.sim.run(producer.transaction((tx) => tx.send({ topic: "orders", value: "paid" })));
  await rig.sim.run(kafka.close());
  assert.equal((await rig.line(`${READ} --exit-at-end`)).out, "paid\n");
  const [group] = JSON.parse((await rig.line("group describe billing --json")).out);
  // The marker that ends the transaction has offset 1.
  assert.deepEqual([group.partitions[0].offset, group.partitions[0].lag], [2, 0]);
});

test("consumer settings are read from --command-config, and options override them", async () => {
  const rig = await filled();
  rig.files.set("f", "auto.offset.reset=earliest\ngroup.instance.id=till-a\ngroup.id=other\n");
  const { out } = await rig.line("consume orders --group billing --exit-at-end --command-config f");
  assert.deepEqual(out.trimEnd().split("\n").toSorted(), ["a", "b", "c", "d"]);
  const [group] = JSON.parse((await rig.line("group describe billing --json")).out);
  // A static member stays in the group after it closes.
  assert.deepEqual([group.name, group.memberCount], ["billing", 1]);
});

test("two members of a consumer group divide its partitions and read each record once", async () => {
  const rig = await filled();
  rig.files.set("f", "group.protocol=consumer\n");
  const line = `${READ} --command-config f`;
  const outputs = await rig.together([`${line} --timeout 20000`, `${line} --timeout 20000`], {
    apartMs: 1_000,
  });
  assert.deepEqual(outputs.join("").trimEnd().split("\n").toSorted(), ["a", "b", "c", "d"]);
  await rig.line("produce orders", "e\n");
  assert.equal((await rig.line(`${line} --exit-at-end`)).out, "e\n");
});
