import assert from "node:assert/strict";
import * as path from "node:path";
import { after, test } from "node:test";
import { removeAllDirectories } from "@naru/harness/temp-directories";
import { runInJobs } from "./jobs.ts";

const program = [path.join(import.meta.dirname, "testdata/job.ts")] as const;
after(removeAllDirectories);

test("suites that build the packages share one job, and other suites run in another", async () => {
  const suites = [
    { name: "a", buildsPackages: true },
    { name: "b", buildsPackages: true },
    { name: "c" },
    { name: "d", buildsPackages: true, runsAlone: true },
  ];
  const tallies = await runInJobs(suites, { jobCount: 2, program });
  const jobs = new Map([...tallies.values()].map(({ failures: [name, pid] }) => [name, pid]));
  assert.equal(jobs.size, 4);
  assert.equal(jobs.get("a"), jobs.get("b"));
  assert.equal(jobs.get("a"), jobs.get("d"));
  assert.notEqual(jobs.get("a"), jobs.get("c"));
});

test("a suite that must run alone starts after all others have finished", async () => {
  const suites = [{ name: "alone", runsAlone: true }, { name: "a" }, { name: "b" }, { name: "c" }];
  const tallies = await runInJobs(suites, { jobCount: 2, program });
  assert.equal([...tallies.keys()].at(-1), "alone");
});

test("a suite whose process exits is reported as failed, and the next suite still runs", async () => {
  const tallies = await runInJobs([{ name: "crash" }, { name: "next" }], { jobCount: 1, program });
  assert.deepEqual(
    [...tallies.values()].map(({ failures }) => failures[0]),
    ["crash: its process ended with 3", "next"],
  );
});
