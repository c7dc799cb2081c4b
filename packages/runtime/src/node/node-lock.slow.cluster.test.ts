import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { DatabaseSync } from "node:sqlite";
import { after, test } from "node:test";
import { Worker } from "node:worker_threads";

import { lockFile } from "./node-lock.ts";

const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-lock-"));
const holder = path.join(import.meta.dirname, "testdata/hold-lock.ts");
const children = new Set<ChildProcess>();
after(() => {
  for (const child of children) child.kill("SIGKILL");
  fs.rmSync(directory, { recursive: true, maxRetries: 5 });
});

/** Returns the pattern for the holder of a lock in an error. Only Linux reveals the holder. */
function named(holder: string): string {
  return process.platform === "linux" ? holder : "another process";
}

/** Starts a process that acquires the lock, and returns its first line of output. */
async function start(
  file: string,
  command = [process.execPath, "--conditions=@naru/source", holder],
): Promise<{ child: ChildProcess; output: string }> {
  const [program = "", ...args] = command;
  const child = spawn(program, [...args, file], { stdio: ["ignore", "pipe", "inherit"] });
  children.add(child);
  const [bytes] = (await once(child.stdout, "data")) as [Buffer];
  return { child, output: bytes.toString().trim() };
}

async function kill(child: ChildProcess): Promise<void> {
  const exited = once(child, "exit");
  child.kill("SIGKILL");
  await exited;
}

test("a lock cannot be acquired twice in one process until it is released", () => {
  const file = path.join(directory, "own");
  const lock = lockFile(file);
  assert.throws(() => lockFile(file), {
    name: "DiskError",
    code: "LOCKED",
    message: new RegExp(`own: locked by ${named(`this process \\(${process.pid}\\)`)}\\. Stop`),
  });
  lock.release();
  lock.release();
  lockFile(file).release();
  assert.equal(fs.existsSync(file), true, "the lock file is kept, as in Kafka");
});

test("another process gets an error that names the holder, until kill -9 releases the lock", async () => {
  const file = path.join(directory, "other");
  const { child, output } = await start(file);
  assert.equal(output, "held");
  const second = await start(file);
  assert.match(
    second.output,
    new RegExp(`locked by ${named(`process ${child.pid} \\(.+\\)`)}\\. Stop`),
  );
  assert.throws(() => lockFile(file), {
    code: "LOCKED",
    hint: new RegExp(`Stop ${named(`process ${child.pid}`)}`),
  });
  await kill(child);
  lockFile(file).release();
});

test("a symbolic link to a directory shares its lock", () => {
  const real = path.join(directory, "real");
  fs.mkdirSync(real);
  fs.symlinkSync(real, path.join(directory, "link"), "junction");
  const lock = lockFile(path.join(real, ".lock"));
  assert.throws(() => lockFile(path.join(directory, "link", ".lock")), { code: "LOCKED" });
  lockFile(path.join(directory, ".lock")).release();
  lock.release();
});

test("exactly one of many concurrently starting processes acquires the lock", async () => {
  const file = path.join(directory, "race");
  const starts = await Promise.all(Array.from({ length: 6 }, () => start(file)));
  const held = starts.filter(({ output }) => output === "held");
  assert.equal(held.length, 1, starts.map(({ output }) => output).join("\n"));
  await kill(held[0]!.child);
});

const linux = { skip: process.platform !== "linux" && "record locks require Linux" };
const containers = {
  skip: spawnSync("unshare", ["-rn", "true"]).status !== 0 && "cannot create a network namespace",
};
const inContainer = ["unshare", "-rn", process.execPath, "--conditions=@naru/source", holder];

/** Returns whether this process has a record lock on the file. */
function hasRecordLock(file: string): boolean {
  const pattern = new RegExp(`POSIX .* WRITE ${process.pid} \\S+:${fs.statSync(file).ino} `);
  return pattern.test(fs.readFileSync("/proc/locks", "utf8"));
}

function newLockFile(name: string): string {
  fs.mkdirSync(path.join(directory, name));
  return path.join(directory, name, ".lock");
}

test(
  "a process in another network namespace is rejected, and no file is left",
  containers,
  async () => {
    const file = newLockFile("container");
    fs.writeFileSync(file, "text that another program has written");
    const lock = lockFile(file);

    assert.match((await start(file, inContainer)).output, /locked by/);
    assert.deepEqual(fs.readdirSync(path.dirname(file)), [".lock"]);
    lock.release();
    assert.equal(fs.statSync(file).size, 0);

    const { child } = await start(file, inContainer);
    assert.throws(() => lockFile(file), { code: "LOCKED" });
    await kill(child);
    lockFile(file).release();
  },
);

test("a failed attempt in this process or its threads keeps the record lock", linux, async () => {
  const file = newLockFile("threads");
  const lock = lockFile(file);

  assert.throws(() => lockFile(file), { code: "LOCKED" });
  const worker = new Worker(holder, { argv: [file], stdout: true });
  assert.match(String(await once(worker.stdout, "data")), /locked by this process/);
  await worker.terminate();

  assert.ok(hasRecordLock(file));
  lock.release();
  assert.ok(!hasRecordLock(file));
});

test("a lock that is shared with a child still excludes other containers", containers, async () => {
  const file = newLockFile("parent");
  const lock = lockFile(file);
  lock.shareWithChild!();
  assert.ok(!hasRecordLock(file));

  // Apache Kafka deletes the file when it stops.
  fs.unlinkSync(file);
  assert.match((await start(file, inContainer)).output, /locked by/);

  lock.release();
  assert.deepEqual(fs.readdirSync(path.dirname(file)), [".lock"]);
});

for (const [failure, message] of [
  ["ENOLCK", "database is locked"],
  ["ENOSYS", "disk I/O error"],
] as const) {
  test(
    `a volume whose record locks fail with ${failure} is locked by the socket alone`,
    linux,
    (context) => {
      context.mock.method(DatabaseSync.prototype, "exec", () => {
        throw new Error(message);
      });
      const file = newLockFile(failure);

      const lock = lockFile(file);
      assert.throws(() => lockFile(file), { code: "LOCKED" });
      lock.release();
      assert.deepEqual(fs.readdirSync(path.dirname(file)), [".lock"]);
    },
  );
}

const hasJava = spawnSync("java", ["-version"], { stdio: "ignore" }).status === 0;
const skipJava =
  process.platform !== "linux" ? "record locks require Linux" : !hasJava && "Java is not installed";

test("Naru and a Java process exclude each other", { skip: skipJava }, async () => {
  const file = path.join(directory, "java");
  const source = path.join(import.meta.dirname, "testdata/HoldLock.java");
  const { child, output } = await start(file, ["java", source]);
  assert.equal(output, "held");
  const message = new RegExp(`locked by process ${child.pid} \\(java\\)\\. Stop`);
  assert.throws(() => lockFile(file), { code: "LOCKED", message });
  assert.throws(() => lockFile(file), { code: "LOCKED", message }, "the socket lock was released");
  await kill(child);

  const lock = lockFile(file);
  assert.equal((await start(file, ["java", source])).output, "refused");
  lock.release();
});

test(
  "a failed attempt to lock leaks no descriptor",
  { skip: process.platform !== "linux" && "no /proc" },
  () => {
    const file = path.join(directory, "descriptors");
    const lock = lockFile(file);
    const countBefore = fs.readdirSync("/proc/self/fd").length;
    for (let count = 0; count < 5; count += 1) assert.throws(() => lockFile(file));
    assert.equal(fs.readdirSync("/proc/self/fd").length, countBefore);
    lock.release();
  },
);
