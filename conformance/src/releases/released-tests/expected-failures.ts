import type { ExpectedFailure } from "./check-results.ts";

/** Never list a failure that breaks a correct program. Empty the list after each release. */
export const EXPECTED_FAILURES: readonly ExpectedFailure[] = [];
