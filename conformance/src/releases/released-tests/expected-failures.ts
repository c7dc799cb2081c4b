import type { ExpectedFailure } from "./check-results.ts";

const HARD_LINKS =
  "The release saved syncs with hard links, so a `kubectl cp` backup restored empty partitions. " +
  "Each partition now syncs its own partition.metadata.";
const EARLY_ISOLATION =
  "The release isolated a job's third delivery, so two graceful restarts disabled concurrency. " +
  "Without a dead-letter topic, only the last two deliveries now run alone.";
const SILENT_JOIN = "The release logged nothing while a join waited 45 s for an old session.";
const STOPPED_PRODUCER =
  "One failed InitProducerId stopped a producer permanently, even a template's private one. " +
  "The send still fails, but the next one requests an id again.";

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
    error: /'\+late \+b \+c -/,
    corrected: EARLY_ISOLATION,
  },
  {
    file: "packages/listener/test/job-queue.test.ts",
    name: "a batch listener receives a record near its delivery limit in a batch of its own",
    error: /'a,b'/,
    corrected: EARLY_ISOLATION,
  },
  {
    file: "packages/connection/src/security/oauth-login.cluster.test.ts",
    name:
      "tokens from the endpoint are shared, refreshed, " +
      "and used until expiry if a refresh fails",
    error: /\+ +'t1'\n- +'t2'/,
    corrected:
      "Authentication waited for a refresh although its token was valid, for 20 s if the " +
      "endpoint hung. It now uses that token, and refreshes in the background.",
  },
  ...[
    "JoinGroup: one UNKNOWN_MEMBER_ID means retry",
    "JoinGroup: one MEMBER_ID_REQUIRED means retry",
    "SyncGroup: one UNKNOWN_MEMBER_ID means rejoin",
    "Heartbeat: one UNKNOWN_MEMBER_ID means rejoin",
  ].map((reaction) => ({
    file: "packages/client/test/error-tables/consumer.test.ts",
    name: `Consumer, ${reaction}`,
    error: /logged: consumer: group g: the join has not completed/,
    corrected: SILENT_JOIN,
  })),
  ...["TRANSACTIONAL_ID_AUTHORIZATION_FAILED", "UNKNOWN_SERVER_ERROR", "BROKER_NOT_AVAILABLE"].map(
    (code) => ({
      file: "packages/client/test/error-tables/producer.test.ts",
      name: `Producer, InitProducerId (idempotent): one ${code} means stop`,
      error: /'fail' !== 'stop'/,
      corrected: STOPPED_PRODUCER,
    }),
  ),
];
