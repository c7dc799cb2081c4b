import {
  aclOperations,
  decidingAcl,
  isCidr,
  permissionTypes,
  type AclOperation,
} from "@naru/broker/tools";
import type { AclBinding } from "@naru/client";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { kafkaName } from "./acl-names.ts";
import type { AclOptions } from "./acl-options.ts";
import { bindingsOf, argumentsOf } from "./acl-arguments.ts";

interface Verdict {
  readonly isAllowed: boolean;
  /** Whether the deciding ACL is a DENY. */
  readonly isDenied?: boolean;
  readonly because: string;
  /** The `naru acl` arguments that would reverse the verdict. */
  readonly change: string;
}

/** Runs `acl check` with the broker's authorization logic. Returns 0 if allowed, 1 if denied. */
export async function check(options: AclOptions, services: Services, io: Io): Promise<number> {
  const needed = bindingsOf(options, "check");
  if (needed.some(({ patternType }) => patternType === "prefixed"))
    throw new Error("acl check requires a full resource name, not a prefix.");
  if (isCidr(options.host ?? ""))
    throw new Error("acl check requires one IP address in --host, not a range.");

  const found = await withKafka(services, options, (kafka) =>
    Promise.all(
      needed.map(({ resourceType, resourceName }) =>
        kafka.admin().describeAcls({ resourceType, resourceName, patternType: "match" }),
      ),
    ),
  );
  const all = needed.map((need, index) => ({ need, ...verdictOn(need, found[index]!) }));
  // READ and WRITE imply DESCRIBE, so report a role's DESCRIBE only if an ACL denies it.
  const verdicts = all.filter(
    ({ need, isDenied }) =>
      options.operation.length > 0 || need.operation !== "describe" || isDenied === true,
  );

  const isAllowed = verdicts.every((verdict) => verdict.isAllowed);
  io.out(isAllowed ? "Yes." : "No.");
  for (const { need, because, change } of verdicts) {
    io.out(
      `${kafkaName(need.operation)} on ${kafkaName(need.resourceType)} ${need.resourceName}: ${because}`,
    );
    io.out(`  To change it: ${services.commandName} acl ${change}`);
  }

  if (options.host === undefined && found.flat().some(({ host }) => host !== "*")) {
    io.out("Host-specific ACLs were ignored. Use --host to include them.");
  }
  io.out("Superusers bypass ACLs. This command cannot read the super.users broker property.");
  return isAllowed ? 0 : 1;
}

function verdictOn(need: AclBinding, acls: readonly AclBinding[]): Verdict {
  const entries = acls.map((acl) => ({
    acl,
    principal: acl.principal,
    host: acl.host,
    operation: aclOperations[kafkaName(acl.operation) as AclOperation],
    permissionType: acl.permissionType === "allow" ? permissionTypes.ALLOW : permissionTypes.DENY,
  }));

  const finding = decidingAcl(entries, need, kafkaName(need.operation) as AclOperation);
  if (typeof finding === "string") {
    const because =
      finding === "none-applies"
        ? "no ACL allows it."
        : "no ACL matches the resource, so it is denied unless allow.everyone.if.no.acl.found=true.";
    return { isAllowed: false, because, change: `allow ${argumentsOf(need)}` };
  }

  const { acl } = finding;
  const rule = `the rule "${acl.permissionType} ${argumentsOf(acl)}".`;
  return acl.permissionType === "allow"
    ? { isAllowed: true, because: `allowed by ${rule}`, change: `deny ${argumentsOf(need)}` }
    : {
        isAllowed: false,
        isDenied: true,
        because: `denied by ${rule}`,
        change: `remove --deny ${argumentsOf(acl)}`,
      };
}
