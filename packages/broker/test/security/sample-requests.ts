// A sample request for every API. The requests change little state, so that many users can send
// them in sequence.
import { ONE_UUID, ZERO_UUID, type BatchOptions } from "@naru/protocol";
import type { ApiName } from "@naru/harness/security/raw-session";
import { batchOf, textRecord } from "@naru/harness/wire/topic";

export interface SampleTopic {
  readonly name: string;
  readonly topicId: string;
}

/** Returns sample requests for one version of an API that refer to these topics. */
type Samples = (version: number, topics: readonly SampleTopic[]) => object[];

export const GROUP = "billing";
export const SHARE_GROUP = "queue";
export const TRANSACTIONAL_ID = "payments";

const member = { groupId: GROUP, memberId: "stranger", generationId: 7 };
const producer = { transactionalId: TRANSACTIONAL_ID, producerId: 999_999, producerEpoch: 0 };
const tried = { timeoutMs: 5_000, validateOnly: true };
const noBytes = new Uint8Array(0);
const anyAcl = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: "User:unheard-of",
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};

/** The fields that the various APIs use for partition 0. Each encoder reads only its own. */
const partition = {
  partition: 0,
  partitionIndex: 0,
  offset: 0,
  fetchOffset: 0,
  partitionMaxBytes: 1,
  timestamp: -2,
  leaderEpoch: 0,
  committedOffset: 0,
  committedMetadata: "",
};

const named = (topics: readonly SampleTopic[], more: object = {}): object[] =>
  topics.map(({ name, topicId }) => ({
    name,
    topic: name,
    topicId,
    partitions: [partition],
    partitionIndexes: [0],
    ...more,
  }));
const numbered = (topics: readonly SampleTopic[]): object[] => named(topics, { partitions: [0] });

function produced(topics: readonly SampleTopic[], options?: BatchOptions): object {
  const partitionData = [{ index: 0, records: batchOf([textRecord("k", "v")], options) }];
  return { acks: 1, timeoutMs: 5_000, topicData: named(topics, { partitionData }) };
}

const configs: Samples = (_, topics) => {
  const resources = [...topics.map(({ name }) => [2, name]), [32, GROUP], [4, "1"]].map(
    ([resourceType, resourceName]) => ({
      resourceType,
      resourceName,
      configurationKeys: ["cleanup.policy"],
      configs: [],
    }),
  );
  return [{ resources, validateOnly: true }];
};

const shareOffsets = (topics: readonly SampleTopic[], partitions: readonly unknown[]): object[] =>
  [GROUP, SHARE_GROUP].map((groupId) => ({
    groupId,
    topics: topics.map(({ name }) => ({ topicName: name, partitions })),
  }));

const shareState: Samples = (_, topics) => {
  const partitions = [{ ...partition, stateEpoch: 0, startOffset: 0, stateBatches: [] }];
  return [{ groupId: SHARE_GROUP, topics: named(topics, { partitions }) }];
};

const shareSession: Samples = () => {
  const limits = { maxWaitMs: 0, minBytes: 0, maxRecords: 1, batchSize: 1 };
  return [{ ...member, ...limits, shareSessionEpoch: 7, topics: [], forgottenTopicsData: [] }];
};

