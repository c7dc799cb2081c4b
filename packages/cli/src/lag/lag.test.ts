import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import type { GroupLag } from "@naru/monitor";
import { CommandRig } from "../command.fixture.ts";
import { ESCAPE, LagScreen } from "./lag-screen.ts";

/** Creates group `billing` with a lag of three records for 45 s, and `audit` with no lag. */
async function lagging(starting = CommandRig.start()): Promise<CommandRig> {
  const rig = await starting;
  await rig.line("topic create orders");
  await rig.line("produce orders", "a\nb\nc\nd\n");
  await rig.line("consume orders --group billing --from-beginning --max-messages 1");
  await rig.line("consume orders --group audit --from-beginning --max-messages 4");
  await rig.sim.run(rig.sim.clock.after(45_000));
  return rig;
}

test(
  "lag prints one snapshot without a terminal, and --fail-above sets the exit code",
  slow,
  async () => {
    const rig = await lagging();
    const [titles, worst, other] = (await rig.line("lag")).out.split("\n");
    assert.match(titles!, /^GROUP +LAG +WAITING +IN\/S +OUT\/S +TREND +HEALTH +REASON$/);
    assert.match(worst!, /^billing +3 +\d\d s +- +- +- +ok /);
    assert.match(other!, /^audit +0 +0 s /);
    const json = (await rig.line("lag --json")).out.trimEnd();
    assert.equal(json, JSON.stringify(JSON.parse(json), undefined, 2));
    assert.match((await rig.line("lag billing")).out, /\norders +0 +1 +4 +3 /);
    for (const [argLine, code] of Object.entries({
      "2": 2,
      "3": 0,
      "30s": 2,
      "2m": 0,
      "0 audit": 0,
    })) {
      assert.equal((await rig.line(`lag --fail-above ${argLine}`)).code, code, argLine);
    }
    assert.deepEqual(await rig.line("lag biling"), {
      code: 1,
      out: "",
      err: "Consumer group 'biling' was not found. Did you mean 'billing'?",
    });
    await rig.kafkaTool(
      "kafka-consumer-groups",
      "--bootstrap-server localhost:9092 --delete-offsets --group audit --topic orders",
    );
    assert.equal((await rig.line("lag")).code, 0);
    const { code, err } = await rig.line("lag --fail-above 3");
    assert.deepEqual([code, err], [1, "The lag is unknown for: audit."]);
  },
);

test("lag shows a redrive group only if it is named", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create orders-dlt");
  await rig.line("produce orders-dlt", "a\nb\nc\n");
  await rig.line("dlt discard orders-dlt --limit 1 --yes");

  assert.equal((await rig.line("lag --json")).out.trim(), "[]");
  for (const flags of ["--json", "--json --include-groups orders*"]) {
    const { out, err } = await rig.line(`lag orders-dlt.redrive ${flags}`);
    assert.equal(err, "");
    assert.equal((JSON.parse(out) as GroupLag).lag, 2);
  }
});

test("--fail-above fails for a partition that is stuck before its first commit", slow, async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create orders --partitions 2");
  const kafka = new Kafka({ bootstrapServers: "localhost:9092", runtime: rig.sim });
  await rig.sim.run(async () => {
    const groupId = "billing";
    const offsets = [{ topic: "orders", partition: 0, offset: 0 }];
    await kafka.admin().alterConsumerGroupOffsets(groupId, offsets);
    const consumer = kafka.consumer({ groupId, topics: ["orders"], enableAutoCommit: false });
    await consumer.poll({ timeoutMs: 10_000 });
    await kafka.producer().send({ topic: "orders", partition: 1, value: "x" });
    await rig.sim.clock.after(180_000);
  });

  const { code, out } = await rig.line("lag billing --fail-above 1m");
  assert.equal(code, 2);
  assert.match(out, /stalled.*\norders-1 has had records but no commit.*\nNext step: Check/);
  assert.equal((await rig.line("lag --fail-above 1h")).code, 1);
  assert.equal((await rig.line("lag")).code, 0);
});

test("--fail-above ignores excluded groups, but fails if --max-groups skips any", async () => {
  const rig = await lagging();
  for (const filter of ["--exclude-groups bill*", "--include-groups audit"])
    assert.equal((await rig.line(`lag --fail-above 0 ${filter}`)).code, 0);
  const { code, err } = await rig.line("lag --fail-above 100 --max-groups 1");
  assert.equal(code, 1);
  assert.match(err, /reached its group limit of 1,/);
  assert.match((await rig.line("lag --max-groups 0")).err, /--max-groups is 0/);
});

