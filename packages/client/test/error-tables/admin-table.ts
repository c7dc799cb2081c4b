import { MOVED } from "./consumer-rows.ts";
import type { ErrorRow, ErrorTable, Reaction } from "./reactions.ts";

type Errors = ErrorRow["errors"];

/** Both clients retry, but Naru looks up the broker first. */
function lookedUp(errors: Errors): ErrorRow {
  return {
    errors,
    java: "retry",
    naru: "refresh",
    reason: "The responsible broker may have changed.",
  };
}

/** Java fails the call, but Naru retries it. */
function retried(errors: Errors, naru: Reaction): ErrorRow {
  return {
    errors,
    java: "fail",
    naru,
    reason: "The error is transient, and the call has a timeout.",
  };
}

const fails = { errors: "other", java: "fail" } as const;
const notController = { errors: ["NOT_CONTROLLER"], java: "refresh" } as const;
const newTopic = {
  errors: ["UNKNOWN_TOPIC_OR_PARTITION"],
  java: "fail",
  naru: "retry",
  reason: "A new topic may not have reached this broker. The call makes four attempts.",
} as const;
const newPartition = { ...newTopic, naru: "refresh" } as const;
const noTopic = { errors: ["UNKNOWN_TOPIC_OR_PARTITION"], java: "fail" } as const;
const throttled = retried(["THROTTLING_QUOTA_EXCEEDED"], "refresh");
const rebalancing = lookedUp(["REBALANCE_IN_PROGRESS"]);
const followed = retried(["NOT_CONTROLLER"], "refresh");

const coordinator = [
  { errors: MOVED, java: "refresh" },
  lookedUp(["COORDINATOR_LOAD_IN_PROGRESS"]),
] as const;
const read = [retried("other retriable", "retry"), fails];
const relocated = [retried("other retriable", "refresh"), fails];

const source = "KafkaAdminClient";
const topicChange = {
  source,
  rows: [notController, lookedUp(["THROTTLING_QUOTA_EXCEEDED"]), fails],
};
const atController = { source, rows: [notController, throttled, fails] };
const aclChange = { source, rows: [notController, fails] };
const quorumChange = { source, rows: [notController, noTopic, ...relocated] };

