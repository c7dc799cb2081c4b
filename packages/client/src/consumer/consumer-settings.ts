import { readOptions, type ConfigCheck, type ConfigValues } from "@naru/config";
import type { ConsumerKeyOptions } from "../generated/options.ts";
import { consumerConfigs } from "../options/consumer-configs.ts";
import { assignorNamed, assignorNames } from "./group/assignors/assignors.ts";
import type { OpaqueAssignor, PartitionAssignor } from "./group/assignors/partition-assignor.ts";
import { parseOffsetReset, type OffsetReset } from "./offset-reset.ts";

type Values = ConfigValues<typeof consumerConfigs>;

/** Kafka's keys in camel case; an assignor may be one of the user's own, too. */
export interface ConsumerKeys extends Omit<
  ConsumerKeyOptions,
  "groupId" | "partitionAssignmentStrategy"
> {
  /**
   * The group that this consumer is a member of. Without one it reads every partition by itself;
   * null says so where the defaults of its `Kafka` name a group.
   *
   * Kafka: `group.id`. No default.
   */
  readonly groupId?: string | null | undefined;
  /**
   * Where reading goes on when the log does not have its offset any more: as `autoOffsetReset` says
   * (`reset`, Kafka's way, the default), or at the nearest offset that the log has, so that nothing
   * is passed over that could be read, and nothing comes twice.
   */
  readonly outOfRange?: "reset" | "nearest" | undefined;
  /**
   * How members of the classic protocol divide the partitions, best first: `range`, `roundrobin`,
   * `sticky`, `cooperative-sticky`, Java's class names, or an assignor of your own.
   */
  readonly partitionAssignmentStrategy?:
    | string
    | PartitionAssignor
    | readonly (string | PartitionAssignor)[]
    | undefined;
}

/** What the options of a consumer come to. */
export interface ConsumerSettings extends Omit<
  Values,
  "autoOffsetReset" | "partitionAssignmentStrategy"
> {
  readonly autoOffsetReset: OffsetReset;
  readonly outOfRange: "reset" | "nearest";
  /** Those of the classic protocol, best first. */
  readonly assignors: readonly (PartitionAssignor | OpaqueAssignor)[];
  /** Topics that are reset to their earliest offset, whatever `autoOffsetReset` says. */
  readonly earliestTopics?: ReadonlySet<string>;
  /** false: a partition is fetched again only when all of its last fetch was read. */
  readonly fetchesAhead?: boolean;
  /** false: a classic member never beats early to share a wake-up with other members. */
  readonly alignsHeartbeats?: boolean;
}

/** Fills in the defaults; throws a ConfigError that names every wrong option. */
export function consumerSettings(options: ConsumerKeys): ConsumerSettings {
  const { partitionAssignmentStrategy: strategy, outOfRange = "reset", groupId, ...keys } = options;
  const given = strategy === undefined || typeof strategy === "string" ? [] : [strategy].flat();
  const own = given.filter((each) => typeof each !== "string");
  const byName = (name: string): PartitionAssignor | undefined =>
    own.find((each) => each.name === name) ?? assignorNamed(name);
  const names = given.map((each) => (typeof each === "string" ? each : each.name));
  const { values } = readOptions(
    consumerConfigs,
    {
      ...keys,
      groupId: groupId ?? undefined,
      partitionAssignmentStrategy: typeof strategy === "object" ? names : strategy,
    },
    {
      place: "consumer options",
      checks:
        options.groupProtocol === "consumer"
          ? [resetCheck, ...ofCoordinator(options)]
          : [resetCheck, sessionCheck, remoteAssignorCheck, assignorCheck(byName)],
    },
  );
  return {
    ...values,
    autoOffsetReset: parseOffsetReset(values.autoOffsetReset) ?? "latest",
    outOfRange,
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
      return `partitionAssignmentStrategy has ${unknown}, expected ${assignorNames.join(", ")} or an assignor of your own.`;
    },
  };
}

/** With the consumer protocol the broker decides what these say: it has them by group. */
function ofCoordinator(options: ConsumerKeys): ConfigCheck<Values>[] {
  const names = ["sessionTimeoutMs", "heartbeatIntervalMs", "partitionAssignmentStrategy"] as const;
  return names
    .filter((name) => options[name] !== undefined)
    .map((name) => ({
      options: [name],
      broken: () =>
        name === "partitionAssignmentStrategy"
          ? `${name} cannot be set when groupProtocol is consumer. Set groupRemoteAssignor.`
          : `${name} cannot be set when groupProtocol is consumer: it is a configuration of the group.`,
    }));
}
