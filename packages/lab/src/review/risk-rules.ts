import { IDEMPOTENCE, IN_FLIGHT, JAVA_CLIENT_KINDS, type RiskRule } from "./rule.ts";

const MIN_ISR = "min.insync.replicas";
const REPLICATION_FACTOR_KEYS = ["default.replication.factor", "replication.factor"];
/** With the default backoff, ten retries take about 7 s, and a failover takes about 9 s. */
const FEW_RETRIES = 10;

/** The contents of the topics that each replication factor applies to. */
const replicatedData = {
  "default.replication.factor": "records of topics created with this default",
  "replication.factor": "records of topics created with this setting",
  "offsets.topic.replication.factor": "committed offsets",
  "transaction.state.log.replication.factor": "transaction states",
  "share.coordinator.state.topic.replication.factor": "share group states",
  "config.storage.replication.factor": "connector configurations",
  "offset.storage.replication.factor": "source connector offsets",
  "status.storage.replication.factor": "connector statuses",
};

const singleReplica = Object.entries(replicatedData).flatMap(([key, data]): RiskRule[] => {
  const rule = {
    keys: [key],
    applies: (count: string) => count === "1",
    fix: `Set ${key}=3, on at least three brokers. Reassign existing partitions.`,
  };
  return [
    { ...rule, goal: "durability", effect: `One disk failure can lose ${data}.` },
    { ...rule, goal: "availability", effect: `One stopped broker can make ${data} unavailable.` },
  ];
});

const minIsrKeyPairs = [
  ...REPLICATION_FACTOR_KEYS.map((key) => [MIN_ISR, key, "writes with acks=all"] as const),
  ["transaction.state.log.min.isr", "transaction.state.log.replication.factor", "transactions"],
  [MIN_ISR, "offsets.topic.replication.factor", "offset commits"],
] as const;

/** The minimum ISR sizes that leave no spare replica. */
export const minIsrRules = minIsrKeyPairs.map(([minIsr, replicas, writes]): RiskRule => ({
  goal: "availability",
  keys: [minIsr, replicas],
  applies: (minInSync, count) => Number(count) > 1 && Number(minInSync) >= Number(count),
  effect: `While one replica is down, ${writes} fail on its partitions.`,
  fix: `Use ${replicas}=3 with ${minIsr}=2.`,
}));

const replication: readonly RiskRule[] = [
  ...singleReplica,
  ...minIsrRules,
  {
    goal: "durability",
    keys: [MIN_ISR],
    applies: (minInSync) => minInSync === "1",
    effect: "Even with acks=all, an acknowledged record can be on one broker only.",
    fix: `Set ${MIN_ISR}=2 once topics have three replicas.`,
  },
  {
    goal: "durability",
    keys: ["unclean.leader.election.enable"],
    applies: (isEnabled) => isEnabled === "true",
    effect: "An out-of-sync replica can become the leader, which loses acknowledged records.",
    fix: "Set unclean.leader.election.enable=false.",
  },
  {
    goal: "availability",
    keys: ["controller.quorum.voters"],
    applies: (voters) => voters.includes("@") && voters.split(",").length < 3,
    effect: "One stopped controller prevents leader elections and topic changes.",
    fix: "Run three controllers.",
  },
  {
    goal: "durability",
    keys: ["log.dirs"],
    applies: (paths) => /(^|,)\s*\/tmp\//.test(paths),
    effect: "The operating system can delete logs in its temporary directory.",
    fix: "Move log.dirs to a persistent volume.",
  },
  ...["flush.messages", "log.flush.interval.messages"].map((key): RiskRule => ({
    goal: "throughput",
    keys: [key],
    applies: (count) => count === "1",
    effect: "Every append waits for a sync to disk.",
    fix: `Remove ${key} if replicas in separate racks are enough protection.`,
  })),
];

const IDEMPOTENCE_FIX = `Set ${IDEMPOTENCE}=true, with acks=all and at most 5 requests in flight.`;

