/**
 * Producer and consumer internals, for other Naru packages that wrap them in a different API. They
 * may change in any version.
 */
export { describeConsumerGroup } from "./admin/groups/describe-consumer-group.ts";
export { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
export { offsetCommitCall } from "./admin/groups/consumer-group-offsets.ts";
export { deleteGroupsCall } from "@naru/protocol/messages/delete-groups";
export { listGroupsCall } from "@naru/protocol/messages/list-groups";
export { requestGroupOffsets } from "./admin/groups/offset-fetch.ts";
export { deleteRecordsCall } from "@naru/protocol/messages/delete-records";
export { alterPartitionReassignmentsCall } from "@naru/protocol/messages/alter-partition-reassignments";
export { listPartitionReassignmentsCall } from "@naru/protocol/messages/list-partition-reassignments";
export { createAclsCall } from "@naru/protocol/messages/create-acls";
export { deleteAclsCall } from "@naru/protocol/messages/delete-acls";
export { describeAclsCall } from "@naru/protocol/messages/describe-acls";
export { tryListEpochEnds, tryListLogEnds } from "./admin/partitions/leader-epochs.ts";
export { createWithFirstAccepted } from "./admin/topics/config-fallback.ts";
export { createPartitionsCall } from "@naru/protocol/messages/create-partitions";
export { createTopicsCall } from "@naru/protocol/messages/create-topics";
export { deleteTopicsCall } from "./admin/topics/delete-topics.ts";
export { isRecreated } from "./admin/topics/topic-ref.ts";
export { Cluster } from "./cluster/cluster.ts";
export type { ClusterOptions } from "./cluster/cluster.ts";
export type { TopicView } from "./cluster/cluster-view.ts";
export type { AssignedPartition } from "./consumer/assigned-partition.ts";
export { consumerSettings } from "./consumer/consumer-settings.ts";
export type { ConsumerSettings } from "./consumer/consumer-settings.ts";
export type { FetchedChunk } from "./consumer/fetch/fetched-chunk.ts";
export { RecordView } from "./consumer/fetch/record-view.ts";
export type { Reread } from "./consumer/fetch/rereader.ts";
export { fetchNodeOf } from "./consumer/fetch/fetch-plan.ts";
export type { FetchOutcome, FetchWatch } from "./consumer/fetch/fetcher.ts";
export { assignorNamed } from "./consumer/group/assignors/assignors.ts";
export type {
  OpaqueAssignor,
  PartitionAssignor,
} from "./consumer/group/assignors/partition-assignor.ts";
export {
  assignmentBytes,
  readSubscription,
  subscriptionBytes,
} from "./consumer/group/classic/membership-codec.ts";
export { fetchCommitted } from "./consumer/group/committed-offsets.ts";
export type {
  GroupMember,
  GroupMetadata,
  OffsetToCommit,
  PartitionOwner,
} from "./consumer/group/group-member.ts";
export { commitInterrupted, type InterruptedMember } from "./consumer/group/interrupted-member.ts";
export type { Lease } from "./consumer/group/lease.ts";
export * from "./consumer/group/listener-marks.ts";
export { memberFor } from "./consumer/group/create-member.ts";
export * from "./consumer/isolated-keys-metadata.ts";
export { EARLIEST, LATEST, offsetsFor } from "./consumer/list-offsets.ts";
export * from "./consumer/offset-metadata.ts";
export { isCommittable } from "./consumer/topic-id.ts";
export * from "./consumer/wait-metadata.ts";
export { warnWhileWaiting } from "./consumer/partition-wait.ts";
export { exemptFromStopDelivery, stopDelivery } from "./consumer/stop-delivery.ts";
export { AssignmentReader, readerBehind } from "./consumer/assignment-reader.ts";
export { consumerConfigs } from "./options/consumer-configs.ts";
export { connectionHint, nestedConsumerHint } from "./options/option-hints.ts";
export { producerConfigs } from "./options/producer-configs.ts";
export { keyHash } from "./producer/key-hash.ts";
export { PartitionProducer } from "./producer/partition-producer.ts";
export type {
  PartitionProducerOptions,
  WriteOutcome,
  Written,
} from "./producer/partition-producer.ts";
export { sendError } from "./producer/send-error.ts";
export type { WriteSettings } from "./producer/producer-batch.ts";
export { isRetriable } from "./retry.ts";
export type { AcquisitionLock } from "./share/acquisition-lock.ts";
export { ShareConsumer } from "./share/share-consumer.ts";
export { shareDefaults } from "./share/share-consumer-options.ts";
export { prepareShareGroup } from "./share/share-group-setup.ts";
export { countWithStartOffset, shareOffsetsOf } from "./share/start-offsets.ts";
export { ShareReader } from "./share/share-reader.ts";
export { clusterBehind } from "./kafka.ts";
export { testHooksChannel, type TestHooks } from "./cluster/test-hooks.ts";
export { ConsumedRecord, RecordData, type RecordParts } from "./records/record-data.ts";
export { parseExact, parseStored, stringifyJson } from "./serdes/json/exact-json.ts";
export { corruptionError, corruptionIn } from "./serdes/json/json-corruption.ts";
export { isPlainData, isPlainObject } from "./serdes/json/plain-data.ts";
export { abortable } from "./abortable.ts";
export type { FlowControl } from "./consumer/flow-control.ts";
export type { OwnedCommitOptions } from "./consumer/group/commit-calls.ts";
export {
  compressedCopyOptions,
  isTooLarge,
  smallerCopyForms,
  type CopyCompression,
} from "./producer/oversized-copies.ts";
export { ErrorReporter } from "./error-reporter.ts";
export { OutageLog } from "./outage-log.ts";
export { TimeSlice } from "./time-slice.ts";
export { headerNameAt } from "./records/header-names.ts";
export { restartOffsets } from "./consumer/recreated-topics.ts";
export { advise, type Logger, type WarningOwner } from "@naru/runtime";
