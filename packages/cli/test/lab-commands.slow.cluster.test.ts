// Goal: the commands that `naru lab` prints run as printed.
// Method: run them with `sh` against a secure cluster, whose address and password are in a file
// with a space in its name. Kafka's scripts are not on the PATH.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { after, before, describe, test } from "node:test";
import { naruCommand } from "@naru/harness/brokers/naru";
import { cliOutput, runCli, spawnCli } from "@naru/harness/cli-process";
import { freePorts } from "@naru/harness/ports";
import { killAllProcesses, output } from "@naru/harness/processes";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";

const LIMIT_MS = 90_000;
const CONFIG = "my admin.properties";
const cwd = newDirectory("lab-commands");

function argsOf(line: string): string[] {
  return [...line.split(" "), "--command-config", CONFIG];
}

function naru(line: string): Promise<string> {
  return cliOutput(argsOf(line), { cwd });
}

/** Runs printed commands, after checking that they name the test's cluster and no password. */
function runPrinted(script: string): Promise<string> {
  for (const line of script.match(/^bin\/naru .*/gm) ?? assert.fail(script)) {
    assert.match(line, /--command-config 'my admin.properties'/);
    assert.doesNotMatch(line, /:9092|password/);
  }
  return output("sh", ["-ec", script], { cwd });
}

describe("printed commands", { skip: process.platform === "win32" }, () => {
  before(async () => {
    fs.mkdirSync(path.join(cwd, "bin"));
    fs.symlinkSync(naruCommand, path.join(cwd, "bin/naru"));

    const args = ["start", "--secure", "--brokers=3", "--memory", `--port=${await freePorts(5)}`];
    const cluster = spawnCli(args, { cwd });
    await until(
      "the banner",
      LIMIT_MS,
      () => /Try in another/.exec(cluster.output) ?? assert.fail(cluster.output),
    );
    fs.copyFileSync(path.join(cwd, "naru-secure/admin.properties"), path.join(cwd, CONFIG));
  });

  after(() => {
    killAllProcesses();
    removeAllDirectories();
  });

  test("the script of lab profile applies the goal to the topic", async () => {
    await naru("topic create orders --replication-factor 1 --config min.insync.replicas=1");

    await runPrinted(await naru("lab profile durability --topic orders"));

    assert.match(await naru("lab profile durability --topic orders"), /needs no change/);
  });

  test("the command for an unknown topic lists the topics of the same cluster", async () => {
    await naru("topic create emails");

    const { stderr } = await runCli(argsOf("lab size --topic typo --per-server 1/s"), { cwd });

    assert.match(await runPrinted(/List topics with: (.*)/.exec(stderr)![1]!), /emails/);
  });

  test("the command for leftover topics deletes them", async () => {
    await naru("topic create naru-lab-killed-1");

    const { stderr } = await runCli(argsOf("lab compare latency"), { cwd });

    assert.match(await runPrinted(/\S+ topic delete .*/.exec(stderr)![0]), /Deleted topic/);
  });

  test("a driver's password is not printed, and the missing flag is named", async () => {
    await naru("topic create naru-lab-killed-2");
    const commonConfig = fs.readFileSync(path.join(cwd, CONFIG), "utf8");
    const workload = {
      topics: 1,
      partitionsPerTopic: 1,
      messageSize: 10,
      useRandomizedPayloads: true,
      randomizedPayloadPoolSize: 1,
      subscriptionsPerTopic: 1,
      consumerPerSubscription: 1,
      producersPerTopic: 1,
      producerRate: 1,
      testDurationMinutes: 1,
    };
    fs.writeFileSync(
      path.join(cwd, "driver.yaml"),
      JSON.stringify({
        name: "K",
        driverClass: "io.openmessaging.benchmark.driver.kafka.KafkaBenchmarkDriver",
        commonConfig,
      }),
    );
    fs.writeFileSync(path.join(cwd, "workload.yaml"), JSON.stringify(workload));

    const { stderr } = await runCli(["lab", "run", "workload.yaml", "--driver=driver.yaml"], {
      cwd,
    });

    assert.match(stderr, /topic delete .* --bootstrap-server \S+\nAdd --command-config/);
    assert.ok(!stderr.includes(/password="(.*)"/.exec(commonConfig)![1]!));
  });
});
