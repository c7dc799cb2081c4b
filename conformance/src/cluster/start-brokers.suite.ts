import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { naruCommand, repository } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { output, RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import type { Suite } from "../runner/suite.ts";

const LIMIT_MS = 45_000;

/** Runs the `naru start --brokers` commands of docs/operating/cluster.md. */
export const startBrokers: Suite = {
  name: "start-brokers",
  about:
    "naru start --brokers 3: a broker kill and restart, preferred leaders, and a lost controller",
  targets: ["naru"],
  needs: [],
  async run({ check, directory }) {
    const port = await freePortsInARow(5);
    const file = path.join(directory, "server.properties");
    fs.writeFileSync(file, "num.partitions=3\n");
    const args = ["start", "--brokers", "3", ...locationArgs(port, directory), "--config", file];
    const tool = (name: string, line: string, input = ""): Promise<string> =>
      output(
        path.join(repository, "bin", name),
        [...line.split(" "), "--bootstrap-server", `localhost:${port}`],
        { input },
      );
    const untilDescribed = (flags: string, expected: RegExp): Promise<unknown> =>
      until(
        `${expected}`,
        LIMIT_MS,
        async () =>
          expected.exec(await tool("kafka-topics.sh", `--describe ${flags}`)) ?? undefined,
      );
    const cluster = new RunningProcess(naruCommand, args);
    const pids = await pidsOf(cluster);
    await check(
      "a killed broker leaves partitions under-replicated, and writes continue",
      async () => {
        await tool("kafka-topics.sh", "--create --topic greetings");
        process.kill(pids.at(-1)!, "SIGKILL");
        await untilDescribed(
          "--under-replicated-partitions",
          /^(.*Replicas: \d,\d,\d\tIsr: [12],[12]\t.*\n){3}$/,
        );
        await tool("naru", "produce greetings", "hello\n");
      },
    );
    await check(
      "the printed command restarts the killed broker, and a preferred election makes it leader",
      async () => {
        const [, line] = await untilOutput(cluster, /To start it again:\n\s+\S+ (.*)\n/);
        const restarted = new RunningProcess("sh", ["-c", `exec "$0" ${line}`, naruCommand]);
        await untilOutput(restarted, /listens on/);
        await untilDescribed("--under-replicated-partitions", /^$/);
        await tool("kafka-leader-election.sh", "--election-type preferred --all-topic-partitions");
        await untilDescribed("--topic greetings", /Leader: 3\tReplicas: 3/);
        await stop(restarted);
      },
    );
    await check("a second cluster on the same directory exits with an error", () =>
      assertStartFails(args),
    );
    await check("Ctrl-C stops all nodes", async () => {
      await stop(cluster);
      for (const pid of pids) assert.throws(() => process.kill(pid, 0), { code: "ESRCH" });
    });
    await check("two brokers serve when the third cannot start, and the printed repair works", () =>
      repairThird(args, directory, () => untilDescribed("--under-replicated-partitions", /^$/)),
    );
    await check(
      "a lost controller is restored from the brokers' metadata, and no record is lost",
      async () => {
        fs.rmSync(`${directory}/controller`, { recursive: true });
        await restoreController(port + 1, directory);
        const restarted = new RunningProcess(naruCommand, args);
        await pidsOf(restarted);
        assert.equal(
          await tool("naru", "consume greetings --from-beginning --max-messages 1"),
          "hello\n",
        );
        await stop(restarted);
      },
    );
  },
};

async function assertStartFails(args: readonly string[]): Promise<void> {
  assert.equal((await new RunningProcess(naruCommand, args).exited).code, 1);
}

async function repairThird(
  args: readonly string[],
  directory: string,
  untilInSync: () => Promise<unknown>,
): Promise<void> {
  fs.writeFileSync(`${directory}/broker-3/meta.properties`, "damaged");
  const degradedCluster = new RunningProcess(naruCommand, args);
  assert.equal((await pidsOf(degradedCluster)).length, 3);
  const [, line] = await untilOutput(
    degradedCluster,
    /broker-3 did not start.*\nTo start it again:\n\s+\S+ (.*)\n/,
  );
  fs.renameSync(`${directory}/broker-3`, `${directory}/damaged`);
  const restarted = new RunningProcess("sh", ["-c", `exec "$0" ${line}`, naruCommand]);
  await untilOutput(restarted, /listens on/);
  await untilInSync();
  await stop(restarted);
  await stop(degradedCluster);
}

function locationArgs(port: number, directory: string): string[] {
  return ["--port", String(port), "--data-dir", directory];
}

async function restoreController(port: number, directory: string): Promise<void> {
  const from = [1, 2, 3].flatMap((id) => ["--restore-from", `${directory}/broker-${id}`]);
  const args = ["start", "--role", "controller", ...locationArgs(port, `${directory}/controller`)];
  const restored = new RunningProcess(naruCommand, [...args, ...from]);
  await untilOutput(restored, /listens on/);
  await stop(restored);
}

/** Returns the first of `count` consecutive free ports. */
async function freePortsInARow(count: number): Promise<number> {
  const ports = [await freePort()];
  while (ports.at(-count) !== ports.at(-1)! - count + 1) ports.push(await freePort());
  return ports.at(-count)!;
}

function untilOutput(child: RunningProcess, pattern: RegExp): Promise<RegExpExecArray> {
  return until(
    `${pattern}`,
    LIMIT_MS,
    () => pattern.exec(child.output) ?? assert.fail(child.output),
  );
}

async function pidsOf(cluster: RunningProcess): Promise<number[]> {
  await untilOutput(cluster, /Try in another/);
  return Array.from(cluster.output.matchAll(/process (\d+)/g), ([, pid]) => Number(pid));
}

async function stop(child: RunningProcess): Promise<void> {
  child.signal("SIGINT");
  assert.equal((await child.exited).code, 0, child.output);
}