/** The expected reactions of `Admin`. */
export const table = {
  client: "Admin",
  apis: {
    "Metadata (describeTopics)": {
      source,
      rows: [newTopic, retried(["LEADER_NOT_AVAILABLE"], "retry"), fails],
    },
    CreateTopics: topicChange,
    DeleteTopics: topicChange,
    CreatePartitions: topicChange,
    "ElectLeaders (partition)": {
      source,
      rows: [
        followed,
        {
          errors: ["ELECTION_NOT_NEEDED"],
          java: "fail",
          naru: "ignore",
          reason: "The result has `isElected: false`.",
        },
        fails,
      ],
    },
    AlterPartitionReassignments: atController,
    ListPartitionReassignments: atController,

    ListOffsets: {
      source: "ListOffsetsHandler",
      rows: [
        { errors: ["NOT_LEADER_OR_FOLLOWER", "LEADER_NOT_AVAILABLE"], java: "refresh" },
        lookedUp("other retriable"),
        fails,
      ],
    },
    DeleteRecords: {
      source: "DeleteRecordsHandler",
      rows: [
        {
          errors: [
            "UNKNOWN_TOPIC_OR_PARTITION",
            "LEADER_NOT_AVAILABLE",
            "NOT_LEADER_OR_FOLLOWER",
            "REPLICA_NOT_AVAILABLE",
            "NETWORK_EXCEPTION",
            "KAFKA_STORAGE_ERROR",
            "LISTENER_NOT_FOUND",
            "FENCED_LEADER_EPOCH",
            "PREFERRED_LEADER_NOT_AVAILABLE",
            "ELIGIBLE_LEADERS_NOT_AVAILABLE",
            "ELECTION_NOT_NEEDED",
            "UNKNOWN_TOPIC_ID",
            "INCONSISTENT_TOPIC_ID",
          ],
          java: "refresh",
        },
        lookedUp("other retriable"),
        fails,
      ],
    },

    DescribeConfigs: { source, rows: [newTopic, followed, fails] },
    IncrementalAlterConfigs: { source, rows: [notController, newTopic, fails] },
    ListConfigResources: { source, rows: read },

    FindCoordinator: {
      source: "CoordinatorStrategy",
      rows: [
        { errors: ["COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS"], java: "retry" },
        retried(["NOT_COORDINATOR"], "retry"),
        fails,
      ],
    },
    ListGroups: {
      source,
      rows: [lookedUp(["COORDINATOR_LOAD_IN_PROGRESS", "COORDINATOR_NOT_AVAILABLE"]), ...relocated],
    },
    DescribeGroups: { source: "DescribeClassicGroupsHandler", rows: [...coordinator, fails] },
    ConsumerGroupDescribe: {
      source: "DescribeConsumerGroupsHandler",
      // Both clients fall back to DescribeGroups.
      rows: [
        ...coordinator,
        { errors: ["GROUP_ID_NOT_FOUND", "UNSUPPORTED_VERSION"], java: "ignore" },
        fails,
      ],
    },
    DeleteGroups: { source: "DeleteGroupsHandler", rows: [...coordinator, fails] },
    LeaveGroup: { source: "RemoveMembersFromConsumerGroupHandler", rows: [...coordinator, fails] },
    "OffsetFetch (group)": {
      source: "ListConsumerGroupOffsetsHandler",
      rows: [
        ...coordinator,
        retried(["UNSTABLE_OFFSET_COMMIT"], "refresh"),
        {
          errors: ["GROUP_ID_NOT_FOUND"],
          java: "fail",
          naru: "ignore",
          reason: "Some brokers return this code for a new group, which has no offsets.",
        },
        fails,
      ],
    },
    "OffsetFetch (partition)": {
      source: "ListConsumerGroupOffsetsHandler",
      rows: [
        {
          errors: ["UNSTABLE_OFFSET_COMMIT", "COORDINATOR_LOAD_IN_PROGRESS", ...MOVED],
          java: "ignore",
          naru: "refresh",
          reason: "Java omits the partition, as if it had no offset.",
        },
        {
          errors: "other",
          java: "ignore",
          naru: "fail",
          reason: "Java omits the partition, as if it had no offset.",
        },
      ],
    },
    OffsetCommit: {
      source: "AlterConsumerGroupOffsetsHandler",
      rows: [
        ...coordinator,
        rebalancing,
        { ...newPartition, reason: "Retried only if the cluster metadata has the partition." },
        fails,
      ],
    },
    OffsetDelete: { source: "DeleteConsumerGroupOffsetsHandler", rows: [...coordinator, fails] },

    ShareGroupDescribe: { source: "DescribeShareGroupsHandler", rows: [...coordinator, fails] },
    DescribeShareGroupOffsets: {
      source: "ListShareGroupOffsetsHandler",
      rows: [...coordinator, noTopic, ...relocated],
    },
    AlterShareGroupOffsets: {
      source: "AlterShareGroupOffsetsHandler",
      rows: [...coordinator, rebalancing, newPartition, fails],
    },
    DeleteShareGroupOffsets: {
      source: "DeleteShareGroupOffsetsHandler",
      rows: [...coordinator, rebalancing, fails],
    },

    ListTransactions: {
      source: "ListTransactionsHandler",
      rows: [lookedUp(["COORDINATOR_LOAD_IN_PROGRESS"]), ...relocated],
    },
    DescribeTransactions: { source: "DescribeTransactionsHandler", rows: [...coordinator, fails] },
    InitProducerId: {
      source: "FenceProducersHandler",
      rows: [...coordinator, lookedUp(["CONCURRENT_TRANSACTIONS"]), fails],
    },
    "DescribeProducers (leader)": {
      source: "DescribeProducersHandler",
      rows: [
        { errors: ["NOT_LEADER_OR_FOLLOWER"], java: "refresh" },
        lookedUp(["UNKNOWN_TOPIC_OR_PARTITION"]),
        ...relocated,
      ],
    },
    "DescribeProducers (named broker)": {
      source: "DescribeProducersHandler",
      rows: [
        { errors: ["NOT_LEADER_OR_FOLLOWER"], java: "fail" },
        { errors: ["UNKNOWN_TOPIC_OR_PARTITION"], java: "retry" },
        fails,
      ],
    },
    WriteTxnMarkers: {
      source: "AbortTransactionHandler",
      rows: [
        {
          errors: [
            "NOT_LEADER_OR_FOLLOWER",
            "REPLICA_NOT_AVAILABLE",
            "BROKER_NOT_AVAILABLE",
            "UNKNOWN_TOPIC_OR_PARTITION",
          ],
          java: "refresh",
        },
        ...relocated,
      ],
    },

    DescribeAcls: { source, rows: read },
    CreateAcls: aclChange,
    DeleteAcls: aclChange,
    DescribeClientQuotas: { source, rows: read },
    AlterClientQuotas: { source, rows: [followed, fails] },
    DescribeUserScramCredentials: { source, rows: [followed, throttled, fails] },
    AlterUserScramCredentials: atController,

    DescribeCluster: { source, rows: read },
    DescribeLogDirs: { source, rows: [fails] },
    AlterReplicaLogDirs: { source, rows: [fails] },
    UpdateFeatures: { source, rows: [notController, noTopic, ...read] },
    DescribeQuorum: {
      source,
      rows: [
        notController,
        {
          errors: noTopic.errors,
          java: "retry",
          naru: "fail",
          reason: "The metadata log always exists, so a retry cannot help.",
        },
        lookedUp("other retriable"),
        fails,
      ],
    },
    AddRaftVoter: quorumChange,
    RemoveRaftVoter: quorumChange,
    UnregisterBroker: { source, rows: [lookedUp(["REQUEST_TIMED_OUT"]), noTopic, ...relocated] },
  },
} as const satisfies ErrorTable;
