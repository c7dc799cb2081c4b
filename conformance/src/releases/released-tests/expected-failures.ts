import type { ExpectedFailure } from "./check-results.ts";

/**
 * The failures by the release's commit. Only those of the last release apply. Never list a failure
 * that breaks a correct program.
 */
export const EXPECTED_FAILURES: Readonly<Record<string, readonly ExpectedFailure[]>> = {
  "62f59e1b": [
    {
      file: "packages/listener/test/transactions.test.ts",
      name: "failed records are forwarded to retry topics transactionally, in batches",
      error: /- +'a',\n- +'b',\n +'bad'/,
      corrected:
        "A batch that threw forwarded its good records too. Only the bad one is forwarded.",
    },
  ],
};
