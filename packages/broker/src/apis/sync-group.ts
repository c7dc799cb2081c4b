// SyncGroup, api key 14, versions 0-5.
//   v3  groupInstanceId, for static members (KIP-345)
//   v4  flexible versions
//   v5  protocolType and protocolName, both required (KIP-559)
import {
  decodeSyncGroupRequest,
  encodeSyncGroupResponse,
  type SyncGroupRequest,
  type SyncGroupResponseDraft,
} from "@naru/protocol/messages/sync-group";
import { failedSync } from "../coordinator/group/classic/sync-classic-group.ts";
import { syncGroup } from "../coordinator/group/requests/sync-group.ts";
import { onGroup } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { sendGroupRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

const PROTOCOL_SINCE_VERSION = 5;

/** Receives a generation's assignments from the group leader, and returns each member's own. */
export function syncGroupApi(
  broker: Pick<ApiBroker, "groups">,
): Api<SyncGroupRequest, SyncGroupResponseDraft> {
  return {
    key: 14,
    name: "SyncGroup",
    minVersion: 0,
    maxVersion: 5,
    requiredAcls: [onGroup("READ")],
    decode: decodeSyncGroupRequest,
    handle: (request, { apiVersion }) => {
      const { groupId, protocolType, protocolName } = request;
      if (
        apiVersion >= PROTOCOL_SINCE_VERSION &&
        (protocolType === null || protocolName === null)
      ) {
        return failedSync("INCONSISTENT_GROUP_PROTOCOL");
      }
      if (groupId === "") return failedSync("INVALID_GROUP_ID");

      return sendGroupRequest<SyncGroupResponseDraft>(broker, groupId, {
        run: (context, to) => syncGroup(context, { request, to }),
        // A loading coordinator does not know the generation yet, so make the member rejoin.
        errorResponse: (error) =>
          failedSync(error === "COORDINATOR_LOAD_IN_PROGRESS" ? "REBALANCE_IN_PROGRESS" : error),
      });
    },
    encode: encodeSyncGroupResponse,
    errorResponse: (_request, error) => failedSync(error),
  };
}
