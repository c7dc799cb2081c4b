/** Internal exports for the command line and the test helpers. They may change in any version. */
export { isLoopbackHost } from "./config/listeners.ts";
export { isCombinedNode, quorumConfigOf } from "./config/combined-node.ts";
export { replicationFor, replicationSettings } from "./config/replication-defaults.ts";
export type { ControllerProperties } from "./server/combined-node/controller-properties.ts";
export type { ControllerLauncher } from "./server/combined-node/open-combined-node.ts";
export { placeReplicas } from "./controller/place-replicas.ts";
export { invalidTopicName } from "./controller/topic-names.ts";
export { compilePattern } from "./coordinator/name-pattern.ts";
export {
  clientOptionsOf,
  clientSettingsOf,
  withSuperuser,
} from "./server/security/test-security.ts";
export { replaceFile } from "./log/checkpoint-file.ts";
export {
  ELIGIBLE_LEADER_REPLICAS,
  METADATA_VERSION,
  METADATA_VERSION_CIDR_ACLS,
  METADATA_VERSION_CORDONS,
  METADATA_VERSION_UNREGISTER_CONTROLLER,
  metadataVersionName,
  metadataVersions,
} from "./metadata/feature-levels.ts";
export { BOOTSTRAP_CHECKPOINT, formatDirectory } from "./server/data-directory/format-directory.ts";
export {
  METADATA_DIRECTORY,
  isSystemDirectory,
  parsePartitionDirectory,
} from "./server/data-directory/partition-directories.ts";
export {
  handOverQuorum,
  readControllerSettings,
  readIdentity,
  readImage,
  readNodes,
  writeIdentity,
} from "./server/metadata-log/controller-directory.ts";
export { LOST_MAJORITY } from "./server/data-directory/data-directory-error.ts";
export { rebuildQuorum } from "./server/quorum-rebuild/quorum-rebuild.ts";
export {
  planRebuild,
  type NewQuorum,
  type RebuildPlan,
} from "./server/quorum-rebuild/rebuild-plan.ts";
export type { SurvivingCopy } from "./server/quorum-rebuild/surviving-copies.ts";
export type { Voter } from "./server/data-directory/format-directory.ts";
export { brokerConfigs } from "./config/broker-configs.ts";
export { groupConfigs } from "./config/group-configs.ts";
export { topicConfigs } from "./config/topic-configs.ts";
export { aclOperations, permissionTypes } from "./security/acl-codes.ts";
export type { AclOperation } from "./security/acl-codes.ts";
export { decidingAcl } from "./security/acl-decision.ts";
export { javaAddress } from "./security/addresses.ts";
export { cidrProblem, hostMatches, isCidr } from "./security/cidr.ts";
export type { ScramUpsertion } from "./controller/alter-scram-credentials.ts";
export { DOCKER_HOST_NAME } from "./server/container-listener.ts";
export { memoryConfigs } from "./server/start-broker.ts";
export { resolvePlaceholders } from "./server/broker-options.ts";
export { parseBrokerConfig } from "./config/parse-broker-config.ts";
export {
  ACLS_NOT_ENFORCED,
  checkReplacement,
  hasAuthorizer,
  type ControllerSettings,
} from "./config/controller-settings.ts";
export { configResourceTypes } from "./metadata/configs-image.ts";
export type { MetadataImage } from "./metadata/metadata-image.ts";
export { appendToTopics } from "./server/backup/append-to-topics.ts";
export { listBackupFiles } from "./server/backup/backup-files.ts";
export {
  checkStandaloneDirectory,
  checkStoppedSingleBroker,
} from "./server/backup/check-single-broker.ts";
export {
  BACKUP_REQUEST,
  cutPaths,
  type BackupFile,
  type Cut,
  type CutPaths,
} from "./server/backup/cut.ts";
export { DamagedBatches, type DamagedBatch } from "./server/backup/damaged-batches.ts";
export { recordRestoreTime } from "./server/backup/restore-time.ts";
export { skipIssuedIds } from "./server/backup/skip-issued-ids.ts";
export { LOCK, RESTORE_DIRECTORY, lockDirectory } from "./server/data-directory/data-directory.ts";
export { META_PROPERTIES } from "./server/data-directory/meta-properties.ts";
export { CLEAN_SHUTDOWN } from "./server/data-directory/clean-shutdown.ts";
export { deletedDirectoryName } from "./log/file-names.ts";
export { forEachConcurrently } from "./log/for-each-concurrently.ts";
export { diskSpace } from "./log/disk-space.ts";
export { untilSpaceForController } from "./server/combined-node/controller-space.ts";
export {
  StoppedLogs,
  type Deletion,
  type SetAside,
  type TopicSize,
} from "./server/data-directory/stopped-logs.ts";
export type {
  BrokerControls,
  HookedBrokerOptions,
  InterceptedRequest,
  TestHooks,
} from "./server/test-hooks.ts";
