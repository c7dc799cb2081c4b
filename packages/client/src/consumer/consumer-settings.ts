import { ConfigError, readOptions, type ConfigCheck, type ConfigValues } from "@naru/config";
import { DECOMPRESSION_BUDGET_BYTES } from "@naru/protocol";
import type { Logger } from "@naru/runtime";
import type { ConsumerKeyOptions } from "../generated/options.ts";
import { consumerConfigs } from "../options/consumer-configs.ts";
import { consumerOptionHint } from "../options/option-hints.ts";
import type { FlowControl } from "./flow-control.ts";
import { assignorNamed, assignorNames } from "./group/assignors/assignors.ts";
import type { OpaqueAssignor, PartitionAssignor } from "./group/assignors/partition-assignor.ts";
import { parseOffsetReset, type OffsetReset } from "./offset-reset.ts";

type Values = ConfigValues<typeof consumerConfigs>;

/** Kafka's consumer configuration keys in camel case, with support for custom assignors. */
export interface ConsumerKeys extends Omit<
  ConsumerKeyOptions,
  "groupId" | "partitionAssignmentStrategy"
> {
  /**
   * The consumer group to join. Its members share the partitions of its topics. Without a group,
   * the consumer reads every partition and does not commit offsets. Pass null to override a group
   * in the defaults of the `Kafka`.
   *
   * Kafka: `group.id`. No default.
   */
  readonly groupId?: string | null | undefined;
  /**
   * Maximum size of one record batch after decompression. Reading a larger batch throws
   * MESSAGE_TOO_LARGE. Default: 67,108,864 (64 MiB).
   */
  readonly maxDecompressedBatchBytes?: number | undefined;
  /**
   * Delivers no records while the group may have reassigned their partitions, because no heartbeat
   * has succeeded within the session timeout. Default: true, except in a listener whose
   * `ordering` is "none".
   */
  readonly pauseWithoutSession?: boolean | undefined;
  /**
   * With `groupProtocol: "consumer"`, the broker's session timeout, for a consumer that does not
   * read it from the group's configuration. Default: 45,000.
   */
  readonly assumedSessionTimeoutMs?: number | undefined;
  /**
   * Assignors for the classic protocol, in order of preference: `range`, `roundrobin`, `sticky`,
   * `cooperative-sticky`, the Java class names, or a custom assignor. The group uses one that all
   * members support.
   */
  readonly partitionAssignmentStrategy?:
    | string
    | PartitionAssignor
    | readonly (string | PartitionAssignor)[]
    | undefined;
}

/** Validated consumer options, with defaults applied. */
export interface ConsumerSettings extends Omit<
  Values,
  "autoOffsetReset" | "partitionAssignmentStrategy"
> {
  readonly autoOffsetReset: OffsetReset;
  /** Whether the application has set `autoOffsetReset`. */
  readonly isResetExplicit: boolean;
  /** Whether the application has set `enableAutoCommit`. */
  readonly isAutoCommitExplicit: boolean;
  readonly maxDecompressedBatchBytes: number;
  /** Assignors for the classic protocol, in order of preference. */
  readonly assignors: readonly (PartitionAssignor | OpaqueAssignor)[];
  /** Topics that are reset to their earliest offset, regardless of `autoOffsetReset`. */
  readonly earliestTopics?: ReadonlySet<string>;
  /** If false, a partition is not fetched again until its buffered records are consumed. */
  readonly fetchesAhead?: boolean;
  /** Whether a fetch may exceed `maxPartitionFetchBytes`, because that option is not set. */
  readonly growsFetches?: boolean;
  /** If false, a classic member never heartbeats early to share a timer with other members. */
  readonly alignsHeartbeats?: boolean;
  readonly pauseWithoutSession: boolean;
  readonly assumedSessionTimeoutMs?: number | undefined;
  /** The id of an interrupted member, whose session the first join continues. */
  readonly previousMemberId?: string | undefined;
  readonly flowControl?: FlowControl | undefined;
  /** The logger of the listener that owns the consumer. It also marks the group member. */
  readonly listenerLogger?: Logger | undefined;
}

/** Returns the logger for a consumer's messages that do not name its group. */
export function loggerOf(consumer: {
  readonly cluster: { readonly logger: Logger };
  readonly settings: Pick<ConsumerSettings, "listenerLogger">;
}): Logger {
  return consumer.settings.listenerLogger ?? consumer.cluster.logger;
}

