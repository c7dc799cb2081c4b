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
  readonly words: readonly unknown[];
  readonly ours: string;
  readonly filtered?: string;
}

const operations = Object.keys(aclOperations).slice(1) as AclOperation[];
/** Excludes `User:*`, because Kafka's authorizer throws for a principal with that name. */
const users = ["User:a", "User:b", "Group:a", "User:root"];
const addresses = ["10.0.0.1", "::1"];
const verdict = (isAllowed: boolean): string => (isAllowed ? "ALLOWED" : "DENIED");

/** Runs 50 random ACL additions and removals on one authorizer, with 20 queries after each. */
export function* aclSteps(dice: SeededRandom): Generator<Step> {
  const allowsWithoutAcl = dice.chance(0.3);
  const authorizer = new Authorizer({
    superUsers: new Set(["User:root"]),
    allowsWithoutAcl,
    onRefusal() {},
  });
  const acls = new Map<string, Acl>();
  let image = AclsImage.none;
  yield { words: ["begin", allowsWithoutAcl], ours: "" };
  for (let turn = 0; turn < 50; turn += 1) {
    const acl = randomAcl(dice);
    if (acls.size > 0 && dice.chance(0.3)) {
      const id = dice.pick([...acls.keys()]);
      acls.delete(id);
      image = image.without(id);
      yield { words: ["remove", id], ours: "" };
    } else if (![...acls.values()].some((other) => isDeepStrictEqual(other, acl))) {
      const id = String(turn);
      acls.set(id, acl);
      image = image.with({
        type: "AccessControlEntryRecord",
        apiKey: 18,
        version: 0,
        record: { ...acl, id, unknownTaggedFields: [] },
      });
      yield { words: ["add", id, ...Object.values(namedAcl(acl))], ours: "" };
    }
    authorizer.follow(image);
    for (let asked = 0; asked < 20; asked += 1) {
      const [principal, host] = [dice.pick(users), dice.pick(addresses)];
      const access = authorizer.accessOf(principal, { clientHost: host });
      const [operation, resourceType, resourceName] = [
        randomOperation(dice),
        dice.pick(["TOPIC", "GROUP"] as const),
        randomName(dice),
      ];
      const found = plainFilter([...acls.values()], {
        principal,
        host,
        operation,
        resourceType,
        resourceName,
      });
      yield {
        words: ["ask", principal, host, operation, resourceType, resourceName],
        ours: verdict(access.allows(operation, resourceType, resourceName)),
        filtered: verdict(principal === "User:root" || (found ?? allowsWithoutAcl)),
      };
      if (asked < 2)
        yield { words: ["any", principal, host], ours: verdict(access.allowsWritingSomeTopic()) };
    }
  }
}

/**
 * The reference implementation: a linear scan of all ACLs. Returns undefined if no ACL matches the
 * resource.
 */
function plainFilter(acls: readonly Acl[], asked: Requestor & Action): boolean | undefined {
  const naming = acls
    .map(namedAcl)
    .filter(
      ({ resourceType, patternType, resourceName = "" }) =>
        resourceType === asked.resourceType &&
        (patternType === "PREFIXED"
          ? asked.resourceName.startsWith(resourceName)
          : ["*", asked.resourceName].includes(resourceName)),
    );
  const own = naming.filter(
    ({ principal = "", host = "" }) =>
      ["User:*", asked.principal].includes(principal) &&
      ["*", javaAddress(asked.host)].includes(host),
  );
  const has = (permission: string, ...also: string[]): boolean =>
    own.some(
      ({ permissionType, operation = "" }) =>
        permissionType === permission && ["ALL", asked.operation, ...also].includes(operation),
    );
  const implying: Record<string, string[]> = {
    DESCRIBE: ["READ", "WRITE", "DELETE", "ALTER"],
    DESCRIBE_CONFIGS: ["ALTER_CONFIGS"],
  };
  return naming.length === 0
    ? undefined
    : !has("DENY") && has("ALLOW", ...(implying[asked.operation] ?? []));
}

function randomAcl(dice: SeededRandom): Acl {
  return {
    resourceType: dice.pick([2, 2, 3]),
    resourceName: randomName(dice),
    patternType: dice.pick([3, 4]),
    principal: dice.pick([...users, "User:*"]),
    host: dice.pick(["*", "*", ...addresses, "0:0:0:0:0:0:0:1"]),
    operation: aclOperations[dice.chance(0.3) ? "ALL" : randomOperation(dice)],
    permissionType: dice.pick([2, 3, 3]),
  };
}

function randomOperation(dice: SeededRandom): AclOperation {
  return dice.pick(dice.chance(0.5) ? (["WRITE", "DESCRIBE"] as const) : operations);
}

/** Uses a small alphabet, so that names are often prefixes of each other. */
function randomName(dice: SeededRandom): string {
  return Array.from({ length: dice.between(1, 3) }, () => dice.pick(["a", "a", "h", "*"])).join("");
}
