import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeOffsetFetchResponse,
  encodeOffsetFetchRequest,
} from "@naru/protocol/messages/offset-fetch";

/** From this version on the coordinator waits for transactions that commit offsets (KIP-447). */
const STABLE_VERSION = 7;
/** Requests have a list of groups from this version on (KIP-709, Kafka 3.0). */
const BATCHED_VERSION = 8;

interface AskedOffsets {
  readonly groupId: string;
  readonly topics: readonly { readonly name: string; readonly partitionIndexes: number[] }[];
}

/** OffsetFetch for one group, in the form of either kind of version. */
export const offsetFetchCall = apiCall(
  // Version 10 has topic ids in place of names, and no way to name a topic that is gone.
  { ...apis.OffsetFetch, minVersion: 2, maxStableVersion: 9 },
  (writer, group: AskedOffsets, version) => {
    const asked = version < BATCHED_VERSION ? group : { groups: [group] };
    const requireStable = version >= STABLE_VERSION;
    encodeOffsetFetchRequest(writer, { ...asked, requireStable }, version);
  },
  (reader, version) => {
    const response = decodeOffsetFetchResponse(reader, version);
    const { throttleTimeMs, groups } = response;
    return { throttleTimeMs, group: version < BATCHED_VERSION ? response : groups[0] };
  },
);
