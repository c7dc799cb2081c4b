import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import mutableFs, * as fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import * as os from "node:os";
import * as path from "node:path";
import { after, mock, test } from "node:test";

import { NodeDisk } from "./node-disk.ts";

const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-disk-"));
after(() => fs.rmSync(directory, { recursive: true }));
const disk = new NodeDisk();

function at(name: string): string {
  return path.join(directory, name);
}

function patterned(length: number): Buffer {
  return Buffer.from(Array.from({ length }, (_, index) => (index * 7) % 256));
}

test("appends of any size and number of chunks are written consecutively", async () => {
  const file = disk.open(at("append"), { mode: "new" });
  const small = patterned(1000);
  const large = patterned(2_500_000);
  const inner = [large.subarray(0, 1_200_000), small, large.subarray(1_200_000), small];
  file.append([]);
  file.append([small]);
  file.append([small.subarray(0, 100), small.subarray(100)]);
  file.append(inner);
  file.append([large]);
  const expected = Buffer.concat([small, small, ...inner, large]);
  assert.equal(file.bytes, expected.length);
  await file.sync();
  file.close();
  assert.ok(expected.equals(disk.readWhole(at("append"), 10_000_000)));
});

test("a short write is resumed, and no write exceeds 1 MiB", () => {
  const file = disk.open(at("short"), { mode: "new" });
  const calls: number[] = [];
  const writev = fs.writevSync.bind(fs);
  // Simulates the short writes of a nearly full disk.
  const stub = mock.method(
    mutableFs,
    "writevSync",
    (descriptor: number, chunks: readonly Uint8Array[], position: number) => {
      const all = Buffer.concat(chunks);
      calls.push(all.length);
      return writev(descriptor, [all.subarray(0, Math.ceil(all.length / 3))], position);
    },
  );
  syncBuiltinESMExports();
  const chunks = [patterned(900_000), patterned(30), patterned(1_300_000), patterned(5)];
  try {
    file.append(chunks);
  } finally {
    stub.mock.restore();
    syncBuiltinESMExports();
  }
  assert.ok(calls.length > 3, "the stub was used");
  assert.ok(Math.max(...calls) <= 1_048_576);
  assert.ok(Buffer.concat(chunks).equals(disk.readWhole(at("short"), 10_000_000)));
  file.close();
});

test("synchronous and asynchronous reads stop at the end of the file", async () => {
  const file = disk.open(at("read"), { mode: "any" });
  file.append([patterned(100)]);
  const target = Buffer.alloc(60);
  assert.equal(file.readAt(target, 70), 30);
  assert.deepEqual(target.subarray(0, 30), patterned(100).subarray(70));
  assert.equal(await file.readCold(target, 20), 60);
  assert.deepEqual(target, patterned(100).subarray(20, 80));
  assert.equal(file.readAt(target, 1000), 0);
  for (const position of [50, 60]) {
    const count = await file.readLarge(target, position);
    assert.deepEqual(target.subarray(0, count), patterned(100).subarray(position));
  }
  file.close();
});

test("writeAt overwrites only existing bytes, and truncate shrinks or extends the file", () => {
  const file = disk.open(at("inside"), { mode: "new" });
  file.append([Buffer.from("0123456789")]);
  file.writeAt(Buffer.from("ab"), 4);
  assert.throws(() => file.writeAt(Buffer.from("ab"), 9), { code: "ASSERTION_FAILED" });
  file.truncate(6);
  file.append([Buffer.from("!")]);
  file.truncate(9);
  assert.equal(Buffer.from(disk.readWhole(at("inside"), 100)).toString(), "0123ab!\0\0");
  assert.equal(file.bytes, 9);
  file.close();
});

test("closing a file during a sync is deferred until the sync completes", async () => {
  const file = disk.open(at("closing"), { mode: "new" });
  file.append([Buffer.from("x")]);
  const close = mock.method(mutableFs, "close");
  syncBuiltinESMExports();
  try {
    const sync = file.sync();
    file.close();
    // If it were closed now, another file could reuse the descriptor before the sync runs.
    assert.equal(close.mock.callCount(), 0);
    await sync;
    file.close();
    assert.equal(close.mock.callCount(), 1);
  } finally {
    close.mock.restore();
    syncBuiltinESMExports();
  }
  await assert.rejects(file.sync(), { code: "CLOSED", message: /after it had been closed/ });
  assert.throws(() => file.append([Buffer.from("x")]), { code: "CLOSED" });
});

