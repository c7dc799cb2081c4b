import { isIP } from "node:net";
import { cidrProblem, isCidr, javaAddress } from "@naru/broker/tools";
import type { AclBinding } from "@naru/client";
import { shellWord } from "../shell.ts";
import {
  CLUSTER_NAME,
  kafkaName,
  operationNamed,
  operationsOn,
  roles,
  type ResourceType,
} from "./acl-names.ts";
import type { AclOptions } from "./acl-options.ts";

export type Resource = Pick<AclBinding, "resourceType" | "resourceName" | "patternType">;
type Words = Omit<AclOptions, "user">;
type Right = Resource & Pick<AclBinding, "operation">;
type Verb = "allow" | "deny" | "check";

/** Returns the ACLs that a command's arguments describe. Throws if the arguments conflict. */
export function bindingsOf(options: AclOptions, verb: Verb): AclBinding[] {
  const rights = options.operation.length > 0 ? namedRights(options) : roleRights(options, verb);
  if (rights.length === 0) {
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
    ...new Map(rights.map((right) => [JSON.stringify(right), { ...right, ...entry }])).values(),
  ];
}

export function principalOf(user: string): string {
  return user.startsWith("User:") ? user : `User:${user}`;
}

/** Returns --host as brokers store it. A host name is rejected, because it would never match. */
export function hostOf({ host = "*" }: Words): string {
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
export function resourcesOf(words: Words): Resource[] {
  return [
    ...named("topic", [...words.produce, ...words.consume, ...words.topic]),
    ...named("group", words.group),
    ...named("transactionalId", words.transactionalId),
    ...named("cluster", words.cluster ? [CLUSTER_NAME] : []),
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
    .map((word) => shellWord(word))
    .join(" ");
}

function named(resourceType: ResourceType, names: readonly string[]): Resource[] {
  return names.map((name) => {
    if (name.slice(0, -1).includes("*"))
      throw new Error(`Invalid name '${name}': '*' is allowed only at the end.`);
    return name.length > 1 && name.endsWith("*")
      ? { resourceType, resourceName: name.slice(0, -1), patternType: "prefixed" }
      : { resourceType, resourceName: name, patternType: "literal" };
  });
}

function namedRights(words: Words): Right[] {
  if (words.produce.length + words.consume.length > 0)
    throw new Error(
      "--operation cannot be combined with --produce or --consume. Use it with --topic.",
    );
  return resourcesOf(words).flatMap((resource) =>
    words.operation.map((word) => {
      const operation = operationNamed(word, resource.resourceType);
      if (operation !== undefined) return { ...resource, operation };
      const known = operationsOn[resource.resourceType].map(kafkaName).join(", ");
      throw new Error(
        `--operation on ${kafkaName(resource.resourceType)}: found ${word}, expected ${known} or ALL.`,
      );
    }),
  );
}

function roleRights(words: Words, verb: Verb): Right[] {
  const { produce, consume, group, transactionalId } = words;
  const isLoose =
    words.topic.length > 0 ||
    words.cluster ||
    (group.length > 0 && consume.length === 0) ||
    (transactionalId.length > 0 && produce.length === 0);
  if (isLoose) throw new Error("A resource was specified without an operation. Add --operation.");
  const rightsOf = (role: keyof typeof roles, resources: Resource[]): Right[] =>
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
    ...rightsOf("producer", [
      ...named("topic", produce),
      ...named("transactionalId", transactionalId),
    ]),
    ...rightsOf("consumer", [...named("topic", consume), ...named("group", group)]),
  ];
}
