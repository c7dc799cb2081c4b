import { apiVersionsCall } from "@naru/protocol/messages/api-versions";
import { createPartitionsCall } from "@naru/protocol/messages/create-partitions";
import { createTopicsCall } from "@naru/protocol/messages/create-topics";
import { deleteRecordsCall } from "@naru/protocol/messages/delete-records";
import { deleteTopicsCall } from "@naru/protocol/messages/delete-topics";
import { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
import { fetchCall } from "@naru/protocol/messages/fetch";
import { findCoordinatorCall } from "@naru/protocol/messages/find-coordinator";
import { incrementalAlterConfigsCall } from "@naru/protocol/messages/incremental-alter-configs";
import { initProducerIdCall } from "@naru/protocol/messages/init-producer-id";
import { listOffsetsCall } from "@naru/protocol/messages/list-offsets";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { offsetForLeaderEpochCall } from "@naru/protocol/messages/offset-for-leader-epoch";
import { offsetCommitCall } from "@naru/protocol/messages/offset-commit";
import { offsetFetchCall } from "@naru/protocol/messages/offset-fetch";
import { produceCall } from "@naru/protocol/messages/produce";

/** The APIs that tests call directly, without a client library. */
export const calls = {
  produce: produceCall,
  fetch: fetchCall,
  listOffsets: listOffsetsCall,
  metadata: metadataCall,
  apiVersions: apiVersionsCall,
  createTopics: createTopicsCall,
  deleteTopics: deleteTopicsCall,
  deleteRecords: deleteRecordsCall,
  createPartitions: createPartitionsCall,
  initProducerId: initProducerIdCall,
  describeConfigs: describeConfigsCall,
  alterConfigs: incrementalAlterConfigsCall,
  findCoordinator: findCoordinatorCall,
  offsetCommit: offsetCommitCall,
  offsetFetch: offsetFetchCall,
  offsetForLeaderEpoch: offsetForLeaderEpochCall,
} as const;