test("open mode 'existing' fails on a missing file, 'new' fails on an existing one, and 'any' opens it", () => {
  const name = at("modes");
  assert.throws(() => disk.open(name, { mode: "existing" }), { name: "DiskError", code: "ENOENT" });
  disk.open(name, { mode: "new" }).close();
  assert.throws(() => disk.open(name, { mode: "new" }), { code: "EEXIST", path: name });
  disk.open(name, { mode: "existing" }).close();
  disk.open(name, { mode: "any" }).close();
});

test("a modification time is set to the millisecond", () => {
  const file = disk.open(at("dated"), { mode: "new" });
  file.setModifiedTime(1_767_225_600_123);
  file.close();
  assert.equal(disk.stat(at("dated"))!.modifiedMs, 1_767_225_600_123);
});

test("directories can be created with parents, listed, renamed, synced and removed", async () => {
  disk.makeFolder(at("a/b"));
  fs.writeFileSync(at("a/z"), "zz");
  disk.open(at("a/Y"), { mode: "new" }).close();
  disk.rename(at("a/b"), at("a/c"));
  await disk.syncFolder(at("a"));
  const entries = disk.list(at("a")).map(({ name, kind, bytes }) => `${kind} ${name} ${bytes}`);
  assert.deepEqual(entries, ["file Y 0", "folder c 0", "file z 2"]);
  assert.equal(disk.stat(at("a/z/below-a-file")), undefined);
  assert.ok(Math.abs(disk.stat(at("a/z"))!.modifiedMs - Date.now()) < 60_000);
  await disk.unlink(at("a/z"));
  await assert.rejects(disk.unlink(at("a/z")), { code: "ENOENT" });
  await disk.removeFolder(at("a"));
  assert.equal(disk.stat(at("a")), undefined);
  assert.throws(() => disk.list(at("a")), { code: "ENOENT" });
});

const directorySync = { skip: process.platform === "win32" && "Windows cannot sync a directory" };

test("syncFolder rejects a missing directory", directorySync, async () => {
  await assert.rejects(disk.syncFolder(at("missing")), { code: "ENOENT" });
});

test("readWhole rejects a file that exceeds the size limit", () => {
  disk.open(at("whole"), { mode: "new" }).append([Buffer.alloc(11)]);
  assert.throws(() => disk.readWhole(at("whole"), 10), {
    code: "TOO_LARGE",
    message: /has 11 bytes, at most 10 were expected/,
  });
});

test("space reports a volume's total and usable bytes", () => {
  const { totalBytes, usableBytes } = disk.space(directory);
  assert.ok(totalBytes > 0 && usableBytes > 0 && usableBytes <= totalBytes);
});

// On Linux, every write to /dev/full fails with ENOSPC.
test("a full disk is ENOSPC", { skip: !fs.existsSync("/dev/full") && "no /dev/full" }, () => {
  const file = disk.open("/dev/full", { mode: "existing" });
  assert.throws(() => file.append([Buffer.alloc(10)]), {
    code: "ENOSPC",
    hint: /Free space/,
    message: /\/dev\/full: write failed: ENOSPC/,
  });
  assert.equal(file.bytes, 0, "a failed write does not change the size");
  file.close();
});

// strace injects the failure into the system call, so Node produces a real error.
test("a sync that fails is EIO", { skip: skipStrace() }, () => {
  const script = `
    import { nodeRuntime } from "@naru/runtime/node";
    const file = nodeRuntime().disk.open(${JSON.stringify(at("failing"))}, { mode: "any" });
    file.append([new Uint8Array(10)]);
    console.log(await file.sync().catch((error) => error.name + " " + error.code));
  `;
  const inject = "inject=fdatasync:error=EIO";
  const args = ["-f", "-qq", "-o", "/dev/null", "-e", "trace=fdatasync", "-e", inject];
  const node = [process.execPath, "--conditions=@naru/source", "--input-type=module", "-e", script];
  const cwd = import.meta.dirname;
  const options = { cwd, encoding: "utf8", timeout: 30_000 } as const;
  const result = spawnSync("strace", [...args, ...node], options);
  assert.equal(result.stdout, "DiskError EIO\n", result.stderr);
});

