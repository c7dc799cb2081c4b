// Goal: `naru start` prints an accurate banner, stops cleanly, and rejects invalid configurations.
// Method: run the CLI in child processes, with free ports and temporary directories.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { after, test } from "node:test";
import { spawnCli } from "@naru/harness/cli-process";
import { killAllProcesses, type RunningProcess } from "@naru/harness/processes";
import { slow } from "@naru/harness/test-size";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import type { Io } from "../src/io.ts";
import { processServices } from "../src/process-services.ts";
import type { StartOptions } from "../src/start/start-options.ts";
import { start } from "../src/start/start.ts";

const directory = newDirectory("start");

after(() => {
  killAllProcesses();
  removeAllDirectories();
});

interface Running {
  readonly child: RunningProcess;
  readonly port: number;
  readonly output: string;
}

function naru(...args: string[]): RunningProcess {
  return spawnCli(args, { cwd: directory });
}

async function finished(
  args: string[],
  input = "",
): Promise<{ code: number | null; output: string }> {
  const { code, stdout, stderr } = await naru(...args).finish(input);
  return { code, output: stdout + stderr };
}

async function started(...args: string[]): Promise<Running> {
  const child = naru("start", ...args);
  for (let index = 0; !(await child.line(index)).includes("consume greetings"); index += 1);
  const port = Number(/listens on [^\n]*:(\d+)/.exec(child.output)?.[1]);
  return { child, port, output: child.output };
}

async function stopped({ child }: Running, signal: NodeJS.Signals): Promise<number | null> {
  child.signal(signal);
  return (await child.exited).code;
}

test("start prints its address, data directory and working examples, and stops cleanly on a signal", async () => {
  const broker = await started("--port", "0", "--data-dir", "data");
  assert.match(
    broker.output,
    /^Naru \d+\.\d+\.\d+ listens on 127\.0\.0\.1:\d+\.\nData is stored in .*data\.\n/,
  );
  const attempts = broker.output.trimEnd().split("\n").slice(-3);
  const [create = [], produce = [], consume = []] = attempts.map((line) =>
    line.slice(line.indexOf("naru ") + 5).split(" "),
  );
  assert.equal((await finished(create)).output, "Created topic greetings.\n");
  assert.equal((await finished(produce, "hello\n")).code, 0);
  assert.deepEqual(await finished([...consume, "--exit-at-end"]), { code: 0, output: "hello\n" });

  const second = await finished(["start", "--port", "0", "--data-dir", "data"]);
  assert.equal(second.code, 1);
  assert.match(second.output, /\.lock: locked by .*process.*, or use another data directory\.\n$/);

  assert.equal(await stopped(broker, "SIGTERM"), 0);
  const again = await started("--port", "0", "--data-dir", "data");
  const there = ["--bootstrap-server", `localhost:${again.port}`];
  const reread = ["consume", "greetings", "--from-beginning", "--exit-at-end", ...there];
  assert.deepEqual(await finished(reread), { code: 0, output: "hello\n" });
  assert.equal(await stopped(again, "SIGINT"), 0);
});

test("a signal during startup stops the broker once startup completes", async () => {
  const options: StartOptions = {
    dataDir: undefined,
    port: 0,
    memory: true,
    brokers: undefined,
    voters: undefined,
    kafkaHome: undefined,
    role: undefined,
    allowNoAuthorizer: false,
    restoreFrom: [],
    console: false,
    consolePort: undefined,
    schemaRegistry: false,
    schemaRegistryPort: undefined,
    subjectAcls: false,
    controllers: undefined,
    nodeId: undefined,
    config: undefined,
    set: [],
    secure: false,
    secureDir: undefined,
    host: [],
    resetPassword: false,
    insecureListen: false,
    configFromEnv: false,
    metricsPort: undefined,
    metricsHost: undefined,
    retentionTotal: undefined,
    logFormat: "text",
    logLevel: "warn",
  };
  const lines: string[] = [];
  const add = (line: string): void => void lines.push(line);
  const io: Io = {
    out: add,
    err: add,
    write: async () => {},
    progress() {},
    isStderrTty: false,
    isInteractive: false,
    input: (async function* () {})(),
    outputEnded: new AbortController().signal,
  };
  const stop = new AbortController();
  const services = { ...(await processServices()), stop: stop.signal };
  const ended = start({ ...options, config: "during" }, { ...services, readText }, io);
  assert.equal(await ended, 0);
  assert.match(lines.join("\n"), /^Stopping as soon as startup completes.*\nNaru .* listens/);

  // If the signal has already arrived, no broker is started.
  lines.length = 0;
  assert.equal(await start(options, services, io), 0);
  assert.deepEqual(lines, []);

  async function readText(): Promise<string> {
    // Called before the broker starts, so the signal arrives during startup.
    setImmediate(() => stop.abort("SIGTERM"));
    return "";
  }
});

