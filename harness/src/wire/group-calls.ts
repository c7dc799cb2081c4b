import { consumerGroupDescribeCall } from "@naru/protocol/messages/consumer-group-describe";
import { consumerGroupHeartbeatCall } from "@naru/protocol/messages/consumer-group-heartbeat";
import { deleteGroupsCall } from "@naru/protocol/messages/delete-groups";
import { describeGroupsCall } from "@naru/protocol/messages/describe-groups";
import { findCoordinatorCall } from "@naru/protocol/messages/find-coordinator";
import { heartbeatCall } from "@naru/protocol/messages/heartbeat";
import { joinGroupCall } from "@naru/protocol/messages/join-group";
import { leaveGroupCall } from "@naru/protocol/messages/leave-group";
import { listGroupsCall } from "@naru/protocol/messages/list-groups";
import { offsetCommitCall } from "@naru/protocol/messages/offset-commit";
import { offsetDeleteCall } from "@naru/protocol/messages/offset-delete";
import { offsetFetchCall } from "@naru/protocol/messages/offset-fetch";
import { syncGroupCall } from "@naru/protocol/messages/sync-group";

/** The group coordinator's APIs. */
export const groupCalls = {
  findCoordinator: findCoordinatorCall,
  heartbeat: consumerGroupHeartbeatCall,
  describeConsumer: consumerGroupDescribeCall,
  describeClassic: describeGroupsCall,
  list: listGroupsCall,
  delete: deleteGroupsCall,
  join: joinGroupCall,
  sync: syncGroupCall,
  classicHeartbeat: heartbeatCall,
  leave: leaveGroupCall,
  commit: offsetCommitCall,
  fetchOffsets: offsetFetchCall,
  deleteOffsets: offsetDeleteCall,
} as const;
