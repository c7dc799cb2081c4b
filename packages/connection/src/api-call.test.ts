import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import {
  decodeTxnOffsetCommitResponse,
  encodeTxnOffsetCommitRequest,
} from "@naru/protocol/messages/txn-offset-commit";
import { apiCall, chooseVersion } from "./api-call.ts";

test("a TxnOffsetCommit call negotiates a version that has topic names", () => {
  const { api } = apiCall(
    apis.TxnOffsetCommit,
    encodeTxnOffsetCommitRequest,
    decodeTxnOffsetCommitResponse,
  );
  assert.equal(chooseVersion(api, new Map([[api.key, { min: 0, max: 6 }]])), 5);
});
