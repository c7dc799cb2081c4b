import type { RequestTable } from "../network/request-dispatch.ts";
import { addOffsetsToTxnApi } from "./add-offsets-to-txn.ts";
import { addPartitionsToTxnApi } from "./add-partitions-to-txn.ts";
import { alterConfigsApi } from "./alter-configs.ts";
import { alterClientQuotasApi } from "./alter-client-quotas.ts";
import { alterPartitionReassignmentsApi } from "./alter-partition-reassignments.ts";
import { alterReplicaLogDirsApi } from "./alter-replica-log-dirs.ts";
import { alterUserScramCredentialsApi } from "./alter-user-scram-credentials.ts";
import { describeClientQuotasApi } from "./describe-client-quotas.ts";
import { describeUserScramCredentialsApi } from "./describe-user-scram-credentials.ts";
import { electLeadersApi } from "./elect-leaders.ts";
import { saslAuthenticateApi } from "./sasl-authenticate.ts";
import { saslHandshakeApi } from "./sasl-handshake.ts";
import { addRaftVoterApi } from "./add-raft-voter.ts";
import { removeRaftVoterApi } from "./remove-raft-voter.ts";
import { shareAcknowledgeApi } from "./share-acknowledge.ts";
import { shareFetchApi } from "./share-fetch.ts";
import { shareCoordinationApis } from "./share-coordination/share-coordination-apis.ts";
import { unregisterBrokerApi } from "./unregister-broker.ts";
import { unregisterControllerApi } from "./unregister-controller.ts";
import type { ApiBroker } from "./api-broker.ts";
import { apiVersionsApi } from "./api-versions.ts";
import type { AnyApi } from "./api.ts";
import { consumerGroupDescribeApi } from "./consumer-group-describe.ts";
import { consumerGroupHeartbeatApi } from "./consumer-group-heartbeat.ts";
import { createPartitionsApi } from "./create-partitions.ts";
import { createTopicsApi } from "./create-topics.ts";
import { deleteRecordsApi } from "./delete-records.ts";
import { deleteTopicsApi } from "./delete-topics.ts";
import { describeClusterApi } from "./describe-cluster.ts";
import { describeConfigsApi } from "./describe-configs.ts";
import { describeLogDirsApi } from "./describe-log-dirs.ts";
import { describeProducersApi } from "./describe-producers.ts";
import { describeQuorumApi } from "./describe-quorum.ts";
import { describeTopicPartitionsApi } from "./describe-topic-partitions.ts";
import { describeTransactionsApi } from "./describe-transactions.ts";
import { endTxnApi } from "./end-txn.ts";
import { createAclsApi } from "./create-acls.ts";
import { createDelegationTokenApi } from "./create-delegation-token.ts";
import { deleteAclsApi } from "./delete-acls.ts";
import { describeAclsApi } from "./describe-acls.ts";
import { describeDelegationTokenApi } from "./describe-delegation-token.ts";
import { expireDelegationTokenApi } from "./expire-delegation-token.ts";
import { renewDelegationTokenApi } from "./renew-delegation-token.ts";
import type { FetchSessionCache } from "./fetch-session-cache.ts";
import { fetchApi } from "./fetch.ts";
import { syncGroupApi } from "./sync-group.ts";
import { offsetFetchApi } from "./offset-fetch.ts";
import { offsetDeleteApi } from "./offset-delete.ts";
import { offsetCommitApi } from "./offset-commit.ts";
import { listGroupsApi } from "./list-groups.ts";
import { leaveGroupApi } from "./leave-group.ts";
import { joinGroupApi } from "./join-group.ts";
import { heartbeatApi } from "./heartbeat.ts";
import { findCoordinatorApi } from "./find-coordinator.ts";
import { describeGroupsApi } from "./describe-groups.ts";
import { deleteGroupsApi } from "./delete-groups.ts";
import { incrementalAlterConfigsApi } from "./incremental-alter-configs.ts";
import { initProducerIdApi } from "./init-producer-id.ts";
import { listConfigResourcesApi } from "./list-config-resources.ts";
import { listOffsetsApi } from "./list-offsets.ts";
import { listPartitionReassignmentsApi } from "./list-partition-reassignments.ts";
import { listTransactionsApi } from "./list-transactions.ts";
import { metadataApi } from "./metadata.ts";
import { offsetForLeaderEpochApi } from "./offset-for-leader-epoch.ts";
import { produceApi } from "./produce.ts";
import { updateFeaturesApi } from "./update-features.ts";
import { txnOffsetCommitApi } from "./txn-offset-commit.ts";
import { writeTxnMarkersApi } from "./write-txn-markers.ts";

/** Returns all APIs that the broker supports. ApiVersions advertises exactly this list. */
export function apiTable(broker: ApiBroker, fetchSessions: FetchSessionCache): readonly AnyApi[] {
  const apis: readonly AnyApi[] = [
    produceApi(broker),
    fetchApi(broker, fetchSessions),
    listOffsetsApi(broker),
    metadataApi(broker),
    offsetCommitApi(broker),
    offsetFetchApi(broker),
    findCoordinatorApi(broker),
    joinGroupApi(broker),
    heartbeatApi(broker),
    leaveGroupApi(broker),
    syncGroupApi(broker),
    describeGroupsApi(broker),
    listGroupsApi(broker),
    saslHandshakeApi(),
    saslAuthenticateApi(),
    apiVersionsApi(broker, () => apis),
    createTopicsApi(broker),
    deleteTopicsApi(broker),
    deleteRecordsApi(broker),
    initProducerIdApi(broker),
    offsetForLeaderEpochApi(broker),
    writeTxnMarkersApi(broker),
    txnOffsetCommitApi(broker),
    addPartitionsToTxnApi(broker),
    addOffsetsToTxnApi(broker),
    endTxnApi(broker),
    describeAclsApi(broker),
    createAclsApi(broker),
    deleteAclsApi(broker),
    describeConfigsApi(broker),
    alterConfigsApi(broker),
    alterReplicaLogDirsApi(broker),
    describeLogDirsApi(broker),
    createPartitionsApi(broker),
    createDelegationTokenApi(),
    renewDelegationTokenApi(),
    expireDelegationTokenApi(),
    describeDelegationTokenApi(),
    deleteGroupsApi(broker),
    electLeadersApi(broker),
    incrementalAlterConfigsApi(broker),
    alterPartitionReassignmentsApi(broker),
    listPartitionReassignmentsApi(broker),
    offsetDeleteApi(broker),
    describeClientQuotasApi(broker),
    alterClientQuotasApi(broker),
    describeUserScramCredentialsApi(broker),
    alterUserScramCredentialsApi(broker),
    describeQuorumApi(broker),
    updateFeaturesApi(broker),
    describeClusterApi(broker),
    describeProducersApi(broker),
    addRaftVoterApi(broker),
    removeRaftVoterApi(broker),
    unregisterBrokerApi(broker),
    unregisterControllerApi(broker),
    describeTransactionsApi(broker),
    listTransactionsApi(broker),
    consumerGroupHeartbeatApi(broker),
    consumerGroupDescribeApi(broker),
    listConfigResourcesApi(broker),
    describeTopicPartitionsApi(broker),
    shareFetchApi(broker),
    shareAcknowledgeApi(broker),
    ...shareCoordinationApis(broker),
  ];
  return apis;
}

/** Indexes the APIs by key for request dispatch. */
export function requestTable(apis: readonly AnyApi[]): RequestTable {
  const byKey: (AnyApi | undefined)[] = [];
  for (const api of apis) byKey[api.key] = api;
  return { find: (apiKey) => byKey[apiKey] };
}