export const sampleRequests: Partial<Record<ApiName, Samples>> = {
  Produce: (_, topics) => [
    produced(topics),
    { ...produced(topics, { ...producer, baseSequence: 0, isTransactional: true }), ...producer },
  ],
  Fetch: (version, topics) =>
    [{}, version < 15 ? { replicaId: 2 } : { replicaState: { replicaId: 2 } }].map((who) => ({
      ...who,
      maxWaitMs: 0,
      minBytes: 0,
      topics: named(topics),
    })),
  ListOffsets: (_, topics) => [{ replicaId: -1, topics: named(topics) }],
  Metadata: (version, topics) =>
    [
      topics.map(({ name }) => ({ name })),
      version === 0 ? [] : null,
      ...(version < 12 ? [] : [named(topics, { name: null })]),
    ].map((requested) => ({
      topics: requested,
      includeTopicAuthorizedOperations: version >= 8,
      includeClusterAuthorizedOperations: version >= 8 && version <= 10,
    })),
  OffsetCommit: (_, topics) => [{ groupId: GROUP, memberId: "", topics: named(topics) }],
  OffsetFetch: (version, all) =>
    [named(all), ...(version < 2 ? [] : [null])].map((topics) =>
      version < 8 ? { groupId: GROUP, topics } : { groups: [{ groupId: GROUP, topics }] },
    ),
  FindCoordinator: (version) =>
    [GROUP, TRANSACTIONAL_ID]
      .slice(0, version + 1)
      .map((key, keyType) =>
        version < 4 ? { key, keyType } : { coordinatorKeys: [key], keyType },
      ),
  JoinGroup: () => [
    {
      ...member,
      sessionTimeoutMs: 10_000,
      protocolType: "consumer",
      protocols: [{ name: "range", metadata: noBytes }],
    },
  ],
  Heartbeat: () => [member],
  LeaveGroup: (version) => [version < 3 ? member : { groupId: GROUP, members: [member] }],
  SyncGroup: () => [
    { ...member, protocolType: "consumer", protocolName: "range", assignments: [] },
  ],
  DescribeGroups: (version) => [
    { groups: [GROUP, "other"], includeAuthorizedOperations: version >= 3 },
  ],
  ListGroups: () => [{}],
  CreateTopics: (_, topics) => [
    {
      ...tried,
      topics: named([...topics, { name: "orders-new", topicId: "" }], {
        numPartitions: 1,
        replicationFactor: 1,
        assignments: [],
        configs: [],
      }),
    },
  ],
  DeleteTopics: (version, topics) =>
    version < 6
      ? [{ ...tried, topicNames: topics.map(({ name }) => name) }]
      : [{ topicId: ZERO_UUID }, { name: null }].map((by) => ({
          ...tried,
          topics: named(topics, by),
        })),
  DeleteRecords: (_, topics) => [{ ...tried, topics: named(topics) }],
  InitProducerId: () =>
    [null, TRANSACTIONAL_ID].map((transactionalId) => ({
      transactionalId,
      transactionTimeoutMs: -1,
    })),
  OffsetForLeaderEpoch: (_, topics) => [{ topics: named(topics) }],
  AddPartitionsToTxn: (version, topics) => [
    version < 4
      ? {
          v3AndBelowTransactionalId: TRANSACTIONAL_ID,
          v3AndBelowProducerId: producer.producerId,
          v3AndBelowProducerEpoch: 0,
          v3AndBelowTopics: numbered(topics),
        }
      : { transactions: [{ ...producer, topics: numbered(topics) }] },
  ],
  AddOffsetsToTxn: () => [{ ...producer, groupId: GROUP }],
  EndTxn: () => [{ ...producer, committed: false }],
  WriteTxnMarkers: (_, topics) => [
    {
      markers: [
        { ...producer, transactionResult: false, coordinatorEpoch: 0, topics: named(topics) },
      ],
    },
  ],
  TxnOffsetCommit: (_, topics) => [{ ...producer, groupId: GROUP, topics: named(topics) }],
  DescribeAcls: () => [anyAcl],
  CreateAcls: () => [
    {
      creations: [
        {
          resourceType: 2,
          resourceName: "*",
          principal: "User:*",
          host: "*",
          operation: 2,
          permissionType: 3,
        },
      ],
    },
  ],
  DeleteAcls: () => [{ filters: [anyAcl] }],
  DescribeConfigs: configs,
  AlterConfigs: configs,
  IncrementalAlterConfigs: (version, topics) => [
    ...configs(version, topics),
    { validateOnly: true, resources: [{ resourceType: 8, resourceName: "1", configs: [] }] },
  ],
  AlterReplicaLogDirs: (_, topics) => [{ dirs: [{ path: "/nowhere", topics: numbered(topics) }] }],
  DescribeLogDirs: (_, topics) => [{ topics: numbered(topics) }],
  CreatePartitions: (_, topics) => [
    { ...tried, topics: named(topics, { count: 2, assignments: null }) },
  ],
  DeleteGroups: () => [{ groupsNames: ["other"] }],
  ElectLeaders: (_, topics) => [{ topicPartitions: numbered(topics) }],
  AlterPartitionReassignments: (_, topics) => [{ topics: named(topics) }],
  ListPartitionReassignments: () => [{}],
  OffsetDelete: (_, topics) => [{ groupId: GROUP, topics: named(topics) }],
  DescribeClientQuotas: () => [{ components: [], strict: false }],
  AlterClientQuotas: () => [
    { ...tried, entries: [{ entity: [{ entityType: "user", entityName: "x" }], ops: [] }] },
  ],
  DescribeUserScramCredentials: () => [{ users: [{ name: "x" }] }],
  AlterUserScramCredentials: () => [{ deletions: [{ name: "x", mechanism: 1 }], upsertions: [] }],
  DescribeQuorum: () => [{ topics: [{ topicName: "other", partitions: [partition] }] }],
  UpdateFeatures: () => [{ featureUpdates: [{ feature: "group.version", maxVersionLevel: 1 }] }],
  DescribeCluster: () => [{ includeClusterAuthorizedOperations: true }],
  DescribeProducers: (_, topics) => [{ topics: named(topics) }],
  UnregisterBroker: () => [{ brokerId: 77 }],
  UnregisterController: () => [{ controllerId: 77 }],
  DescribeTransactions: () => [{ transactionalIds: [TRANSACTIONAL_ID, "other"] }],
  ListTransactions: () => [{ stateFilters: [], producerIdFilters: [] }],
  ConsumerGroupHeartbeat: (_, topics) =>
    topics.map(({ name }) => ({ ...member, memberEpoch: 7, subscribedTopicNames: [name] })),
  ConsumerGroupDescribe: () => [{ groupIds: [GROUP, "other"], includeAuthorizedOperations: true }],
  ListConfigResources: () => [{}],
  DescribeTopicPartitions: (_, topics) => [{ topics }, { topics: [] }],
  AddRaftVoter: () => [
    { clusterId: null, timeoutMs: 5_000, voterId: 77, voterDirectoryId: ONE_UUID, listeners: [] },
  ],
  RemoveRaftVoter: () => [{ clusterId: null, voterId: 77, voterDirectoryId: ONE_UUID }],
  ShareGroupHeartbeat: (_, topics) =>
    topics.map(({ name }) => ({ ...member, memberEpoch: 7, subscribedTopicNames: [name] })),
  ShareGroupDescribe: () => [
    { groupIds: [GROUP, SHARE_GROUP, "other"], includeAuthorizedOperations: true },
  ],
  ShareFetch: shareSession,
  ShareAcknowledge: shareSession,
  InitializeShareGroupState: shareState,
  ReadShareGroupState: shareState,
  WriteShareGroupState: shareState,
  DeleteShareGroupState: shareState,
  ReadShareGroupStateSummary: shareState,
  DescribeShareGroupOffsets: (_, topics) => [
    { groups: shareOffsets(topics, [0]) },
    { groups: [GROUP, SHARE_GROUP, "other"].map((groupId) => ({ groupId, topics: null })) },
  ],
  AlterShareGroupOffsets: (_, topics) => shareOffsets(topics, [{ ...partition, startOffset: 0 }]),
  DeleteShareGroupOffsets: (_, topics) => shareOffsets(topics, []),
};