function skipStrace(): string | false {
  const isThere = spawnSync("strace", ["-qq", "-o", "/dev/null", "true"]).status === 0;
  return isThere ? false : "strace is missing or not permitted";
}

function osError(code: string): Error {
  return Object.assign(new Error(code), { code });
}

test("on Windows a rename is retried while another program has the file open, up to a limit", (t) => {
  const { platform } = process;
  const rename = t.mock.method(mutableFs, "renameSync", () => {
    if (rename.mock.callCount() !== 3) throw osError("EPERM");
  });
  syncBuiltinESMExports();
  try {
    Object.defineProperty(process, "platform", { value: "linux" });
    assert.throws(() => disk.rename(at("a"), at("b")), { code: "EACCES" });
    assert.equal(rename.mock.callCount(), 1, "no retry on Linux");
    Object.defineProperty(process, "platform", { value: "win32" });
    disk.rename(at("a"), at("b"));
    assert.equal(rename.mock.callCount(), 4);
    assert.throws(() => disk.rename(at("a"), at("b")), { code: "EACCES" });
  } finally {
    Object.defineProperty(process, "platform", { value: platform });
    rename.mock.restore();
    syncBuiltinESMExports();
  }
});

test("renames and removals are retried on any platform, unless a permission is missing", async (t) => {
  let isHeld = true;
  const refuseIfHeld = (): void => {
    if (isHeld) throw osError("EACCES");
  };
  t.mock.method(mutableFs, "renameSync", refuseIfHeld);
  for (const name of ["unlink", "rm"] as const) t.mock.method(fs.promises, name, refuseIfHeld);
  const access = t.mock.method(mutableFs, "accessSync", refuseIfHeld);
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  });
  await assert.rejects(disk.unlink(at("a")), { code: "EACCES", isInUse: undefined });

  access.mock.mockImplementation(() => {});
  const onRenamed = t.mock.fn();
  const renaming = disk.renameWhenFree(at("a"), at("b"), onRenamed);
  const removals = [disk.unlink(at("a")), disk.removeFolder(at("a"))];
  isHeld = false;
  await Promise.all([renaming, ...removals]);
  assert.equal(onRenamed.mock.callCount(), 1);
});

test("syncFolder ignores EINVAL from a file system that cannot sync directories, but rejects on EIO", async (t) => {
  if (directorySync.skip) return t.skip(directorySync.skip);

  let code = "EINVAL";
  const fsync = t.mock.method(mutableFs, "fsync", (_: number, done: (error: Error) => void) =>
    done(osError(code)),
  );
  syncBuiltinESMExports();
  t.after(() => {
    fsync.mock.restore();
    syncBuiltinESMExports();
  });
  await disk.syncFolder(directory);
  code = "EIO";
  await assert.rejects(disk.syncFolder(directory), { code: "EIO" });
});

test("a background append writes at its own position, even if a synchronous append overtakes it", async () => {
  const file = disk.open(at("background"), { mode: "new" });
  const [first, second] = [patterned(300_000), patterned(50)];
  const inBackground = (chunks: Uint8Array[]): Promise<boolean> =>
    new Promise((resolve) => file.appendInBackground(chunks, resolve));
  assert.equal(await inBackground([first, second]), true);
  const overtaken = inBackground([first]);
  assert.equal(file.bytes, 300_050);
  file.append([first, second]);
  assert.equal(await overtaken, true);
  assert.equal(file.bytes, 600_100);
  file.close();
  assert.equal(await inBackground([second]), false);
  const expected = Buffer.concat([first, second, first, second]);
  assert.ok(expected.equals(disk.readWhole(at("background"), 10_000_000)));
});
