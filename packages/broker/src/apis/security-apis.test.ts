import assert from "node:assert/strict";
import { test } from "node:test";

import { codeOf } from "@naru/protocol";
import { createAclsCall } from "@naru/protocol/messages/create-acls";
import { createDelegationTokenCall } from "@naru/protocol/messages/create-delegation-token";
import { deleteAclsCall } from "@naru/protocol/messages/delete-acls";
import { describeAclsCall } from "@naru/protocol/messages/describe-acls";
import { describeDelegationTokenCall } from "@naru/protocol/messages/describe-delegation-token";
import { expireDelegationTokenCall } from "@naru/protocol/messages/expire-delegation-token";
import { renewDelegationTokenCall } from "@naru/protocol/messages/renew-delegation-token";

import { createAcls, deleteAcls } from "../controller/alter-acls.ts";
import { ControllerRig } from "../controller/controller.fixture.ts";
import { call, testBroker } from "./api.fixture.ts";
import { createAclsApi } from "./create-acls.ts";
import { createDelegationTokenApi } from "./create-delegation-token.ts";
import { deleteAclsApi } from "./delete-acls.ts";
import { describeAclsApi } from "./describe-acls.ts";
import { describeDelegationTokenApi } from "./describe-delegation-token.ts";
import { expireDelegationTokenApi } from "./expire-delegation-token.ts";
import { renewDelegationTokenApi } from "./renew-delegation-token.ts";

const anyAcl = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};
const acl = {
  resourceType: 2,
  resourceName: "orders",
  principal: "User:ann",
  host: "*",
  operation: 3,
  permissionType: 3,
};

test("without an authorizer, the ACL APIs return SECURITY_DISABLED", async () => {
  const view = new ControllerRig().view;
  const broker = testBroker({
    CreateAcls: (request) => createAcls(view, request).response,
    DeleteAcls: (request) => deleteAcls(view, request).response,
  });
  const disabled = { errorCode: codeOf("SECURITY_DISABLED") };
  for (const version of [1, 2, 3]) {
    const described = await call(describeAclsApi(broker), describeAclsCall, {
      version,
      request: anyAcl,
    });
    assert.partialDeepStrictEqual(described, {
      ...disabled,
      errorMessage: "No Authorizer is configured on the broker",
    });
    const refusal = { ...disabled, errorMessage: "No Authorizer is configured." };
    const created = await call(createAclsApi(broker), createAclsCall, {
      version,
      request: { creations: [acl, acl] },
    });
    assert.deepEqual(created.results, [refusal, refusal]);
    const deleted = await call(deleteAclsApi(broker), deleteAclsCall, {
      version,
      request: { filters: [anyAcl] },
    });
    assert.deepEqual(deleted.filterResults, [{ ...refusal, matchingAcls: [] }]);
  }
});

test("without authentication, delegation token requests are rejected", async () => {
  const errorCode = codeOf("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED");
  const hmac = new Uint8Array([1]);
  const described = await call(describeDelegationTokenApi(), describeDelegationTokenCall, {
    version: 3,
    request: { owners: null },
  });
  assert.deepEqual(described, { errorCode, tokens: [], throttleTimeMs: 0 });
  const renewed = await call(renewDelegationTokenApi(), renewDelegationTokenCall, {
    version: 2,
    request: { hmac, renewPeriodMs: 1 },
  });
  assert.deepEqual(renewed, { errorCode, expiryTimestampMs: -1, throttleTimeMs: 0 });
  const expired = await call(expireDelegationTokenApi(), expireDelegationTokenCall, {
    version: 1,
    request: { hmac, expiryTimePeriodMs: 1 },
  });
  assert.deepEqual(expired, { errorCode, expiryTimestampMs: -1, throttleTimeMs: 0 });
});

test("a rejected CreateDelegationToken returns the owner, and from version 3 the requester", async () => {
  const request = { renewers: [], maxLifetimeMs: -1 };
  const own = await call(createDelegationTokenApi(), createDelegationTokenCall, {
    version: 1,
    request,
  });
  assert.equal(own.errorCode, codeOf("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"));
  assert.deepEqual([own.principalType, own.principalName], ["User", "ANONYMOUS"]);
  const owner = { ownerPrincipalType: "User", ownerPrincipalName: "ann" };
  const another = await call(createDelegationTokenApi(), createDelegationTokenCall, {
    version: 3,
    request: { ...request, ...owner },
  });
  assert.equal(another.principalName, "ann");
  assert.equal(another.tokenRequesterPrincipalName, "ANONYMOUS");
});
