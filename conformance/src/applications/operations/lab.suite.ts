import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { run, RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const naru = path.join(repository, "bin", "naru");
const LIMIT_MS = 240_000;
const WORKLOAD = `topics: 2
partitionsPerTopic: 2
messageSize: 100
useRandomizedPayloads: true
randomizedPayloadPoolSize: 10
subscriptionsPerTopic: 1
consumerPerSubscription: 1
producersPerTopic: 1
producerRate: 200
testDurationMinutes: 5
`;
/** Keeps some objects alive, because V8 grows the semi-space only if new objects survive. */
const ALLOCATING_SCRIPT =
  "const kept = []; for (let i = 0; i < 1e6; i++) kept[i % 2e4] = Array(20).fill(i)";

/**
 * Runs the `naru lab` commands as real processes. Unit tests check their figures in virtual time.
 */
export const lab: Suite = {
  name: "lab",
  about: "naru lab starts its brokers and its load, reports, and leaves nothing behind",
  targets: bothTargets,
  needs: [],
  limitMs: 600_000,
  checkLimitMs: LIMIT_MS,
  async run({ target, check, directory }) {
    const env = { TMPDIR: directory };
    const output = async (line: string, ...rest: string[]): Promise<string> => {
      const { code, stdout, stderr } = await run(naru, [...line.split(" "), ...rest], {
        limitMs: LIMIT_MS,
        env,
      });
      assert.equal(code, 0, stdout + stderr);
      return stdout;
    };
    const [report, workload, result] = ["report.html", "workload.yaml", "result.json"].map((name) =>
      path.join(directory, name),
    );
    await check("lab compare starts its own brokers and measures all four goals", async () => {
      const table = await output(
        "lab compare latency --quick --time 1s --failures 1 --rate 500/s --set partitions=2 --report",
        report!,
      );
      assert.match(
        table,
        /^throughput +MB\/s .*^latency .*at 500 KB\/s .*power cut +30 +30$.*^availability/ms,
      );
      assert.match(
        fs.readFileSync(report!, "utf8"),
        /<svg.*num\.replica\.fetchers.*naru lab compare latency/s,
      );
      assert.deepEqual(
        fs.readdirSync(directory).filter((name) => name.startsWith("naru-lab-")),
        [],
      );
    });
    await check("lab heap reports fewer GC pauses with a larger semi-space", async () => {
      const table = await output(
        "lab heap --heap=--max-semi-space-size=1 --heap=--max-semi-space-size=64 --",
        process.execPath,
        "-e",
        ALLOCATING_SCRIPT,
      );
      const [small, large] = Array.from(table.matchAll(/^--\S+ +(\d+)/gm), ([, count]) =>
        Number(count),
      );
      assert.ok(small! > large!, table);
    });
    await using broker = await target.start({
      settings: { "group.initial.rebalance.delay.ms": "0", "offsets.topic.num.partitions": "1" },
    });
    fs.writeFileSync(workload!, WORKLOAD);
    const serverArg = `--bootstrap-server ${broker.bootstrap}`;
    const runCommand = `lab run ${workload} --output ${result} --set replication.factor=1 --yes ${serverArg}`;
    const hasTopics = async (): Promise<boolean> =>
      (await output(`topic list ${serverArg}`)).includes("naru-lab-");
    await check("lab run writes its result in OpenMessaging Benchmark's format", async () => {
      await output(`${runCommand} --time 2s`);
      const { topics, publishErrorRate } = JSON.parse(fs.readFileSync(result!, "utf8"));
      assert.deepEqual([topics, publishErrorRate, await hasTopics()], [2, [0], false]);
    });
    await check("Ctrl-C deletes the lab's topics", async () => {
      const child = new RunningProcess(naru, runCommand.split(" "));
      await until("the lab's topics", LIMIT_MS, async () => (await hasTopics()) || undefined);
      child.signal("SIGINT");
      assert.deepEqual([(await child.exited).code, await hasTopics()], [130, false]);
    });
  },
};
