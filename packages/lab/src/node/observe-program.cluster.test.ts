import assert from "node:assert/strict";
import { test } from "node:test";
import { nodeRuntime } from "@naru/runtime/node";
import { nodeHeaps } from "../heap/heaps.ts";
import { MB } from "../units.ts";
import { observeProgram } from "./observe-program.ts";

test("a program's reported memory excludes the memory of the parent process", async () => {
  const ballast = Buffer.alloc(200 * MB, 1);
  const { memoryBytes = 0 } = await observeProgram([process.execPath, "-e", "0"], {
    heap: nodeHeaps[0]!,
    runMs: 60_000,
    clock: nodeRuntime().clock,
    signal: new AbortController().signal,
  });
  assert.ok(memoryBytes > MB && memoryBytes < ballast.length, `${memoryBytes} bytes`);
});
