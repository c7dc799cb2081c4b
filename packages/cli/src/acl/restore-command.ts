import { isIP } from "node:net";
import { isCidr, javaAddress } from "@naru/broker/tools";
import type { AclBinding } from "@naru/client";
import { connectionArgs, type ConnectionFlags } from "../lab/cluster-command.ts";
import { shellLine } from "../shell.ts";
import { argumentsOf } from "./acl-arguments.ts";
import { kafkaName, type ResourceType } from "./acl-names.ts";

/** The flags of `kafka-acls.sh` that name a resource. */
const resourceFlags = {
  topic: "--topic",
  group: "--group",
  transactionalId: "--transactional-id",
  delegationToken: "--delegation-token",
  user: "--user-principal",
} as const satisfies Record<Exclude<ResourceType, "cluster">, string>;

interface CommandContext {
  readonly commandName: string;
  readonly connection: ConnectionFlags;
  /** The effective bootstrap server. Kafka's tools need it even if --command-config has it. */
  readonly server: string;
}

/** Returns the command that creates exactly this ALLOW rule. */
export function restoreCommand(
  acl: AclBinding,
  { commandName, connection, server }: CommandContext,
): string {
  if (isExpressible(acl))
    return `${commandName} acl allow ${argumentsOf(acl)} ${shellLine(connectionArgs(connection))}`.trim();

  const { resourceType, resourceName } = acl;
  const args = [
    "--add",
    `--allow-principal=${acl.principal}`,
    `--allow-host=${acl.host}`,
    `--operation=${kafkaName(acl.operation)}`,
    resourceType === "cluster" ? "--cluster" : `${resourceFlags[resourceType]}=${resourceName}`,
    `--resource-pattern-type=${acl.patternType}`,
    ...connectionArgs({ ...connection, bootstrapServer: server }),
  ];
  return `${commandName} kafka-acls.sh ${shellLine(args)}`;
}

/** Returns whether `naru acl allow` reads the rule's arguments as the same rule. */
function isExpressible(acl: AclBinding): boolean {
  const { resourceType, resourceName, patternType, principal, host } = acl;
  if (resourceType === "user" || resourceType === "delegationToken") return false;
  if (/^User:(-|User:)/.test(principal)) return false;

  const isWildcard = resourceName === "*" && patternType === "literal";
  if (resourceName.includes("*") && !isWildcard) return false;
  return host === "*" || isCidr(host) || (isIP(host) !== 0 && javaAddress(host) === host);
}
