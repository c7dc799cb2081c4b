import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { output } from "@naru/harness/processes";
import { type Project, startBroker } from "../../packaging/manual-project.ts";
import { npmInstallFlags } from "../../packaging/npm-project.ts";
import { packedTarball } from "../../packaging/project.ts";
import type { ReleasedProgram } from "./check-program.ts";

interface Example {
  /** Arguments that shorten the run. */
  readonly args?: readonly string[];
  /** Whether the example installs the drop-in as `kafkajs`, and takes a broker's address. */
  readonly usesDropIn?: boolean;
  /** Runs this file without npm, whose child a time limit would not kill. */
  readonly hangingFile?: string;
  /** Part of the output of a successful run. */
  readonly expectedOutput: RegExp;
}

/** The time limit of an example that is expected to hang. */
const HANG_MS = 20_000;

/** Every example of the last release, by directory. */
const examples: Readonly<Record<string, Example>> = {
  "email-send": { expectedOutput: /264 sent at try 1/ },
  flights: { expectedOutput: /Both topics hold the 200,000 flights of the file/ },
  "job-queue": { expectedOutput: /Resized 59 of 60 images/ },
  "losing-a-broker": { expectedOutput: /acknowledged, and lost +0 / },
  "nestjs-kafkajs": { usesDropIn: true, expectedOutput: /12 items cost 48[^]*order 1: billed/ },
  "orders-and-payments": { args: ["--orders", "100", "--kills", "1"], expectedOutput: /once/ },
  "orders-and-payments-streams": {
    args: ["--orders", "600", "--kills", "1"],
    expectedOutput: /once/,
  },
  "postgres-outbox": { expectedOutput: /Invoices: tea, book\./ },
  "postgres-sink": { expectedOutput: /"cents":450[^]*Dead letter for tea/ },
  "schema-evolution": { expectedOutput: /9007199254740993: 19.99 USD[^]*25000.00 KRW/ },
  "typed-orders": {
    hangingFile: "src/main.ts",
    expectedOutput: /Total of c-1: 1200 cents\nNot billed: piano/,
  },
};

/** Copies the examples of a release into the project. */
export function examplesOf(release: string, project: Project): ReleasedProgram[] {
  const { cwd } = project;
  fs.cpSync(path.join(release, "examples"), path.join(cwd, "examples"), { recursive: true });

  return fs
    .globSync("examples/*/package.json", { cwd })
    .toSorted()
    .map((manifest) => {
      const name = path.dirname(manifest);
      return {
        name,
        files: fs.globSync(`${name}/src/**/*.ts`, { cwd }),
        run: () => runExample(name, project),
      };
    });
}

async function runExample(directory: string, project: Project): Promise<void> {
  const example = examples[path.basename(directory)];
  assert.ok(example, `Add the expected output of ${directory} to ${import.meta.filename}.`);
  const { usesDropIn = false, args = usesDropIn ? [project.bootstrap] : [] } = example;
  const options = { ...project, cwd: path.join(project.cwd, directory) };

  if (usesDropIn) {
    const dropIn = `kafkajs@file:${await packedTarball("@naru/kafkajs")}`;
    await output("npm", ["install", ...npmInstallFlags, dropIn], options);
  }
  await using _broker = usesDropIn ? await startBroker(project) : undefined;
  const printed =
    example.hangingFile === undefined
      ? await output("npm", ["start", "--silent", "--", ...args], options)
      : await output(process.execPath, [example.hangingFile], { ...options, limitMs: HANG_MS });
  assert.match(printed, example.expectedOutput);
}
