import assert from "node:assert/strict";
import { pbkdf2 } from "node:crypto";
import * as fs from "node:fs";
import * as os from "node:os";
import { test } from "node:test";
import { promisify } from "node:util";
import { NodeDisk } from "./node-disk.ts";

const skip = process.platform !== "linux" && "no /proc";

/** Counts only one file's descriptors, because a starting pool thread briefly opens others. */
function descriptorsOf(file: string): number {
  return fs.readdirSync("/proc/self/fd").filter((descriptor) => {
    try {
      return fs.readlinkSync(`/proc/self/fd/${descriptor}`) === file;
    } catch {
      return false;
    }
  }).length;
}

test(
  "pending closes hold at most 16 descriptors while the thread pool is busy",
  { skip },
  async (t) => {
    const directory = fs.mkdtempSync(`${os.tmpdir()}/naru-close-`);
    t.after(() => fs.rmSync(directory, { recursive: true }));
    const busy = Array.from({ length: 4 }, () => promisify(pbkdf2)("", "", 100_000, 32, "sha256"));
    const disk = new NodeDisk();
    for (let count = 0; count < 100; count += 1)
      disk.open(`${directory}/a`, { mode: "any" }).close();
    const heldCount = descriptorsOf(fs.realpathSync(`${directory}/a`));
    await Promise.all(busy);
    assert.ok(heldCount <= 16, `${heldCount} descriptors`);
  },
);
