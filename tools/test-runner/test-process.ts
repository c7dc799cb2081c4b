import { spawn } from "node:child_process";
import { addAbortListener, once } from "node:events";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import type { Report } from "./report.ts";
import type { TestMessage } from "./reporter.ts";
import type { Kind } from "./test-files.ts";

/** Test files that run in one process. Only quick tests share a process. */
export interface Job {
  readonly kind: Kind;
  readonly files: readonly string[];
  /** The value of NARU_TEST_SIZE. */
  readonly size: string;
}

export interface JobOptions {
  /** Prints every test, and the output of a job that passes. */
  readonly verbose: boolean;
  /** Kills the job, which then fails with the name of its last test. */
  readonly signal: AbortSignal;
}

/** Timeout of a single test, so that a hanging test cannot block the run. */
const TIMEOUT_MS = { small: 180_000, other: 900_000 };
const compileCache = path.join(import.meta.dirname, "../../node_modules/.cache/naru/compiled");
// Simulations free and allocate many buffers. As in bin/naru, glibc keeps the memory for reuse.
const mallocSettings = {
  MALLOC_MMAP_THRESHOLD_: "1073741824",
  MALLOC_TRIM_THRESHOLD_: "1073741824",
};
// Those buffers also make V8 mark the whole heap about once a second, which takes up to a third of
// the CPU time. Other versions of V8 may reject these flags.
const heapFlags = process.versions.node.startsWith("26.")
  ? ["--external-memory-accounted-in-global-limit", "--initial-old-space-size=512"]
  : [];

function nodeArguments({ kind, files, size }: Job, options: JobOptions): string[] {
  const reporters = [import.meta.resolve("./reporter.ts"), ...(options.verbose ? ["spec"] : [])];

  return [
    "--conditions=@naru/source",
    `--test-timeout=${size === "small" ? TIMEOUT_MS.small : TIMEOUT_MS.other}`,
    ...reporters.flatMap((each) => [
      `--test-reporter=${each}`,
      "--test-reporter-destination=stdout",
    ]),
    `--import=${import.meta.resolve("../seed-properties.mjs")}`,
    ...(kind === "quick"
      ? ["--test", "--test-isolation=none", "--test-force-exit"]
      : [`--import=${import.meta.resolve("../exit-after-tests.mjs")}`]),
    ...(kind === "cluster" ? [] : heapFlags),
    kind === "quick" ? path.join(import.meta.dirname, "load-quick-tests.ts") : files[0]!,
  ];
}

/** Runs a job and reports its results. Its output is printed if it fails, or with `verbose`. */
export async function runJob(job: Job, report: Report, options: JobOptions): Promise<void> {
  // Output goes to a file, because a process that outlives its test would keep a pipe open.
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-test-"));
  const outputFile = path.join(directory, "output");
  const output = fs.openSync(outputFile, "a");
  const listFile = path.join(directory, "files");
  fs.writeFileSync(listFile, job.files.toSorted().join("\n"));

  const child = spawn(process.execPath, nodeArguments(job, options), {
    stdio: ["ignore", output, output, "pipe"],
    env: {
      ...(job.kind === "cluster" ? {} : mallocSettings),
      ...process.env,
      NODE_COMPILE_CACHE: compileCache,
      NARU_TEST_SIZE: job.size,
      NARU_TEST_LIST: listFile,
    },
  });
  // A test in a busy loop handles no other signal.
  const abortListener = addAbortListener(options.signal, () => child.kill("SIGKILL"));

  const seen = new Set<TestMessage["type"]>();
  let lastTest = "none";
  createInterface(child.stdio[3] as Readable).on("line", (line) => {
    const message: TestMessage = JSON.parse(line);
    seen.add(message.type);
    if (message.type === "failed") report.fail(message.title, message.error);
    else if (message.type === "started") lastTest = message.title;
    else if (message.type === "output") fs.writeSync(output, message.text);
    else if (message.type !== "finished") report.counts[message.type] += 1;
  });
  const [code, signal] = await once(child, "close");
  abortListener[Symbol.dispose]();

  const name = job.files.length === 1 ? job.files[0]! : `${job.files.length} quick test files`;
  const exit = `The process exited with ${code ?? signal}`;
  if (!seen.has("finished"))
    report.fail(name, `${exit} before its tests finished. Last reported test: ${lastTest}`);
  else if (code !== 0 && !seen.has("failed")) report.fail(name, `${exit}.`);

  if (options.verbose || code !== 0 || !seen.has("finished"))
    report.printOutput(name, fs.readFileSync(outputFile, "utf8"));
  fs.closeSync(output);
  fs.rmSync(directory, { recursive: true });
}
