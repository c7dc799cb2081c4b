import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { CommandRig } from "../command.fixture.ts";

/** Checks every count, up to more than the topic has. Each value is one character. */
async function assertTails(rig: CommandRig, values: string, flags = ""): Promise<void> {
  for (let count = 0; count <= values.length + 1; count += 1) {
    const result = await rig.line(`consume t --offset -${count} --exit-at-end --format %v${flags}`);
    assert.deepEqual(result, { code: 0, out: count === 0 ? "" : values.slice(-count), err: "" });
  }
}

test("--offset -N counts only the records that the isolation level returns", async () => {
  const rig = await CommandRig.start({ "transaction.state.log.num.partitions": 1 });
  const kafka = new Kafka({ runtime: rig.sim });
  await rig.sim.run(async () => {
    const producer = kafka.producer({ transactionalId: "shop" });
    for (const [values, end] of [
      ["ab", "commit"],
      ["c", "commit"],
      ["xy", "abort"],
      ["o"],
    ] as const) {
      const transaction = await producer.beginTransaction();
      await transaction.send(values.split("").map((value) => ({ topic: "t", value })));
      if (end !== undefined) await transaction[end]();
    }
  });

  await assertTails(rig, "abc");
  await assertTails(rig, "abcxyo", " --isolation read_uncommitted");
});

test("--offset -N does not count the offsets that compaction has removed", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create t --config cleanup.policy=compact --config segment.ms=1000");
  for (const lines of [`1:a\n2:b\n${"3:c\n".repeat(20)}`, "4:d\n"]) {
    await rig.line("produce t --key-separator :", lines);
    await rig.sim.clock.advance(60_000);
  }

  await assertTails(rig, "abcd");
});
