import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, test } from "node:test";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { silentLogger } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { DataDirectory } from "./data-directory.ts";

after(removeAllDirectories);

test("a dangling link fails the startup only if it is the directory of a known log", async () => {
  const path = newDirectory("links");
  const target = `${newDirectory("volume")}/orders`;
  const options = { runtime: nodeRuntime(), logger: silentLogger, path, nodeId: 1 };
  (await DataDirectory.open(options)).release();
  fs.writeFileSync(`${path}/recovery-point-offset-checkpoint`, "0\n1\norders 0 5\n");
  fs.symlinkSync(target, `${path}/orders-0`, "junction");
  fs.symlinkSync(`${target}-old`, `${path}/deleted-0`, "junction");

  await assert.rejects(DataDirectory.open(options), /orders-0 is a symbolic link to .*orders/);

  fs.mkdirSync(target);
  (await DataDirectory.open(options)).release();
});
