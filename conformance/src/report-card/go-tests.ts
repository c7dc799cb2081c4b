import * as fs from "node:fs";
import * as path from "node:path";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { run } from "@naru/harness/processes";
import { type Download, cachedDownload, build } from "./cached-download.ts";
import { type Outcome, TEST_LIMIT_MS, type TestRun } from "./third-party-suite.ts";

interface GoTestsOptions {
  readonly module: string;
  readonly version: string;
  /** Package directories in the module. Tests outside the first are named `directory:Test`. */
  readonly packages: readonly [string, ...string[]];
  readonly tags?: string;
  /** Pattern of the subtests to exclude, for `go test -skip`. */
  readonly skip?: string;
  /** Selects the test files whose source matches. The other files never use a broker. */
  readonly brokerUsePattern: RegExp;
}

const outcomes: Readonly<Record<string, Outcome>> = {
  PASS: "passed",
  FAIL: "failed",
  SKIP: "skipped",
};

/** The tests of a Go module. They are compiled once, and each runs in its own process. */
export class GoTests implements Prerequisite {
  readonly #options: GoTestsOptions;
  readonly #download: Download;

  constructor(options: GoTestsOptions) {
    const { module, version, packages, tags = "" } = options;
    this.#options = options;
    this.#download = cachedDownload(
      `${path.basename(module)}-${version}`,
      "go",
      async (directory) => {
        const download = ["mod", "download", "-json", `${module}@v${version}`];
        const { Dir: cwd } = JSON.parse(await build("go", download, { cwd: directory })) as {
          Dir: string;
        };
        fs.symlinkSync(cwd, path.join(directory, "module"));
        // Copy these files, because Go may update them and the module cache is read-only.
        for (const name of ["go.mod", "go.sum"]) {
          fs.writeFileSync(path.join(directory, name), fs.readFileSync(path.join(cwd, name)));
        }
        const compile = ["test", "-c", "-vet=off", "-mod=mod", `-modfile=${directory}/go.mod`];
        for (const name of packages) {
          const args = [...compile, `-tags=${tags}`, "-o", this.#programOf(name), `./${name}`];
          await build("go", args, { cwd });
        }
      },
    );
  }

  missing(): Promise<string | undefined> {
    return this.#download.missing();
  }

  list(): string[] {
    const { packages, brokerUsePattern } = this.#options;
    return packages.flatMap((name) =>
      fs
        .readdirSync(this.#sourcesOf(name))
        .filter((file) => file.endsWith("_test.go"))
        .map((file) => fs.readFileSync(path.join(this.#sourcesOf(name), file), "utf8"))
        .filter((text) => brokerUsePattern.test(text))
        .flatMap((text) => [...text.matchAll(/^func (Test\w+)\(\w+ \*testing\.T\)/gm)])
        .map(([, test]) => (name === packages[0] ? test! : `${name}:${test}`)),
    );
  }

  async run(test: string, env: Readonly<Record<string, string>>): Promise<TestRun> {
    const [testName, name = this.#options.packages[0]] = test.split(":").toReversed();
    const args = ["-test.v", `-test.run=^${testName}$`, `-test.timeout=${TEST_LIMIT_MS}ms`];
    if (this.#options.skip !== undefined) args.push(`-test.skip=${this.#options.skip}`);
    const options = { env, cwd: this.#sourcesOf(name), limitMs: 2 * TEST_LIMIT_MS };
    const { stdout, stderr, code } = await run(this.#programOf(name), args, options);
    const prefix = test.slice(0, -testName!.length);
    const cases = Object.entries(goCases(testName!, stdout, { hasFailed: code !== 0 }));
    return {
      cases: Object.fromEntries(cases.map(([each, outcome]) => [prefix + each, outcome])),
      output: stdout + stderr,
    };
  }

  #sourcesOf(name: string): string {
    return path.join(this.#download.directory, "module", name);
  }

  #programOf(name: string): string {
    return path.join(this.#download.directory, `${this.#options.packages.indexOf(name)}.test`);
  }
}

/**
 * Parses the output of `go test -v`. The cases are the innermost subtests. If the test fails
 * outside its subtests, such as by a panic or timeout, it is itself a failed case.
 */
export function goCases(
  test: string,
  stdout: string,
  { hasFailed }: { hasFailed: boolean },
): Record<string, Outcome> {
  const resultLines = [...stdout.matchAll(/--- (PASS|FAIL|SKIP): (\S+) \(/g)];
  const all = resultLines.map(([, status, name]) => [name!, outcomes[status!]!] as const);
  const innermost = all.filter(([name]) => !all.some(([other]) => other.startsWith(`${name}/`)));
  const isUnexplained = hasFailed && innermost.every(([, outcome]) => outcome !== "failed");
  return {
    ...Object.fromEntries(innermost),
    ...((isUnexplained || all.length === 0) && { [test]: "failed" }),
  };
}
