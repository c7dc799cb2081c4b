import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { CommandRig } from "../command.fixture.ts";

/** Runs the command, and returns a function that finds the cells of a row by its label. */
async function simulate(argLine: string): Promise<(label: string) => string[]> {
  const { code, out, err } = await (await CommandRig.start()).line(`lab simulate ${argLine}`);
  assert.equal(code, 0, err);
  const rows = out.split("\n").map((line) => line.split(/ {2,}/).slice(1));
  return (label) => (label === "" ? rows[0]! : rows.find(([first]) => first === label)!.slice(1));
}

test(
  "a longer linger.ms gives fewer batches and a higher latency, in every run",
  slow,
  async () => {
    const argLine = "linger.ms=0,50 --set partitions=3 --scenario steady-load";
    const [row, rowAgain] = [await simulate(argLine), await simulate(argLine)];
    assert.deepEqual(row(""), ["linger.ms=0", "linger.ms=50"]);

    const [batches, latencies] = [row("batches per second"), row("median latency in ms")];
    assert.ok(Number(batches[0]) > 2 * Number(batches[1]), batches.join());
    assert.ok(Number(latencies[0]) < Number(latencies[1]), latencies.join());
    assert.deepEqual(rowAgain("batches per second"), batches);
    assert.deepEqual(rowAgain("median latency in ms"), latencies);
  },
);

test("a goal is compared with the baseline in a failure", slow, async () => {
  const row = await simulate("durability --set partitions=1 --scenario one-broker-left");
  assert.deepEqual(row(""), ["baseline", "durability"]);
  assert.deepEqual(row("seconds of records lost"), ["30", "0"]);
});

test("a slow consumer can commit only within max.poll.interval.ms", slow, async () => {
  for (const protocol of ["classic", "consumer"]) {
    const row = await simulate(
      `max.poll.records=5,20 --set max.poll.interval.ms=10000 --set group.protocol=${protocol} --scenario slow-consumer`,
    );
    assert.deepEqual(row("seconds between polls"), ["5", "20"]);
    assert.deepEqual(row("commit"), ["succeeds", "fails"]);
  }
});

test("invalid arguments and impossible settings are rejected", slow, async () => {
  const rig = await CommandRig.start();
  const mistakes = {
    speed: /'speed' is not a goal/,
    "latency linger.ms=0,5": /linger\.ms=0,5 must be the only argument/,
    "latency --scenario flood": /--scenario: found 'flood', expected one of steady-load, /,
    "broker.rack=a,b": /broker\.rack cannot be measured/,
    "latency --set num.io.threads=2": /num\.io\.threads has no effect in Naru/,
    "replication.factor=4": /replication\.factor=4 cannot run: the cluster has 3 brokers/,
    "max.request.size=100": /max\.request\.size=100 cannot run: /,
  };
  for (const [argLine, message] of Object.entries(mistakes)) {
    const { code, err } = await rig.line(`lab simulate ${argLine}`);
    assert.equal(code, 1, argLine);
    assert.match(err, message);
  }
});
