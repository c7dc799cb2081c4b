/** Runs other projects' own tests against Naru, and writes docs/reference/report-card.md. */
import * as fs from "node:fs";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { repository } from "@naru/harness/brokers/naru";
import { apacheKafka } from "@naru/harness/prerequisites";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { killAllProcesses } from "@naru/harness/processes";
import { removeAllDirectories } from "@naru/harness/temp-directories";
import type { ThirdPartySuite } from "./third-party-suite.ts";
import {
  type ClientResult,
  type OtherBroker,
  otherBrokers,
  runClientScenarios,
} from "./other-brokers.ts";
import { PAGE, reportCardPage } from "./page.ts";
import { Progress } from "./progress.ts";
import { readResult, writeResult } from "./results.ts";
import { runThirdPartySuite } from "./run-suite.ts";
import { allSuites } from "./suites/all.ts";
import { Tally } from "./tally.ts";
import { regressions, strictRegressions, type Verdicts } from "./verdicts.ts";

const names = [...allSuites, ...otherBrokers].map(({ name }) => name);
const USAGE = `Usage: npm run report-card -- [SUITE]... [options]

Runs the suites (all, if none is named) and writes ${PAGE}.
An interrupted run resumes where it stopped. Exit code 1 if a result is worse than the committed
one, which then stays. With CI=true, a missing prerequisite also causes exit code 1.

  --only PATTERN  only the tests with such a name; nothing is written
  --ci            the tests that CI runs; a new failure counts even if a rerun passes;
                  nothing is written
  --anew          discards an interrupted run

Suites:
  ${names.join("\n  ")}`;

interface RunOptions {
  /** Pattern of the tests to run. Undefined runs all tests. */
  readonly only: RegExp | undefined;
  readonly resumes: boolean;
  /** Whether a new failure counts even if the test passes when it is rerun. */
  readonly isStrict: boolean;
}

const tally = new Tally();

function parseCommandLine() {
  return parseArgs({
    allowPositionals: true,
    options: {
      help: { type: "boolean", short: "h", default: false },
      only: { type: "string" },
      ci: { type: "boolean", default: false },
      anew: { type: "boolean", default: false },
    },
  });
}

async function evaluateAll({
  values,
  positionals,
}: ReturnType<typeof parseCommandLine>): Promise<void> {
  const isChosen = ({ name }: { name: string }): boolean =>
    positionals.length === 0 || positionals.includes(name);
  const pattern = values.only === undefined ? undefined : new RegExp(values.only);
  for (const suite of allSuites.filter(isChosen)) {
    if (values.ci && suite.inCi === undefined) continue;
    const only = values.ci ? suite.inCi : pattern;
    const resumes = !values.anew && only === undefined;
    await evaluateSuite(suite, { only, resumes, isStrict: values.ci });
  }
  if (!values.ci && pattern === undefined) {
    for (const broker of otherBrokers.filter(isChosen)) await evaluateClient(broker);
    fs.writeFileSync(path.join(repository, PAGE), reportCardPage());
  }
}

/** Prints the summary, and returns the exit code. */
function printSummary(): number {
  for (const regression of tally.regressions) console.log(`worse than before: ${regression}`);
  console.log(
    `${tally.passed} passed, ${tally.regressions.length} failed, ${tally.skipped} skipped`,
  );
  return tally.exitCode;
}

async function evaluateSuite(
  suite: ThirdPartySuite,
  { only, resumes, isStrict }: RunOptions,
): Promise<void> {
  if (await isSkipped(suite.name, [apacheKafka, ...suite.needs])) return;
  const tests = (await suite.listTests()).filter((test) => only?.test(test) ?? true);
  const directory = path.join(cacheDirectory, "report-card", "runs", suite.name);
  const current = await runThirdPartySuite(suite, tests, new Progress(directory, { resumes }));
  const { passed, skipped, ...others } = current;
  console.log(`  ${passed.length} passed on Naru, ${skipped.length} skipped themselves;`, others);
  tally.passed += passed.length + (isStrict ? 0 : current.wavering.length);
  const previous = readResult<Verdicts>(suite.name);
  const compare = isStrict ? strictRegressions : regressions;
  const newFailures = previous === undefined ? [] : compare(previous, current);
  tally.regressions.push(...newFailures.map((regression) => `${suite.name}: ${regression}`));
  if (only === undefined && newFailures.length === 0) writeResult(suite.name, current);
}

async function evaluateClient(broker: OtherBroker): Promise<void> {
  if (await isSkipped(broker.name, [broker.need])) return;
  const previous = readResult<ClientResult>(broker.name);
  const current = await runClientScenarios(broker, previous);
  tally.passed += current.passed;
  const known = previous?.failed ?? current.failed;
  const newFailures = current.failed.filter((name) => !known.includes(name));
  tally.regressions.push(
    ...newFailures.map((name) => `${broker.name}: '${name}' fails, and did not before.`),
  );
  if (newFailures.length === 0) writeResult(broker.name, current);
}

async function isSkipped(name: string, needs: readonly Prerequisite[]): Promise<boolean> {
  console.log(`\n${name}`);
  for (const need of needs) {
    const missing = await need.missing();
    if (missing === undefined) continue;
    console.log(`  SKIPPED: ${missing}`);
    tally.skip(name, missing);
    return true;
  }
  return false;
}

function parseOrExit(): ReturnType<typeof parseCommandLine> {
  try {
    const line = parseCommandLine();
    const unknown = line.positionals.find((name) => !names.includes(name));
    if (unknown !== undefined) throw new Error(`there is no suite '${unknown}'.`);
    if (!line.values.help) return line;
  } catch (error) {
    console.error(`report-card: ${(error as Error).message}\n\n${USAGE}`);
    process.exit(2);
  }
  console.log(USAGE);
  return process.exit(0);
}

process.on("exit", () => {
  killAllProcesses();
  removeAllDirectories();
});
for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => process.exit(130));
await evaluateAll(parseOrExit());
process.exit(printSummary());
