import { adminCalls as admin } from "@naru/harness/wire/admin-calls";
import type { Scenario } from "./scenario.ts";

/** Sends ACL and delegation token requests to a broker that has authentication disabled. */
export async function probeSecurity(scenario: Scenario): Promise<void> {
  await probeAcls(scenario);
  await probeTokens(scenario);
}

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
  resourceName: "t",
  principal: "User:a",
  host: "*",
  operation: 3,
  permissionType: 3,
};

async function probeAcls(scenario: Scenario): Promise<void> {
  for (const version of [1, 2, 3]) {
    await scenario.probe(`DescribeAcls ${version}`, (connection) =>
      connection.response(admin.describeAcls, version, anyAcl),
    );
    for (const creations of [[], [acl], [acl, { ...acl, principal: "nobody" }]]) {
      await scenario.probe(`CreateAcls ${version}: ${creations.length}`, (connection) =>
        connection.response(admin.createAcls, version, { creations }),
      );
    }
    for (const filters of [[], [anyAcl, anyAcl]]) {
      await scenario.probe(`DeleteAcls ${version}: ${filters.length}`, (connection) =>
        connection.response(admin.deleteAcls, version, { filters }),
      );
    }
  }
  await scenario.probe("DescribeAcls: an unknown type", (connection) =>
    connection.response(admin.describeAcls, 3, { ...anyAcl, resourceTypeFilter: 99 }),
  );
  await scenario.probe("CreateAcls: an unknown type", (connection) =>
    connection.response(admin.createAcls, 3, { creations: [{ ...acl, resourceType: 99 }] }),
  );
  await scenario.probe("DeleteAcls: an unknown operation", (connection) =>
    connection.response(admin.deleteAcls, 3, { filters: [{ ...anyAcl, operation: 99 }] }),
  );
}

async function probeTokens(scenario: Scenario): Promise<void> {
  const hmac = new Uint8Array([1, 2]);
  for (const version of [1, 2, 3]) {
    await scenario.probe(`CreateDelegationToken ${version}`, (connection) =>
      connection.response(admin.createDelegationToken, version, {
        renewers: [],
        maxLifetimeMs: -1,
      }),
    );
    for (const owners of [null, [], [{ principalType: "User", principalName: "a" }]]) {
      await scenario.probe(
        `DescribeDelegationToken ${version}: ${owners?.length ?? "all"}`,
        (connection) => connection.response(admin.describeDelegationToken, version, { owners }),
      );
    }
  }
  for (const version of [1, 2]) {
    await scenario.probe(`RenewDelegationToken ${version}`, (connection) =>
      connection.response(admin.renewDelegationToken, version, { hmac, renewPeriodMs: 1 }),
    );
    await scenario.probe(`ExpireDelegationToken ${version}`, (connection) =>
      connection.response(admin.expireDelegationToken, version, { hmac, expiryTimePeriodMs: 1 }),
    );
  }
  const owner = { ownerPrincipalType: "User", ownerPrincipalName: "b" };
  await scenario.probe("CreateDelegationToken: for another", (connection) =>
    connection.response(admin.createDelegationToken, 3, {
      ...owner,
      renewers: [{ principalType: "Group", principalName: "c" }],
      maxLifetimeMs: 5,
    }),
  );
}
