import type { ExpectedFailure } from "./check-results.ts";

/** Never list a failure that breaks a correct program. Empty the list after each release. */
export const EXPECTED_FAILURES: readonly ExpectedFailure[] = [
  {
    file: "packages/kafkajs/test/acks-zero.test.ts",
    name: "a size probe neither rejects nor duplicates acks=0 sends",
    error: /deep-equal/,
    corrected:
      "Concurrent acks=0 sends shared an acks=1 request. Each now has its own acks=0 batch.",
  },
];
