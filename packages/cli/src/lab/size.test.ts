import assert from "node:assert/strict";
import { test } from "node:test";
import { sample, slow } from "@naru/harness/test-size";
import { connect, indexes } from "@naru/lab/tools";
import { CommandRig } from "../command.fixture.ts";

async function withTopic() {
  const rig = await CommandRig.start();
  await rig.line("topic create emails --partitions 2");
  const kafka = connect({ access: { bootstrapServers: "localhost:9092" }, runtime: rig.sim });
  const producer = kafka.producer();
  const { clock } = rig.sim;
  return {
    rig,
    send: (count: number, ageMs = 0, partitionCount = 2) =>
      producer.send(
        indexes(count).map((index) => ({
          topic: "emails",
          partition: index % partitionCount,
          value: "x",
          timestamp: clock.nowMs() - ageMs,
        })),
      ),
    work: async (recordMs: number) => {
      const consumer = kafka.consumer({
        groupId: "g",
        enableAutoCommit: true,
        topics: ["emails"],
        autoOffsetReset: "earliest",
      });
      for await (const _ of consumer) await clock.after(recordMs);
    },
  };
}

test("100 records/s at 30/s per server requires 400 threads on 4 servers", async () => {
  const { out } = await (
    await CommandRig.start()
  ).line("lab size --rate 100/s --per-server 30/s --threads 100");
  assert.deepEqual(out.split("\n").slice(0, 5), [
    "arrive      100/s, with 20 % to spare 120/s",
    "one server  30/s with 100 threads: 0.3/s a thread",
    "needed      120 / 0.3 = 400 threads, on 4 servers",
    "partitions  400, if each thread is a member of the group (Spring's concurrency)",
    '            4, if a server is one member and works on 100 keys at once (a listener with ordering "key"); ' +
      "12 allow for three times the load",
  ]);
});

test("20 MB/s requires 7 partitions if either producers or consumers are limited to 3 MB/s", async () => {
  const rig = await CommandRig.start();
  for (const flags of [
    "--per-partition 5MB/s --per-server 3MB/s",
    "--per-partition 3MB/s --per-server 5MB/s",
  ]) {
    assert.match(
      (await rig.line(`lab size --rate 20MB/s --headroom 0 ${flags}`)).out,
      /^partitions +7,/m,
    );
  }
});

test("the arrival rate is taken from the busiest hour of the last day", async () => {
  const { rig, send } = await withTopic();
  for (const [count, hours] of [
    [900, 30],
    [180, 7.2],
    [180, 6.8],
    [200, 0.5],
  ] as const)
    await rig.sim.run(send(count, hours * 3_600_000));
  assert.match(
    (await rig.line("lab size --topic emails --per-server 1/s")).out,
    /^arrive +0\.1\/s/,
  );
});

/** Sizes a topic that received `countAt(age)` records every 20 s for two hours. */
async function sizeOfTraffic(countAt: (ageMinutes: number) => number) {
  const { rig, send } = await withTopic();
  const ages = indexes(360).map((index) => (360 - index) * 20_000 - 10_000);
  await rig.sim.run(Promise.all(ages.map((ageMs) => send(countAt(ageMs / 60_000), ageMs))));
  return async (flags = ""): Promise<string> =>
    (await rig.line(`lab size --topic emails --per-server 0.3/s --threads 100${flags}`)).out;
}

for (const endAge of sample([35, 0, 50])) {
  test(`a ten-minute peak that ended ${endAge} minutes ago is reported with its servers`, async () => {
    const size = await sizeOfTraffic((age) => (age > endAge && age < endAge + 10 ? 20 : 1));

    const out = await size();
    assert.match(out, /on 1 server\n/);
    assert.match(out, RegExp(`about 1/s began ${endAge + 10} minutes ago, .* least 10 minutes`));
    assert.match(out, /peak needs 400 threads on 4 servers/);

    const forPeak = await size(/ --rate \S+s/.exec(out)![0]);
    assert.match(forPeak, /400 threads, on 4 servers/);
    assert.doesNotMatch(forPeak, /peak/);
    assert.equal(JSON.parse(await size(" --json")).peak.servers, 4);
  });
}