test("--memory creates no data directory", async () => {
  const broker = await started("--memory", "--port", "0");
  assert.match(broker.output, /Data is stored in memory and is lost when the broker stops\./);
  assert.equal(await stopped(broker, "SIGINT"), 0);
  assert.ok(!fs.existsSync(path.join(directory, "naru-data")));
});

test("--retention-total sets the size limit, and rejects a mistake of units", slow, async () => {
  const args = ["--memory", "--port", "0", "--log-level", "info", "--retention-total"];
  const broker = await started(...args, "1.5Gi");
  assert.equal(await stopped(broker, "SIGINT"), 0);
  assert.match(broker.output, /0 bytes count toward naru.retention.total.bytes=1610612736/);

  for (const [size, message] of [
    ["20", /found 20 bytes, expected at least/],
    ["20 gigs", /a size such as 500MB or 20GB/],
  ] as const) {
    const { code, output } = await finished(["start", ...args, size]);
    assert.equal(code, 1);
    assert.match(output, message);
  }
});

test("a non-loopback plaintext listener requires --insecure-listen", async () => {
  const args = ["start", "--memory", "--set", "listeners=PLAINTEXT://:0"];
  const { code, output } = await finished(args);
  assert.equal(code, 1);
  assert.match(output, /PLAINTEXT:\/\/:0 can be reached from other machines.*--insecure-listen/);
  const broker = await started(...args.slice(1), "--insecure-listen");
  assert.equal(await stopped(broker, "SIGTERM"), 0);
});

test("all invalid settings are reported with their source", async () => {
  fs.writeFileSync(path.join(directory, "wrong.properties"), "\nnum.partitions=none\n");
  const { code, output } = await finished([
    "start",
    "--memory",
    "--config",
    "wrong.properties",
    "--set",
    "log.segment.bytes=x",
  ]);
  assert.equal(code, 1);
  assert.match(output, /found 2 problems/);
  assert.match(output, /wrong\.properties line 2: .*num\.partitions/);
  assert.match(output, /--set: .*log\.segment\.bytes/);
});

test(
  "a missing config file, a port in use, and --memory with --data-dir are rejected",
  slow,
  async () => {
    const missing = await finished(["start", "--config", "nobody.properties"]);
    assert.deepEqual([missing.code, /nobody\.properties/.test(missing.output)], [1, true]);
    const broker = await started("--memory", "--port", "0");
    const taken = await finished(["start", "--memory", "--port", String(broker.port)]);
    assert.deepEqual([taken.code, /EADDRINUSE/.test(taken.output)], [1, true]);
    await stopped(broker, "SIGTERM");
    const both = await finished(["start", "--memory", "--data-dir", "x"]);
    assert.match(both.output, /--memory and --data-dir cannot be used together/);
  },
);

test(
  "a signal stops a producer that is waiting for input, and only Ctrl-C is a success",
  slow,
  async () => {
    const broker = await started("--memory", "--port", "0");
    const at = ["--bootstrap-server", `localhost:${broker.port}`];
    for (const [signal, exitCode] of [
      ["SIGINT", 0],
      ["SIGTERM", 1],
    ] as const) {
      const child = naru("produce", signal, "--json", ...at);
      child.write("one\n");
      // Wait until a consumer can read the record. The last read leaves the producer idle.
      const read = ["consume", signal, "--from-beginning", "--timeout", "200", ...at];
      while ((await finished(read)).output !== "one\n");
      child.signal(signal);
      assert.equal((await child.exited).code, exitCode);
      assert.match(child.output, /"records":1,/);
    }
    await stopped(broker, "SIGTERM");
  },
);

test("a consumer retries while its broker restarts, and then resumes", slow, async () => {
  const first = await started("--data-dir", "again", "--port", "0");
  const at = ["--bootstrap-server", `localhost:${first.port}`];
  await finished(["produce", "t", ...at], "one\n");
  const reader = naru("consume", "t", "--from-beginning", "--max-messages", "2", ...at);
  await reader.line(0);
  await stopped(first, "SIGTERM");
  await until("the disconnect", 60_000, () => reader.stderr || undefined);
  const second = await started("--data-dir", "again", "--port", String(first.port));
  await finished(["produce", "t", ...at], "two\n");
  assert.deepEqual(await reader.exited, { code: 0, signal: null });
  assert.equal(reader.stdout, "one\ntwo\n");
  assert.match(reader.stderr, /Retrying\.\n[^]*recovered\.\n/);
  await stopped(second, "SIGTERM");
});
