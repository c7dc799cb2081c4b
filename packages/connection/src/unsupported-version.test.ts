import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, Writer } from "@naru/protocol";
import {
  encodeOffsetFetchRequest,
  type OffsetFetchRequestDraft,
} from "@naru/protocol/messages/offset-fetch";
import { encodingError, unsupportedApiError } from "./unsupported-version.ts";

function offsetFetchError(request: OffsetFetchRequestDraft, version: number): string {
  try {
    encodeOffsetFetchRequest(new Writer(), request, version);
  } catch (error) {
    return encodingError("b:1", apis.OffsetFetch, version, error).message;
  }
  return assert.fail("the request was encoded");
}

test("a missing API names the release that added it", () => {
  assert.match(
    unsupportedApiError("b:1", apis.OffsetDelete, new Map()).message,
    /^b:1: OffsetDelete requires Apache Kafka 2\.4 or later\. The broker does not support/,
  );
});

test("an API that ZooKeeper clusters lack names KRaft", () => {
  assert.match(unsupportedApiError("b:1", apis.DescribeQuorum, new Map()).message, /KRaft mode/);
});

test("a missing API version names the release that added it", () => {
  const versions = new Map([[apis.ListOffsets.key, { min: 0, max: 6 }]]);
  assert.match(
    unsupportedApiError("b:1", { ...apis.ListOffsets, minVersion: 7 }, versions).message,
    /ListOffsets version 7 requires Apache Kafka 3\.0 or later\. The broker supports versions 0-6/,
  );
});

test("a missing field names the release that added it", () => {
  assert.match(
    offsetFetchError({ groupId: "g", requireStable: true }, 5),
    /^b:1: requireStable requires Apache Kafka 2\.5 or later \(OffsetFetch version 7\)/,
  );
});

test("a removed version or field does not suggest an upgrade", () => {
  const versions = new Map([[apis.OffsetCommit.key, { min: 5, max: 9 }]]);
  assert.match(
    unsupportedApiError("b:1", { ...apis.OffsetCommit, maxStableVersion: 4 }, versions).message,
    /requires OffsetCommit version 4 or earlier\. The broker supports versions 5-9/,
  );
  assert.match(offsetFetchError({ groupId: "g" }, 8), /^b:1: OffsetFetchRequest v8: groupId/);
});
