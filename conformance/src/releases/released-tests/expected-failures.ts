import type { ExpectedFailure } from "./check-results.ts";

/**
 * The failures by the release's commit. Only those of the last release apply. Never list a failure
 * that breaks a correct program.
 */
export const EXPECTED_FAILURES: Readonly<Record<string, readonly ExpectedFailure[]>> = {
  a376efb7: [
    {
      file: "packages/listener/src/settings/read-listener.test.ts",
      name: "batch and transactional reject incompatible options, including key ordering",
      error: /^\+ .*ordering is 'key', but transactional requires 'partition'/m,
      corrected: "Batches now support key order, so the error names transactional instead.",
    },
    {
      file: "packages/listener/test/state.test.ts",
      name: "state() reflects a start, a rejected record, a resume and a stop",
      error: /^\+ +limitedPartitions: \[\],$/m,
      corrected: "The test compares the whole state, which has gained three fields.",
    },
    {
      file: "packages/streams/test/processing.test.ts",
      name: "the cache merges a backlog's updates, and is flushed long before the commit",
      error: /^1 !== 0$/m,
      corrected: "A flush without a commit made a crash count records twice. A commit now follows.",
    },
  ],
};
