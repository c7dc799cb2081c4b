import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { RELEASES } from "../../../tools/releases/release-list.ts";
import type { Suite, SuiteContext } from "../runner/suite.ts";

const LIMIT_MS = 180_000;

interface Example {
  /** Arguments that shorten the run. */
  readonly args?: readonly string[];
  /** Part of the output of a successful run. */
  readonly expectedOutput: RegExp;
}

/** Every example that a release has, by directory. */
const examples: Readonly<Record<string, Example>> = {
  "email-send": { expectedOutput: /264 sent at try 1/ },
  flights: { expectedOutput: /Both topics hold the 200,000 flights of the file/ },
  "losing-a-broker": { expectedOutput: /acknowledged, and lost +0 / },
  "nestjs-kafkajs": { expectedOutput: /12 items cost 48[^]*order 1: billed/ },
  "orders-and-payments": { args: ["--orders", "100", "--kills", "1"], expectedOutput: /once/ },
  "orders-and-payments-streams": {
    args: ["--orders", "600", "--kills", "1"],
    expectedOutput: /once/,
  },
  "job-queue": { expectedOutput: /Resized 59 of 60 images/ },
  "schema-evolution": { expectedOutput: /9007199254740993: 19.99 USD[^]*25000.00 KRW/ },
  "postgres-outbox": { expectedOutput: /Invoices: tea, book\./ },
  "postgres-sink": { expectedOutput: /"cents":450[^]*Dead letter for tea/ },
  "typed-orders": { expectedOutput: /Total of c-1: 1200 cents\nNot billed: piano/ },
};

/** The examples that a release runs differently, by commit and directory. */
const overrides: Readonly<Record<string, typeof examples>> = {
  "991a72d": {
    "orders-and-payments": { args: ["--orders", "1000", "--kills", "1"], expectedOutput: /once/ },
  },
};

const allCommits = RELEASES.map(({ commit }) => commit);

/** Requires the released commits. */
export const gitHistory: Prerequisite = {
  missing: () =>
    output("git", ["rev-list", "--no-walk", ...allCommits, "--"], {
      cwd: repository,
    }).then(
      () => undefined,
      async () => {
        const isShallow = await output("git", ["rev-parse", "--is-shallow-repository"], {
          cwd: repository,
        }).catch(() => "");
        return isShallow.trim() === "true"
          ? "a shallow clone lacks the released commits (run git fetch --unshallow)"
          : "the git history lacks the released commits";
      },
    ),
};

/** Extracts each release's examples from git, and runs them unchanged on the current packages. */
export const releasedExamples: Suite = {
  name: "released-examples",
  about: "the examples of earlier releases, unchanged, against today's packages",
  targets: ["naru"],
  needs: [gitHistory],
  limitMs: 12 * LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run(context) {
    if (!context.isLong)
      context.note(
        "--all adds: the releases between the first and the last two, and unchanged examples",
      );

    const selected = context.isLong ? allCommits : [allCommits[0]!, ...allCommits.slice(-2)];
    for (const [index, commit] of selected.entries()) {
      const commits = selected.slice(index, index + 2);
      const directory = await extractExamples(commit, path.join(context.directory, commit));

      for (const name of fs.readdirSync(directory).filter((each) => each !== "README.md")) {
        const example = overrides[commit]?.[name] ?? examples[name];
        assert.ok(example, `Add the expected output of examples/${name} to this suite.`);
        const { args = [], expectedOutput } = example;

        // An unchanged example runs with the next release, or in the suites of the current ones.
        if (!context.isLong && (await isUnchanged(name, commits))) continue;

        await context.check(`${commit}: examples/${name}`, async () => {
          const cwd = path.join(directory, name);
          const printed =
            name === "nestjs-kafkajs"
              ? await runWithNaruAsKafkajs(cwd, context)
              : await output("npm", ["start", "--silent", "--", ...args], {
                  cwd,
                  limitMs: LIMIT_MS,
                });
          assert.match(printed, expectedOutput);
        });
      }
    }
  },
};

/** Compares an example in two commits, or in one commit and the working tree. */
async function isUnchanged(example: string, commits: readonly string[]): Promise<boolean> {
  const args = ["diff", "--name-only", ...commits, "--", `examples/${example}`];
  return (await output("git", args, { cwd: repository })) === "";
}

/** Extracts the release's `examples` directory, and links the current `node_modules` and `bin`. */
async function extractExamples(commit: string, directory: string): Promise<string> {
  fs.mkdirSync(directory);
  const archive = path.join(directory, "examples.tar");
  await output("git", ["archive", "--output", archive, commit, "examples"], { cwd: repository });
  await output("tar", ["-xf", archive], { cwd: directory });
  for (const name of ["node_modules", "bin"]) {
    fs.symlinkSync(path.join(repository, name), path.join(directory, name));
  }
  return path.join(directory, "examples");
}

/** Runs an example that imports `@naru/kafkajs` as `kafkajs` and needs a running broker. */
async function runWithNaruAsKafkajs(cwd: string, { target }: SuiteContext): Promise<string> {
  await using broker = await target.start({
    settings: { "group.initial.rebalance.delay.ms": "0" },
  });
  const tsc = path.join(repository, "node_modules/typescript/bin/tsc");
  await output(process.execPath, [tsc, "-p", ".", "--noCheck"], { cwd });
  const alias = new URL("./kafkajs-alias.ts", import.meta.url);
  const args = ["--conditions=@naru/source", `--import=${alias.href}`, "dist/main.js"];
  return await output(process.execPath, [...args, broker.bootstrap], { cwd, limitMs: LIMIT_MS });
}
