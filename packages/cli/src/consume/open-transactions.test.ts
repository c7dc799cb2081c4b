import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { CommandRig } from "../command.fixture.ts";

const READ = "consume t --from-beginning --format %v";
const NOTE =
  "t-0: a transaction is open at offset 1, so the committed records after it cannot be read " +
  "yet. Run 'naru transaction list' to find it.";

/** Writes "a", then "o" in a transaction that stays open, and then "b" as `later` says. */
async function withOpenTransaction(later: "plain" | "commit" | "abort") {
  const rig = await CommandRig.start({
    "transaction.state.log.num.partitions": 1,
    "offsets.topic.num.partitions": 1,
  });
  const kafka = new Kafka({ runtime: rig.sim });
  const begin = async (value: string) => {
    const transaction = await kafka.producer({ transactionalId: value }).beginTransaction();
    await transaction.send({ topic: "t", value });
    return transaction;
  };

  await rig.line("produce t", "a\n");
  const open = await rig.sim.run(begin("o"));
  if (later === "plain") await rig.line("produce t", "b\n");
  else await rig.sim.run(async () => (await begin("b"))[later]());
  await rig.sim.clock.advance(100);
  return { rig, open };
}

for (const [later, flags] of [
  ["plain", ""],
  ["commit", ""],
  ["plain", " --group g"],
] as const) {
  test(`--exit-at-end${flags} fails if an open transaction hides a ${later} record`, async () => {
    const { rig } = await withOpenTransaction(later);

    const result = await rig.line(`${READ} --exit-at-end${flags}`);

    assert.deepEqual(result, { code: 1, out: "a", err: `${NOTE}\nThe output is incomplete.` });
  });
}

test("--exit-at-end succeeds at once if an open transaction hides nothing committed", async () => {
  const { rig } = await withOpenTransaction("abort");
  const startMs = rig.sim.clock.monotonicMs();

  assert.deepEqual(await rig.line(`${READ} --exit-at-end`), { code: 0, out: "a", err: "" });
  assert.ok(rig.sim.clock.monotonicMs() - startMs < 1_000);
});

test("--exit-at-end waits for a short transaction, and skips its aborted records", async () => {
  const { rig, open } = await withOpenTransaction("plain");
  rig.sim.clock.schedule(4_000, () => void open.abort());

  assert.deepEqual(await rig.line(`${READ} --exit-at-end`), { code: 0, out: "ab", err: "" });
});

test("a count that is reached before the open transaction succeeds", async () => {
  const { rig } = await withOpenTransaction("plain");

  for (const flags of ["--max-messages 1", "--max-messages 1 --exit-at-end"])
    assert.deepEqual(await rig.line(`${READ} ${flags}`), { code: 0, out: "a", err: "" });
});

test("a read that waits or times out names the open transaction once", async () => {
  const { rig, open } = await withOpenTransaction("plain");
  for (const timeoutMs of [200, 8_000]) {
    const result = await rig.line(`${READ} --timeout ${timeoutMs}`);
    assert.deepEqual(result, { code: 0, out: "a", err: NOTE });
  }

  rig.sim.clock.schedule(10_000, () => void open.commit());
  const result = await rig.line("consume t --offset 2 --max-messages 1");
  assert.deepEqual(result, { code: 0, out: "b\n", err: NOTE });
});
