// The settings of the four tuning goals. The command, the reference page and the types of `profile`
// are derived from this table.

/** The goals that a Kafka deployment can be tuned for. */
export const goals = ["throughput", "latency", "durability", "availability"] as const;
/** A property to tune for, such as throughput or durability. */
export type Goal = (typeof goals)[number];

/** The components that a setting can apply to. */
export const scopes = ["producer", "consumer", "topic", "broker", "group", "streams"] as const;
/** The component that a setting applies to. */
export type Scope = (typeof scopes)[number];

/** One setting of a goal. */
export interface GoalSetting {
  readonly scope: Scope;
  readonly key: string;
  /** If `when` is set, this may be a placeholder such as `<its rack or zone>`. */
  readonly value: string | number | boolean;
  /** The default in Apache Kafka 4.x, or an empty string if there is none. */
  readonly default: string;
  readonly reason: string;
  /** The cost to each other goal. Goals that are not listed are unaffected. */
  readonly price: Readonly<Partial<Record<Goal, string>>>;
  readonly source: string;
  /** The condition under which the setting is recommended. `profile` omits such settings. */
  readonly when?: string;
  /** Describes a side effect of the setting, such as a change to another setting. */
  readonly dragsAlong?: string;
  /** The reason why the lab cannot measure the setting's effect. */
  readonly notMeasured?: string;
  /** A requirement that every output format prints with the setting. */
  readonly caution?: string;
  /** Whether the setting is wrong for Naru's client. `profile` omits such settings. */
  readonly isJavaOnly?: boolean;
}

const whitePaper = "Confluent, Optimizing Your Apache Kafka Deployment";
const NEVER = "9223372036854775807";
const noStreamsReason = "the lab runs no streams application";

const acksOne = {
  scope: "producer",
  key: "acks",
  value: 1,
  default: "all",
  price: {
    durability: "Unreplicated records are lost if the leader fails.",
  },
  dragsAlong: "It silently disables idempotence, so retries can duplicate and reorder records.",
  source: `${whitePaper}; KIP-679`,
} as const;

const throughput = [
  {
    scope: "producer",
    key: "batch.size",
    value: 131_072,
    default: "16384",
    reason: "Larger batches take fewer requests for the same records, and compress better.",
    price: {
      latency: "A batch takes longer to fill, so records more often wait for all of linger.ms.",
    },
    source: whitePaper,
  },
  {
    scope: "producer",
    key: "linger.ms",
    value: 20,
    default: "5",
    reason: "The producer gives a batch time to fill.",
    price: { latency: "A record waits up to 20 ms at low rates." },
    source: `${whitePaper}; KIP-1030`,
  },
  {
    scope: "producer",
    key: "compression.type",
    value: "lz4",
    default: "none",
    reason: "Network, replicas and disks carry fewer bytes, and lz4 is the cheapest codec.",
    price: { latency: "Producers and consumers spend CPU time on every batch." },
    source: whitePaper,
  },
  {
    ...acksOne,
    reason: "The leader responds without waiting for its followers.",
  },
  {
    scope: "producer",
    key: "buffer.memory",
    value: 67_108_864,
    default: "33554432",
    when: "a producer writes to 100 partitions or more",
    reason: "Each partition buffers one open batch and several in-flight batches.",
    price: { durability: "More unacknowledged records are lost if the producer crashes." },
    source: whitePaper,
  },
  {
    scope: "consumer",
    key: "fetch.min.bytes",
    value: 100_000,
    default: "1",
    reason: "The broker waits for more data, so there are fewer fetch requests.",
    price: { latency: "On a quiet topic a record waits for up to fetch.max.wait.ms." },
    source: whitePaper,
  },
  {
    scope: "consumer",
    key: "fetch.max.wait.ms",
    value: 500,
    default: "500",
    reason: "It bounds the wait for fetch.min.bytes.",
    price: {},
    source: whitePaper,
  },
] as const satisfies readonly GoalSetting[];

