import { isDeepStrictEqual } from "node:util";
import type { SeededRandom } from "@naru/harness/seeded-random";
import { AclsImage, type Acl } from "../../src/metadata/acls-image.ts";
import type { Action, Requestor } from "../../src/security/acl-decision.ts";
import { aclOperations, namedAcl, type AclOperation } from "../../src/security/acl-codes.ts";
import { javaAddress } from "../../src/security/addresses.ts";
import { Authorizer } from "../../src/security/authorizer.ts";

/**
 * One input line for Decisions.java, with Naru's result. A query also has the result of the linear
 * scan.
 */
export interface Step {
  readonly fields: readonly unknown[];
  readonly actual: string;
  readonly expected?: string;
}

const operations = Object.keys(aclOperations).slice(1) as AclOperation[];
/** Excludes `User:*`, because Kafka's authorizer throws for a principal with that name. */
const users = ["User:a", "User:b", "Group:a", "User:root"];
const addresses = ["10.0.0.1", "::1"];
const verdict = (isAllowed: boolean): string => (isAllowed ? "ALLOWED" : "DENIED");

/** Runs 50 random ACL additions and removals on one authorizer, with 20 queries after each. */
export function* aclSteps(random: SeededRandom): Generator<Step> {
  const allowsWithoutAcl = random.chance(0.3);
  const authorizer = new Authorizer({
    superUsers: new Set(["User:root"]),
    allowsWithoutAcl,
    onDenial() {},
  });
  const acls = new Map<string, Acl>();
  let image = AclsImage.none;
  yield { fields: ["begin", allowsWithoutAcl], actual: "" };
  for (let iteration = 0; iteration < 50; iteration += 1) {
    const acl = randomAcl(random);
    if (acls.size > 0 && random.chance(0.3)) {
      const id = random.pick([...acls.keys()]);
      acls.delete(id);
      image = image.without(id);
      yield { fields: ["remove", id], actual: "" };
    } else if (![...acls.values()].some((other) => isDeepStrictEqual(other, acl))) {
      const id = String(iteration);
      acls.set(id, acl);
      image = image.with({
        type: "AccessControlEntryRecord",
        apiKey: 18,
        version: 0,
        record: { ...acl, id, unknownTaggedFields: [] },
      });
      yield { fields: ["add", id, ...Object.values(namedAcl(acl))], actual: "" };
    }
    authorizer.updateAcls(image);
    for (let index = 0; index < 20; index += 1) {
      const [principal, host] = [random.pick(users), random.pick(addresses)];
      const access = authorizer.accessOf(principal, { clientHost: host });
      const [operation, resourceType, resourceName] = [
        randomOperation(random),
        random.pick(["TOPIC", "GROUP"] as const),
        randomName(random),
      ];
      const decision = referenceDecision([...acls.values()], {
        principal,
        host,
        operation,
        resourceType,
        resourceName,
      });
      yield {
        fields: ["ask", principal, host, operation, resourceType, resourceName],
        actual: verdict(access.allows(operation, resourceType, resourceName)),
        expected: verdict(principal === "User:root" || (decision ?? allowsWithoutAcl)),
      };
      if (index < 2)
        yield {
          fields: ["any", principal, host],
          actual: verdict(access.allowsWritingSomeTopic()),
        };
    }
  }
}

/**
 * The reference implementation: a linear scan of all ACLs. Returns undefined if no ACL matches the
 * resource.
 */
function referenceDecision(acls: readonly Acl[], request: Requestor & Action): boolean | undefined {
  const resourceAcls = acls
    .map(namedAcl)
    .filter(
      ({ resourceType, patternType, resourceName = "" }) =>
        resourceType === request.resourceType &&
        (patternType === "PREFIXED"
          ? request.resourceName.startsWith(resourceName)
          : ["*", request.resourceName].includes(resourceName)),
    );
  const requestorAcls = resourceAcls.filter(
    ({ principal = "", host = "" }) =>
      ["User:*", request.principal].includes(principal) &&
      ["*", javaAddress(request.host)].includes(host),
  );
  const has = (permission: string, ...implyingOperations: string[]): boolean =>
    requestorAcls.some(
      ({ permissionType, operation = "" }) =>
        permissionType === permission &&
        ["ALL", request.operation, ...implyingOperations].includes(operation),
    );
  const impliedBy: Record<string, string[]> = {
    DESCRIBE: ["READ", "WRITE", "DELETE", "ALTER"],
    DESCRIBE_CONFIGS: ["ALTER_CONFIGS"],
  };
  return resourceAcls.length === 0
    ? undefined
    : !has("DENY") && has("ALLOW", ...(impliedBy[request.operation] ?? []));
}

function randomAcl(random: SeededRandom): Acl {
  return {
    resourceType: random.pick([2, 2, 3]),
    resourceName: randomName(random),
    patternType: random.pick([3, 4]),
    principal: random.pick([...users, "User:*"]),
    host: random.pick(["*", "*", ...addresses, "0:0:0:0:0:0:0:1"]),
    operation: aclOperations[random.chance(0.3) ? "ALL" : randomOperation(random)],
    permissionType: random.pick([2, 3, 3]),
  };
}

function randomOperation(random: SeededRandom): AclOperation {
  return random.pick(random.chance(0.5) ? (["WRITE", "DESCRIBE"] as const) : operations);
}

/** Uses a small alphabet, so that names are often prefixes of each other. */
function randomName(random: SeededRandom): string {
  return Array.from({ length: random.between(1, 3) }, () => random.pick(["a", "a", "h", "*"])).join(
    "",
  );
}
