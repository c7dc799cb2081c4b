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
  readonly reason: string;
  /** The `naru acl` arguments that would reverse the verdict. */
  readonly reverseCommand: string;
}

/** Runs `acl check` with the broker's authorization logic. Returns 0 if allowed, 1 if denied. */
export async function check(options: AclOptions, services: Services, io: Io): Promise<number> {
  const requiredAcls = bindingsOf(options, "check");
  if (requiredAcls.some(({ patternType }) => patternType === "prefixed"))
    throw new Error("acl check requires a full resource name, not a prefix.");
  if (isCidr(options.host ?? ""))
    throw new Error("acl check requires one IP address in --host, not a range.");

  const matchingAcls = await withKafka(services, options, (kafka) =>
    Promise.all(
      requiredAcls.map(({ resourceType, resourceName }) =>
        kafka.admin().describeAcls({ resourceType, resourceName, patternType: "match" }),
      ),
    ),
  );
  const all = requiredAcls.map((required, index) => ({
    required,
    ...verdictOn(required, matchingAcls[index]!),
  }));
  // READ and WRITE imply DESCRIBE, so report a role's DESCRIBE only if an ACL denies it.
  const verdicts = all.filter(
    ({ required, isDenied }) =>
      options.operation.length > 0 || required.operation !== "describe" || isDenied === true,
  );

  const isAllowed = verdicts.every((verdict) => verdict.isAllowed);
  io.out(isAllowed ? "Yes." : "No.");
  for (const { required, reason, reverseCommand } of verdicts) {
    io.out(
      `${kafkaName(required.operation)} on ${kafkaName(required.resourceType)} ${required.resourceName}: ${reason}`,
    );
    io.out(`  To change it: ${services.commandName} acl ${reverseCommand}`);
  }

  if (options.host === undefined && matchingAcls.flat().some(({ host }) => host !== "*")) {
    io.out("Host-specific ACLs were ignored. Use --host to include them.");
  }
  io.out("Superusers bypass ACLs. This command cannot read the super.users broker property.");
  return isAllowed ? 0 : 1;
}

function verdictOn(required: AclBinding, acls: readonly AclBinding[]): Verdict {
  const entries = acls.map((acl) => ({
    acl,
    principal: acl.principal,
    host: acl.host,
    operation: aclOperations[kafkaName(acl.operation) as AclOperation],
    permissionType: acl.permissionType === "allow" ? permissionTypes.ALLOW : permissionTypes.DENY,
  }));

  const finding = decidingAcl(entries, required, kafkaName(required.operation) as AclOperation);
  if (typeof finding === "string") {
    const reason =
      finding === "none-applies"
        ? "no ACL allows it."
        : "no ACL matches the resource, so it is denied unless allow.everyone.if.no.acl.found=true.";
    return { isAllowed: false, reason, reverseCommand: `allow ${argumentsOf(required)}` };
  }

  const { acl } = finding;
  const rule = `the rule "${acl.permissionType} ${argumentsOf(acl)}".`;
  return acl.permissionType === "allow"
    ? {
        isAllowed: true,
        reason: `allowed by ${rule}`,
        reverseCommand: `deny ${argumentsOf(required)}`,
      }
    : {
        isAllowed: false,
        isDenied: true,
        reason: `denied by ${rule}`,
        reverseCommand: `remove --deny ${argumentsOf(acl)}`,
      };
}
