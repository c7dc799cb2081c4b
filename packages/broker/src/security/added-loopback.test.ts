import assert from "node:assert/strict";
import { test } from "node:test";
import { permissionTypes } from "./acl-codes.ts";
import { forwardedHost } from "./added-loopback.ts";

const [V4, V6] = ["127.0.0.1", "0:0:0:0:0:0:0:1"];

test("a client of the added socket is forwarded under the address of its strictest ACL", () => {
  for (const [allow, deny, expected, principal = "User:a"] of [
    ["*", V4, V4],
    [V6, V4, V4],
    [V4, V6, "::1"],
    [V4, "10.0.0.1", V4],
    [V6, "*", "::1"],
    [V4, V4, "::1", "User:b"],
  ]) {
    const records = [
      { record: { principal, host: allow, permissionType: permissionTypes.ALLOW } },
      { record: { principal, host: deny, permissionType: permissionTypes.DENY } },
    ];
    const client = { principal: "User:a", clientHost: "::1", isOnAddedLoopback: true };
    assert.equal(forwardedHost(client, { records: () => records as never }), expected);
  }
});
