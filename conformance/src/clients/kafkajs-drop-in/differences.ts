/**
 * A known difference between KafkaJS and the drop-in in one observation (`observation`) of a
 * program. The kinds are:
 *
 *   fixed     the drop-in fixes a KafkaJS bug
 *   added     the drop-in has a feature that KafkaJS lacks
 *   left out  the drop-in omits a KafkaJS internal
 */
export interface Difference {
  readonly program: string;
  readonly observation: string;
  readonly kafkajs: unknown;
  readonly ours: unknown;
  readonly kind: "fixed" | "added" | "left out";
  readonly reason: string;
}

export const differences: readonly Difference[] = [
  {
    program: "errors of the language",
    observation: "story",
    kafkajs: "a STOP DISCONNECT CRASH",
    ours: "a a b b c c d d",
    kind: "fixed",
    reason: "One record that is not valid JSON must not stop a consumer permanently.",
  },
  {
    program: "three records that fail once each",
    observation: "story",
    kafkajs: "a a b b c STOP DISCONNECT asked CRASH CONNECT GROUP_JOIN c d",
    ours: "a a b b c c d",
    kind: "fixed",
    reason: "Retries are counted for each record.",
  },
  {
    program: "a partition that waits for its next try",
    observation: "otherGoesOn",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    reason: "A backoff applies only to its partition.",
  },
  {
    program: "disconnect that a handler awaits",
    observation: "returns",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    reason: "KafkaJS deadlocks, because it waits for the handler.",
  },
  {
    program: "a handler that takes longer than rebalanceTimeout",
    observation: "heartbeatsGoOn",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    reason: "Heartbeats have a timer of their own.",
  },
  {
    program: "a handler that takes longer than rebalanceTimeout",
    observation: "becomesStale",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    reason: "A handler must be able to learn that another member has its records.",
  },
  {
    program: "disconnect while the broker is silent",
    observation: "returns",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    reason: "A process must be able to exit while its cluster is unreachable.",
  },
  {
    program: "a lost response among the sends of an idempotent producer",
    observation: "isOnceAndInOrder",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    reason: "KafkaJS gives the sequence number of a failed send to the next one.",
  },
  {
    program: "events of requests",
    observation: "warnings",
    kafkajs: ["TimeoutNegativeWarning"],
    ours: [],
    kind: "fixed",
    reason: "KafkaJS sets a timer in the past after each response.",
  },
  {
    program: "sends of an idempotent producer that are made together",
    observation: "requests",
    kafkajs: 10,
    ours: 1,
    kind: "fixed",
    reason: "Concurrent sends share a batch.",
  },
  {
    program: "sends that are refused",
    observation: "missingPartition",
    kafkajs: "",
    ours: 'KafkaJSNonRetriableError: Invalid partition 9 for topic "NAME", expected 0 to 1',
    kind: "fixed",
    reason: "KafkaJS drops the record and resolves.",
  },
  {
    program: "sends that are refused",
    observation: "undefinedHeader",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    reason: "KafkaJS's types allow a header that is undefined, and its encoder throws.",
  },
  {
    program: "codecs",
    observation: "read",
    kafkajs: "abc",
    ours: "abc234",
    kind: "added",
    reason: "Snappy, LZ4 and zstd are built in.",
  },
  {
    program: "exports and error classes",
    observation: "assigners",
    kafkajs: ["roundRobin"],
    ours: ["roundRobin", "range", "cooperativeSticky"],
    kind: "added",
    reason: "They allow a group to include Java and librdkafka members.",
  },
  {
    program: "an assigner of the program's",
    observation: "broker",
    kafkajs: "a broker",
    ours: "KafkaJSNotImplemented",
    kind: "left out",
    reason: "A Broker is KafkaJS's whole protocol layer.",
  },
];
