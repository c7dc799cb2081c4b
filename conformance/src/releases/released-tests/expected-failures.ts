import type { ExpectedFailure } from "./check-results.ts";

/**
 * The failures by the release's commit. Only those of the last release apply. Never list a failure
 * that breaks a correct program.
 */
export const EXPECTED_FAILURES: Readonly<Record<string, readonly ExpectedFailure[]>> = {
  "18a574df": [],
};
