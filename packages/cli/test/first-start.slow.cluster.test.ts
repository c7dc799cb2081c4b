// Goal: a new cluster starts completely or not at all, and a failed start can be repeated.
// Method: run `naru start --brokers 2` while the test listens on one of its ports.
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer, type Server } from "node:net";
import { join } from "node:path";
import { after, test } from "node:test";
import { cliOutput, runCli, spawnCli } from "@naru/harness/cli-process";
import { freePorts } from "@naru/harness/ports";
import { killAllProcesses } from "@naru/harness/processes";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";

const LIMIT_MS = 45_000;

after(() => {
  killAllProcesses();
  removeAllDirectories();
});

async function occupy(port: number): Promise<Server> {
  const server = createServer((socket) => socket.destroy()).listen(port, "127.0.0.1");
  await once(server, "listening");
  return server.unref();
}

function startArgs(port: number, flags: readonly string[]): string[] {
  return ["start", "--brokers=2", `--port=${port}`, ...flags];
}

async function assertFails(args: readonly string[], cwd: string): Promise<string> {
  const { code, stdout, stderr } = await runCli(args, { cwd, limitMs: LIMIT_MS });
  assert.deepEqual([code, stdout], [1, ""], stderr);
  assert.match(stderr, /already in use/);
  assert.doesNotMatch(stderr, /running without|data directory/);
  return stderr;
}

/** Starts the cluster, calls `use`, stops the cluster, and returns its output. */
async function outputOfRun(
  args: readonly string[],
  cwd: string,
  use?: () => Promise<unknown>,
): Promise<string> {
  const cluster = spawnCli(args, { cwd });
  await until(
    "the banner",
    LIMIT_MS,
    () => /Try in another/.exec(cluster.output) ?? assert.fail(cluster.output),
  );
  await use?.();

  cluster.signal("SIGINT");
  assert.equal((await cluster.exited).code, 0, cluster.output);
  return cluster.output;
}

test("a first start fails until all its ports are free, and later starts tolerate a failed broker", async () => {
  const [cwd, port] = [newDirectory("first-start"), await freePorts(3)];
  const args = startArgs(port, []);

  // The controller's port, and then each broker's. The later attempts find node directories.
  for (const offset of [1, 0, 2]) {
    await using _ = await occupy(port + offset);
    const stderr = await assertFails(args, cwd);
    if (offset !== 1) assert.match(stderr, /first-start-incomplete marks .* as new/);
  }

  const create = ["topic", "create", "t", `--bootstrap-server=localhost:${port}`];
  const output = await outputOfRun(args, cwd, () => cliOutput(create));
  assert.match(output, /broker-1 +localhost.*\nbroker-2 +localhost/);

  await using _ = await occupy(port);
  assert.match(await outputOfRun(args, cwd), /broker-1 did not start, and the cluster is running/);
});

test("a first start that is killed leaves the directory marked as new", async () => {
  const [cwd, port] = [newDirectory("first-start"), await freePorts(3)];
  await using _ = await occupy(port + 1);
  // The brokers wait for a controller that never responds.
  const cluster = spawnCli(
    startArgs(port, ["--data-dir=data", `--controllers=localhost:${port + 1}`]),
    { cwd },
  );
  const marker = join(cwd, "data/first-start-incomplete");

  await until("the marker", LIMIT_MS, () => existsSync(marker) || assert.fail(cluster.output));
  cluster.signal("SIGKILL");
  await cluster.exited;
  assert.ok(existsSync(marker));
});

for (const flag of ["--secure", "--memory"]) {
  test(`a failed first start with ${flag} can be repeated on other ports`, async () => {
    const [cwd, port] = [newDirectory("first-start"), await freePorts(6)];
    await using _ = await occupy(port);

    await assertFails(startArgs(port, [flag]), cwd);
    for (const offset of [1, 2]) (await occupy(port + offset)).close();

    const login = flag === "--secure" ? ["--command-config=naru-secure/admin.properties"] : [];
    const create = ["topic", "create", "t", `--bootstrap-server=localhost:${port + 3}`, ...login];
    await outputOfRun(startArgs(port + 3, [flag]), cwd, () => cliOutput(create, { cwd }));
  });
}

test("a first start fails if a broker's metrics port is in use", async () => {
  const port = await freePorts(6);
  await using _ = await occupy(port + 4);

  await assertFails(startArgs(port, [`--metrics-port=${port + 3}`]), newDirectory("first-start"));
});
