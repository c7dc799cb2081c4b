import type { Suspect } from "./findings.ts";

type SuspectTexts = Readonly<
  Record<Suspect, { readonly explanation: string; readonly step: string }>
>;

/** The messages for the suspects in one language. */
export interface SuspectWords {
  /** Returns a sentence that offers these explanations as alternatives. */
  readonly sentence: (explanations: readonly string[]) => string;
  readonly each: SuspectTexts;
}

const SPEED_UP_ADVICE =
  "make the handler faster, or process more keys concurrently " +
  '(in a listener, set ordering: "key" if it is not set, and raise concurrency)';
const MORE_MEMBERS_ADVICE =
  "members (up to one per partition). That will not help if each member already processes all " +
  `its partitions concurrently. Then add partitions and concurrency, ${SPEED_UP_ADVICE}.`;

export const englishSuspects: SuspectWords = {
  sentence: (explanations) =>
    `${explanations.length > 1 ? "Possible causes" : "Likely cause"}: ${explanations.join("; or ")}.`,
  each: {
    failingHandler: {
      explanation: "the handler hangs or keeps failing (a poison pill, or a dependency is down)",
      step:
        "Check the consumer's log and the records around the committed offsets. If one record " +
        "fails, fix the handler or send the record to a dead-letter topic.",
    },
    longRecord: {
      explanation: "the record at that offset takes a long time to process",
      step: "If the record is still being processed, the offset advances when it is complete.",
    },
    hotKey: {
      explanation: "a hot key has a backlog, and its records must be processed in order",
      step:
        "More members, partitions or concurrency do not speed up one key. Process its records in " +
        "batches, or make the handler faster.",
    },
    paused: {
      explanation: "the application has paused the partition",
      step: "If the partition is paused, resume it.",
    },
    slowBatch: {
      explanation: "the member is in a long batch or commits rarely",
      step:
        "If it is still processing, commit more often (max.poll.records, or autoCommitInterval " +
        "in KafkaJS) and add members or concurrency.",
    },
    timeout: {
      explanation: "processing exceeds max.poll.interval.ms, so commits are rejected",
      step:
        "If members time out, lower max.poll.records or raise max.poll.interval.ms " +
        "(sessionTimeout in KafkaJS).",
    },
    offByOne: {
      explanation: "the consumer commits a record's offset without adding 1",
      step: "Commit the offset of the next record: the processed offset plus 1.",
    },
    stopped: {
      explanation: "the consumers have stopped",
      step: "If the consumers are not running, find the reason in their logs and start them.",
    },
    evicted: {
      explanation:
        "the consumers were removed because a handler hangs or exceeds max.poll.interval.ms",
      step:
        "If the consumers are running, fix the handler that hangs, or lower max.poll.records or " +
        "raise max.poll.interval.ms (sessionTimeout in KafkaJS).",
    },
    rareCheckpoints: {
      explanation: "they run without joining the group and commit rarely",
      step: "If they are running, check that their checkpoints or commits complete.",
    },
    skewedKeys: {
      explanation: "a few partitions receive most records",
      step: "Compare the partitions' rates in the live view. If they are uneven, choose another key.",
    },
    slowHost: {
      explanation: "one member is slower than the others",
      step: "If one member commits more slowly, check its host or restart it.",
    },
    unsubscribed: {
      explanation: "the group no longer needs the topic",
      step: "If the topic was dropped on purpose, run kafka-consumer-groups.sh --delete-offsets.",
    },
    restarts: {
      explanation: "members keep restarting",
      step: "Check the members for crashes, failed health checks and deployments.",
    },
    overloaded: {
      explanation: "the consumers are working, but too slowly for the backlog",
      step: `If the lag keeps growing, add ${MORE_MEMBERS_ADVICE}`,
    },
    tooFewMembers: {
      explanation: "a member is too slow for its partitions",
      step: `Add ${MORE_MEMBERS_ADVICE}`,
    },
    tooFewPartitions: {
      explanation: "a member is too slow for its only partition",
      step: `More members alone will not help. Add partitions and members, ${SPEED_UP_ADVICE}.`,
    },
    unevenAssignment: {
      explanation: "one member has partitions of several topics while others are idle",
      step: "Use the round-robin or a sticky assignor, which balance across topics.",
    },
    newPartitions: {
      explanation: "the partition is new, and the consumers have not picked it up",
      step:
        "Set auto.offset.reset=earliest, or the waiting records will be skipped. Then restart a " +
        "member, or add the partition to the manual assignment. In kafka-go, set " +
        "WatchPartitionChanges.",
    },
    deadLetters: {
      explanation: "dead letters have not been redriven or discarded",
      step:
        "Inspect the dead letters with 'naru dlt show', then run 'naru dlt redrive' or " +
        "'naru dlt discard'.",
    },
    quota: {
      explanation: "a client quota is throttling the consumers",
      step:
        "Check the consumers' throttle time (fetch-throttle-time-avg). If it is above 0, raise " +
        "the quota of their client id or user with kafka-configs.sh. Otherwise, the quota is not the cause.",
    },
  },
};