const latency = [
  {
    scope: "producer",
    key: "linger.ms",
    value: 0,
    default: "5",
    reason: "A record is sent as soon as the connection allows.",
    price: {
      throughput: "Batches are smaller. Under high load the many requests add latency, too.",
    },
    source: `${whitePaper}; KIP-1030`,
  },
  {
    scope: "producer",
    key: "compression.type",
    value: "none",
    default: "none",
    reason: "No time is spent on compressing and decompressing.",
    price: { throughput: "Network and disks carry every byte." },
    source: whitePaper,
  },
  {
    ...acksOne,
    reason: "The response comes sooner. Consumers still wait for all in-sync replicas.",
  },
  {
    scope: "consumer",
    key: "fetch.min.bytes",
    value: 1,
    default: "1",
    reason: "The broker responds as soon as there is one record.",
    price: { throughput: "Brokers serve more and smaller fetches." },
    source: whitePaper,
  },
  {
    scope: "broker",
    key: "num.replica.fetchers",
    value: 2,
    default: "1",
    reason:
      "Consumers see a record when the followers have it, and two fetchers replicate in parallel.",
    price: { throughput: "Brokers send each other more and smaller fetches." },
    source: whitePaper,
  },
  {
    scope: "streams",
    key: "topology.optimization",
    value: "all",
    default: "none",
    reason: "Records pass through fewer repartition topics.",
    price: {},
    dragsAlong: "Internal topics change, so an application that has run before needs a reset.",
    notMeasured: noStreamsReason,
    source: `${whitePaper}; KIP-295`,
  },
] as const satisfies readonly GoalSetting[];

const threeReplicas = {
  value: 3,
  price: {
    throughput: "Every byte is written three times.",
    latency: "Consumers wait for the slowest in-sync replica.",
  },
  source: whitePaper,
} as const;

const durability = [
  {
    scope: "producer",
    key: "acks",
    value: "all",
    default: "all",
    reason: "A record is acknowledged when every in-sync replica has it.",
    price: {
      throughput: "Each request stays in flight for longer.",
      latency: "The acknowledgement waits for the followers.",
    },
    source: `${whitePaper}; KIP-679`,
  },
  {
    scope: "producer",
    key: "enable.idempotence",
    value: true,
    default: "true",
    reason: "Retries do not duplicate or reorder records. If set explicitly, acks=1 is an error.",
    price: { throughput: "At most five requests are in flight to each broker." },
    source: `${whitePaper}; KIP-98`,
  },
  {
    scope: "producer",
    key: "retries",
    value: 2_147_483_647,
    default: "2147483647",
    reason: "The producer retries through a leader change, until delivery.timeout.ms.",
    price: {},
    source: `${whitePaper}; KIP-91`,
  },
  {
    scope: "consumer",
    key: "enable.auto.commit",
    value: false,
    default: "true",
    reason: "The application commits an offset when the record has been processed.",
    price: { throughput: "Commits are more frequent than every five seconds." },
    dragsAlong:
      "Without a committed offset, a restart skips records with auto.offset.reset=latest (Java's default), " +
      "and reprocesses them with earliest.",
    caution:
      "Java only: call commitSync() after processing. Omit it in Naru, where it stops forEach from committing.",
    isJavaOnly: true,
    source: whitePaper,
  },
  {
    scope: "consumer",
    key: "isolation.level",
    value: "read_committed",
    default: "read_uncommitted",
    reason: "Records of aborted transactions are never seen.",
    price: { latency: "An open transaction holds back all later records of its partition." },
    source: `${whitePaper}; KIP-98`,
  },
  {
    ...threeReplicas,
    scope: "topic",
    key: "replication.factor",
    default: "1",
    reason: "Two replicas remain when a broker is lost.",
  },
  {
    scope: "topic",
    key: "min.insync.replicas",
    value: 2,
    default: "1",
    reason: "With acks=all, a record is acknowledged only when two brokers have it.",
    price: { availability: "Writes are rejected while two of three replicas are down." },
    source: whitePaper,
  },
  {
    scope: "topic",
    key: "unclean.leader.election.enable",
    value: false,
    default: "false",
    reason: "A replica that lacks acknowledged records never becomes the leader.",
    price: { availability: "A partition waits for its last in-sync replica to come back." },
    source: `${whitePaper}; KIP-106`,
  },
  {
    scope: "topic",
    key: "flush.messages",
    value: 1,
    default: NEVER,
    when: "a quiet topic must survive a power cut of all its brokers",
    reason:
      "It syncs each append (log.flush.interval.messages on brokers). Replicas in separate racks are a cheaper protection.",
    price: {
      throughput: "Throughput is limited by the disk's sync rate.",
      latency: "Every record waits for a sync.",
    },
    source: whitePaper,
  },
  {
    ...threeReplicas,
    scope: "broker",
    key: "default.replication.factor",
    default: "1",
    reason: "Topics that are created without a replication factor get three replicas, too.",
    notMeasured: "the lab names the replication factor of each topic",
  },
  {
    scope: "broker",
    key: "auto.create.topics.enable",
    value: false,
    default: "true",
    reason: "A misspelled topic name is an error instead of a new topic.",
    price: { availability: "Producers fail until their topic is created." },
    notMeasured: "the lab creates its topics itself",
    source: whitePaper,
  },
  {
    scope: "broker",
    key: "broker.rack",
    value: "<its rack or zone>",
    default: "",
    when: "brokers run in several racks or zones",
    reason: "Replicas are spread over racks, so that one power cut does not reach all of them.",
    price: { latency: "Replication crosses racks." },
    notMeasured: "none of the lab's failures takes a single rack",
    source: `${whitePaper}; KIP-36`,
  },
  {
    ...threeReplicas,
    scope: "streams",
    key: "replication.factor",
    default: "-1",
    reason:
      "Changelog and repartition topics get three replicas, whatever the brokers' default is.",
    notMeasured: noStreamsReason,
  },
  {
    scope: "streams",
    key: "processing.guarantee",
    value: "exactly_once_v2",
    default: "at_least_once",
    reason: "Output, state and offsets are committed in one transaction.",
    price: {
      throughput: "Each commit is a transaction.",
      latency: "Output is visible after the commit.",
    },
    dragsAlong: "commit.interval.ms falls from 30000 to 100.",
    notMeasured: noStreamsReason,
    source: `${whitePaper}; KIP-447`,
  },
] as const satisfies readonly GoalSetting[];

