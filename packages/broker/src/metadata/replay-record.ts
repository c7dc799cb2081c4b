/**
 * Defines how each record type changes the image. The table's type requires an entry for every
 * record type. Some entries only preserve the record for Apache Kafka.
 *
 * A record that contradicts the image, such as a partition of an unknown topic, indicates
 * corruption or a bug. It throws `CorruptMetadataError`, which stops the broker.
 */
import {
  replayFencing,
  replayRegisterBroker,
  replayRegistrationChange,
  replayUnregisterBroker,
} from "./brokers-image.ts";
import { configResourceTypes, replayConfig } from "./configs-image.ts";
import { replayFeatureLevel } from "./features-image.ts";
import * as kept from "./unsupported-records.ts";
import type { MetadataImage } from "./metadata-image.ts";
import type { MetadataRecord, MetadataRecordOf, MetadataRecordType } from "./metadata-record.ts";
import type { PartitionImage } from "./partition-image.ts";
import { partitionAfter, partitionImageOf } from "./partition-image.ts";
import { SortedMap } from "./sorted-map.ts";
import type { TopicImage, TopicsImage } from "./topics-image.ts";
import { replayTopic } from "./topics-image.ts";

/** Receives the metadata that each record touches, from which a commit's delta is built. */
export interface TouchedMetadata {
  features(): void;
  broker(id: number): void;
  topic(id: string): void;
  partition(topicId: string, partition: number): void;
  config(resource: { readonly type: number; readonly name: string }): void;
}

/** The transaction marker records (KIP-868), which `MetadataReplay` handles itself. */
type TransactionMarker =
  | "BeginTransactionRecord"
  | "EndTransactionRecord"
  | "AbortTransactionRecord";

type ReplayedRecordType = Exclude<MetadataRecordType, TransactionMarker>;

type ReplayTable = {
  readonly [Type in ReplayedRecordType]: (
    image: MetadataImage,
    record: MetadataRecordOf<Type>,
    touched: TouchedMetadata,
  ) => MetadataImage;
};

/**
 * Applies a record to an image. All metadata changes go through here, at runtime and at startup.
 */
export function replayRecord(
  image: MetadataImage,
  record: MetadataRecordOf<ReplayedRecordType>,
  touched: TouchedMetadata,
): MetadataImage {
  // TypeScript cannot correlate the table's key with the record's type.
  const step = replayTable[record.type] as (
    image: MetadataImage,
    record: MetadataRecord,
    touched: TouchedMetadata,
  ) => MetadataImage;
  return step(image, record, touched);
}