const producer: readonly RiskRule[] = [
  {
    goal: "durability",
    keys: ["acks"],
    applies: (acks) => acks === "0",
    effect: "Records can be lost without an error, because the broker does not respond.",
    fix: "Set acks=all.",
  },
  {
    goal: "durability",
    keys: ["acks"],
    applies: (acks) => acks === "1",
    effect: "Acknowledged records are lost if the leader fails before they are replicated.",
    fix: "Set acks=all.",
  },
  {
    goal: "durability",
    keys: [IDEMPOTENCE, "acks", "retries"],
    applies: retriesWithoutIdempotence,
    effect: "If the program produces, a retry can duplicate records.",
    fix: IDEMPOTENCE_FIX,
  },
  {
    goal: "durability",
    keys: [IN_FLIGHT, IDEMPOTENCE, "acks", "retries"],
    applies: (count, isIdempotent, acks, retries) =>
      Number(count) > 1 && retriesWithoutIdempotence(isIdempotent, acks, retries),
    effect: "If the program produces, a retry can reorder records.",
    fix: IDEMPOTENCE_FIX,
  },
  {
    goal: "availability",
    keys: ["retries"],
    applies: (count) => Number(count) < FEW_RETRIES,
    effect: "Sends can fail during a leader change, with no retries left.",
    fix: "Remove the setting, and limit retries with delivery.timeout.ms.",
  },
  {
    goal: "throughput",
    keys: ["batch.size"],
    applies: (bytes) => Number(bytes) <= 1_024,
    effect: "The size is in bytes, so a batch holds few records.",
    fix: "Set batch.size to 16384 or more.",
  },
  {
    goal: "throughput",
    keys: [IN_FLIGHT],
    explicit: [IN_FLIGHT],
    applies: (count) => count === "1",
    effect: "Requests to a broker are not pipelined.",
    fix: `Allow 5 requests. With ${IDEMPOTENCE}=true and acks=all, records stay in order.`,
  },
  {
    goal: "latency",
    keys: ["linger.ms"],
    explicit: ["linger.ms"],
    applies: (ms) => Number(ms) >= 100,
    effect: "At low rates, a record can wait that many milliseconds before it is sent.",
    fix: "Lower linger.ms.",
  },
];

const consumer: readonly RiskRule[] = [
  {
    goal: "durability",
    keys: ["enable.auto.commit"],
    explicit: ["enable.auto.commit"],
    kinds: JAVA_CLIENT_KINDS,
    applies: (isEnabled) => isEnabled === "true",
    effect: "If records are still being processed at the next poll, a crash can skip them.",
    fix: "Set enable.auto.commit=false, and commit after processing.",
  },
  {
    goal: "durability",
    keys: ["enable.auto.commit", "enable.auto.offset.store"],
    kinds: ["librdkafka"],
    applies: (commits, stores) => commits === "true" && stores === "true",
    effect:
      "If the program consumes, a crash can skip records that were committed but not processed.",
    fix: "Set enable.auto.offset.store=false, and store offsets after processing.",
  },
  {
    goal: "durability",
    keys: ["auto.offset.reset"],
    applies: (reset) => reset === "latest",
    effect:
      "A consumer skips the existing records of a partition without a valid committed offset.",
    fix: "Set auto.offset.reset=earliest.",
  },
  {
    goal: "availability",
    keys: ["session.timeout.ms"],
    applies: (ms) => Number(ms) > 60_000,
    effect: "A crashed consumer's partitions can stay unconsumed for over a minute.",
    fix: "Lower session.timeout.ms.",
  },
  {
    goal: "availability",
    keys: ["num.standby.replicas"],
    applies: (count) => count === "0",
    effect: "If the application has state stores, a failover waits until they are restored.",
    fix: "Set num.standby.replicas=1, and run at least two instances.",
  },
  {
    goal: "latency",
    keys: ["fetch.min.bytes", "fetch.max.wait.ms"],
    applies: (bytes, ms) => Number(bytes) >= 1_024 && Number(ms) >= 100,
    effect: "At low rates, the broker can hold a record for up to fetch.max.wait.ms.",
    fix: "Set fetch.min.bytes=1.",
  },
];

/** The settings that can lose, duplicate, reorder, stop or delay records. */
export const riskRules: readonly RiskRule[] = [...replication, ...producer, ...consumer];

function retriesWithoutIdempotence(isIdempotent: string, acks: string, retries: string): boolean {
  return isIdempotent === "false" && acks !== "0" && Number(retries) > 0;
}
