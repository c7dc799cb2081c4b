import type { ExpectedFailure } from "./check-results.ts";

const HARD_LINKS =
  "The release saved syncs with hard links, so a `kubectl cp` backup restored empty partitions. " +
  "Each partition now syncs its own partition.metadata.";
const EARLY_ISOLATION =
  "The release isolated a job's third delivery, so two graceful restarts disabled concurrency. " +
  "Without a dead-letter topic, only the last two deliveries now run alone.";

/** Never list a failure that breaks a correct program. Empty the list after each release. */
export const EXPECTED_FAILURES: readonly ExpectedFailure[] = [
  {
    file: "packages/broker/test/sync-counts.test.ts",
    name: "creating a topic needs no sync per partition",
    error: /: 83: disk sync/,
    corrected: HARD_LINKS,
  },
  {
    file: "packages/broker/test/sync-counts.test.ts",
    name: "the first consumer group needs no sync per partition of the offsets topic",
    error: /: 11\d: disk sync/,
    corrected: HARD_LINKS,
  },
  {
    file: "packages/listener/test/job-queue.test.ts",
    name: "a job near its delivery limit runs alone only for its first attempt",
    error: /'\+late \+b \+c -late/,
    corrected: EARLY_ISOLATION,
  },
  {
    file: "packages/listener/test/job-queue.test.ts",
    name: "a batch listener receives a record near its delivery limit in a batch of its own",
    error: /'a,b'/,
    corrected: EARLY_ISOLATION,
  },
];
