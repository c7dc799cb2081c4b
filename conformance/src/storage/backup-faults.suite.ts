import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { text } from "node:stream/consumers";
import { Kafka } from "@naru/client";
import { startBrokerProcess } from "@naru/harness/brokers/broker-process";
import { naruCommand, startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { cliOutput, runCli, spawnCli } from "@naru/harness/cli-process";
import { freePort } from "@naru/harness/ports";
import { hasCommand, output, run } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import { SkipError, type Suite } from "../runner/suite.ts";

const MIB = 1_048_576;
/** Records of half a MiB. A backup buffers less than this, so an unread pipe stalls it midway. */
const RECORD_COUNT = 32;
const NOBODY = 65_534;

const scenarios: Record<string, (directory: string) => Promise<void>> = {
  async "a killed backup, a closed pipe and a killed broker do no harm"(directory) {
    await using broker = await startFilled(`${directory}/data`);

    const interrupted = await stalledBackup(broker);
    assert.equal((await interrupted.end("SIGTERM")).code, 143);
    const closed = await stalledBackup(broker);
    assert.match((await closed.end("close")).stderr, /closed before the end/);
    await until("the cleanup", 15_000, () => cutsOf(broker).length === 0 || undefined);

    await (await stalledBackup(broker)).end("SIGKILL");
    await send(broker, 1);
    const orphaned = await stalledBackup(broker);
    await broker.kill();
    await using restarted = await startNaru({ directory: broker.directory });

    assert.match((await orphaned.end("resume")).stderr, /stopped or restarted/);
    assert.deepEqual(cutsOf(restarted), []);
    assert.equal(await countOf(restarted), RECORD_COUNT + 1);
  },

  async "a killed restore does not start, and can be repeated"(directory) {
    const archive = await newArchive(directory);
    const dataDir = `${directory}/restored`;

    const restoring = spawnCli(["restore", "-", "--data-dir", dataDir]);
    restoring.write(fs.readFileSync(archive).subarray(0, 4 * MIB));
    await until("a partition", 15_000, () =>
      fs.statSync(`${dataDir}/naru-restore-incomplete/orders-0`),
    );
    restoring.signal("SIGKILL");
    await restoring.exited;
    await assertFails(["start", "--port", "0", "--data-dir", dataDir], /Run 'naru restore' again/);

    await cliOutput(["restore", archive, "--data-dir", dataDir]);
    await using broker = await startNaru({ directory: dataDir });
    assert.equal(await countOf(broker), RECORD_COUNT);
  },

  async "a full target keeps the earlier archive, and fails a restore"(directory) {
    await using volume = await mount(`${directory}/volume`, 8);
    const archive = await newArchive(directory);
    const earlier = `${volume.path}/naru.tar`;
    fs.writeFileSync(earlier, "earlier");

    await assertFails(["backup", earlier, "--data-dir", `${directory}/data`], /is full/);
    assert.deepEqual(fs.readdirSync(volume.path), ["naru.tar"]);
    assert.equal(fs.readFileSync(earlier, "utf8"), "earlier");

    const dataDir = `${volume.path}/data`;
    await assertFails(["restore", archive, "--data-dir", dataDir], /Free space on the volume/);
    await assertFails(["start", "--port", "0", "--data-dir", dataDir], /Run 'naru restore' again/);
  },

  async "on a filling volume, a stalled backup fails before a producer does"(directory) {
    await using volume = await mount(`${directory}/volume`, 40);
    const settings = { "naru.journal.bytes": "0", "log.segment.delete.delay.ms": "0" };
    await using broker = await startFilled(`${volume.path}/data`, settings);
    const from = ["--data-dir", broker.directory];
    await assertFails(["backup", `${volume.path}/naru.tar`, ...from], /to another volume/);
    const script = '"$0" backup - --data-dir "$1" > "$1.tar"';
    const redirected = await run("sh", ["-c", script, naruCommand, broker.directory]);
    assert.match(redirected.stderr, /to another volume/);

    const stalled = await stalledBackup(broker);
    await using kafka = connect(broker);
    await kafka.admin().deleteTopic("orders");
    await send(broker, RECORD_COUNT + 2);
    await until("the failure", 15_000, () => /A backup failed/.exec(broker.output()) ?? undefined);
    await send(broker, RECORD_COUNT / 2);

    assert.match((await stalled.end("resume")).stderr, /near the reserve/);
    assert.doesNotMatch(broker.output(), /ERROR/);

    await broker.stop();
    assert.throws(() => fs.writeFileSync(`${volume.path}/ballast`, Buffer.alloc(40 * MIB)));
    await cliOutput(["backup", `${directory}/naru.tar`, ...from]);
  },

  async "root backs up and restores the broker of another user"(directory) {
    if (process.geteuid?.() !== 0 || !(await hasCommand("setpriv")))
      throw new SkipError("needs root and setpriv");
    const [source, restored] = [`${directory}/data`, `${directory}/restored`];
    for (const path of [source, restored]) fs.mkdirSync(path);
    // In a sticky directory of root, the broker could not move a request that belongs to root.
    fs.chmodSync(source, 0o1777);
    fs.chownSync(restored, NOBODY, NOBODY);

    await using broker = await startAsNobody(source);
    await send(broker, 1);
    const script = 'umask 077; "$0" backup - --data-dir "$1" | "$0" restore - --data-dir "$2"';
    await output("sh", ["-c", script, naruCommand, source, restored]);
    await broker.stop();

    assert.equal(await output("find", [source, restored, "-mindepth", "1", "-user", "root"]), "");
    await using second = await startAsNobody(restored);
    assert.equal(await countOf(second), 1);
  },
};

export const backupFaults: Suite = {
  name: "backup-faults",
  about: "killed processes, full disks and root harm no broker and no archive",
  targets: ["naru"],
  needs: [],
  async run({ check, directory }) {
    for (const [index, [name, scenario]] of Object.entries(scenarios).entries()) {
      fs.mkdirSync(`${directory}/${index}`);
      await check(name, () => scenario(`${directory}/${index}`));
    }
  },
};

interface StalledBackup {
  end(how: NodeJS.Signals | "close" | "resume"): Promise<{ code: unknown; stderr: string }>;
}

/** Starts a backup into a pipe that is not read. */
async function stalledBackup({ directory }: RunningBroker): Promise<StalledBackup> {
  const child = spawn(naruCommand, ["backup", "-", "--data-dir", directory], { timeout: 60_000 });
  const exited = once(child, "exit");
  const stderr = text(child.stderr);
  await once(child.stdout, "readable");

  return {
    async end(how) {
      if (how === "resume") child.stdout.resume();
      else if (how === "close") child.stdout.destroy();
      else child.kill(how);

      const [code] = await exited;
      child.stdout.destroy();
      assert.notEqual(code, 0);
      return { code, stderr: await stderr };
    },
  };
}

async function assertFails(args: readonly string[], message: RegExp): Promise<void> {
  const { code, stderr } = await runCli(args);
  assert.match(stderr, message);
  assert.equal(code, 1);
}

async function mount(path: string, sizeMib: number): Promise<{ path: string } & AsyncDisposable> {
  fs.mkdirSync(path);
  const { code } = await run("mount", ["-t", "tmpfs", "-o", `size=${sizeMib}m`, "naru", path]);
  if (code !== 0) throw new SkipError("no small disk can be mounted");
  return { path, [Symbol.asyncDispose]: async () => void (await run("umount", ["-l", path])) };
}

async function startFilled(directory: string, settings = {}): Promise<RunningBroker> {
  const broker = await startNaru({ directory, settings });
  await send(broker, RECORD_COUNT);
  return broker;
}

/** The capability lets the user read a checkout in root's home directory, but write nothing. */
async function startAsNobody(directory: string): Promise<RunningBroker> {
  const port = await freePort();
  const user = [`--reuid=${NOBODY}`, `--regid=${NOBODY}`, "--clear-groups"];
  const reading = ["--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search"];
  const start = [naruCommand, "start", "--data-dir", directory, "--port", String(port)];
  return startBrokerProcess({
    command: "setpriv",
    args: [...user, ...reading, ...start],
    port,
    directory,
  });
}

async function newArchive(directory: string): Promise<string> {
  await using broker = await startFilled(`${directory}/data`);
  await cliOutput(["backup", `${directory}/naru.tar`, "--data-dir", broker.directory]);
  return `${directory}/naru.tar`;
}

async function send(broker: RunningBroker, count: number): Promise<void> {
  await using kafka = connect(broker);
  const producer = kafka.producer({ compressionType: "none" });
  for (let index = 0; index < count; index += 1)
    await producer.send({ topic: "orders", value: new Uint8Array(MIB / 2) });
}

async function countOf(broker: RunningBroker): Promise<number> {
  await using kafka = connect(broker);
  const [end] = await kafka
    .admin()
    .listOffsets([{ topic: "orders", partition: 0, spec: "latest" }]);
  return end!.offset;
}

function connect({ bootstrap }: RunningBroker): Kafka {
  return new Kafka({ bootstrapServers: bootstrap, logger: silentLogger });
}

function cutsOf({ directory }: RunningBroker): string[] {
  return fs.readdirSync(directory).filter((name) => name.startsWith("naru-backup"));
}
