// Generated from schema/api/remove-raft-voter.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Removes a voter from the metadata quorum. Api key 81, version 0. */
export interface RemoveRaftVoterRequest {
  clusterId: string | null;
  voterId: number;
  voterDirectoryId: string;
}

/** The input of `encodeRemoveRaftVoterRequest`. */
export interface RemoveRaftVoterRequestDraft {
  clusterId: string | null;
  voterId: number;
  voterDirectoryId: string;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeRemoveRaftVoterRequest(
  writer: Writer,
  draft: RemoveRaftVoterRequestDraft,
  version: number,
): void {
  checkVersion("RemoveRaftVoterRequest", version, 0, 0);
  writer.nullableString(draft.clusterId, true);
  writer.int32(draft.voterId);
  writer.uuid(draft.voterDirectoryId);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeRemoveRaftVoterRequest(
  reader: Reader,
  version: number,
): RemoveRaftVoterRequest {
  reader.begin("RemoveRaftVoterRequest", version, 0, 0);
  const clusterId = reader.nullableString("clusterId", true);
  const voterId = reader.int32("voterId");
  const voterDirectoryId = reader.uuid("voterDirectoryId");
  reader.skipTags();
  return { clusterId, voterId, voterDirectoryId };
}

/** Api key 81, version 0. */
export interface RemoveRaftVoterResponse {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage: string | null;
}

/** The input of `encodeRemoveRaftVoterResponse`. */
export interface RemoveRaftVoterResponseDraft {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage: string | null;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeRemoveRaftVoterResponse(
  writer: Writer,
  draft: RemoveRaftVoterResponseDraft,
  version: number,
): void {
  checkVersion("RemoveRaftVoterResponse", version, 0, 0);
  writer.int32(draft.throttleTimeMs);
  writer.int16(draft.errorCode);
  writer.nullableString(draft.errorMessage, true);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeRemoveRaftVoterResponse(
  reader: Reader,
  version: number,
): RemoveRaftVoterResponse {
  reader.begin("RemoveRaftVoterResponse", version, 0, 0);
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const errorCode = reader.int16("errorCode");
  const errorMessage = reader.nullableString("errorMessage", true);
  reader.skipTags();
  return { throttleTimeMs, errorCode, errorMessage };
}

/** RemoveRaftVoter in all stable versions, for `Connection.request`. */
export const removeRaftVoterCall = /* @__PURE__ */ callOf(
  "RemoveRaftVoter",
  encodeRemoveRaftVoterRequest,
  decodeRemoveRaftVoterResponse,
);
