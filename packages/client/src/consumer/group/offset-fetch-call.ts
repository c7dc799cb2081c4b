import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeOffsetFetchResponse,
  encodeOffsetFetchRequest,
} from "@naru/protocol/messages/offset-fetch";

/** The first version with `requireStable`, which waits for transactional commits (KIP-447). */
const STABLE_VERSION = 7;
/** The first version with a list of groups (KIP-709, Kafka 3.0). */
const BATCHED_VERSION = 8;

interface AskedOffsets {
  readonly groupId: string;
  readonly topics: readonly { readonly name: string; readonly partitionIndexes: number[] }[];
}

/** OffsetFetch for one group, in either the single-group or the batched format. */
export const offsetFetchCall = apiCall(
  // Version 10 uses topic ids instead of names, so it cannot refer to a deleted topic.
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