const replayTable: ReplayTable = {
  FeatureLevelRecord(image, { record }, touched) {
    touched.features();
    const owner = { of: "feature", name: record.name } as const;
    return {
      ...image,
      features: replayFeatureLevel(image.features, record),
      kept: kept.keepTags(image.kept, owner, record.unknownTaggedFields),
    };
  },
  RegisterBrokerRecord(image, { record }, touched) {
    touched.broker(record.brokerId);
    return { ...image, brokers: replayRegisterBroker(image.brokers, record) };
  },
  UnregisterBrokerRecord(image, { record }, touched) {
    touched.broker(record.brokerId);
    const brokerRef = { id: record.brokerId, epoch: record.brokerEpoch };
    return { ...image, brokers: replayUnregisterBroker(image.brokers, brokerRef) };
  },
  FenceBrokerRecord(image, { record }, touched) {
    touched.broker(record.id);
    return { ...image, brokers: replayFencing(image.brokers, record, { fenced: true }) };
  },
  UnfenceBrokerRecord(image, { record }, touched) {
    touched.broker(record.id);
    return { ...image, brokers: replayFencing(image.brokers, record, { fenced: false }) };
  },
  BrokerRegistrationChangeRecord(image, { record }, touched) {
    touched.broker(record.brokerId);
    return { ...image, brokers: replayRegistrationChange(image.brokers, record) };
  },
  TopicRecord(image, { record }, touched) {
    touched.topic(record.topicId);
    return { ...image, topics: replayTopic(image.topics, record) };
  },
  RemoveTopicRecord(image, { record }, touched) {
    const topic = image.topics.existing(record.topicId);
    const resource = { type: configResourceTypes.TOPIC, name: topic.name };
    touched.topic(topic.id);
    touched.config(resource);
    return {
      ...image,
      topics: image.topics.without(topic),
      // A topic recreated with the same name must not inherit this configuration.
      configs: image.configs.with(resource, SortedMap.empty()),
      kept: kept.forgetConfigTags(image.kept, resource),
    };
  },
  PartitionRecord(image, { record }, touched) {
    touched.partition(record.topicId, record.partitionId);
    return withPartition(image, record, partitionImageOf(record));
  },
  PartitionChangeRecord(image, { record }, touched) {
    touched.partition(record.topicId, record.partitionId);
    const before = image.topics.existingPartition(record.topicId, record.partitionId);
    return withPartition(image, record, partitionAfter(before, record));
  },
  ClearElrRecord(image, { record }, touched) {
    return { ...image, topics: clearElr(image.topics, record.topicName, touched) };
  },
  ConfigRecord(image, { record }, touched) {
    const resource = { type: record.resourceType, name: record.resourceName };
    const tags = record.value === null ? [] : record.unknownTaggedFields;
    touched.config(resource);
    return {
      ...image,
      configs: replayConfig(image.configs, record),
      kept: kept.keepTags(image.kept, { of: "config", ...resource, key: record.name }, tags),
    };
  },
  ProducerIdsRecord(image, { record }) {
    return {
      ...image,
      nextProducerId: record.nextProducerId,
      kept: kept.keepTags(image.kept, { of: "producer ids" }, record.unknownTaggedFields),
    };
  },

  // The controller's keep-alive record, which has no effect on the image.
  NoOpRecord: (image) => image,
  // Left over from a ZooKeeper migration. Kafka 4 also ignores it.
  ZkMigrationStateRecord: (image) => image,

  RegisterControllerRecord: (image, record) => ({
    ...image,
    kept: kept.keepController(image.kept, record),
  }),
  UnregisterControllerRecord: (image, { record }) => ({
    ...image,
    kept: kept.forgetController(image.kept, record.controllerId),
  }),
  ClientQuotaRecord: (image, record) => ({
    ...image,
    clientQuotas: image.clientQuotas.replay(record),
  }),
  AccessControlEntryRecord: (image, record) => ({
    ...image,
    acls: image.acls.with(record),
  }),
  RemoveAccessControlEntryRecord: (image, { record }) => ({
    ...image,
    acls: image.acls.without(record.id),
  }),
  UserScramCredentialRecord: (image, record) => ({
    ...image,
    scramCredentials: image.scramCredentials.with(record),
  }),
  RemoveUserScramCredentialRecord: (image, { record }) => ({
    ...image,
    scramCredentials: image.scramCredentials.without(record),
  }),
  DelegationTokenRecord: (image, record) => ({
    ...image,
    kept: kept.keepDelegationToken(image.kept, record),
  }),
  RemoveDelegationTokenRecord: (image, { record }) => ({
    ...image,
    kept: kept.forgetDelegationToken(image.kept, record.tokenId),
  }),
};

function withPartition(
  image: MetadataImage,
  at: { readonly topicId: string; readonly partitionId: number },
  partition: PartitionImage,
): MetadataImage {
  return { ...image, topics: image.topics.withPartition(at.topicId, at.partitionId, partition) };
}

/**
 * Clears the ELR after min.insync.replicas changes, for one topic or, if `name` is empty, for all.
 */
function clearElr(topics: TopicsImage, name: string, touched: TouchedMetadata): TopicsImage {
  const namedTopic = topics.byName(name);
  const cleared: Iterable<TopicImage> =
    name === "" ? topics.all() : namedTopic === undefined ? [] : [namedTopic];
  let after = topics;
  for (const topic of cleared) {
    for (const [number, partition] of topic.partitions) {
      if (partition.elr.length === 0 && partition.lastKnownElr.length === 0) continue;
      touched.partition(topic.id, number);
      after = after.withPartition(topic.id, number, { ...partition, elr: [], lastKnownElr: [] });
    }
  }
  return after;
}
