import { COORDINATOR_MOVED } from "./consumer-rows.ts";
import type { ErrorRow, ErrorTable, Reaction } from "./reactions.ts";

type Errors = ErrorRow["errors"];

/** Both clients retry, but Naru looks up the broker first. */
function refreshFirstRow(errors: Errors): ErrorRow {
  return {
    errors,
    java: "retry",
    naru: "refresh",
    reason: "The responsible broker may have changed.",
  };
}

/** Java fails the call, but Naru retries it. */
function naruRetriesRow(errors: Errors, naru: Reaction): ErrorRow {
  return {
    errors,
    java: "fail",
    naru,
    reason: "The error is transient, and the call has a timeout.",
  };
}

const othersFail = { errors: "other", java: "fail" } as const;
const notController = { errors: ["NOT_CONTROLLER"], java: "refresh" } as const;
const newTopic = {
  errors: ["UNKNOWN_TOPIC_OR_PARTITION"],
  java: "fail",
  naru: "retry",
  reason: "A new topic may not have reached this broker. The call makes four attempts.",
} as const;
const newPartition = { ...newTopic, naru: "refresh" } as const;
const noTopic = { errors: ["UNKNOWN_TOPIC_OR_PARTITION"], java: "fail" } as const;
const throttled = naruRetriesRow(["THROTTLING_QUOTA_EXCEEDED"], "refresh");
const rebalancing = refreshFirstRow(["REBALANCE_IN_PROGRESS"]);
const findsController = naruRetriesRow(["NOT_CONTROLLER"], "refresh");

const coordinatorRows = [
  { errors: COORDINATOR_MOVED, java: "refresh" },
  refreshFirstRow(["COORDINATOR_LOAD_IN_PROGRESS"]),
] as const;
const retryOrFailRows = [naruRetriesRow("other retriable", "retry"), othersFail];
const refreshOrFailRows = [naruRetriesRow("other retriable", "refresh"), othersFail];

const source = "KafkaAdminClient";
const topicChange = {
  source,
  rows: [notController, refreshFirstRow(["THROTTLING_QUOTA_EXCEEDED"]), othersFail],
};
const controllerCall = { source, rows: [notController, throttled, othersFail] };
const aclChange = { source, rows: [notController, othersFail] };
const quorumChange = { source, rows: [notController, noTopic, ...refreshOrFailRows] };