const needlessRebalance = {
  throughput: "A consumer that pauses for 10 s is removed, and the group rebalances.",
};

const availability = [
  {
    ...threeReplicas,
    scope: "topic",
    key: "replication.factor",
    default: "1",
    when: "the cluster has at least three brokers",
    reason:
      "Another replica becomes the leader when a broker fails. With one replica, no election can help.",
  },
  {
    scope: "consumer",
    key: "session.timeout.ms",
    value: 10_000,
    default: "45000",
    reason:
      "A failed consumer's partitions are reassigned after 10 s. It applies only to group.protocol=classic.",
    price: needlessRebalance,
    source: `${whitePaper}; KIP-735`,
  },
  {
    scope: "consumer",
    key: "heartbeat.interval.ms",
    value: 3_000,
    default: "3000",
    reason: "Three heartbeats fit into a session, so one may be late.",
    price: {},
    source: whitePaper,
  },
  {
    scope: "topic",
    key: "min.insync.replicas",
    value: 1,
    default: "1",
    reason: "A partition accepts writes as long as one replica is running.",
    price: { durability: "An acknowledged record may be on one broker only." },
    source: whitePaper,
  },
  {
    scope: "topic",
    key: "unclean.leader.election.enable",
    value: true,
    default: "false",
    reason: "Any replica may lead when no in-sync replica is left.",
    price: { durability: "All records that the new leader had not copied are lost." },
    source: `${whitePaper}; KIP-106`,
  },
  {
    scope: "broker",
    key: "num.recovery.threads.per.data.dir",
    value: "<its processors>",
    default: "2",
    when: "a broker has more than two processors",
    reason: "A broker checks its logs sooner after a crash.",
    price: {},
    notMeasured: "the lab's logs are too small for their recovery to take time",
    source: `${whitePaper}; KIP-1030`,
  },
  {
    scope: "group",
    key: "consumer.session.timeout.ms",
    value: 10_000,
    default: "45000",
    when: "consumers have group.protocol=consumer",
    reason: "With this protocol, the session timeout is a group setting.",
    price: needlessRebalance,
    dragsAlong:
      "Brokers reject it until they are restarted with a lower group.consumer.min.session.timeout.ms.",
    source: "KIP-848",
  },
  {
    scope: "streams",
    key: "num.standby.replicas",
    value: 1,
    default: "0",
    reason: "Another instance has a copy of the state, and takes over without restoring it.",
    price: { throughput: "Every changelog is read and stored once more." },
    caution:
      "Only Kafka Streams in Java supports standby replicas. Naru's streams reject this setting.",
    isJavaOnly: true,
    notMeasured: noStreamsReason,
    source: whitePaper,
  },
] as const satisfies readonly GoalSetting[];

/** The settings of each goal, with reasons, trade-offs and sources. */
export const goalSettings = { throughput, latency, durability, availability } as const;

/** Common advice that no longer applies to Kafka 4. */
export const agedAdvice: Readonly<Record<Goal, readonly string[]>> = {
  throughput: [
    "retries=0 gains nothing on a healthy cluster. It disables idempotence, and fails records at every leader change.",
  ],
  latency: [
    "linger.ms=0 was the default until Kafka 4.0. The default is 5 now, so 0 must be set (KIP-1030).",
  ],
  durability: [
    "max.in.flight.requests.per.connection=1 is no longer needed for order: an idempotent producer keeps it with 5.",
  ],
  availability: [
    "With KRaft, the partition count barely affects failover time, which is mostly broker.session.timeout.ms (9 s).",
  ],
};
