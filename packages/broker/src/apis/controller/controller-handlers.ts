import type { ApiCall } from "@naru/connection";
import { codeOf, type Reader, type Writer } from "@naru/protocol";
import * as quotas from "@naru/protocol/messages/alter-client-quotas";
import * as producerIds from "@naru/protocol/messages/allocate-producer-ids";
import * as configs from "@naru/protocol/messages/alter-configs";
import * as partition from "@naru/protocol/messages/alter-partition";
import * as moves from "@naru/protocol/messages/alter-partition-reassignments";
import * as scram from "@naru/protocol/messages/alter-user-scram-credentials";
import * as directories from "@naru/protocol/messages/assign-replicas-to-dirs";
import * as heartbeat from "@naru/protocol/messages/broker-heartbeat";
import * as registration from "@naru/protocol/messages/broker-registration";
import * as newAcls from "@naru/protocol/messages/create-acls";
import * as newPartitions from "@naru/protocol/messages/create-partitions";
import * as newTopics from "@naru/protocol/messages/create-topics";
import * as aclDeletion from "@naru/protocol/messages/delete-acls";
import * as deletion from "@naru/protocol/messages/delete-topics";
import * as quorum from "@naru/protocol/messages/describe-quorum";
import * as elections from "@naru/protocol/messages/elect-leaders";
import * as incremental from "@naru/protocol/messages/incremental-alter-configs";
import * as reassignments from "@naru/protocol/messages/list-partition-reassignments";
import * as voterAddition from "@naru/protocol/messages/add-raft-voter";
import * as voterRemoval from "@naru/protocol/messages/remove-raft-voter";
import * as unregistration from "@naru/protocol/messages/unregister-broker";
import * as controllerRemoval from "@naru/protocol/messages/unregister-controller";
import * as features from "@naru/protocol/messages/update-features";
import { controllerApiOf } from "../../controller/controller-apis.ts";
import { controllerCalls as calls } from "../../controller/controller-calls.ts";
import { decodeScramChanges } from "../alter-user-scram-credentials.ts";
import type { AnyApi, Api } from "../api.ts";
import { encodeQuorum } from "../describe-quorum.ts";
import { encodeElections } from "../elect-leaders.ts";
import type { ApiController } from "./api-controller.ts";

/** The request decoder and response encoder of an API. */
interface ServerCodecs<Request, Response> {
  readonly decode: (reader: Reader, version: number) => Request;
  readonly encode: (writer: Writer, response: Response, version: number) => void;
}

type Controller = Pick<ApiController, "controller">;

/** Returns the APIs that brokers call on their own behalf. */
export function brokerLifecycleApis(
  controller: Pick<ApiController, "controller" | "recordHeartbeat">,
): readonly AnyApi[] {
  const heartbeats = exposeApi(controller, calls.heartbeat, {
    decode: heartbeat.decodeBrokerHeartbeatRequest,
    encode: heartbeat.encodeBrokerHeartbeatResponse,
  });

  return [
    {
      ...heartbeats,
      handle: (request: heartbeat.BrokerHeartbeatRequest, context) => {
        controller.recordHeartbeat(request.brokerId, context.connectionId);
        return heartbeats.handle(request, context);
      },
    },
    exposeApi(controller, calls.registerBroker, {
      decode: registration.decodeBrokerRegistrationRequest,
      encode: registration.encodeBrokerRegistrationResponse,
    }),
    exposeApi(controller, calls.alterPartition, {
      decode: partition.decodeAlterPartitionRequest,
      encode: partition.encodeAlterPartitionResponse,
    }),
    exposeApi(controller, calls.assignReplicasToDirs, {
      decode: directories.decodeAssignReplicasToDirsRequest,
      encode: directories.encodeAssignReplicasToDirsResponse,
    }),
    exposeApi(controller, calls.allocateProducerIds, {
      decode: producerIds.decodeAllocateProducerIdsRequest,
      encode: producerIds.encodeAllocateProducerIdsResponse,
    }),
  ];
}

