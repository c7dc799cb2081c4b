/**
 * A known difference between KafkaJS and the drop-in in one observation (`note`) of a program. The
 * kinds are:
 *
 *   fixed     the drop-in fixes a KafkaJS bug
 *   added     the drop-in has a feature that KafkaJS lacks
 *   left out  the drop-in omits a KafkaJS internal
 */
export interface Difference {
  readonly program: string;
  readonly note: string;
  readonly kafkajs: unknown;
  readonly ours: unknown;
  readonly kind: "fixed" | "added" | "left out";
  readonly because: string;
}

export const differences: readonly Difference[] = [
  {
    program: "errors of the language",
    note: "story",
    kafkajs: "a STOP DISCONNECT CRASH",
    ours: "a a b b c c d d",
    kind: "fixed",
    because: "One record that is not valid JSON must not stop a consumer permanently.",
  },
  {
    program: "three records that fail once each",
    note: "story",
    kafkajs: "a a b b c STOP DISCONNECT asked CRASH CONNECT GROUP_JOIN c d",
    ours: "a a b b c c d",
    kind: "fixed",
    because: "Retries are counted for each record.",
  },
  {
    program: "a partition that waits for its next try",
    note: "otherGoesOn",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    because: "A backoff applies only to its partition.",
  },
  {
    program: "disconnect that a handler awaits",
    note: "returns",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    because: "KafkaJS deadlocks, because it waits for the handler.",
  },
  {
    program: "a handler that takes longer than rebalanceTimeout",
    note: "heartbeatsGoOn",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    because: "Heartbeats have a timer of their own.",
  },
  {
    program: "a handler that takes longer than rebalanceTimeout",
    note: "becomesStale",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    because: "A handler must be able to learn that another member has its records.",
  },
  {
    program: "disconnect while the broker is silent",
    note: "returns",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    because: "A process must be able to exit while its cluster is unreachable.",
  },
  {
    program: "a lost response among the sends of an idempotent producer",
    note: "isOnceAndInOrder",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    because: "KafkaJS gives the sequence number of a failed send to the next one.",
  },
  {
    program: "events of requests",
    note: "warnings",
    kafkajs: ["TimeoutNegativeWarning"],
    ours: [],
    kind: "fixed",
    because: "KafkaJS sets a timer in the past after each response.",
  },
  {
    program: "sends of an idempotent producer that are made together",
    note: "requests",
    kafkajs: 10,
    ours: 1,
    kind: "fixed",
    because: "Concurrent sends share a batch.",
  },
  {
    program: "sends that are refused",
    note: "missingPartition",
    kafkajs: "",
    ours: 'KafkaJSNonRetriableError: Invalid partition 9 for topic "NAME", expected 0 to 1',
    kind: "fixed",
    because: "KafkaJS drops the record and resolves.",
  },
  {
    program: "sends that are refused",
    note: "undefinedHeader",
    kafkajs: false,
    ours: true,
    kind: "fixed",
    because: "KafkaJS's types allow a header that is undefined, and its encoder throws.",
  },
  {
    program: "codecs",
    note: "read",
    kafkajs: "abc",
    ours: "abc234",
    kind: "added",
    because: "Snappy, LZ4 and zstd are built in.",
  },
  {
    program: "exports and error classes",
    note: "assigners",
    kafkajs: ["roundRobin"],
    ours: ["roundRobin", "range", "cooperativeSticky"],
    kind: "added",
    because: "They allow a group to include Java and librdkafka members.",
  },
  {
    program: "an assigner of the program's",
    note: "broker",
    kafkajs: "a broker",
    ours: "KafkaJSNotImplemented",
    kind: "left out",
    because: "A Broker is KafkaJS's whole protocol layer.",
  },
];
