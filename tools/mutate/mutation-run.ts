import * as path from "node:path";
import type { Mutant } from "./mutant.ts";
import { runTests } from "./run-tests.ts";
import type { Instrumented } from "./stryker.ts";
import type { TestRun } from "./test-process.ts";

/** `unreached` means that no test executes the mutated code. It counts as a survivor. */
export type Verdict = "killed" | "timeout" | "survived" | "unreached";

export interface Outcome {
  readonly verdict: Verdict;
  /** The failure that killed the mutant. */
  readonly reason?: string;
}

// A timeout counts as a kill, so a test may use several times its usual CPU time.
const LIMIT_FACTOR = 5;
const LIMIT_MARGIN_MS = 5_000;
/** Most mutants fail in the first few files, so these run without loading the others. */
const FIRST_BATCH_SIZE = 3;

/** Runs each mutant against the tests that reach it. */
export class MutationRun {
  readonly #code: Instrumented;
  readonly #tests: readonly TestRun[];
  readonly #reachedOutsideTests: ReadonlySet<string>;

  private constructor(code: Instrumented, tests: TestRun[], reachedOutsideTests: string[]) {
    this.#code = code;
    this.#tests = tests;
    this.#reachedOutsideTests = new Set(reachedOutsideTests);
  }

  /** Runs the tests without a mutant to measure coverage. Throws if one fails. */
  static async start(
    code: Instrumented,
    testFiles: readonly string[],
    jobs: number,
  ): Promise<MutationRun> {
    const shards = [...Map.groupBy(testFiles, (_, index) => index % jobs).values()];
    const results = await Promise.all(
      shards.map((files) => runTests({ sources: code.sources, files })),
    );
    const passed = results.map((result) => {
      if (result.status === "passed") return result;
      const reason = result.status === "failed" ? result.reason : "a test timed out";
      throw new Error(`the tests fail without a mutant: ${reason}`);
    });
    return new MutationRun(
      code,
      passed.flatMap(({ tests }) => tests),
      passed.flatMap(({ reachedOutsideTests }) => reachedOutsideTests),
    );
  }

  async test(mutant: Mutant): Promise<Outcome> {
    const id = this.#code.switches.get(mutant.id)!;
    // Code that runs while a module loads can affect any test.
    const tests = this.#reachedOutsideTests.has(id)
      ? this.#tests
      : this.#tests.filter(({ reached }) => reached.includes(id));
    if (tests.length === 0) return { verdict: "unreached" };

    const files = prioritizeTestFiles(tests, mutant);
    for (const batch of [files.slice(0, FIRST_BATCH_SIZE), files.slice(FIRST_BATCH_SIZE)]) {
      if (batch.length === 0) continue;
      const result = await runTests({
        sources: this.#code.sources,
        files: batch,
        mutant: id,
        limitsMs: limitsOf(tests.filter(({ file }) => batch.includes(file))),
      });
      if (result.status === "failed") return { verdict: "killed", reason: result.reason };
      if (result.status === "timeout") return { verdict: "timeout" };
    }
    return { verdict: "survived" };
  }
}

/** Tests with the same name share the limit of the slowest. */
function limitsOf(tests: readonly TestRun[]): Record<string, number> {
  return Object.fromEntries(
    tests
      .toSorted((left, right) => left.ms - right.ms)
      .map(({ name, ms }) => [name, LIMIT_FACTOR * ms + LIMIT_MARGIN_MS]),
  );
}

/** Orders test files: the mutated module's own tests, and then the quickest. */
function prioritizeTestFiles(tests: readonly TestRun[], mutant: Mutant): string[] {
  const ownPrefix = path.resolve(mutant.file.replace(/ts$/, ""));
  return [...Map.groupBy(tests, ({ file }) => file)]
    .map(([file, fileTests]) => ({
      file,
      cost: file.startsWith(ownPrefix)
        ? 0
        : fileTests.reduce((sum, { ms }) => sum + ms, 0) / fileTests.length,
    }))
    .sort((left, right) => left.cost - right.cost)
    .map(({ file }) => file);
}
