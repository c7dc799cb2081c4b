import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { CommandRig } from "../command.fixture.ts";

const THERE = "--bootstrap-server localhost:9092";

test("on an existing cluster, lab compare prints leftover topics, traffic and its plan, and requires --yes", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create naru-lab-killed-1");
  const { code, err } = await rig.line(`lab compare latency ${THERE}`);
  assert.equal(code, 1);
  assert.match(err, /topic delete naru-lab-killed-1.*0 records\/s.*about 10 minutes.*--yes/s);
});

test("invalid arguments are rejected before any benchmark runs", slow, async () => {
  const rig = await CommandRig.start();
  const mistakes = {
    "compare speed": /'speed' is not a goal/,
    "compare latency --time 10": /--time: found '10'/,
    "compare latency --rate fast": /--rate: found 'fast'/,
    "compare latency --quick --why": /--quick and --why/,
    "compare latency --kill kill-{id}": /--start: found ''/,
    "compare latency --report no/such/folder.html": /--report/,
    "sweep linger.ms": /expected a key with values/,
    "sweep lingr.ms=1,2": /Did you mean linger\.ms/,
    "sweep partitions=1,0": /partitions/,
    "sweep num.replica.fetchers=1,2": /does not change broker settings/,
    "sweep broker.rack=a,b": /broker\.rack cannot be measured/,
  };
  for (const [line, message] of Object.entries(mistakes)) {
    const { code, err } = await rig.line(`lab ${line} ${THERE}`);
    assert.equal(code, 1, line);
    assert.match(err, message);
  }
});

test("lab commands report an unreachable cluster", async () => {
  const rig = await CommandRig.start();
  for (const line of ["compare latency", "size --topic t --group g", "profile latency --topic t"]) {
    const { err } = await rig.line(`lab ${line} --bootstrap-server localhost:1`);
    assert.match(err, /cannot be reached.*Is it running/);
  }
});

test("the plan fits the disk limit to the free space before it asks for confirmation", async () => {
  const rig = await CommandRig.start();
  for (const [usableBytes, message] of [
    [-1, /at most 10 GB. Warning: the free space is unknown.*--yes/s],
    [2 ** 36, /at most 10 GB \(64 GB is free/],
    [2 ** 28, /at most 128 MB, lowered from 10 GB/],
    [2 ** 25, /only 32 MB is free .* needs 64 MB/],
  ] as const) {
    rig.sim.disk.space = () => ({ totalBytes: usableBytes, usableBytes });
    assert.match((await rig.line(`lab compare latency ${THERE}`)).err, message);
  }
});
