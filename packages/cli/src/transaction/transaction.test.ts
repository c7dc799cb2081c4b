import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { CommandRig } from "../command.fixture.ts";

test("a fenced transactional ID is listed and described with no open transaction", async () => {
  const rig = await CommandRig.start();
  await makeId(rig, "pay-0");
  await makeId(rig, "ship-0");
  const { out } = await rig.line("transaction list");
  assert.match(
    out,
    /^TRANSACTIONAL-ID +STATE +PRODUCER-ID +COORDINATOR\npay-0 +Empty .*\nship-0 +Empty/,
  );
  const matching = JSON.parse((await rig.line("transaction list --pattern pay-0 --json")).out);
  assert.deepEqual(
    matching.map(({ transactionalId, state }: Record<string, string>) => [transactionalId, state]),
    [["pay-0", "Empty"]],
  );
  const described = await rig.line("transaction describe pay-0");
  const [title, producer, open] = described.out.split("\n");
  assert.equal(title, "pay-0  (Empty, coordinator: 1)");
  assert.match(producer ?? "", /^ {2}producer \d+, epoch 0, timeout 30000 ms$/);
  assert.equal(open, "  No open transaction.");
  const [json] = JSON.parse((await rig.line("transaction describe pay-0 --json")).out);
  assert.deepEqual([json.state, json.startMs, json.partitions], ["Empty", null, []]);
});

test("abort --id fences the producer by bumping its epoch", async () => {
  const rig = await CommandRig.start();
  await makeId(rig, "pay-0");
  assert.deepEqual(await rig.line("transaction abort --id pay-0"), { code: 0, out: "", err: "" });
  assert.match((await rig.line("transaction describe pay-0")).out, /, epoch 1,/);
});

test("abort --id fails for an unknown ID and does not create it", async () => {
  const rig = await CommandRig.start();
  assert.equal((await rig.line("transaction abort --id tyop")).code, 1);
  assert.equal((await rig.line("transaction list --json")).out, "[]\n");
});

test("abort --partition rejects a transaction that can still commit", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create orders");
  const kafka = new Kafka({ runtime: rig.sim });
  const tx = await rig.sim.run(kafka.producer({ transactionalId: "pay-0" }).beginTransaction());
  await rig.sim.run(tx.send({ topic: "orders", partition: 0, value: "paid" }));

  const { code, err } = await rig.line("transaction abort --partition orders:0 --start-offset 0");
  await rig.sim.run(tx.commit().then(() => kafka.close()));

  assert.equal(code, 1);
  assert.match(err, /not hanging.*'pay-0'.*--id/);
});

test("find-hanging and list report empty results", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create orders");
  const result = await rig.line("transaction find-hanging --topic orders --older-than 0");
  assert.deepEqual(result, { code: 0, out: "", err: "No hanging transactions found." });
  assert.equal((await rig.line("transaction find-hanging --json")).out, "[]\n");
  assert.equal((await rig.line("transaction list")).err, "No transactional IDs found.");
});

/** Creates a transactional ID as a side effect of force-terminating it with Kafka's tool. */
async function makeId(rig: CommandRig, id: string): Promise<void> {
  const argLine = `--bootstrap-server localhost:9092 forceTerminateTransaction --transactionalId ${id}`;
  assert.equal((await rig.kafkaTool("kafka-transactions", argLine)).code, 0);
}

const failures = [
  [
    "transaction describe nobody",
    /Transactional ID 'nobody' does not exist\. Run 'naru transaction list'/,
  ],
  ["transaction abort", /exactly one of --id and --partition \(found neither\)/],
  [
    "transaction abort --id a --partition t:0",
    /exactly one of --id and --partition \(found both\)/,
  ],
  [
    "transaction abort --id a --start-offset 3",
    /--start-offset 3 can only be used with --partition/,
  ],
  [
    "transaction abort --id nobody",
    /Transactional ID 'nobody' does not exist\. Run 'naru transaction list'/,
  ],
  ["transaction abort --partition no:0 --start-offset 3", /Topic 'no' does not exist\./],
  [
    "transaction abort --partition t:9 --start-offset 3",
    /'t:9' does not exist.*'naru topic describe t'/,
  ],
  ["transaction abort --partition t", /--partition: found 't', expected TOPIC:N/],
  ["transaction abort --partition t:0", /--start-offset is required with --partition/],
  [
    "transaction abort --partition t:0 --start-offset 3",
    /No open transaction starts at offset 3 in t-0/,
  ],
  ["transaction find-hanging --topic nowhere", /Topic 'nowhere' does not exist/],
  [
    "transaction find-hanging --broker 9",
    /--broker: found 9, expected one of the cluster's brokers: 1\./,
  ],
  ["transaction list --pattern (", /--pattern: found '\(', expected a regular expression in RE2/],
] as const;

for (const [line, message] of failures) {
  test(`naru ${line}: fails with an actionable message`, async () => {
    const rig = await CommandRig.start();
    await rig.line("topic create t");
    const { code, out, err } = await rig.line(line);
    assert.deepEqual([code, out], [1, ""]);
    assert.match(err, message);
  });
}
