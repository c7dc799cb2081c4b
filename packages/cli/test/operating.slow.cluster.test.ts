import assert from "node:assert/strict";
import { once } from "node:events";
import * as fs from "node:fs";
import * as net from "node:net";
import { after, test } from "node:test";
import { cliOutput, runCli, spawnCli } from "@naru/harness/cli-process";
import { freePort, freePorts } from "@naru/harness/ports";
import { killAllProcesses, type RunningProcess } from "@naru/harness/processes";
import { slow } from "@naru/harness/test-size";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { PermanentError, until } from "@naru/harness/waiting";

after(() => {
  killAllProcesses();
  removeAllDirectories();
});

async function printed(node: RunningProcess, text: string): Promise<void> {
  await until(text, 60_000, () => {
    if (!node.isRunning) throw new PermanentError(node.output);
    return node.output.includes(text) || undefined;
  });
}

async function stop(node: RunningProcess): Promise<void> {
  node.signal("SIGTERM");
  assert.equal((await node.exited).code, 0, node.output);
}

function jsonLines(text: string): Record<string, unknown>[] {
  const lines = text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  for (const line of lines)
    assert.deepEqual(Object.keys(line), ["time", "level", "nodeId", "component", "message"]);
  return lines;
}

test("a broker is configured by its environment, logs JSON, survives SIGHUP and is healthy", async () => {
  const address = `127.0.0.1:${await freePort()}`;
  const env = {
    CLUSTER_ID: "first-cluster",
    KAFKA_LISTENERS: `PLAINTEXT://${address}`,
    KAFKA_LOG_DIRS: newDirectory("operating"),
    KAFKA_CONFIG_PROVIDERS: "env",
    KAFKA_CONFIG_PROVIDERS_ENV_CLASS:
      "org.apache.kafka.common.config.provider.EnvVarConfigProvider",
    KAFKA_NODE_ID: "${env:POD_INDEX}",
    POD_INDEX: "7",
  };
  const args = ["start", "--config-from-env", "--log-format=json", "--log-level=debug"];
  const health = ["health", "--timeout-ms=50000"];
  const node = spawnCli(args, { env });
  await printed(node, "listens on");
  node.signal("SIGHUP");
  await printed(node, "Ignoring SIGHUP");
  assert.equal(
    await cliOutput([...health, "--config-from-env"], { env }),
    `${address} is healthy.\n`,
  );
  const other = await runCli([...health, `--bootstrap-server=${address}`, "--node-id=8"]);
  assert.deepEqual(
    [other.code, other.stderr],
    [1, `${address} is unhealthy: broker 8 is fenced or not registered.\n`],
  );
  await stop(node);
  assert.ok(jsonLines(node.output).every(({ nodeId }) => nodeId === 7));
  assert.match(
    fs.readFileSync(`${env.KAFKA_LOG_DIRS}/meta.properties`, "utf8"),
    /^cluster.id=first-cluster$/m,
  );

  const wrong = await runCli(args, { env: { ...env, CLUSTER_ID: "second" } });
  assert.equal(wrong.code, 1);
  assert.equal(jsonLines(wrong.stderr)[0]?.["level"], "error");
  assert.match(wrong.stderr, /is second, but .* belongs to cluster first-cluster/);
});

test("health fails for a port that accepts connections and does not respond", async () => {
  const port = await freePort();
  await using server = net.createServer((socket) => socket.on("error", () => {}).resume());
  await once(server.listen(port, "127.0.0.1"), "listening");
  const { code, stderr } = await runCli([
    "health",
    `--bootstrap-server=127.0.0.1:${port}`,
    "--timeout-ms=100",
  ]);
  assert.equal(code, 1);
  assert.match(stderr, /no response within 100 ms/);
});

test(
  "--brokers gives each node a metrics port, relays their JSON logs and prints a shared warning once",
  slow,
  async () => {
    const [port, metricsPort] = [await freePorts(2), await freePorts(2)];
    const args = `start --brokers=1 --memory --port=${port} --metrics-port=${metricsPort} --log-format=json --log-level=info`;
    const cluster = spawnCli(args.split(" "), {
      env: { KAFKA_NUM_PARTITIONS: "7" },
    });
    await printed(cluster, `metrics port ${metricsPort}`);
    for (const each of [metricsPort, metricsPort + 1])
      assert.ok((await fetch(`http://127.0.0.1:${each}/readyz`)).ok);
    await cliOutput([
      "health",
      "--timeout-ms=50000",
      `--bootstrap-server=127.0.0.1:${port},127.0.0.1:${port + 1}`,
    ]);
    await stop(cluster);
    assert.deepEqual(
      new Set(jsonLines(cluster.output).map(({ nodeId }) => nodeId)),
      new Set([null, 1, 100]),
    );
    assert.equal(cluster.output.match(/KAFKA_NUM_PARTITIONS/g)?.length, 1);
  },
);
