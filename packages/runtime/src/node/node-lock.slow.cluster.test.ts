import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { after, test } from "node:test";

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

const hasJava = spawnSync("java", ["-version"], { stdio: "ignore" }).status === 0;
const skipJava =
  process.platform !== "linux" ? "/proc/locks requires Linux" : !hasJava && "Java is not installed";

test(
  "a lock held by a Java process is detected, until kill -9 releases it",
  { skip: skipJava },
  async () => {
    const file = path.join(directory, "java");
    const source = path.join(import.meta.dirname, "testdata/HoldLock.java");
    const { child, output } = await start(file, ["java", source]);
    assert.equal(output, "held");
    const message = new RegExp(`locked by process ${child.pid} \\(java\\)\\. Stop`);
    assert.throws(() => lockFile(file), { code: "LOCKED", message });
    assert.throws(
      () => lockFile(file),
      { code: "LOCKED", message },
      "the socket lock was released",
    );
    await kill(child);
    lockFile(file).release();
  },
);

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
