import type { Difference } from "./difference.ts";

/**
 * A known difference between Naru and Kafka, with its reason. Every given pattern must match. The
 * kinds are:
 *
 *   decision  Naru differs deliberately
 *   kafka     Kafka's behaviour is incidental, and no client can depend on it
 *   open      Naru should match Kafka, and the fix must remove the entry
 */
export interface AcceptedDifference {
  readonly kind: "decision" | "kafka" | "open";
  readonly api: RegExp;
  readonly path: RegExp;
  readonly naru: RegExp;
  readonly kafka: RegExp;
  /** Restricts the rule to matching scenarios and steps. */
  readonly at?: RegExp;
  readonly reason: string;
}

const ANY = /^/;
const PRODUCE_ERROR = new RegExp(
  `^(${[
    "INVALID_RECORD",
    "CORRUPT_MESSAGE",
    "MESSAGE_TOO_LARGE",
    "INVALID_TIMESTAMP",
    "INVALID_REQUIRED_ACKS",
    "UNSUPPORTED_COMPRESSION_TYPE",
    "UNKNOWN_TOPIC_OR_PARTITION",
    "UNKNOWN_SERVER_ERROR",
  ].join("|")})$`,
);

export const accepted: readonly AcceptedDifference[] = [
  {
    kind: "decision",
    api: /^Share(Fetch|Acknowledge)$/,
    path: /^errorMessage$/,
    naru: /^Group authorization failed\.$/,
    kafka: /^null$/,
    reason: "Naru adds the error's standard message.",
  },
  {
    kind: "decision",
    api: /^ShareGroupDescribe$/,
    path: /groupEpoch$/,
    naru: ANY,
    kafka: /^1$/,
    reason: "Decision 0047: an offset reset raises the group epoch.",
  },
  {
    kind: "decision",
    api: /^AlterShareGroupOffsets$/,
    path: /topicId$/,
    naru: /^none$/,
    kafka: /^id of /,
    at: /^security/,
    reason: "Naru does not reveal the id of a topic that the client may not read.",
  },
  {
    kind: "decision",
    api: /^Login$/,
    path: /(SCRAM, unknown user|old librdkafka|wrong token|after the handshake|another mechanism)$/,
    naru: ANY,
    kafka: ANY,
    reason: "Decision 0031: where authentication differs from Kafka's.",
  },
  {
    kind: "decision",
    api: ANY,
    path: /errorMessage$/,
    naru: /^Cluster authorization failed\.$/,
    kafka: /^(null$|Request Request\()/,
    reason: "Kafka sends no message, or shows a rejected client its internal request object.",
  },
  {
    kind: "kafka",
    api: /^DescribeProducers$/,
    path: /lastTimestamp$/,
    naru: /^\d+$/,
    kafka: /^\d+$/,
    at: /^transactions /,
    reason: "After a marker it is the time at which the broker wrote it.",
  },
  {
    kind: "decision",
    api: /^Produce$/,
    path: /errorMessage$/,
    naru: ANY,
    kafka: /^null$/,
    reason:
      "We say what was wrong with a batch; Kafka leaves it to the description of the " + "error.",
  },
  {
    kind: "decision",
    api: /^Produce$/,
    path: /errorCode$/,
    naru: /^NONE$/,
    kafka: /^(UNKNOWN_SERVER_ERROR|CORRUPT_MESSAGE|INVALID_RECORD|INVALID_TIMESTAMP)$/,
    at: /field at 21 is [1-4]|(gzip|snappy|lz4|zstd) /,
    reason:
      "A compressed batch stays closed (decision 0003): what is wrong inside is not " + "seen.",
  },
  {
    kind: "decision",
    api: /^Produce$/,
    path: /errorCode$/,
    naru: /^INVALID_TIMESTAMP$/,
    kafka: /^NONE$/,
    at: /field at (27|35) is|field at 21 is [1-4]|(gzip|snappy|lz4|zstd) /,
    reason: "Of a compressed batch we know the timestamps of the header only (decision " + "0003).",
  },
  {
    kind: "decision",
    api: /^Produce$/,
    path: /recordErrors/,
    naru: ANY,
    kafka: ANY,
    at: /field at 21 is [1-4]|(gzip|snappy|lz4|zstd) /,
    reason:
      "Of a compressed batch the header is judged, and every record named (decision " + "0003).",
  },
  {
    kind: "kafka",
    api: /^Produce$/,
    path: /recordErrors.*Message$/,
    naru: /^Timestamp -?\d+ of message with offset \d+ is out of range/,
    kafka: /^Timestamp -?\d+ of message with offset \d+ is out of range/,
    reason: "Each broker reports the range by its own clock.",
  },
  {
    kind: "kafka",
    api: /^Produce$/,
    path: /logStartOffset$/,
    naru: /^\d+$/,
    kafka: /^-1$/,
    at: /as codec [5-7]|field at 21 is [5-7]/,
    reason:
      "Before version 7 Kafka fails at a codec that it does not know before it asks the log, " +
      "and the whole request with it.",
  },
  {
    kind: "decision",
    api: /^batches of /,
    path: ANY,
    naru: /attributes [1-4] /,
    kafka: /attributes [1-4] /,
    at: /^(?!recompression)/,
    reason:
      "Kafka opens a compressed batch and puts the largest timestamp right in its " +
      "header; we keep it (decision 0003).",
  },
  {
    kind: "kafka",
    api: /^batches of /,
    path: ANY,
    naru: /attributes 1[2-9]\d /,
    kafka: /attributes (8|9|1[0-2]) /,
    reason: "Kafka clears attribute bits without a meaning where it stamps its own time.",
  },
  {
    kind: "decision",
    api: /^Produce$/,
    path: /errorCode$/,
    naru: /^INVALID_RECORD$/,
    kafka: /^NONE$/,
    at: /byte \d+ \d+ is|field at 57/,
    reason: "Offset deltas that are not consecutive are rejected, with or without compression.",
  },
  {
    kind: "kafka",
    api: /^Produce$/,
    path: /errorCode$/,
    naru: PRODUCE_ERROR,
    kafka: /^UNKNOWN_SERVER_ERROR$/,
    reason: "Kafka fails with an internal exception on corrupt bytes. Naru reports the corruption.",
  },
  {
    kind: "kafka",
    api: /^Produce$/,
    path: /errorCode$/,
    naru: PRODUCE_ERROR,
    kafka: PRODUCE_ERROR,
    reason: "Both reject a request with two errors, but they report a different one first.",
  },
  {
    kind: "kafka",
    api: /^Fetch$/,
    path: /abortedTransactions/,
    naru: /^(null|missing)$/,
    kafka: /^(0|missing)$/,
    reason: "A partition with an error has either no list or an empty one.",
  },
  {
    kind: "kafka",
    api: /^ListOffsets$/,
    path: /(timestamp|offset|leaderEpoch)$/,
    naru: /^\d+$/,
    kafka: /^-1$/,
    at: /^offsets.*after DeleteRecords|^(after|restart) /,
    reason:
      "After DeleteRecords Kafka looks for a time in the first segment that is new " +
      "enough, and gives up when what it finds there is deleted.",
  },
  {
    kind: "decision",
    api: /^ListOffsets$/,
    path: /errorCode$/,
    naru: /^UNKNOWN_LEADER_EPOCH$/,
    kafka: /^(NONE|UNKNOWN_TOPIC_OR_PARTITION)$/,
    reason: "Naru rejects a ListOffsets request with the replica id of a broker.",
  },
  {
    kind: "kafka",
    api: /^ListOffsets$/,
    path: /, 2\]/,
    naru: /^(INVALID_REQUEST|missing|-?\d+)$/,
    kafka: /^missing$/,
    reason:
      "A partition that is asked for twice gets one error from Kafka, from us one for " + "each.",
  },
  {
    kind: "kafka",
    api: /^ListOffsets$/,
    path: /leaderEpoch$/,
    naru: /^\d+$/,
    kafka: /^-1$/,
    at: /^after kill/,
    reason:
      "After DeleteRecords and a kill Kafka's log starts before its epochs do, and it " +
      "knows no epoch there.",
  },
  {
    kind: "kafka",
    api: /AlterConfigs$/,
    path: /\[(2|0|99) [^\]]?\]\.error(Code|Message)$/,
    naru: /^(INVALID_REQUEST|Unknown resource type \d+|Default topic resources .*)$/,
    kafka: /^(INVALID_CONFIG|UNKNOWN_SERVER_ERROR|.*(not supported|duplicate|SUBTRACT|APPEND).*)$/,
    reason:
      "An invalid resource with an invalid setting: the brokers report a different error first.",
  },
  {
    kind: "kafka",
    api: /^DescribeConfigs$/,
    path: /\[log\.dirs\]/,
    naru: /^\//,
    kafka: /^\//,
    reason: "Each broker has its own directory.",
  },
  {
    kind: "kafka",
    api: /^DescribeTopicPartitions$/,
    path: ANY,
    naru: ANY,
    kafka: /^(UNKNOWN_SERVER_ERROR|missing|null)$/,
    reason: "An empty topic name makes Kafka fail the whole request.",
  },
];

/** The rules that have matched at least one difference in this process. */
export const matchedRules = new Set<AcceptedDifference>();

/** Returns the rule that accepts a difference, or undefined if the difference is a failure. */
export function acceptedBy(difference: Difference): AcceptedDifference | undefined {
  const rule = accepted.find(
    ({ api, path, naru, kafka, at }) =>
      api.test(difference.api) &&
      path.test(difference.path) &&
      naru.test(difference.naru) &&
      kafka.test(difference.kafka) &&
      (at === undefined || at.test(difference.at)),
  );
  if (rule !== undefined) matchedRules.add(rule);
  return rule;
}
