import type { ConsumerKeyOptions, ProducerOptions, RecordHeaders } from "@naru/client";
import { connectionHint } from "@naru/client/parts";
import { readOptions, type ConfigCheck, type ConfigValues } from "@naru/config";
import type { StreamsKeyOptions } from "../generated/options.ts";
import type { Storage, StorageEngine } from "../state/storage.ts";
import type { RecordMetadata } from "../stream-record.ts";
import { isValidName } from "../topology/graph.ts";
import { parseOptimizations, invalidOptimizationText } from "../topology/optimizations.ts";
import { streamsConfigs } from "./streams-configs.ts";

/** Where a failure occurred. A punctuator's failure has no topic, partition or offset. */
export interface ErrorHandlerContext extends Partial<RecordMetadata> {
  readonly processorNodeId: string;
  readonly taskId: string;
  /** The key as the node received it, or bytes if the record could not be deserialized. */
  readonly key: unknown;
  readonly value: unknown;
  readonly timestamp: number;
  readonly headers: RecordHeaders;
}

/** "continue" drops the record and counts it. "fail" stops the instance. */
export type ExceptionHandler =
  | "fail"
  | "continue"
  | ((error: Error, context: ErrorHandlerContext) => "fail" | "continue");

export type FailureKind = "deserialization" | "processing" | "production";
type Handlers = Record<`${FailureKind}ExceptionHandler`, ExceptionHandler>;

/** The client options that Streams sets itself, and that cannot be overridden. */
export const reserved = {
  consumer: [
    "groupId",
    "groupProtocol",
    "enableAutoCommit",
    "partitionAssignmentStrategy",
    "autoOffsetReset",
    "allowAutoCreateTopics",
  ],
  producer: ["transactionalId", "partitionerClass", "partitionerIgnoreKeys", "acks", "fence"],
} as const;

/** Options of a streams application: Kafka Streams' configuration keys in camel case. */
export interface StreamsOptions extends Omit<StreamsKeyOptions, keyof Handlers>, Partial<Handlers> {
  readonly applicationId: string;
  /** Consumer options, except those that Streams sets itself. */
  readonly consumer?: Omit<ConsumerKeyOptions, (typeof reserved.consumer)[number]>;
  /** Producer options, except those that Streams sets itself. */
  readonly producer?: Omit<ProducerOptions, (typeof reserved.producer)[number]>;
  /** Configuration of all internal topics, such as `{ "min.insync.replicas": "2" }`. */
  readonly topic?: Readonly<Record<string, string>>;
  /**
   * Keeps persistent stores in RocksDB instead of SQLite. Pass `rocksDbStorage()`, from
   * `naru/streams/rocksdb`.
   */
  readonly storage?: StorageEngine | undefined;
  /**
   * Opens a store's file instead of SQLite, for simulations. Unstable: may change in any version.
   */
  readonly openStorage?: (path: string) => Storage;
}

const AT_LEAST_ONCE_COMMIT_MS = 30_000;

type Values = ConfigValues<typeof streamsConfigs>;

/** The resolved options, with defaults applied. */
export interface StreamsSettings
  extends
    Omit<Values, keyof Handlers>,
    Handlers,
    Required<Pick<StreamsOptions, "consumer" | "producer" | "topic">> {
  readonly applicationId: string;
  readonly isExactlyOnce: boolean;
  /** Whether a task commits soon after it has run out of input and flushed its cache. */
  readonly commitsEarly: boolean;
  readonly isCommitIntervalSet: boolean;
  readonly isGuaranteeSet: boolean;
  readonly storage: StreamsOptions["storage"];
  readonly openStorage: StreamsOptions["openStorage"];
}

/** Java's constants, for `{ [StreamsConfig.TOPOLOGY_OPTIMIZATION]: StreamsConfig.OPTIMIZE }`. */
export const StreamsConfig = {
  APPLICATION_ID_CONFIG: "applicationId",
  PROCESSING_GUARANTEE_CONFIG: "processingGuarantee",
  AT_LEAST_ONCE: "at_least_once",
  EXACTLY_ONCE_V2: "exactly_once_v2",
  TOPOLOGY_OPTIMIZATION: "topologyOptimization",
  TOPOLOGY_OPTIMIZATION_CONFIG: "topologyOptimization",
  OPTIMIZE: "all",
  NO_OPTIMIZATION: "none",
  REUSE_KTABLE_SOURCE_TOPICS: "reuse.ktable.source.topics",
  MERGE_REPARTITION_TOPICS: "merge.repartition.topics",
  SINGLE_STORE_SELF_JOIN: "single.store.self.join",
} as const;