test("--fail-above fails if --include-groups matches no group", async () => {
  const { code, err } = await (await lagging()).line("lag --fail-above 0 --include-groups biling");
  assert.equal(code, 1);
  assert.match(err, /No group matches --include-groups/);
});

test("lag fails if it cannot list the groups or read their offsets", async () => {
  let failedApi = "";
  const rig = await lagging(
    CommandRig.startCluster("a", {
      testHooks: {
        starting() {},
        intercept: (request) =>
          request.api === failedApi ? request.fail("UNKNOWN_SERVER_ERROR") : request.handle(),
      },
    }),
  );
  for (const line of ["lag", "lag billing", "lag --max-groups 1"])
    assert.equal((await rig.line(line)).code, 0, line);

  for (failedApi of ["ListGroups", "OffsetFetch", "ListOffsets"])
    for (const line of ["lag", "lag billing --json"])
      assert.equal((await rig.line(line)).code, 1, `${line} without ${failedApi}`);
});

test("lag fails after ten seconds without a broker, and reports the address", async () => {
  const rig = await CommandRig.start();
  const beganMs = rig.sim.clock.nowMs();
  const { code, err } = await rig.line("lag --bootstrap-server localhost:1");
  assert.deepEqual([code, Math.floor((rig.sim.clock.nowMs() - beganMs) / 1_000)], [1, 10]);
  assert.match(err, /cannot reach a broker at localhost:1: .*\nStart a broker with 'naru start'/);
});

test("monitor reports all invalid flags together, without printing secrets", async () => {
  const rig = await CommandRig.start();
  const { code, err } = await rig.line(
    "monitor --interval soon --detail topik --alert slacc:https://h/SECRET --listen 0.0.0.0:1 --history h --no-history --alert-after 15",
  );
  assert.equal(code, 1);
  for (const part of [
    "found 6 problems",
    '--alert-after is "15", expected',
    "--interval is 'soon'",
    "mean 'topic'",
    "mean 'slack'",
    "--token-file",
    "cannot be used together",
  ])
    assert.ok(err.includes(part), err);
  assert.ok(!err.includes("SECRET"));
});

test("key presses sort, filter and open groups in the lag screen, which escapes control characters", async () => {
  const found = JSON.parse((await (await lagging()).line("lag --json")).out) as GroupLag[];
  const groups = [...found, { ...found[1]!, groupId: `x${ESCAPE}[2J` }];
  const view = {
    summaries: () => [...groups],
    group: (id: string) => groups.find(({ groupId }) => groupId === id),
  };
  const facts = {
    view,
    status: { isUp: true, updatedMs: 0, lookMs: 0, failure: null, notices: [] },
    nowMs: 0,
    rows: 24,
  };
  const screen = new LagScreen(undefined);
  const rowsAfter = (...keys: string[]): string[] => {
    for (const key of keys) assert.ok(screen.handleKey(key));
    return screen
      .lines(facts)
      .filter(({ style }) => style === "ok" || style === "chosen")
      .map(({ text }) => text.split(" ")[0]!);
  };
  assert.deepEqual(rowsAfter(), ["billing", "audit", "x\\u001b[2J"]);
  assert.deepEqual(rowsAfter("s", "s", "s"), ["audit", "billing", "x\\u001b[2J"]);
  assert.deepEqual(rowsAfter("/", "b", "q", "\u007f", "\r"), ["billing"]);
  assert.deepEqual(rowsAfter("\r"), ["orders"]);
  assert.equal(rowsAfter(ESCAPE).length, 3);
  assert.equal(screen.handleKey("q"), false);
});

test("unknown flags are reported together with invalid values, with spelling suggestions", async () => {
  const rig = await CommandRig.start();
  for (const command of ["lag", "monitor", "console"]) {
    const { code, err } = await rig.line(`${command} --intervall 5s --late-after x --wrong=SECRET`);
    assert.equal(code, 1);
    assert.match(
      err,
      /3 problems.*--intervall .* mean --interval\?.*--wrong .*--late-after is 'x'/s,
    );
    assert.doesNotMatch(err, /SECRET/);
  }
  assert.match((await rig.line("monitor --always-alert x")).err, /--always-alert is an unknown/);
  assert.match((await rig.line("lag one two")).err, /1 unexpected argument/);
});
