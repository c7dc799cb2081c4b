import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

/** Creates topic orders with ten records in partition 0, and commits offset 4 for group billing. */
async function filled(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line("topic create orders --partitions 2");
  const lines = Array.from({ length: 10 }, (_, index) => `line ${index}\n`).join("");
  await rig.line("produce orders --partition 0", lines);
  assert.equal((await rig.line("group reset-offsets billing --to 4 --topic orders:0")).code, 0);
  return rig;
}

test("a group created by reset-offsets can be listed, described and deleted", async () => {
  const rig = await filled();
  assert.equal(
    (await rig.line("group list")).out,
    "GROUP    STATE  TYPE\nbilling  Empty  classic\n",
  );
  assert.equal(
    (await rig.line("group describe billing")).out,
    "billing  (Empty, members: 0, coordinator: 1)\n" +
      "TOPIC   PARTITION  OFFSET  END-OFFSET  LAG  MEMBER\n" +
      "orders          0       4          10    6  -\n",
  );
  const [described] = JSON.parse((await rig.line("group describe billing --json")).out);
  const partition = { topic: "orders", partition: 0, offset: 4, endOffset: 10, lag: 6 };
  assert.deepEqual(described.partitions, [{ ...partition, memberId: null }]);
  const members = await rig.line("group members billing");
  assert.deepEqual(members, {
    code: 0,
    out: "",
    err: "Group billing has no members: its state is Empty.",
  });
  assert.equal((await rig.line("group delete billing")).out, "Deleted group billing.\n");
  assert.deepEqual(await rig.line("group list --json"), { code: 0, out: "[]\n", err: "" });
});

const targets = [
  ["earliest", 0],
  ["latest", 10],
  ["current", 4],
  ["7", 7],
  ["10", 10],
  ["+2", 6],
  ["-3", 1],
  ["2001-01-01T00:00:00Z", 0],
  ["P9999D", 0],
] as const;

for (const [where, offset] of targets) {
  test(`group reset-offsets --to ${where}: commits the offset, or only prints it with --dry-run`, async () => {
    const rig = await filled();
    const line = `group reset-offsets billing --to ${where}`;
    const table = `TOPIC   PARTITION  OLD-OFFSET  NEW-OFFSET\norders          0           4  ${String(offset).padStart(10)}\n`;
    assert.deepEqual(await rig.line(`${line} --dry-run`), { code: 0, out: table, err: "" });
    const offsetNow = async (): Promise<number> =>
      JSON.parse((await rig.line("group describe billing --json")).out)[0].partitions[0].offset;
    assert.equal(await offsetNow(), 4);
    assert.equal((await rig.line(line)).out, table);
    assert.equal(await offsetNow(), offset);
  });
}

test("an offset beyond every end, such as a time in milliseconds, changes nothing", async () => {
  const rig = await filled();
  for (const to of ["11", "1800000000000", "1800000000000 --dry-run"]) {
    const { code, out, err } = await rig.line(`group reset-offsets billing --to ${to}`);
    assert.deepEqual({ code, out }, { code: 1, out: "" });
    assert.match(err, /beyond the end of every selected partition.* is 10\. Write a time as/);
  }
  assert.match((await rig.line("group describe billing")).out, /orders +0 +4 /);
});

test("an offset beyond the end of only some partitions is clamped there, with a warning", async () => {
  const rig = await filled();
  await rig.line("topic create empty --partitions 1");
  const { code, out, err } = await rig.line(
    "group reset-offsets billing --to 9 --topic orders:0 --topic empty --json",
  );
  assert.deepEqual(JSON.parse(out), [
    { topic: "empty", partition: 0, oldOffset: null, offset: 0 },
    { topic: "orders", partition: 0, oldOffset: 4, offset: 9 },
  ]);
  assert.match(err, /\(9\) is higher than latest.*empty-0.*set to 0/);
  assert.equal(code, 0);
});

const failures = [
  ["group describe nobody billing", /Group 'nobody' does not exist\. Run 'naru group list'/],
  ["group members nobody", /Group 'nobody' does not exist/],
  ["group delete nobody", /Group 'nobody' does not exist/],
  ["group reset-offsets billing", /--to is required/],
  ["group reset-offsets billing --to soon", /--to: found 'soon', expected earliest, latest/],
  [
    "group reset-offsets fresh --to latest",
    /Group fresh has no committed offsets\. Specify a topic/,
  ],
  ["group reset-offsets fresh --to 1 --topic none", /Topic 'none' does not exist/],
  ["group reset-offsets fresh --to 1 --topic orders:x", /--topic: found 'orders:x', expected/],
  [
    "group reset-offsets fresh --to 1 --topic orders:9",
    /orders:9 does not exist.*'naru topic describe orders'/,
  ],
  [
    "group reset-offsets fresh --to -1 --topic orders",
    /Cannot shift.*no current.*\. Use earliest, latest/,
  ],
] as const;

for (const [line, message] of failures) {
  test(`naru ${line}: fails with an actionable message`, async () => {
    const rig = await filled();
    const { code, err } = await rig.line(line);
    assert.match(err, message);
    assert.equal(code, 1);
  });
}
