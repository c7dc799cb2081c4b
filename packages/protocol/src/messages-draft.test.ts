// Goal: a draft field is optional only if it has a default, is tagged, or is absent in some
// versions.
// Method: type-level assertions, which fail in `npm run check`.
import assert from "node:assert/strict";
import { test } from "node:test";

import type { FetchRequest, FetchRequestDraft } from "./generated/fetch.ts";
import type { MetadataRecord, MetadataRecordDraft } from "./generated/metadata-records.ts";
import type { MetadataResponse, MetadataResponseDraft } from "./generated/metadata.ts";
import type { PartitionRecord, PartitionRecordDraft } from "./generated/partition-record.ts";

type Assignable<From, To> = From extends To ? true : false;

/** The names of the optional fields. */
type Optional<T> = { [K in keyof T]-?: object extends Pick<T, K> ? K : never }[keyof T];

type Same<A, B> = [A, B] extends [B, A] ? true : false;

test("a decoded message is assignable to its draft type", () => {
  const fetch: Assignable<FetchRequest, FetchRequestDraft> = true;
  const metadata: Assignable<MetadataResponse, MetadataResponseDraft> = true;
  const partition: Assignable<PartitionRecord, PartitionRecordDraft> = true;
  const record: Assignable<MetadataRecord, MetadataRecordDraft> = true;
  assert.ok(fetch && metadata && partition && record);
});

test("a draft field is optional if it has a default, is tagged or is absent in some versions", () => {
  type Required = Exclude<keyof FetchRequestDraft, Optional<FetchRequestDraft>>;
  const required: Same<Required, "maxWaitMs" | "minBytes" | "topics"> = true;
  const tagged: Same<
    Optional<PartitionRecordDraft>,
    | "partitionId"
    | "leader"
    | "leaderEpoch"
    | "partitionEpoch"
    | "leaderRecoveryState"
    | "directories"
    | "eligibleLeaderReplicas"
    | "lastKnownElr"
    | "unknownTaggedFields"
  > = true;
  assert.ok(required && tagged);
});