/** The expected reactions of `Admin`. */
export const table = {
  client: "Admin",
  apis: {
    "Metadata (describeTopics)": {
      source,
      rows: [newTopic, naruRetriesRow(["LEADER_NOT_AVAILABLE"], "retry"), othersFail],
    },
    CreateTopics: topicChange,
    DeleteTopics: topicChange,
    CreatePartitions: topicChange,
    "ElectLeaders (partition)": {
      source,
      rows: [
        findsController,
        {
          errors: ["ELECTION_NOT_NEEDED"],
          java: "fail",
          naru: "ignore",
          reason: "The result has `isElected: false`.",
        },
        othersFail,
      ],
    },
    AlterPartitionReassignments: controllerCall,
    ListPartitionReassignments: controllerCall,

    ListOffsets: {
      source: "ListOffsetsHandler",
      rows: [
        { errors: ["NOT_LEADER_OR_FOLLOWER", "LEADER_NOT_AVAILABLE"], java: "refresh" },
        refreshFirstRow("other retriable"),
        othersFail,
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
        refreshFirstRow("other retriable"),
        othersFail,
      ],
    },

    DescribeConfigs: { source, rows: [newTopic, findsController, othersFail] },
    IncrementalAlterConfigs: { source, rows: [notController, newTopic, othersFail] },
    ListConfigResources: { source, rows: retryOrFailRows },

    FindCoordinator: {
      source: "CoordinatorStrategy",
      rows: [
        { errors: ["COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS"], java: "retry" },
        naruRetriesRow(["NOT_COORDINATOR"], "retry"),
        othersFail,
      ],
    },
    ListGroups: {
      source,
      rows: [
        refreshFirstRow(["COORDINATOR_LOAD_IN_PROGRESS", "COORDINATOR_NOT_AVAILABLE"]),
        ...refreshOrFailRows,
      ],
    },
    DescribeGroups: {
      source: "DescribeClassicGroupsHandler",
      rows: [...coordinatorRows, othersFail],
    },
    ConsumerGroupDescribe: {
      source: "DescribeConsumerGroupsHandler",
      // Both clients fall back to DescribeGroups.
      rows: [
        ...coordinatorRows,
        { errors: ["GROUP_ID_NOT_FOUND", "UNSUPPORTED_VERSION"], java: "ignore" },
        othersFail,
      ],
    },
    DeleteGroups: { source: "DeleteGroupsHandler", rows: [...coordinatorRows, othersFail] },
    LeaveGroup: {
      source: "RemoveMembersFromConsumerGroupHandler",
      rows: [...coordinatorRows, othersFail],
    },
    "OffsetFetch (group)": {
      source: "ListConsumerGroupOffsetsHandler",
      rows: [
        ...coordinatorRows,
        naruRetriesRow(["UNSTABLE_OFFSET_COMMIT"], "refresh"),
        {
          errors: ["GROUP_ID_NOT_FOUND"],
          java: "fail",
          naru: "ignore",
          reason: "Some brokers return this code for a new group, which has no offsets.",
        },
        othersFail,
      ],
    },
    "OffsetFetch (partition)": {
      source: "ListConsumerGroupOffsetsHandler",
      rows: [
        {
          errors: ["UNSTABLE_OFFSET_COMMIT", "COORDINATOR_LOAD_IN_PROGRESS", ...COORDINATOR_MOVED],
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
        ...coordinatorRows,
        rebalancing,
        { ...newPartition, reason: "Retried only if the cluster metadata has the partition." },
        othersFail,
      ],
    },
    OffsetDelete: {
      source: "DeleteConsumerGroupOffsetsHandler",
      rows: [...coordinatorRows, othersFail],
    },

    ShareGroupDescribe: {
      source: "DescribeShareGroupsHandler",
      rows: [...coordinatorRows, othersFail],
    },
    DescribeShareGroupOffsets: {
      source: "ListShareGroupOffsetsHandler",
      rows: [...coordinatorRows, noTopic, ...refreshOrFailRows],
    },
    AlterShareGroupOffsets: {
      source: "AlterShareGroupOffsetsHandler",
      rows: [...coordinatorRows, rebalancing, newPartition, othersFail],
    },
    DeleteShareGroupOffsets: {
      source: "DeleteShareGroupOffsetsHandler",
      rows: [...coordinatorRows, rebalancing, othersFail],
    },

    ListTransactions: {
      source: "ListTransactionsHandler",
      rows: [refreshFirstRow(["COORDINATOR_LOAD_IN_PROGRESS"]), ...refreshOrFailRows],
    },
    DescribeTransactions: {
      source: "DescribeTransactionsHandler",
      rows: [...coordinatorRows, othersFail],
    },
    InitProducerId: {
      source: "FenceProducersHandler",
      rows: [...coordinatorRows, refreshFirstRow(["CONCURRENT_TRANSACTIONS"]), othersFail],
    },
    "DescribeProducers (leader)": {
      source: "DescribeProducersHandler",
      rows: [
        { errors: ["NOT_LEADER_OR_FOLLOWER"], java: "refresh" },
        refreshFirstRow(["UNKNOWN_TOPIC_OR_PARTITION"]),
        ...refreshOrFailRows,
      ],
    },
    "DescribeProducers (named broker)": {
      source: "DescribeProducersHandler",
      rows: [
        { errors: ["NOT_LEADER_OR_FOLLOWER"], java: "fail" },
        { errors: ["UNKNOWN_TOPIC_OR_PARTITION"], java: "retry" },
        othersFail,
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
        ...refreshOrFailRows,
      ],
    },

    DescribeAcls: { source, rows: retryOrFailRows },
    CreateAcls: aclChange,
    DeleteAcls: aclChange,
    DescribeClientQuotas: { source, rows: retryOrFailRows },
    AlterClientQuotas: { source, rows: [findsController, othersFail] },
    DescribeUserScramCredentials: { source, rows: [findsController, throttled, othersFail] },
    AlterUserScramCredentials: controllerCall,

    DescribeCluster: { source, rows: retryOrFailRows },
    DescribeLogDirs: { source, rows: [othersFail] },
    AlterReplicaLogDirs: { source, rows: [othersFail] },
    UpdateFeatures: { source, rows: [notController, noTopic, ...retryOrFailRows] },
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
        refreshFirstRow("other retriable"),
        othersFail,
      ],
    },
    AddRaftVoter: quorumChange,
    RemoveRaftVoter: quorumChange,
    UnregisterBroker: {
      source,
      rows: [refreshFirstRow(["REQUEST_TIMED_OUT"]), noTopic, ...refreshOrFailRows],
    },
  },
} as const satisfies ErrorTable;
