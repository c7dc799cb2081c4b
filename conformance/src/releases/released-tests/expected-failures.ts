import type { ExpectedFailure } from "./check-results.ts";

const BLAMED_GOOD_RECORDS =
  "A batch that threw counted as a failed attempt of its good records. It now uses no attempts.";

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
    {
      file: "packages/listener/test/failure-logs.test.ts",
      name: "a batch that fails without using attempts is logged",
      error: /0 !== 200/,
      corrected: BLAMED_GOOD_RECORDS,
    },
    {
      file: "packages/listener/test/key-batches.test.ts",
      name: "after a handler throws, only the bad record is skipped",
      error: /\+ +'a1',\n- +'a1#2'/,
      corrected: BLAMED_GOOD_RECORDS,
    },
    {
      file: "packages/listener/test/key-batches.test.ts",
      name: "a failed batch of retries uses no attempts",
      error: /\+ +'10 records, attempt 1'/,
      corrected: BLAMED_GOOD_RECORDS,
    },
    {
      file: "packages/listener/test/transactional-copiers.test.ts",
      name: "listeners copy a topic exactly once under faults, with transaction.version 2, in batches",
      error: /No seed had both a power loss and a killed process/,
      corrected:
        "A failed batch was retried one record at a time. The copy now ends before a power loss.",
    },
    {
      file: "packages/listener/src/settings/read-listener.test.ts",
      name: "retryableTopic is rejected when it conflicts with other options or gives an invalid chain",
      error: /Set it, or deadLetterTopic/,
      corrected: "The error for an unused dltHandler now also names deadLetterTopic.",
    },
  ],
};
