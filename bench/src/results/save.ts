/** `npm run bench -- --save`: measures everything that the results page shows. */
import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { repository } from "@naru/harness/brokers/naru";
import { newDirectory } from "@naru/harness/temp-directories";
import { PEER_VERSION } from "../brokers/apache-kafka.ts";
import { confluentVersion } from "../load/clients/confluent.ts";
import { peerClientVersions } from "../load/clients/versions.ts";
import { parallelConsumerVersion } from "../load/parallel/consumers.ts";
import { machineCpuSeconds } from "../measure/process-usage.ts";
import { CONTROL, type Figures, describeMachine, type ReportData } from "../measure/report.ts";
import { writeResultFiles } from "./files.ts";
import {
  cellsOf,
  controlOf,
  type Provenance,
  readResults,
  type Results,
  RESULTS_FILE,
} from "./results.ts";
import { parallel, sections } from "./sections.ts";

/** Holds the finished runs until all are done, so that an interruption changes no page. */
const PROGRESS_FILE = path.join(repository, ".cache/bench-results.json");
const IDLE_CORES = 0.1;
const IDLE_SECONDS = 3;
const IDLE_ATTEMPTS = 20;

export async function saveResults(): Promise<void> {
  const runs = [...new Set(sections.map((section) => section.run))];
  const results = loadOrCreateResults(provenanceOf(runs));
  for (const run of runs) {
    if (run in results.runs) continue;
    results.runs[run] = (await measureWhenIdle(results, run)).figures;
    fs.mkdirSync(path.dirname(PROGRESS_FILE), { recursive: true });
    fs.writeFileSync(PROGRESS_FILE, jsonOf(results));
  }
  fs.renameSync(PROGRESS_FILE, RESULTS_FILE);
  writeResultFiles(results);
}

/** Measures one command of the page, and keeps the figures of the others. */
export async function saveRun(run: string): Promise<void> {
  const provenance = provenanceOf([run]);
  const { figures, busyCores } = await measureWhenIdle(provenance, run);

  const saved = readResults();
  const results = {
    ...saved,
    runs: { ...saved.runs, [run]: figures },
    separateRuns: { ...saved.separateRuns, [run]: { ...provenance, busyCores } },
  };
  fs.writeFileSync(RESULTS_FILE, jsonOf(results));
  writeResultFiles(results);
}

async function measureWhenIdle(
  provenance: Provenance,
  run: string,
): Promise<{ figures: Figures; busyCores: number }> {
  await untilIdle();

  const [startMs, startCpuSeconds] = [performance.now(), machineCpuSeconds()];
  const figures = publishedFigures(provenance, run, measure(run));
  const busyCores =
    ((machineCpuSeconds() - startCpuSeconds) * 1_000) / (performance.now() - startMs);

  if (cleanCommit() !== provenance.commit) throw new Error("The commit changed during the run.");
  return { figures, busyCores: Number(busyCores.toFixed(1)) };
}

/** Returns the current commit. Throws if the measured code differs from it. */
function cleanCommit(): string {
  const git = (...args: string[]): string =>
    execFileSync("git", args, { cwd: repository, encoding: "utf8" }).trim();
  const changes = git("status", "--porcelain", "--", "bin", "packages", "harness", "bench/src");
  if (changes !== "") throw new Error(`--save needs these changes to be committed:\n${changes}`);
  return git("rev-parse", "--short=8", "HEAD");
}

function loadOrCreateResults(provenance: Provenance): Results {
  const interrupted = fs.existsSync(PROGRESS_FILE) ? readResults(PROGRESS_FILE) : undefined;
  return interrupted?.commit === provenance.commit ? interrupted : { ...provenance, runs: {} };
}

/** Throws if a run needs Confluent's client and that client is unavailable. */
function provenanceOf(runs: readonly string[]): Provenance {
  const date = new Date().toISOString().slice(0, 10);
  const peers = [`Apache Kafka ${PEER_VERSION}`, peerClientVersions];
  const columns = sections.flatMap((each) => (runs.includes(each.run) ? each.columns : []));
  if (columns.some(({ contestant }) => contestant === "confluent")) peers.push(confluentVersion());
  if (runs.includes(parallel.run)) peers.push(parallelConsumerVersion);
  return { commit: cleanCommit(), date, machine: describeMachine(), peers: peers.join(", ") };
}

async function untilIdle(): Promise<void> {
  execFileSync("sync");
  for (let attempt = 0; attempt < IDLE_ATTEMPTS; attempt += 1) {
    const before = machineCpuSeconds();
    await sleep(IDLE_SECONDS * 1_000);
    if (machineCpuSeconds() - before < IDLE_CORES * IDLE_SECONDS) return;
  }
  throw new Error("--save needs an idle machine, but other processes are using the CPU.");
}

/** Runs the command that the page shows, in its own process. */
function measure(run: string): Figures {
  const file = path.join(newDirectory("bench-figures"), "report.json");
  const main = path.join(import.meta.dirname, "../main.ts");
  const args = [...process.execArgv, main, ...run.split(" "), "--json", file];
  execFileSync(process.execPath, args, { stdio: "inherit" });
  const { figures, warnings } = JSON.parse(fs.readFileSync(file, "utf8")) as ReportData;
  if (warnings.length > 0) throw new Error(`'${run}' must be repeated: ${warnings.join(" ")}`);
  return figures;
}

/** Keeps only the figures that the page shows. Throws if a row is missing. */
function publishedFigures(provenance: Provenance, run: string, figures: Figures): Figures {
  const measured = { ...provenance, runs: { [run]: figures } };
  const published: Figures = {};
  for (const section of sections.filter((each) => each.run === run)) {
    for (const row of section.rows) {
      const cells = cellsOf(measured, section, row);
      published[row.measurement] = {
        ...Object.fromEntries(cells.map(({ column, summary }) => [column.contestant, summary])),
        ...(!section.isSingleRun && { [CONTROL]: controlOf(measured, section, row) }),
      };
    }
  }
  return published;
}

/** Formats each summary on one line. */
function jsonOf(results: Results): string {
  const oneLine = (array: string): string => `[${(JSON.parse(array) as number[]).join(", ")}]`;
  return `${JSON.stringify(results, null, 2).replaceAll(/\[[^\]"]*\]/g, oneLine)}\n`;
}
