import { isIP } from "node:net";
import { cidrProblem, isCidr, javaAddress } from "@naru/broker/tools";
import type { AclBinding } from "@naru/client";
import { quoteArgument } from "../shell.ts";
import {
  CLUSTER_NAME,
  kafkaName,
  parseOperation,
  operationsOn,
  roles,
  type ResourceType,
} from "./acl-names.ts";
import type { AclOptions } from "./acl-options.ts";

export type Resource = Pick<AclBinding, "resourceType" | "resourceName" | "patternType">;
type AclFlags = Omit<AclOptions, "user">;
type Grant = Resource & Pick<AclBinding, "operation">;
type Verb = "allow" | "deny" | "check";

/** Returns the ACLs that a command's arguments describe. Throws if the arguments conflict. */
export function bindingsOf(options: AclOptions, verb: Verb): AclBinding[] {
  const grants = options.operation.length > 0 ? explicitGrants(options) : roleGrants(options, verb);
  if (grants.length === 0) {
    throw new Error(
      "Expected --produce TOPIC, --consume TOPIC, or --operation with a resource such as --topic.",
    );
  }
  const entry = {
    principal: principalOf(options.user),
    host: hostOf(options),
    permissionType: verb === "deny" ? "deny" : "allow",
  } as const;
  return [
    ...new Map(grants.map((grant) => [JSON.stringify(grant), { ...grant, ...entry }])).values(),
  ];
}

export function principalOf(user: string): string {
  return user.startsWith("User:") ? user : `User:${user}`;
}

/** Returns --host as brokers store it. A host name is rejected, because it would never match. */
export function hostOf({ host = "*" }: AclFlags): string {
  if (host === "*" || isIP(host) !== 0) return javaAddress(host);
  if (!isCidr(host)) {
    throw new Error(
      `--host: found '${host}', expected an IP address or a CIDR range such as 10.0.0.0/8. ` +
        "Host names are not supported.",
    );
  }
  const problem = cidrProblem(host);
  if (problem !== undefined) throw new Error(`--host: ${problem}.`);
  return host;
}

/** Returns all resources that the arguments name. */
export function resourcesOf(options: AclFlags): Resource[] {
  return [
    ...resourcesNamed("topic", [...options.produce, ...options.consume, ...options.topic]),
    ...resourcesNamed("group", options.group),
    ...resourcesNamed("transactionalId", options.transactionalId),
    ...resourcesNamed("cluster", options.cluster ? [CLUSTER_NAME] : []),
  ];
}

/** Formats a resource name as the commands accept it. A prefix ends with an asterisk. */
export function patternText({ resourceName, patternType }: Resource): string {
  return patternType === "prefixed" ? `${resourceName}*` : resourceName;
}

/** Returns the command arguments that describe exactly this ACL. */
export function argumentsOf(acl: AclBinding): string {
  const flag = `--${kafkaName(acl.resourceType).toLowerCase().replace("_", "-")}`;
  return [
    acl.principal.replace(/^User:/, ""),
    "--operation",
    kafkaName(acl.operation),
    ...(acl.resourceType === "cluster" ? [flag] : [flag, patternText(acl)]),
    ...(acl.host === "*" ? [] : ["--host", acl.host]),
  ]
    .map((arg) => quoteArgument(arg))
    .join(" ");
}

function resourcesNamed(resourceType: ResourceType, names: readonly string[]): Resource[] {
  return names.map((name) => {
    if (name.slice(0, -1).includes("*"))
      throw new Error(`Invalid name '${name}': '*' is allowed only at the end.`);
    return name.length > 1 && name.endsWith("*")
      ? { resourceType, resourceName: name.slice(0, -1), patternType: "prefixed" }
      : { resourceType, resourceName: name, patternType: "literal" };
  });
}

function explicitGrants(options: AclFlags): Grant[] {
  if (options.produce.length + options.consume.length > 0)
    throw new Error(
      "--operation cannot be combined with --produce or --consume. Use it with --topic.",
    );
  return resourcesOf(options).flatMap((resource) =>
    options.operation.map((name) => {
      const operation = parseOperation(name, resource.resourceType);
      if (operation !== undefined) return { ...resource, operation };
      const validNames = operationsOn[resource.resourceType].map(kafkaName).join(", ");
      throw new Error(
        `--operation on ${kafkaName(resource.resourceType)}: found ${name}, expected ${validNames} or ALL.`,
      );
    }),
  );
}

function roleGrants(options: AclFlags, verb: Verb): Grant[] {
  const { produce, consume, group, transactionalId } = options;
  const hasResourceWithoutRole =
    options.topic.length > 0 ||
    options.cluster ||
    (group.length > 0 && consume.length === 0) ||
    (transactionalId.length > 0 && produce.length === 0);
  if (hasResourceWithoutRole)
    throw new Error("A resource was specified without an operation. Add --operation.");

  const grantsOf = (role: keyof typeof roles, resources: Resource[]): Grant[] =>
    resources
      // Denying the group or DESCRIBE would block more than the requested access to this topic.
      .filter(({ resourceType }) => verb !== "deny" || resourceType === "topic")
      .flatMap((resource) => {
        const all = roles[role][resource.resourceType] ?? [];
        const needed = all.filter((operation) => operation !== "create");
        return { allow: all, deny: all.slice(0, 1), check: needed }[verb].map((operation) => ({
          ...resource,
          operation,
        }));
      });

  return [
    ...grantsOf("producer", [
      ...resourcesNamed("topic", produce),
      ...resourcesNamed("transactionalId", transactionalId),
    ]),
    ...grantsOf("consumer", [
      ...resourcesNamed("topic", consume),
      ...resourcesNamed("group", group),
    ]),
  ];
}
