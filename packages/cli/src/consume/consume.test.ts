import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

async function filled(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line("topic create t --partitions 2");
  await rig.line("produce t --partition 0", "a0\na1\na2\n");
  await rig.sim.clock.advance(60_000);
  await rig.line("produce t --partition 1 --key-separator :", "k:b0\nk:b1\n");
  return rig;
}

const readings = [
  ["--from-beginning --partition 0", "a0\na1\na2\n"],
  ["--offset earliest --partition 1", "b0\nb1\n"],
  ["--offset 1 --partition 0", "a1\na2\n"],
  ["--offset -1", "a2\nb1\n"],
  ["--offset latest", ""],
  ["--offset 0 --partition 0 --isolation read_committed", "a0\na1\na2\n"],
  ["--offset 2026-01-01T00:00:30Z", "b0\nb1\n"],
  ["--from-beginning --partition 1,0 --max-messages 1", "b0\n"],
  ["--offset 0 --partition 1 --format %p-%o-%k-%v-%K;", "1-0-k-b0-1;1-1-k-b1-1;"],
  ["--offset 0 --partition 1 --format %v\\x41 --encoding hex", "6230A6231A"],
] as const;

for (const [options, expected] of readings) {
  test(`consume ${options} --exit-at-end`, async () => {
    const rig = await filled();
    const result = await rig.line(`consume t ${options} --exit-at-end`);
    assert.deepEqual(result, { code: 0, out: expected, err: "" });
  });
}

test("large and small values are printed exactly and in order", async () => {
  const rig = await CommandRig.start();
  const sizes = [65_537, 1, 0, 65_536, 200_000, 200_000, 2, 70_000];
  const values = sizes.map((size, index) => String(index).repeat(size));
  await rig.line("produce t", values.join("\n"));

  for (const end of ["", ";"]) {
    const { out } = await rig.line(`consume t --from-beginning --exit-at-end --format %v${end}`);
    assert.ok(out === values.join(end) + end);
  }
});

const failures = [
  ["consume nobody", /Topic 'nobody' does not exist\. Run 'naru topic list'/],
  ["consume t --partition 2", /--partition: found '2', expected 0 to 1/],
  ["consume t --offset 3", /--offset: found 3, expected at most 2, the end offset of t-1/],
  ["consume t --offset soon", /--offset: found 'soon', expected earliest, latest, an offset/],
  ["consume t --format %q", /--format: unknown sequence '%q'/],
] as const;

for (const [line, message] of failures) {
  test(`${line}: fails with an actionable message`, async () => {
    const rig = await filled();
    const { code, err } = await rig.line(line);
    assert.match(err, message);
    assert.equal(code, 1);
  });
}

test("binary values survive a produce and consume round trip", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create t");
  const bytes = String.fromCharCode(...Array.from({ length: 256 }, (_, byte) => byte)).replace(
    "\n",
    "",
  );
  await rig.line("produce t", `${bytes}\n`);
  const raw = await rig.line("consume t --from-beginning --exit-at-end");
  assert.equal(raw.out, `${bytes}\n`);
  const { out } = await rig.line("consume t --from-beginning --exit-at-end --json");
  const { valueBase64 } = JSON.parse(out);
  assert.equal(Buffer.from(valueBase64, "base64").toString("latin1"), bytes);
});

test("consume exits after --timeout passes without a record", async () => {
  const rig = await filled();
  const before = rig.sim.clock.monotonicMs();
  const { code, out } = await rig.line("consume t --from-beginning --timeout 5000 --partition 0");
  assert.deepEqual([code, out], [0, "a0\na1\na2\n"]);
  assert.ok(rig.sim.clock.monotonicMs() - before >= 5_000);
});

test("consume exits with code 0 on a stop signal", async () => {
  const rig = await filled();
  rig.sim.clock.schedule(3_000, () => rig.stop.abort());
  const result = await rig.line("consume t --from-beginning --partition 0");
  assert.deepEqual(result, { code: 0, out: "a0\na1\na2\n", err: "" });
});

for (const limit of ["--exit-at-end", "--max-messages 9"]) {
  test(`consume fails if a signal arrives before ${limit} is reached`, async () => {
    const rig = await filled();
    rig.stop.abort();

    const result = await rig.line(`consume t --from-beginning ${limit}`);

    const err = "The command was interrupted. The output is incomplete.";
    assert.deepEqual(result, { code: 1, out: "", err });
  });

  test(`a closed pipe ends consume ${limit} with code 0`, async () => {
    const rig = await filled();
    rig.outputEnd.abort();

    const { code, err } = await rig.line(`consume t --from-beginning ${limit}`);

    assert.deepEqual([code, err], [0, ""]);
  });
}

test("consume fails if --timeout expires before --exit-at-end is reached", async () => {
  const rig = await filled();

  const { code, err } = await rig.line("consume t --from-beginning --exit-at-end --timeout 0");

  assert.equal(code, 1);
  assert.match(err, /^--timeout expired before the end offsets were reached/);
});

test("--timeout ends a read promptly after the partition's broker has stopped", async () => {
  const rig = await CommandRig.startCluster("a");
  await rig.line("produce t", "a\n");
  const { clock } = rig.sim;
  const startMs = clock.monotonicMs();
  clock.schedule(3_000, () => void rig.brokers.get(1)!.close());

  const { code, out } = await rig.line("consume t --from-beginning --timeout 8000");

  assert.deepEqual([code, out], [0, "a\n"]);
  assert.ok(clock.monotonicMs() - startMs < 15_000);
});
