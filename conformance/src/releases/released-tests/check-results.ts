export interface TestResult {
  readonly file: string;
  readonly name: string;
  /** Undefined if the test passed. */
  readonly error?: string | undefined;
}

/** A released test that asserts a result or a message that has since been corrected. */
export interface ExpectedFailure {
  readonly file: string;
  readonly name: string;
  /** Matches the test's error, so that the entry cannot hide a different failure. */
  readonly error: RegExp;
  /** The release's wrong result or message, and its correction. */
  readonly corrected: string;
  /** The test has a race of its own, so it may also pass. */
  readonly isIntermittent?: true;
}

/** Returns a message for each difference between the results and the expected failures. */
export function checkResults(
  results: readonly TestResult[],
  expectedFailures: readonly ExpectedFailure[],
): string[] {
  if (results.length === 0) return ["No test ran. Run with --list to see the selected files."];

  const failures = results.filter(({ error }) => error !== undefined);
  const unlisted = failures
    .filter((failure) => !expectedFailures.some((entry) => matches(entry, failure)))
    .map(({ file, name, error }) => `${file}: "${name}" failed.\n${error}`);
  const stale = expectedFailures
    .filter((entry) => entry.isIntermittent === undefined)
    .filter((entry) => !failures.some((failure) => matches(entry, failure)))
    .map(({ file, name }) => `${file}: "${name}" did not fail as listed in expected-failures.ts.`);

  return [...unlisted, ...stale];
}

function matches(entry: ExpectedFailure, { file, name, error = "" }: TestResult): boolean {
  return entry.file === file && entry.name === name && entry.error.test(error);
}
