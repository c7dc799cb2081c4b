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
const dryRun = { timeoutMs: 5_000, validateOnly: true };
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

const topicEntries = (topics: readonly SampleTopic[], extraFields: object = {}): object[] =>
  topics.map(({ name, topicId }) => ({
    name,
    topic: name,
    topicId,
    partitions: [partition],
    partitionIndexes: [0],
    ...extraFields,
  }));
const topicsWithPartitionIds = (topics: readonly SampleTopic[]): object[] =>
  topicEntries(topics, { partitions: [0] });

function produceRequest(topics: readonly SampleTopic[], options?: BatchOptions): object {
  const partitionData = [{ index: 0, records: batchOf([textRecord("k", "v")], options) }];
  return { acks: 1, timeoutMs: 5_000, topicData: topicEntries(topics, { partitionData }) };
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
  return [{ groupId: SHARE_GROUP, topics: topicEntries(topics, { partitions }) }];
};

const shareSession: Samples = () => {
  const limits = { maxWaitMs: 0, minBytes: 0, maxRecords: 1, batchSize: 1 };
  return [{ ...member, ...limits, shareSessionEpoch: 7, topics: [], forgottenTopicsData: [] }];
};

export const sampleRequests: Partial<Record<ApiName, Samples>> = {
  Produce: (_, topics) => [
    produceRequest(topics),
    {
      ...produceRequest(topics, { ...producer, baseSequence: 0, isTransactional: true }),
      ...producer,
    },
  ],
  Fetch: (version, topics) =>
    [{}, version < 15 ? { replicaId: 2 } : { replicaState: { replicaId: 2 } }].map(
      (replicaFields) => ({
        ...replicaFields,
        maxWaitMs: 0,
        minBytes: 0,
        topics: topicEntries(topics),
      }),
    ),
  ListOffsets: (_, topics) => [{ replicaId: -1, topics: topicEntries(topics) }],
  Metadata: (version, topics) =>
    [
      topics.map(({ name }) => ({ name })),
      version === 0 ? [] : null,
      ...(version < 12 ? [] : [topicEntries(topics, { name: null })]),
    ].map((requested) => ({
      topics: requested,
      includeTopicAuthorizedOperations: version >= 8,
      includeClusterAuthorizedOperations: version >= 8 && version <= 10,
    })),
  OffsetCommit: (_, topics) => [{ groupId: GROUP, memberId: "", topics: topicEntries(topics) }],
  OffsetFetch: (version, all) =>
    [topicEntries(all), ...(version < 2 ? [] : [null])].map((topics) =>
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
      ...dryRun,
      topics: topicEntries([...topics, { name: "orders-new", topicId: "" }], {
        numPartitions: 1,
        replicationFactor: 1,
        assignments: [],
        configs: [],
      }),
    },
  ],
  DeleteTopics: (version, topics) =>
    version < 6
      ? [{ ...dryRun, topicNames: topics.map(({ name }) => name) }]
      : [{ topicId: ZERO_UUID }, { name: null }].map((overrides) => ({
          ...dryRun,
          topics: topicEntries(topics, overrides),
        })),
  DeleteRecords: (_, topics) => [{ ...dryRun, topics: topicEntries(topics) }],
  InitProducerId: () =>
    [null, TRANSACTIONAL_ID].map((transactionalId) => ({
      transactionalId,
      transactionTimeoutMs: -1,
    })),
  OffsetForLeaderEpoch: (_, topics) => [{ topics: topicEntries(topics) }],
  AddPartitionsToTxn: (version, topics) => [
    version < 4
      ? {
          v3AndBelowTransactionalId: TRANSACTIONAL_ID,
          v3AndBelowProducerId: producer.producerId,
          v3AndBelowProducerEpoch: 0,
          v3AndBelowTopics: topicsWithPartitionIds(topics),
        }
      : { transactions: [{ ...producer, topics: topicsWithPartitionIds(topics) }] },
  ],
  AddOffsetsToTxn: () => [{ ...producer, groupId: GROUP }],
  EndTxn: () => [{ ...producer, committed: false }],
  WriteTxnMarkers: (_, topics) => [
    {
      markers: [
        {
          ...producer,
          transactionResult: false,
          coordinatorEpoch: 0,
          topics: topicEntries(topics),
        },
      ],
    },
  ],
  TxnOffsetCommit: (_, topics) => [{ ...producer, groupId: GROUP, topics: topicEntries(topics) }],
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
  AlterReplicaLogDirs: (_, topics) => [
    { dirs: [{ path: "/nowhere", topics: topicsWithPartitionIds(topics) }] },
  ],
  DescribeLogDirs: (_, topics) => [{ topics: topicsWithPartitionIds(topics) }],
  CreatePartitions: (_, topics) => [
    { ...dryRun, topics: topicEntries(topics, { count: 2, assignments: null }) },
  ],
  DeleteGroups: () => [{ groupsNames: ["other"] }],
  ElectLeaders: (_, topics) => [{ topicPartitions: topicsWithPartitionIds(topics) }],
  AlterPartitionReassignments: (_, topics) => [{ topics: topicEntries(topics) }],
  ListPartitionReassignments: () => [{}],
  OffsetDelete: (_, topics) => [{ groupId: GROUP, topics: topicEntries(topics) }],
  DescribeClientQuotas: () => [{ components: [], strict: false }],
  AlterClientQuotas: () => [
    { ...dryRun, entries: [{ entity: [{ entityType: "user", entityName: "x" }], ops: [] }] },
  ],
  DescribeUserScramCredentials: () => [{ users: [{ name: "x" }] }],
  AlterUserScramCredentials: () => [{ deletions: [{ name: "x", mechanism: 1 }], upsertions: [] }],
  DescribeQuorum: () => [{ topics: [{ topicName: "other", partitions: [partition] }] }],
  UpdateFeatures: () => [{ featureUpdates: [{ feature: "group.version", maxVersionLevel: 1 }] }],
  DescribeCluster: () => [{ includeClusterAuthorizedOperations: true }],
  DescribeProducers: (_, topics) => [{ topics: topicEntries(topics) }],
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
