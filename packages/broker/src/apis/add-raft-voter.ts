// AddRaftVoter, api key 80, versions 0-1 (KIP-853).
//   v1  the response may come before the change is committed (KIP-1186)
import { codeOf } from "@naru/protocol";
import {
  decodeAddRaftVoterRequest,
  encodeAddRaftVoterResponse,
  type AddRaftVoterRequest,
  type AddRaftVoterResponseDraft,
} from "@naru/protocol/messages/add-raft-voter";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards a request to add a controller to the quorum's voters. */
export function addRaftVoterApi(
  broker: Pick<ApiBroker, "controller">,
): Api<AddRaftVoterRequest, AddRaftVoterResponseDraft> {
  return {
    key: 80,
    name: "AddRaftVoter",
    minVersion: 0,
    maxVersion: 1,
    limitations: ["Rejected by Naru's built-in controller, which is the only voter."],
    requiredAcls: checkedByController(controllerCalls.addRaftVoter),
    decode: decodeAddRaftVoterRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.addRaftVoter, request, context),
    encode: encodeAddRaftVoterResponse,
    errorResponse: (_request, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
    }),
  };
}
