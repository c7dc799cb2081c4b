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
import { applyPartitionChange, partitionImageOf } from "./partition-image.ts";
import { SortedMap } from "./sorted-map.ts";
import type { TopicImage, TopicsImage } from "./topics-image.ts";
import { replayTopic } from "./topics-image.ts";

/** Receives the metadata that each record touches, from which a commit's delta is built. */
export interface TouchedMetadata {
  markFeatures(): void;
  markBroker(id: number): void;
  markTopic(id: string): void;
  markPartition(topicId: string, markPartition: number): void;
  markConfig(resource: { readonly type: number; readonly name: string }): void;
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
  const replay = replayTable[record.type] as (
    image: MetadataImage,
    record: MetadataRecord,
    touched: TouchedMetadata,
  ) => MetadataImage;
  return replay(image, record, touched);
}

const replayTable: ReplayTable = {
  FeatureLevelRecord(image, { record }, touched) {
    touched.markFeatures();
    const owner = { of: "feature", name: record.name } as const;
    return {
      ...image,
      features: replayFeatureLevel(image.features, record),
      preserved: kept.withTags(image.preserved, owner, record.unknownTaggedFields),
    };
  },
  RegisterBrokerRecord(image, { record }, touched) {
    touched.markBroker(record.brokerId);
    return { ...image, brokers: replayRegisterBroker(image.brokers, record) };
  },
  UnregisterBrokerRecord(image, { record }, touched) {
    touched.markBroker(record.brokerId);
    const brokerRef = { id: record.brokerId, epoch: record.brokerEpoch };
    return { ...image, brokers: replayUnregisterBroker(image.brokers, brokerRef) };
  },
  FenceBrokerRecord(image, { record }, touched) {
    touched.markBroker(record.id);
    return { ...image, brokers: replayFencing(image.brokers, record, { fenced: true }) };
  },
  UnfenceBrokerRecord(image, { record }, touched) {
    touched.markBroker(record.id);
    return { ...image, brokers: replayFencing(image.brokers, record, { fenced: false }) };
  },
  BrokerRegistrationChangeRecord(image, { record }, touched) {
    touched.markBroker(record.brokerId);
    return { ...image, brokers: replayRegistrationChange(image.brokers, record) };
  },
  TopicRecord(image, { record }, touched) {
    touched.markTopic(record.topicId);
    return { ...image, topics: replayTopic(image.topics, record) };
  },
  RemoveTopicRecord(image, { record }, touched) {
    const topic = image.topics.requireTopic(record.topicId);
    const resource = { type: configResourceTypes.TOPIC, name: topic.name };
    touched.markTopic(topic.id);
    touched.markConfig(resource);
    return {
      ...image,
      topics: image.topics.without(topic),
      // A topic recreated with the same name must not inherit this configuration.
      configs: image.configs.with(resource, SortedMap.empty()),
      preserved: kept.withoutConfigTags(image.preserved, resource),
    };
  },
  PartitionRecord(image, { record }, touched) {
    touched.markPartition(record.topicId, record.partitionId);
    return withPartition(image, record, partitionImageOf(record));
  },
  PartitionChangeRecord(image, { record }, touched) {
    touched.markPartition(record.topicId, record.partitionId);
    const before = image.topics.requirePartition(record.topicId, record.partitionId);
    return withPartition(image, record, applyPartitionChange(before, record));
  },
  ClearElrRecord(image, { record }, touched) {
    return { ...image, topics: clearElr(image.topics, record.topicName, touched) };
  },
  ConfigRecord(image, { record }, touched) {
    const resource = { type: record.resourceType, name: record.resourceName };
    const tags = record.value === null ? [] : record.unknownTaggedFields;
    touched.markConfig(resource);
    return {
      ...image,
      configs: replayConfig(image.configs, record),
      preserved: kept.withTags(
        image.preserved,
        { of: "config", ...resource, key: record.name },
        tags,
      ),
    };
  },
  ProducerIdsRecord(image, { record }) {
    return {
      ...image,
      nextProducerId: record.nextProducerId,
      preserved: kept.withTags(image.preserved, { of: "producer ids" }, record.unknownTaggedFields),
    };
  },

  // The controller's keep-alive record, which has no effect on the image.
  NoOpRecord: (image) => image,
  // Left over from a ZooKeeper migration. Kafka 4 also ignores it.
  ZkMigrationStateRecord: (image) => image,

  RegisterControllerRecord: (image, record) => ({
    ...image,
    preserved: kept.withController(image.preserved, record),
  }),
  UnregisterControllerRecord: (image, { record }) => ({
    ...image,
    preserved: kept.withoutController(image.preserved, record.controllerId),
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
    preserved: kept.withDelegationToken(image.preserved, record),
  }),
  RemoveDelegationTokenRecord: (image, { record }) => ({
    ...image,
    preserved: kept.withoutDelegationToken(image.preserved, record.tokenId),
  }),
};

function withPartition(
  image: MetadataImage,
  target: { readonly topicId: string; readonly partitionId: number },
  partition: PartitionImage,
): MetadataImage {
  return {
    ...image,
    topics: image.topics.withPartition(target.topicId, target.partitionId, partition),
  };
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
      touched.markPartition(topic.id, number);
      after = after.withPartition(topic.id, number, { ...partition, elr: [], lastKnownElr: [] });
    }
  }
  return after;
}
