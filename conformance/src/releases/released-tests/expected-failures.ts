import type { ExpectedFailure } from "./check-results.ts";

/**
 * The failures by the release's commit. Only those of the last release apply. Never list a failure
 * that breaks a correct program.
 */
export const EXPECTED_FAILURES: Readonly<Record<string, readonly ExpectedFailure[]>> = {
  "18a574df": [
    {
      file: "packages/listener/test/transactional-copiers.test.ts",
      name: "listeners copy a topic exactly once under faults, with transaction.version 1, one by one",
      error: /No seed had both a power loss and a killed process/,
      corrected:
        "A lease could outlast the session after a long join. The heartbeat that prevents this " +
        "changes which faults the seeds meet. Every copy is still exact.",
    },
  ],
};
