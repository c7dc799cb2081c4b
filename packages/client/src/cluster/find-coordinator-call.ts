import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeFindCoordinatorResponse,
  encodeFindCoordinatorRequest,
} from "@naru/protocol/messages/find-coordinator";

/** Requests have a list of keys from this version on (KIP-699, Kafka 3.0). */
const BATCHED_VERSION = 4;

/** FindCoordinator for one key, in both the single-key and the batched request format. */
export const findCoordinatorCall = apiCall(
  { ...apis.FindCoordinator, minVersion: 1 },
  (writer, { keyType, key }: { readonly keyType: number; readonly key: string }, version) => {
    const keys = version < BATCHED_VERSION ? { key } : { coordinatorKeys: [key] };
    encodeFindCoordinatorRequest(writer, { keyType, ...keys }, version);
  },
  (reader, version) => {
    const response = decodeFindCoordinatorResponse(reader, version);
    const { throttleTimeMs, coordinators } = response;
    return { throttleTimeMs, found: version < BATCHED_VERSION ? response : coordinators[0] };
  },
);
