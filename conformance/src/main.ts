/**
 * Tests Naru with third-party clients and tools, and compares it with Apache Kafka.
 *
 * Each suite is a list of checks. A check is skipped if a prerequisite is missing. Running a suite
 * against apache-kafka verifies that it expects only Kafka's behaviour. The exit code is 1 if a
 * check fails or none ran.
 */
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import { naruTarget } from "@naru/harness/brokers/naru";
import type { Target } from "@naru/harness/brokers/target";
import { killAllProcesses } from "@naru/harness/processes";
import { removeAllDirectories } from "@naru/harness/temp-directories";
import { makeDirectories } from "./storage/write-golden-directories.ts";
import { clients } from "./consumer-groups/members/clients.ts";
import { selectCompileCache } from "./runner/compile-cache.ts";
import { runInJobs, serveAsJob } from "./runner/jobs.ts";
import { runSuite, type Tally } from "./runner/runner.ts";
import type { Suite } from "./runner/suite.ts";
import { shards, suites } from "./suites.ts";

/** A job and its Java processes use up to 3 GB of memory, and are idle a third of the time. */
const JOB_COUNT_MAX = 4;

const USAGE = `Usage: npm run conformance -- [options]

  --target naru|apache-kafka  the broker that is tested (naru)
  --suite NAME                only this suite; may be given again
  --shard NAME                only the suites of this CI shard; may be given again
  --except NAME               omits this suite; may be given again
  --all                       the long form of the suites that have one
  --jobs N                    suites at once (cores + 1, up to ${JOB_COUNT_MAX}; with --suite 1)
  --list                      lists the suites and their shards
  --prepare                   brings what the suites need, and says what cannot be had
  --make-golden               regenerates the directories in conformance/golden
`;

const targets: Readonly<Record<string, Target>> = {
  naru: naruTarget,
  "apache-kafka": kafkaTarget,
};

function parseCommandLine() {
  return parseArgs({
    options: {
      help: { type: "boolean", short: "h", default: false },
      target: { type: "string", default: "naru" },
      suite: { type: "string", multiple: true, default: [] },
      shard: { type: "string", multiple: true, default: [] },
      except: { type: "string", multiple: true, default: [] },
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
  let values: ReturnType<typeof parseCommandLine>;
  try {
    values = parseCommandLine();
  } catch (error) {
    console.error(`conformance: ${(error as Error).message}\n\n${USAGE}`);
    return 2;
  }
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  if (values["make-golden"]) {
    await makeDirectories();
    return 0;
  }
  if (values.list) {
    for (const [shard, members] of Object.entries(shards)) {
      for (const { name, about } of members)
        console.log(`${name.padEnd(28)} ${shard.padEnd(12)} ${about}`);
    }
    return 0;
  }
  const target = targets[values.target];
  const unknown = [...values.suite, ...values.except].filter(
    (name) => !suites.some((suite) => suite.name === name),
  );
  unknown.push(...values.shard.filter((name) => !Object.hasOwn(shards, name)));
  if (target === undefined || unknown.length > 0) {
    const found = target === undefined ? values.target : unknown.join(", ");
    const known = `a target of ${Object.keys(targets).join(", ")} and suites or shards that --list names`;
    console.error(`conformance: '${found}' is not known, expected ${known}.`);
    return 2;
  }
  if (values.prepare) return prepare(selectSuites(target, values));
  if (!values.job) return runSuites(target, values);
  await serveAsJob((name) =>
    runWithCache(
      suites.find((suite) => suite.name === name)!,
      target,
      values.all,
    ),
  );
  return 0;
}

/**
 * Downloads and builds prerequisites outside the suites' time limits. A missing one is only logged.
 */
async function prepare(chosen: readonly Suite[]): Promise<number> {
  const needs = [...chosen.flatMap((suite) => suite.needs), ...clients.map(({ need }) => need)];
  const queue = new Set(needs).values();
  const missing = new Set<string | undefined>();
  const work = async (): Promise<void> => {
    for (const need of queue) missing.add(await need.missing());
  };
  // Started all at once, the builds would exceed their time limits on a small machine.
  await Promise.all(Array.from({ length: availableParallelism() + 1 }, work));

  for (const reason of missing) {
    if (reason !== undefined) console.log(`conformance: ${reason}: what needs it will be skipped.`);
  }
  return 0;
}

function runWithCache(suite: Suite, target: Target, isLong: boolean): Promise<Tally> {
  selectCompileCache(suite);
  return runSuite(suite, target, { isLong });
}

function selectSuites(target: Target, values: ReturnType<typeof parseCommandLine>): Suite[] {
  const inShards = values.shard.flatMap((shard) => shards[shard]!).map(({ name }) => name);
  const selectedNames = new Set([...values.suite, ...inShards]);

  return suites.filter(
    ({ name, targets: known }) =>
      (selectedNames.size === 0 || selectedNames.has(name)) &&
      !values.except.includes(name) &&
      known.includes(target.name),
  );
}

async function runSuites(
  target: Target,
  values: ReturnType<typeof parseCommandLine>,
): Promise<number> {
  const startMs = performance.now();
  const isParallel = values.suite.length === 0;
  const chosen = selectSuites(target, values);
  const jobCount = Number(
    values.jobs ?? (isParallel ? Math.min(availableParallelism() + 1, JOB_COUNT_MAX) : 1),
  );
  if (!Number.isInteger(jobCount) || jobCount < 1) {
    console.error(`conformance: --jobs is '${values.jobs}', expected a whole number from 1.`);
    return 2;
  }
  const results = new Map<string, Tally>();
  if (jobCount === 1) {
    for (const suite of chosen)
      results.set(suite.name, await runWithCache(suite, target, values.all));
  } else {
    for (const [name, tally] of await runInParallel(chosen, jobCount)) results.set(name, tally);
  }

  printDurations(results);
  const tallies = [...results.values()];
  console.log(`\nconformance took ${Math.round((performance.now() - startMs) / 1000)} s.`);
  for (const failure of tallies.flatMap(({ failures }) => failures))
    console.log(`failed: ${failure}`);
  const sum = (of: "passed" | "failed" | "skipped"): number =>
    tallies.reduce((all, tally) => all + tally[of], 0);
  console.log(`${sum("passed")} passed, ${sum("failed")} failed, ${sum("skipped")} skipped`);
  return sum("failed") === 0 && sum("passed") > 0 ? 0 : 1;
}

function printDurations(results: ReadonlyMap<string, Tally>): void {
  const rows = Array.from(results, ([name, { durationMs }]) => ({ name, durationMs }));

  console.log("\nDuration of each suite:");
  for (const { name, durationMs } of rows.toSorted((a, b) => b.durationMs - a.durationMs))
    console.log(`${(durationMs / 1000).toFixed(0).padStart(6)} s  ${name}`);
}

/** Runs suites in parallel. A failed suite is never retried, because that would hide races. */
async function runInParallel(
  chosen: readonly Suite[],
  jobCount: number,
): Promise<Map<string, Tally>> {
  // Two jobs must not download the same thing at the same time.
  await prepare(chosen);
  const program = [import.meta.filename, ...process.argv.slice(2), "--job"] as const;
  return runInJobs(chosen, { jobCount, program });
}

function cleanUp(): void {
  killAllProcesses();
  removeAllDirectories();
}

process.on("exit", cleanUp);
for (const signal of ["SIGINT", "SIGTERM"] as const) {
  process.on(signal, () => process.exit(signal === "SIGINT" ? 130 : 143));
}
// Exit explicitly, because third-party clients may leave timers and sockets open.
process.exit(await main());
