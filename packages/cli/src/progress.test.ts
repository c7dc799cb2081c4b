import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedClock } from "@naru/runtime/simulated";
import type { Io } from "./io.ts";
import { Progress } from "./progress.ts";

function recordingIo(isStderrTty: boolean): { io: Io; updates: string[]; lines: string[] } {
  const updates: string[] = [];
  const lines: string[] = [];
  const io: Io = {
    out() {},
    err: (line) => {
      lines.push(line);
    },
    write: () => Promise.resolve(),
    progress: (text) => {
      updates.push(text);
    },
    isStderrTty,
    isInteractive: false,
    input: (async function* (): AsyncGenerator<Uint8Array> {})(),
    outputEnded: new AbortController().signal,
  };
  return { io, updates, lines };
}

async function runProgress(io: Io): Promise<Progress> {
  const clock = new SimulatedClock();
  const progress = new Progress(io, clock, "Wrote");
  for (let count = 0; count < 4_096; count += 1) {
    if (count % 1_024 === 0) await clock.advance(500);
    progress.count(count % 2, 512);
  }
  progress.finish("t");
  return progress;
}

test("prints progress and per-partition totals on a terminal", async () => {
  const { io, updates, lines } = recordingIo(true);
  await runProgress(io);
  assert.equal(updates[0], "Wrote 256 records, 128.0 KiB, 512 a second");
  assert.equal(updates.length, 4);
  assert.deepEqual(lines, [
    "Wrote 4,096 records, 2.0 MiB, 2,048 a second.",
    "t, by partition: 0: 2,048, 1: 2,048",
  ]);
});

test("prints nothing without a terminal, and still returns the totals", async () => {
  const { io, updates, lines } = recordingIo(false);
  const progress = await runProgress(io);
  assert.deepEqual([updates, lines], [[], []]);
  assert.deepEqual(progress.totals("t"), {
    topic: "t",
    records: 4_096,
    bytes: 2_097_152,
    seconds: 2,
    partitions: { 0: 2_048, 1: 2_048 },
  });
});
