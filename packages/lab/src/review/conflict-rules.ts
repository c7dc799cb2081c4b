import { IDEMPOTENCE, IN_FLIGHT, JAVA_CLIENT_KINDS, type Rule } from "./rule.ts";

const PRODUCER_START_FAILURE = "The producer fails to start.";
const CONSUMER_START_FAILURE = "The consumer fails to start.";

/** The requirements of an idempotent producer. */
const idempotenceLimits = [
  { key: "acks", isViolated: (acks: string) => acks !== "all", fix: "Set acks=all." },
  { key: "retries", isViolated: (count: string) => count === "0", fix: "Remove retries." },
  {
    key: IN_FLIGHT,
    isViolated: (count: string) => Number(count) > 5,
    fix: "Allow at most 5 requests in flight.",
  },
];

/** The combinations that a client rejects at startup. */
export const startupRules: readonly Rule[] = [
  ...idempotenceLimits.map(({ key, isViolated, fix }): Rule => ({
    keys: [key, IDEMPOTENCE],
    // The default of idempotence yields to acks and retries, but not to the in-flight limit.
    explicit: key === IN_FLIGHT ? [key] : [key, IDEMPOTENCE],
    applies: (value, isIdempotent) => isIdempotent === "true" && isViolated(value),
    effect: PRODUCER_START_FAILURE,
    fix,
  })),
  {
    keys: ["transactional.id", IDEMPOTENCE],
    applies: (_, isIdempotent) => isIdempotent === "false",
    effect: PRODUCER_START_FAILURE,
    fix: `Set ${IDEMPOTENCE}=true.`,
  },
  {
    keys: ["delivery.timeout.ms", "linger.ms", "request.timeout.ms"],
    kinds: JAVA_CLIENT_KINDS,
    applies: (delivery, linger, request) =>
      Number(delivery) < Math.min(2 ** 31 - 1, Number(linger) + Number(request)),
    effect: PRODUCER_START_FAILURE,
    fix: "Raise delivery.timeout.ms to at least the sum of the other two.",
  },
  ...["session.timeout.ms", "heartbeat.interval.ms"].map((key): Rule => ({
    keys: ["group.protocol", key],
    explicit: [key],
    applies: (protocol) => protocol === "consumer",
    effect: CONSUMER_START_FAILURE,
    fix: `Set consumer.${key} on the group instead.`,
  })),
  {
    keys: ["heartbeat.interval.ms", "session.timeout.ms"],
    kinds: JAVA_CLIENT_KINDS,
    applies: (heartbeat, session) => Number(heartbeat) >= Number(session),
    effect: "A consumer in a group fails to start.",
    fix: "Lower heartbeat.interval.ms to a third of the session timeout.",
  },
  {
    keys: ["processing.guarantee"],
    applies: (guarantee) => !["at_least_once", "exactly_once_v2"].includes(guarantee),
    effect: "Kafka Streams 4 fails to start.",
    fix: "Use exactly_once_v2 or at_least_once.",
  },
];

/** The valid combinations in which one setting defeats another. */
export const conflictRules: readonly Rule[] = [
  ...["default.replication.factor", "replication.factor"].map((key): Rule => ({
    keys: ["min.insync.replicas", key],
    applies: (minInSync, count) => count === "1" && Number(minInSync) > 1,
    effect: "One replica cannot meet this minimum.",
    fix: `Set ${key}=3.`,
  })),
  {
    keys: ["acks", "min.insync.replicas"],
    applies: (acks, minInSync) => acks !== "all" && Number(minInSync) > 1,
    effect: "The producer does not wait for those replicas.",
    fix: "Set acks=all.",
  },
  {
    keys: ["min.insync.replicas", "unclean.leader.election.enable"],
    applies: (minInSync, isUnclean) => Number(minInSync) > 1 && isUnclean === "true",
    effect:
      "The first rejects writes to protect records, and the second discards records to accept writes.",
    fix: "Choose one goal.",
  },
  {
    keys: ["linger.ms", "fetch.min.bytes"],
    applies: (ms, bytes) => ms === "0" && Number(bytes) >= 1_024,
    effect: "The producer sends immediately, but the consumer waits for more data.",
    fix: "Set fetch.min.bytes=1.",
  },
  {
    keys: ["linger.ms", "batch.size"],
    explicit: ["batch.size"],
    applies: (ms, bytes) => ms === "0" && Number(bytes) > 16_384,
    effect: "Batches fill only while records arrive faster than they are sent.",
    fix: "Raise linger.ms.",
  },
  {
    keys: ["heartbeat.interval.ms", "session.timeout.ms"],
    applies: (heartbeat, session) => Number(heartbeat) * 3 > Number(session),
    effect: "Fewer than three heartbeats fit into a session, so a delay can start a rebalance.",
    fix: "Lower heartbeat.interval.ms.",
  },
];
