// RemoveRaftVoter, api key 81, version 0 (KIP-853).
import { codeOf } from "@naru/protocol";
import {
  decodeRemoveRaftVoterRequest,
  encodeRemoveRaftVoterResponse,
  type RemoveRaftVoterRequest,
  type RemoveRaftVoterResponseDraft,
} from "@naru/protocol/messages/remove-raft-voter";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards a request to remove a voter from the quorum. */
export function removeRaftVoterApi(
  broker: Pick<ApiBroker, "controller">,
): Api<RemoveRaftVoterRequest, RemoveRaftVoterResponseDraft> {
  return {
    key: 81,
    name: "RemoveRaftVoter",
    minVersion: 0,
    maxVersion: 0,
    limitations: ["Rejected by Naru's built-in controller, which is the only voter."],
    requiredAcls: checkedByController(controllerCalls.removeRaftVoter),
    decode: decodeRemoveRaftVoterRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.removeRaftVoter, request, context),
    encode: encodeRemoveRaftVoterResponse,
    errorResponse: (_request, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
    }),
  };
}
