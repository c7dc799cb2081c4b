import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

const DLT = "mail-dlt";

/** Creates a rig with two dead letters that are plain records without failure headers. */
async function rigWithDeadLetters(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line(`topic create mail mail-retry ${DLT} --partitions 1`);
  const lines = "k1=first\nk2=second\n";
  await rig.line(`produce ${DLT} --key-separator =`, lines);
  return rig;
}

test("dlt list, show, redrive and discard manage the records of a dead-letter topic", async () => {
  const rig = await rigWithDeadLetters();
  assert.match((await rig.line("dlt list")).out, /^TOPIC .*\nmail-dlt +2 .*unknown 2\n$/);
  assert.match(
    (await rig.line(`dlt show ${DLT} --key k2`)).out,
    /offset 1, key k2, .*\n {2}second\n$/,
  );
  const shown = (await rig.line(`dlt show ${DLT} --json`)).out.trim().split("\n");
  assert.deepEqual(
    shown.map((line) => JSON.parse(line)).map(({ key, value, failure }) => [key, value, failure]),
    [
      ["k1", "first", null],
      ["k2", "second", null],
    ],
  );
  const to = `dlt redrive ${DLT} --key k1 --to mail`;
  const would = await rig.line(`${to} --dry-run`);
  assert.equal(would.out, "1 dead letter of mail-dlt would go to mail.\n");
  assert.match(would.err, /arrive after newer records/);
  assert.equal((await rig.line(to)).out, "1 dead letter of mail-dlt went to mail.\n");
  assert.equal((await rig.line("consume mail --from-beginning --exit-at-end")).out, "first\n");
  assert.equal((await rig.line(to)).err, "mail-dlt has no matching dead letters.");
  assert.match(
    (await rig.line(`dlt discard ${DLT} --at 0:0 --yes`)).err,
    /no matching dead letters/,
  );
  const discarded = await rig.line(`dlt discard ${DLT} --at 0:1 --yes --json`);
  assert.deepEqual(JSON.parse(discarded.out), { topic: DLT, count: 1, dryRun: false });
  assert.equal((await rig.line(`dlt show ${DLT}`)).err, "mail-dlt has no pending dead letters.");
});

test("dlt discard prompts for confirmation and accepts only yes", async () => {
  const rig = await rigWithDeadLetters();
  const unasked = await rig.line(`dlt discard ${DLT}`);
  assert.equal(unasked.code, 1);
  assert.match(unasked.err, /--yes is required/);
  rig.isInteractive = true;
  const no = await rig.line(`dlt discard ${DLT}`, "no\n");
  assert.equal(no.code, 1);
  assert.equal(
    no.err,
    "Discard 2 dead letters of mail-dlt? Type yes to confirm.\nNothing was discarded.",
  );
  const yes = await rig.line(`dlt discard ${DLT}`, "yes\n");
  assert.equal(yes.out, "Discarded 2 dead letters from mail-dlt.\n");
});

test("the exit code is 1 if a named dead letter is not pending, and 0 if there is no work", async () => {
  const rig = await rigWithDeadLetters();
  for (const [line, code, message] of [
    [`redrive ${DLT} --to mail --at 0:7`, 1, /no matching/],
    [`redrive ${DLT} --to mail --key k7 --json`, 1, /^$/],
    [`discard ${DLT} --yes --key k7`, 1, /no matching/],
    [`show ${DLT} --at 0:7`, 1, /no matching/],
    [`show ${DLT} --key k7`, 0, /no matching/],
    [`redrive ${DLT} --to mail --error Timeout`, 0, /no matching/],
    [`discard ${DLT} --dry-run --at 0:0 --at 0:1 --limit 1`, 0, /^$/],
    [`redrive ${DLT} --to mail --at 0:0 --at 0:7`, 1, /only 1 of 2 positions/],
    [`discard ${DLT} --yes --at 0:0 --at 0:1`, 1, /only 1 of 2 positions/],
    [`redrive ${DLT} --to mail`, 0, /no pending/],
  ] as const) {
    const result = await rig.line(`dlt ${line}`);
    assert.equal(result.code, code, line);
    assert.match(result.err, message, line);
  }
});

test("--group selects the dead letters of one group, and names the groups if it has none", async () => {
  const rig = await rigWithDeadLetters();
  for (const group of ["a", "b"]) {
    const headers = `--header kafka_original-topic=mail --header kafka_dlt-original-consumer-group=${group}`;
    assert.equal((await rig.line(`produce ${DLT} ${headers}`, `${group}\n`)).code, 0);
  }

  for (const command of ["show", "redrive --to mail --json", "discard --yes"]) {
    assert.deepEqual(await rig.line(`dlt ${command} ${DLT} --group c`), {
      code: 1,
      out: "",
      err:
        "naru: --group: mail-dlt has no pending dead letters of group 'c'. " +
        "Groups with pending dead letters: (no group header), a, b.",
    });
  }
  assert.match((await rig.line(`dlt show ${DLT} --group b`)).out, /^.*\n.*group b\n {2}b\n$/);
  assert.match((await rig.line(`dlt show ${DLT} --group b --at 0:2`)).err, /no matching/);

  const { out, err } = await rig.line(`dlt redrive ${DLT} --group a --to mail`);
  assert.equal(out, "1 dead letter of mail-dlt went to mail.\n");
  assert.match(err, /^Every consumer group of mail receives the records/);
  assert.match((await rig.line(`dlt discard ${DLT} --group b --yes`)).out, /Discarded 1 dead/);
  assert.match((await rig.line("dlt list")).out, /mail-dlt +2 /);
});

test("--rate spaces the redriven records", async () => {
  const rig = await rigWithDeadLetters();
  const startMs = rig.sim.clock.monotonicMs();
  assert.equal((await rig.line(`dlt redrive ${DLT} --to mail --rate 0.05`)).code, 0);
  assert.ok(rig.sim.clock.monotonicMs() - startMs >= 20_000);
});

test("an interrupted dlt command exits with 1", async () => {
  const rig = await rigWithDeadLetters();
  for (const line of [`show ${DLT}`, `redrive ${DLT} --to mail`, `discard ${DLT} --yes`]) {
    const stop = (rig.stop = new AbortController());
    rig.sim.clock.schedule(1, () => stop.abort());
    assert.equal((await rig.line(`dlt ${line}`)).code, 1, line);
  }
});

const failures = [
  [
    `dlt redrive ${DLT}`,
    /the record came from an unknown topic.* Specify the destination topic with --to\./,
  ],
  [`dlt redrive ${DLT} --to ${DLT}`, /to: mail-dlt is the dead-letter topic itself/],
  [`dlt redrive ${DLT} --to nowhere`, /nowhere/],
  [`dlt redrive ${DLT} --rate 0`, /--rate: found '0', expected records per second above 0/],
  [`dlt redrive ${DLT} --rate fast`, /--rate: found 'fast'/],
  ["dlt show nowhere", /nowhere/],
  [`dlt show ${DLT} --at 7`, /--at: found '7', expected a partition and an offset/],
] as const;

for (const [line, message] of failures) {
  test(`${line}: fails with an explanation`, async () => {
    const rig = await rigWithDeadLetters();
    const { code, out, err } = await rig.line(line);
    assert.match(err, message);
    assert.deepEqual({ code, out }, { code: 1, out: "" });
  });
}

test("an interrupted dlt show fails", async () => {
  const rig = await rigWithDeadLetters();
  rig.stop.abort();

  const err = "Interrupted after 0 dead letters. More may be pending.";
  assert.deepEqual(await rig.line(`dlt show ${DLT}`), { code: 1, out: "", err });
});