/** Applies defaults. Throws a ConfigError that lists every invalid option. */
export function consumerSettings(
  options: ConsumerKeys & Pick<ConsumerSettings, "flowControl" | "listenerLogger">,
): ConsumerSettings {
  const {
    partitionAssignmentStrategy: strategy,
    maxDecompressedBatchBytes,
    pauseWithoutSession = true,
    assumedSessionTimeoutMs,
    groupId,
    flowControl,
    listenerLogger,
    ...keys
  } = options;
  const strategies =
    strategy === undefined || typeof strategy === "string" ? [] : [strategy].flat();
  const customAssignors = strategies.filter((each) => typeof each !== "string");
  const byName = (name: string): PartitionAssignor | undefined =>
    customAssignors.find((each) => each.name === name) ?? assignorNamed(name);
  const names = strategies.map((each) => (typeof each === "string" ? each : each.name));
  const { values } = readOptions(
    consumerConfigs,
    {
      ...keys,
      groupId: groupId ?? undefined,
      partitionAssignmentStrategy: typeof strategy === "object" ? names : strategy,
    },
    {
      place: "consumer options",
      hintFor: consumerOptionHint,
      checks:
        options.groupProtocol === "consumer"
          ? [resetCheck, ...brokerControlledChecks(options)]
          : [resetCheck, sessionCheck, remoteAssignorCheck, assignorCheck(byName)],
    },
  );
  checkSessionOptions(options);

  return {
    ...values,
    pauseWithoutSession,
    assumedSessionTimeoutMs,
    autoOffsetReset: parseOffsetReset(values.autoOffsetReset)!,
    isResetExplicit: keys.autoOffsetReset !== undefined,
    isAutoCommitExplicit: keys.enableAutoCommit !== undefined,
    flowControl,
    listenerLogger,
    growsFetches: keys.maxPartitionFetchBytes === undefined,
    maxDecompressedBatchBytes: checkedBatchLimit(maxDecompressedBatchBytes),
    assignors: values.partitionAssignmentStrategy.flatMap((name) => byName(name) ?? []),
  };
}

const resetCheck: ConfigCheck<Values> = {
  options: ["autoOffsetReset"],
  broken: ({ autoOffsetReset }) =>
    parseOffsetReset(autoOffsetReset) === undefined
      ? `autoOffsetReset is ${autoOffsetReset}, expected earliest, latest, none or by_duration:PT1H.`
      : undefined,
};

function checkSessionOptions(options: ConsumerKeys): void {
  const { pauseWithoutSession: pauses = true, assumedSessionTimeoutMs: timeoutMs } = options;
  if (typeof pauses !== "boolean")
    throw optionError("pauseWithoutSession", `is ${JSON.stringify(pauses)}, expected a boolean.`);
  if (timeoutMs === undefined) return;

  const key = "assumedSessionTimeoutMs";
  if (!Number.isInteger(timeoutMs) || timeoutMs < 1)
    throw optionError(key, `is ${JSON.stringify(timeoutMs)}, expected a positive integer.`);
  if (options.groupProtocol !== "consumer")
    throw optionError(key, "needs groupProtocol consumer. With classic, set the session timeout.");
}

function optionError(key: string, problem: string): ConfigError {
  return new ConfigError([{ key, source: "consumer options", problem: `${key} ${problem}` }]);
}

const INT32_MAX = 2 ** 31 - 1;

/** Validates `maxDecompressedBatchBytes` and applies its default. */
export function checkedBatchLimit(bytes = DECOMPRESSION_BUDGET_BYTES): number {
  if (Number.isInteger(bytes) && bytes >= 1 && bytes <= INT32_MAX) return bytes;
  const key = "maxDecompressedBatchBytes";
  throw optionError(key, `is ${bytes}, expected an integer from 1 to ${INT32_MAX}.`);
}

const sessionCheck: ConfigCheck<Values> = {
  options: ["heartbeatIntervalMs", "sessionTimeoutMs"],
  broken: ({ heartbeatIntervalMs, sessionTimeoutMs }) =>
    heartbeatIntervalMs < sessionTimeoutMs
      ? undefined
      : `heartbeatIntervalMs is ${heartbeatIntervalMs}, expected less than sessionTimeoutMs, ${sessionTimeoutMs}.`,
};

const remoteAssignorCheck: ConfigCheck<Values> = {
  options: ["groupRemoteAssignor"],
  broken: ({ groupRemoteAssignor }) =>
    groupRemoteAssignor === null
      ? undefined
      : "groupRemoteAssignor needs groupProtocol consumer. With classic, set partitionAssignmentStrategy.",
};

function assignorCheck(
  byName: (name: string) => PartitionAssignor | undefined,
): ConfigCheck<Values> {
  return {
    options: ["partitionAssignmentStrategy"],
    broken: ({ partitionAssignmentStrategy: names }) => {
      const unknown = names.find((name) => byName(name) === undefined);
      if (unknown === undefined) return undefined;
      return (
        `partitionAssignmentStrategy has ${unknown}, expected ${assignorNames.join(", ")} or ` +
        "a custom assignor."
      );
    },
  };
}

/** Rejects the options that the broker controls when the group protocol is `consumer`. */
function brokerControlledChecks(options: ConsumerKeys): ConfigCheck<Values>[] {
  const names = ["sessionTimeoutMs", "heartbeatIntervalMs", "partitionAssignmentStrategy"] as const;
  return names
    .filter((name) => options[name] !== undefined)
    .map((name) => ({
      options: [name],
      broken: () =>
        name === "partitionAssignmentStrategy"
          ? `${name} cannot be set when groupProtocol is consumer. Set groupRemoteAssignor.`
          : `${name} cannot be set when groupProtocol is consumer. Set it in the group ` +
            "configuration on the broker.",
    }));
}