/** Validates options and applies defaults. Throws a ConfigError that lists every invalid option. */
export function streamsSettings(options: StreamsOptions): StreamsSettings {
  const { consumer = {}, producer = {}, topic = {}, storage, openStorage, ...rest } = options;
  const isExactlyOnce = options.processingGuarantee !== "at_least_once";
  const isCommitIntervalSet = (options.commitIntervalMs ?? null) !== null;
  const configured = Object.entries({
    ...rest,
    commitIntervalMs:
      rest.commitIntervalMs ?? (isExactlyOnce ? undefined : AT_LEAST_ONCE_COMMIT_MS),
  });
  const handlerFunctions = configured.filter(
    ([key, value]) =>
      /^(deserialization|processing|production)ExceptionHandler$/.test(key) &&
      typeof value === "function",
  );

  const { values } = readOptions(
    streamsConfigs,
    Object.fromEntries(configured.filter((each) => !handlerFunctions.includes(each))),
    {
      place: "streams options",
      hintFor: streamsOptionHint,
      checks: [
        ...checks,
        storageCheck(options),
        ...reservedChecks(options),
        ...(isExactlyOnce ? exactlyOnceChecks(options) : []),
      ],
    },
  );
  const { applicationId } = options;

  return {
    ...values,
    ...Object.fromEntries(handlerFunctions),
    applicationId,
    consumer,
    producer,
    topic,
    storage,
    openStorage,
    isExactlyOnce,
    commitsEarly: !isExactlyOnce && !isCommitIntervalSet,
    isCommitIntervalSet,
    isGuaranteeSet: (options.processingGuarantee ?? null) !== null,
  };
}

const checks = [
  check(
    "applicationId",
    (id) =>
      !isValidName(id ?? "") &&
      `applicationId is ${JSON.stringify(id)}, expected a name of letters, digits, '.', '_' and '-'.`,
  ),
  check(
    "numStreamThreads",
    (count) =>
      count !== 1 &&
      `numStreamThreads is ${count}, expected 1, because an instance runs on one event ` +
        "loop. To use more cores, start more processes.",
  ),
  check(
    "topologyOptimization",
    (text) => parseOptimizations(text) === undefined && invalidOptimizationText(text),
  ),
];

function reservedChecks(options: StreamsOptions): ConfigCheck<Values>[] {
  const overriddenKeys = (["consumer", "producer"] as const).flatMap((client) =>
    reserved[client]
      .filter((key) => key in (options[client] ?? {}))
      .map((key) => `${client}.${key}`),
  );
  return overriddenKeys.map((key) =>
    check(
      key as keyof Values,
      () => `${key} is set by Streams and cannot be overridden. Remove it.`,
    ),
  );
}

function exactlyOnceChecks({ consumer, producer }: StreamsOptions): ConfigCheck<Values>[] {
  const { transactionTimeoutMs = Infinity } = producer ?? {};
  const conflicts = [
    ["consumer.isolationLevel", consumer?.isolationLevel, "read_uncommitted"],
    ["producer.enableIdempotence", producer?.enableIdempotence, false],
    ["producer.retries", producer?.retries, 0],
  ] as const;

  return [
    check(
      "commitIntervalMs",
      (ms) =>
        ms >= transactionTimeoutMs &&
        `commitIntervalMs is ${ms}, expected less than producer.transactionTimeoutMs, ` +
          `${transactionTimeoutMs}. Remove the timeout, which Streams then derives.`,
    ),
    ...conflicts.map(([key, value, conflicting]) =>
      check(
        key as keyof Values,
        () =>
          value === conflicting &&
          `${key} is ${value}, which exactly-once processing does not allow. Remove it, or set ` +
            'processingGuarantee: "at_least_once".',
      ),
    ),
  ];
}

function storageCheck(options: StreamsOptions): ConfigCheck<Values> {
  const { storage, openStorage, defaultDslStore } = options;
  return check("storage" as keyof Values, () => {
    if (storage === undefined) return false;
    if (typeof storage?.open !== "function")
      return 'storage must be the result of rocksDbStorage(), from "naru/streams/rocksdb".';
    if (defaultDslStore === "sqlite")
      return 'storage replaces SQLite, but defaultDslStore is "sqlite". Remove one of them.';
    return openStorage !== undefined && "storage and openStorage are both set. Remove one of them.";
  });
}

function check<Key extends keyof Values>(
  key: Key,
  problem: (value: Values[Key]) => string | false,
): ConfigCheck<Values> {
  return { options: [key], broken: (values) => problem(values[key]) || undefined };
}

function streamsOptionHint(name: string): string | undefined {
  if (name === "fromBeginning") return 'Use autoOffsetReset: "earliest" or "latest".';
  if (name === "groupId") return "Use applicationId, which also names the consumer group.";
  return connectionHint(name);
}
