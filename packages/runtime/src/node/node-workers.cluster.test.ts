import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";

import { jobUrl, type Job } from "../workers.ts";
import { NodeWorkers } from "./node-workers.ts";
import * as jobs from "./testdata/double.job.ts";

const moduleUrl = new URL("./testdata/double.job.ts", import.meta.url).href;
const double: Job<number, number> = { moduleUrl, exportName: "double", run: jobs.double };
const workers = new NodeWorkers(2);
after(() => workers.close());

test("all jobs complete when there are more jobs than threads", async () => {
  const numbers = Array.from({ length: 20 }, (_, at) => at);
  const doubled = await Promise.all(numbers.map((number) => workers.run(double, number)));
  assert.deepEqual(
    doubled,
    numbers.map((number) => number * 2),
  );
});

test("a module is looked up once, not for each job", async () => {
  using directory = fs.mkdtempDisposableSync(path.join(os.tmpdir(), "naru-workers-"));
  const stem = path.join(directory.path, "triple.job");
  fs.writeFileSync(`${stem}.mjs`, "export const triple = (number) => 3 * number;");
  const job = { ...double, moduleUrl: pathToFileURL(`${stem}.ts`).href, exportName: "triple" };
  assert.equal(await workers.run(job, 1), 3);

  fs.rmSync(`${stem}.mjs`);
  assert.equal(await workers.run(job, 2), 6);
});

test("a transferred buffer is moved, not copied", async () => {
  const job = { moduleUrl, exportName: "firstByte", run: jobs.firstByte };
  const bytes = new Uint8Array(1_000_000).fill(9);
  assert.equal(await workers.run(job, bytes, [bytes.buffer]), 9);
  assert.equal(bytes.byteLength, 0);
});

test("run rejects if the job throws, or if its module or export is missing", async () => {
  const failing = { moduleUrl, exportName: "fail", run: jobs.fail };
  await assert.rejects(workers.run(failing, 0), {
    name: "RangeError",
    message: "the job's own error",
  });
  await assert.rejects(
    workers.run({ ...double, exportName: "nothing" }, 0),
    /no function named nothing/,
  );
  await assert.rejects(workers.run({ ...double, moduleUrl: `${moduleUrl}x` }, 0));
  assert.equal(await workers.run(double, 4), 8);
});

test("a thread that exits fails only its own job", async () => {
  const ending = { moduleUrl, exportName: "endThread", run: jobs.endThread };
  const results = await Promise.allSettled([
    workers.run(ending, 0),
    workers.run(double, 1),
    workers.run(double, 2),
  ]);
  assert.deepEqual(
    results.map((result) => (result.status === "fulfilled" ? result.value : "lost")),
    ["lost", 2, 4],
  );
});

test("an abort signals the job, and terminates a thread that does not respond", async () => {
  // On a busy machine, a thread takes longer to start than an aborted job may run.
  await Promise.all([workers.run(double, 1), workers.run(double, 2)]);

  const controller = new AbortController();
  const jobOf = <Output>(exportName: string, run: Job<number, Output>["run"]) =>
    workers.run({ moduleUrl, exportName, run }, 0, [], controller.signal);
  const abortJob = jobOf("waitForAbort", jobs.waitForAbort);
  const busy = jobOf("neverEnd", jobs.neverEnd);
  controller.abort(new Error("enough"));
  assert.equal(await abortJob, "Error: enough");
  await assert.rejects(busy, /exited with code 1 during a job/);
  await assert.rejects(jobOf("waitForAbort", jobs.waitForAbort), /enough/);
  assert.equal(await workers.run(double, 4), 8);
});

test("close rejects pending jobs and all later ones", async () => {
  const closing = new NodeWorkers(1);
  const jobsUnderWay = [closing.run(double, 1), closing.run(double, 2)];
  const results = Promise.allSettled(jobsUnderWay);
  await closing.close();
  for (const result of await results) assert.equal(result.status, "rejected");
  await assert.rejects(closing.run(double, 1), /closed/);
});

test("a job's .ts URL resolves to the compiled file next to it", async () => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-workers-"));
  fs.writeFileSync(
    path.join(directory, "half.job.mjs"),
    "export const half = (value) => value / 2;",
  );
  const half = { moduleUrl: `file://${directory}/half.job.ts`, exportName: "half", run: () => 0 };
  assert.equal(await workers.run(half, 8), 4);
  fs.rmSync(directory, { recursive: true });
});

test("a job whose file is missing from a bundle runs on the main thread", async () => {
  const warned = once(process, "warning");
  const bundled = { ...double, moduleUrl: jobUrl("./double.job.ts", undefined) };
  assert.equal(await workers.run(bundled, 4), 8);
  assert.equal((await warned)[0].code, "NARU_NO_WORKER_THREADS");
  await assert.rejects(workers.run(bundled, 4, [], AbortSignal.abort(new Error("no"))), /no/);
});

test("idle threads do not keep the process alive", () => {
  const script = `
    import { nodeRuntime } from "@naru/runtime/node";
    const job = { moduleUrl: ${JSON.stringify(moduleUrl)}, exportName: "double" };
    console.log(await nodeRuntime().workers.run(job, 21));
  `;
  const args = ["--conditions=@naru/source", "--input-type=module", "--eval", script];
  const cwd = import.meta.dirname;
  const result = spawnSync(process.execPath, args, { cwd, encoding: "utf8", timeout: 30_000 });
  assert.equal(result.stdout, "42\n", result.stderr);
});