const peaklessTraffic: Record<string, (age: number) => number> = {
  "a batch that straddles two minutes": (age) => (Math.abs(age - 35) < 0.3 ? 500 : 1),
  "steady traffic": () => 5,
  "a batch every five minutes": (age) => (age % 5 < 0.3 ? 50 : 0),
  "a topic that is five minutes old": (age) => (age < 5 ? 20 : 0),
  "a few more records than usual": (age) => (age > 30 && age < 40 ? 2 : 1),
};
for (const [name, countAt] of sample(Object.entries(peaklessTraffic), 2)) {
  test(`no peak is reported for ${name}`, async () => {
    const out = await (await sizeOfTraffic(countAt))();
    assert.match(out, /^arrive/);
    assert.doesNotMatch(out, /peak/);
  });
}

test("lab size explains its wait for a group, and its alternative works", async () => {
  const { rig } = await withTopic();
  const line = "lab size --topic emails --rate 100/s";

  const { err } = await rig.line(`${line} --group g --time 1s`);
  const [, flags] = /^Watching .* have lag.*\n.*replace --group .* as in (.*)\.\n/.exec(err)!;

  assert.match((await rig.line(`${line} ${flags}`)).out, /on 4 servers/);
});

for (const [flags, expected] of sample([
  ["--json", [8, 2]],
  ["--json --threads 100", [8, 100, 400]],
  ["--json --threads 2", [8, 2]],
  ["--json --concurrency 5", [8, 10]],
  ["--json --concurrency 1 --threads 4", [16, 4]],
])) {
  test(`the per-server rate is measured from group members that lag, with ${flags}`, async () => {
    const { rig, send, work } = await withTopic();
    await rig.sim.run(send(600));
    for (const _ of indexes(2)) void work(250);
    await rig.sim.clock.advance(1_000);
    const { out } = await rig.line(
      `lab size --topic emails --group g --rate 100/s --time 40s ${flags}`,
    );
    const { perServer, threadsPerServer, ifSingleThreaded } = JSON.parse(out);
    const second = ifSingleThreaded ? [Math.round(ifSingleThreaded.perServer / 50) * 50] : [];
    assert.deepEqual([Math.round(perServer), threadsPerServer, ...second], expected);
  });
}

test("lab size prints both readings if the members' concurrency is unknown", slow, async () => {
  const { rig, send, work } = await withTopic();
  await rig.sim.run(send(600));
  for (const _ of indexes(2)) void work(250);
  await rig.sim.clock.advance(1_000);

  const { out } = await rig.line(
    "lab size --topic emails --group g --rate 90/s --time 40s --threads 10",
  );

  assert.match(out, /already runs 10 threads:[^]*on 14 servers[^]*--concurrency 1[^]*on 3 servers/);
});

test("lab size warns about a skewed partition only if it exceeds the rate of one thread", async () => {
  const { rig, send } = await withTopic();
  const sizeAt = async (perServer: string) =>
    (await rig.line(`lab size --topic emails --rate 100/s --per-server ${perServer}`)).out;
  await rig.sim.run(send(40));
  assert.doesNotMatch(await sizeAt("30/s"), /skewed/);

  await rig.sim.run(send(160, 0, 1));
  assert.match(await sizeAt("30/s"), /busiest partition \(0\) receives 90% .* 108\/s/);
  assert.doesNotMatch(await sizeAt("110/s"), /skewed/);
});

test(
  "lab size refuses to measure a group that keeps up, even if it shows lag between commits",
  slow,
  async () => {
    const { rig, send, work } = await withTopic();
    for (const second of indexes(30)) rig.sim.clock.schedule(second * 1_000, () => void send(10));
    void work(10);
    await rig.sim.clock.advance(1_000);
    const { code, err } = await rig.line(
      "lab size --topic emails --group g --rate 100/s --time 30s",
    );
    assert.equal(code, 1);
    assert.match(err, /keeps up.*Stop it for a few minutes/);
  },
);

test("lab size does not load the --handler module without confirmation", async () => {
  const { rig } = await withTopic();
  const line = "lab size --topic emails --rate 1/s --handler ./missing.ts";
  assert.match((await rig.line(line)).err, /side effects are real.*--yes/s);
  rig.isInteractive = true;
  assert.match((await rig.line(line, "no\n")).err, /Continue\?.*Nothing was done/s);
});

test("--set is rejected unless partition throughput is measured", async () => {
  const rig = await CommandRig.start();
  const { err } = await rig.line("lab size --rate 1/s --per-server 1/s --set acks=1");
  assert.match(err, /--set: found 'acks=1', expected/);
});

test("lab size and lab profile report a topic that does not exist", async () => {
  const rig = await CommandRig.start();
  for (const line of ["size --group g", "profile latency"]) {
    assert.match((await rig.line(`lab ${line} --topic typo`)).err, /Topic 'typo' does not exist/);
  }
});
