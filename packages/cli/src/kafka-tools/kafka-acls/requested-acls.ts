import type { AclBinding, AclBindingFilter } from "@naru/client";
import {
  CLUSTER_NAME,
  kafkaName,
  operationNamed,
  operationsOn,
  roles,
  type Operation,
  type ResourceType,
} from "../../acl/acl-names.ts";
import { withUsage } from "../framework/tool.ts";
import type { flags, Given } from "./flags.ts";

/** A resource pattern from the flags. The pattern type defaults to ANY. */
export type Pattern = Pick<AclBinding, "resourceType" | "resourceName"> &
  Pick<AclBindingFilter, "patternType">;
export type Entry = Omit<AclBinding, keyof Pattern>;

const resourceFlags = [
  ["topic", "topic"],
  ["group", "group"],
  ["transactional-id", "transactionalId"],
  ["delegation-token", "delegationToken"],
  ["user-principal", "user"],
] as const;

/** Returns the resource patterns that the flags name. */
export function patternsOf(given: Given): Pattern[] {
  const word = (given.text("resource-pattern-type") ?? "literal").toLowerCase();
  const patternType = (["literal", "prefixed", "match"] as const).find((type) => type === word);
  if (patternType === undefined && word !== "any")
    throw new Error(`Cannot parse argument '${word}' of option resource-pattern-type`);
  const patterns: Pattern[] = resourceFlags.flatMap(([flag, resourceType]) =>
    valuesOf(given, flag).map((resourceName) => ({ resourceType, resourceName, patternType })),
  );
  const hasCluster =
    given.has("idempotent") ||
    (given.has("cluster") && !given.has("producer") && patternType === "literal");
  if (hasCluster)
    patterns.push({ resourceType: "cluster", resourceName: CLUSTER_NAME, patternType: "literal" });
  return patterns;
}

/** Returns each resource with the entries to add or remove. */
export function requestedAcls(given: Given): { pattern: Pattern; entries: Entry[] }[] {
  const patterns = patternsOf(given);
  if (patterns.length === 0) {
    throw withUsage(
      "You must provide at least one resource: --topic <topic> or --cluster " +
        "or --group <group> or --delegation-token <Delegation Token ID>",
    );
  }
  const callers = (["allow", "deny"] as const).flatMap((permissionType) =>
    principalsOf(given, `${permissionType}-principal`).flatMap((principal) =>
      valuesOf(given, `${permissionType}-host`, "*").map((host) => ({
        principal,
        host,
        permissionType,
      })),
    ),
  );
  return patterns.flatMap((pattern) => {
    const operations = operationsOf(given, pattern.resourceType);
    const entries = callers.flatMap((caller) =>
      operations.map((operation) => ({ ...caller, operation })),
    );
    return operations.length === 0 ? [] : [{ pattern, entries }];
  });
}

export function principalsOf(given: Given, flag: keyof typeof flags): string[] {
  const principals = valuesOf(given, flag);
  const wrong = principals.find((principal) => !principal.includes(":"));
  if (wrong === undefined) return principals;
  throw new Error(`expected a string in format principalType:principalName but got ${wrong}`);
}

function operationsOf(given: Given, type: ResourceType): Operation[] {
  const asked = (["producer", "consumer"] as const).filter((role) => given.has(role));
  if (asked.length > 0) {
    return type === "cluster"
      ? ["idempotentWrite"]
      : [...new Set(asked.flatMap((role) => roles[role][type] ?? []))];
  }
  return valuesOf(given, "operation", "all").map((word) => {
    const operation = operationNamed(word, type);
    if (operation !== undefined) return operation;
    const known = [...operationsOn[type], "all"].map(kafkaName).join(", ");
    throw withUsage(`ResourceType ${kafkaName(type)} only supports operations [${known}]`);
  });
}

function valuesOf(given: Given, flag: keyof typeof flags, ...otherwise: string[]): string[] {
  return given.has(flag) ? [...new Set(given.all(flag).map((value) => value.trim()))] : otherwise;
}
