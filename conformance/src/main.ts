/**
 * Tests our broker with other people's clients and tools, and compares it with Apache Kafka.
 *
 * Each suite is a list of checks; what a machine lacks is said and skipped. Against apache-kafka
 * the same suites show that they ask for nothing that Kafka does not do. Exit code 1 when a check
 * fails or nothing ran.
 */
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { makeFolders } from "./golden/make-folders.ts";
import { kafkaTarget } from "./kafka/server.ts";
import { clients } from "./members/clients.ts";
import { naruTarget } from "./naru/broker.ts";
import { removeAllFolders } from "./runner/folders.ts";
import { runInJobs, serveAsJob } from "./runner/jobs.ts";
import { endAllProcesses } from "./runner/processes.ts";
import { runSuite, type Tally } from "./runner/runner.ts";
import { seedOfRun } from "./runner/seed.ts";
import type { Suite } from "./runner/suite.ts";
import type { Target } from "./runner/target.ts";
import { suites } from "./suites/all.ts";

/** A job with its Java processes takes up to 3 GB. It waits for a third of its time. */
const JOB_COUNT_MAX = 4;

const USAGE = `Usage: npm run conformance -- [options]

  --target naru|apache-kafka  the broker that is tested (naru)
  --suite NAME                only this suite; may be given again
  --all                       the long form of the suites that have one
  --jobs N                    suites at once (cores + 1, up to ${JOB_COUNT_MAX}; with --suite 1)
  --list                      names the suites
  --prepare                   brings what the suites need, and says what cannot be had
  --make-golden               makes the folders of conformance/golden anew
`;

const targets: Readonly<Record<string, Target>> = {
  naru: naruTarget,
  "apache-kafka": kafkaTarget,
};

function parsed() {
  return parseArgs({
    options: {
      help: { type: "boolean", short: "h", default: false },
      target: { type: "string", default: "naru" },
      suite: { type: "string", multiple: true, default: [] },
      all: { type: "boolean", default: false },
      jobs: { type: "string" },
      job: { type: "boolean", default: false },
      list: { type: "boolean", default: false },
      prepare: { type: "boolean", default: false },
      "make-golden": { type: "boolean", default: false },
    },
  }).values;
}

async function main(): Promise<number> {
  let values: ReturnType<typeof parsed>;
  try {
    values = parsed();
  } catch (error) {
    console.error(`conformance: ${(error as Error).message}\n\n${USAGE}`);
    return 2;
  }
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  if (values["make-golden"]) {
    await makeFolders();
    return 0;
  }
  if (values.prepare) return prepare(suites);
  if (values.list) {
    for (const suite of suites) console.log(`${suite.name.padEnd(24)} ${suite.about}`);
    return 0;
  }
  const target = targets[values.target];
  const unknown = values.suite.filter((name) => !suites.some((suite) => suite.name === name));
  if (target === undefined || unknown.length > 0) {
    const found = target === undefined ? values.target : unknown.join(", ");
    const known = `a target of ${Object.keys(targets).join(", ")} and suites that --list names`;
    console.error(`conformance: '${found}' is not known, expected ${known}.`);
    return 2;
  }
  if (!values.job) return runSuites(target, values);
  await serveAsJob((name) =>
    runSuite(
      suites.find((suite) => suite.name === name)!,
      target,
      { isLong: values.all },
    ),
  );
  return 0;
}

/** Downloads and builds, before the time of a suite is measured. What is missing is no failure. */
async function prepare(chosen: readonly Suite[]): Promise<number> {
  const needs = [...chosen.flatMap((suite) => suite.needs), ...clients.map(({ need }) => need)];
  const missing = await Promise.all([...new Set(needs)].map((need) => need.missing()));
  for (const reason of new Set(missing)) {
    if (reason !== undefined) console.log(`conformance: ${reason}: what needs it will be skipped.`);
  }
  return 0;
}

async function runSuites(target: Target, values: ReturnType<typeof parsed>): Promise<number> {
  const startMs = performance.now();
  const isAll = values.suite.length === 0;
  const chosen = suites.filter(
    ({ name, targets: known }) =>
      (isAll || values.suite.includes(name)) && known.includes(target.name),
  );
  const jobCount = Number(
    values.jobs ?? (isAll ? Math.min(availableParallelism() + 1, JOB_COUNT_MAX) : 1),
  );
  if (!Number.isInteger(jobCount) || jobCount < 1) {
    console.error(`conformance: --jobs is '${values.jobs}', expected a whole number from 1.`);
    return 2;
  }
  const tallies: Tally[] = [];
  if (jobCount === 1) {
    for (const suite of chosen) tallies.push(await runSuite(suite, target, { isLong: values.all }));
  } else {
    tallies.push(...(await runBeside(chosen, jobCount)));
  }
  console.log(`\nconformance took ${Math.round((performance.now() - startMs) / 1000)} s.`);
  for (const failure of tallies.flatMap(({ failures }) => failures))
    console.log(`failed: ${failure}`);
  const sum = (of: "passed" | "failed" | "skipped"): number =>
    tallies.reduce((all, tally) => all + tally[of], 0);
  console.log(`${sum("passed")} passed, ${sum("failed")} failed, ${sum("skipped")} skipped`);
  return sum("failed") === 0 && sum("passed") > 0 ? 0 : 1;
}

/**
 * The time limits of a suite are those of a machine of its own. One that fails beside others runs
 * again alone, with the same seed, and that run counts. The first failure is named all the same.
 */
async function runBeside(chosen: readonly Suite[], jobCount: number): Promise<Tally[]> {
  // Two jobs must not bring the same thing at the same time.
  await prepare(chosen);
  process.env["NARU_CONFORMANCE_SEED"] = String(seedOfRun());
  const program = [import.meta.filename, ...process.argv.slice(2), "--job"] as const;
  const beside = await runInJobs(chosen, { jobCount, program });
  const failed = chosen.filter(({ name }) => beside.get(name)?.failed !== 0);
  const alone = await runInJobs(failed, { jobCount: 1, program });
  for (const failure of [...beside.values()].flatMap(({ failures }) => failures)) {
    console.log(`failed beside other suites, and ran again alone: ${failure}`);
  }
  return [...new Map([...beside, ...alone]).values()];
}

function cleanUp(): void {
  endAllProcesses();
  removeAllFolders();
}

process.on("exit", cleanUp);
for (const signal of ["SIGINT", "SIGTERM"] as const) {
  process.on(signal, () => process.exit(signal === "SIGINT" ? 130 : 143));
}
// Exits explicitly, because other people's clients may leave timers and sockets open.
process.exit(await main());