/** Returns the APIs that brokers forward, and that tools call with --bootstrap-controller. */
export function forwardedApis(controller: Controller): readonly AnyApi[] {
  return [
    exposeApi(controller, calls.createTopics, {
      decode: newTopics.decodeCreateTopicsRequest,
      encode: newTopics.encodeCreateTopicsResponse,
    }),
    exposeApi(controller, calls.deleteTopics, {
      decode: deletion.decodeDeleteTopicsRequest,
      encode: deletion.encodeDeleteTopicsResponse,
    }),
    exposeApi(controller, calls.createPartitions, {
      decode: newPartitions.decodeCreatePartitionsRequest,
      encode: newPartitions.encodeCreatePartitionsResponse,
    }),
    exposeApi(controller, calls.alterConfigs, {
      decode: configs.decodeAlterConfigsRequest,
      encode: configs.encodeAlterConfigsResponse,
    }),
    exposeApi(controller, calls.incrementalAlterConfigs, {
      decode: incremental.decodeIncrementalAlterConfigsRequest,
      encode: incremental.encodeIncrementalAlterConfigsResponse,
    }),
    exposeApi(controller, calls.createAcls, {
      decode: newAcls.decodeCreateAclsRequest,
      encode: newAcls.encodeCreateAclsResponse,
    }),
    exposeApi(controller, calls.deleteAcls, {
      decode: aclDeletion.decodeDeleteAclsRequest,
      encode: aclDeletion.encodeDeleteAclsResponse,
    }),
    exposeApi(controller, calls.alterClientQuotas, {
      decode: quotas.decodeAlterClientQuotasRequest,
      encode: quotas.encodeAlterClientQuotasResponse,
    }),
    exposeApi(controller, calls.alterUserScramCredentials, {
      decode: decodeScramChanges,
      encode: scram.encodeAlterUserScramCredentialsResponse,
    }),
    exposeApi(controller, calls.electLeaders, {
      decode: elections.decodeElectLeadersRequest,
      encode: encodeElections,
    }),
    exposeApi(controller, calls.alterPartitionReassignments, {
      decode: moves.decodeAlterPartitionReassignmentsRequest,
      encode: moves.encodeAlterPartitionReassignmentsResponse,
    }),
    exposeApi(controller, calls.listPartitionReassignments, {
      decode: reassignments.decodeListPartitionReassignmentsRequest,
      encode: reassignments.encodeListPartitionReassignmentsResponse,
    }),
    ...membershipApis(controller),
  ];
}

/** Returns the APIs that manage the cluster's features, voters and brokers. */
function membershipApis(controller: Controller): AnyApi[] {
  return [
    exposeApi(controller, calls.updateFeatures, {
      decode: features.decodeUpdateFeaturesRequest,
      encode: features.encodeUpdateFeaturesResponse,
    }),
    exposeApi(controller, calls.addRaftVoter, {
      decode: voterAddition.decodeAddRaftVoterRequest,
      encode: voterAddition.encodeAddRaftVoterResponse,
    }),
    exposeApi(controller, calls.removeRaftVoter, {
      decode: voterRemoval.decodeRemoveRaftVoterRequest,
      encode: voterRemoval.encodeRemoveRaftVoterResponse,
    }),
    exposeApi(controller, calls.unregisterBroker, {
      decode: unregistration.decodeUnregisterBrokerRequest,
      encode: unregistration.encodeUnregisterBrokerResponse,
    }),
    exposeApi(controller, calls.unregisterController, {
      decode: controllerRemoval.decodeUnregisterControllerRequest,
      encode: controllerRemoval.encodeUnregisterControllerResponse,
    }),
    exposeApi(controller, calls.describeQuorum, {
      decode: quorum.decodeDescribeQuorumRequest,
      encode: encodeQuorum,
    }),
  ];
}

/** Exposes an entry of the controller's API table on its listener. */
function exposeApi<Request, Response>(
  { controller }: Controller,
  call: ApiCall<Request, Response>,
  codecs: ServerCodecs<Request, Response>,
): Api<Request, Response> {
  const { api } = call;
  return {
    key: api.key,
    name: api.name,
    minVersion: api.minVersion,
    maxVersion: api.maxStableVersion,
    requiredAcls: controllerApiOf(call).requiredAcls,
    ...codecs,
    handle: (request, context) => controller.request(call, request, context),
    errorResponse: (request, error, errorMessage) =>
      controllerApiOf(call).errorResponse(request, {
        errorCode: codeOf(error),
        errorMessage: errorMessage ?? "",
      }),
  };
}
