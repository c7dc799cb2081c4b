import type { AclBinding, AclBindingFilter } from "@naru/client";
import {
  CLUSTER_NAME,
  kafkaName,
  parseOperation,
  operationsOn,
  roles,
  type Operation,
  type ResourceType,
} from "../../acl/acl-names.ts";
import { usageError } from "../framework/tool.ts";
import type { flags, ToolOptions } from "./flags.ts";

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
export function patternsOf(options: ToolOptions): Pattern[] {
  const text = (options.text("resource-pattern-type") ?? "literal").toLowerCase();
  const patternType = (["literal", "prefixed", "match"] as const).find((type) => type === text);
  if (patternType === undefined && text !== "any")
    throw new Error(`Cannot parse argument '${text}' of option resource-pattern-type`);
  const patterns: Pattern[] = resourceFlags.flatMap(([flag, resourceType]) =>
    valuesOf(options, flag).map((resourceName) => ({ resourceType, resourceName, patternType })),
  );
  const hasCluster =
    options.has("idempotent") ||
    (options.has("cluster") && !options.has("producer") && patternType === "literal");
  if (hasCluster)
    patterns.push({ resourceType: "cluster", resourceName: CLUSTER_NAME, patternType: "literal" });
  return patterns;
}

/** Returns each resource with the entries to add or remove. */
export function requestedAcls(options: ToolOptions): { pattern: Pattern; entries: Entry[] }[] {
  const patterns = patternsOf(options);
  if (patterns.length === 0) {
    throw usageError(
      "You must provide at least one resource: --topic <topic> or --cluster " +
        "or --group <group> or --delegation-token <Delegation Token ID>",
    );
  }

  const callers = (["allow", "deny"] as const).flatMap((permissionType) =>
    principalsOf(options, `${permissionType}-principal`).flatMap((principal) =>
      valuesOf(options, `${permissionType}-host`, "*").map((host) => ({
        principal,
        host,
        permissionType,
      })),
    ),
  );

  return patterns.flatMap((pattern) => {
    const operations = operationsOf(options, pattern.resourceType);
    const entries = callers.flatMap((caller) =>
      operations.map((operation) => ({ ...caller, operation })),
    );
    return operations.length === 0 ? [] : [{ pattern, entries }];
  });
}

export function principalsOf(options: ToolOptions, flag: keyof typeof flags): string[] {
  const principals = valuesOf(options, flag);
  const invalid = principals.find((principal) => !principal.includes(":"));
  if (invalid === undefined) return principals;
  throw new Error(`expected a string in format principalType:principalName but got ${invalid}`);
}

function operationsOf(options: ToolOptions, type: ResourceType): Operation[] {
  const selected = (["producer", "consumer"] as const).filter((role) => options.has(role));
  if (selected.length > 0) {
    return type === "cluster"
      ? ["idempotentWrite"]
      : [...new Set(selected.flatMap((role) => roles[role][type] ?? []))];
  }
  return valuesOf(options, "operation", "all").map((name) => {
    const operation = parseOperation(name, type);
    if (operation !== undefined) return operation;
    const known = [...operationsOn[type], "all"].map(kafkaName).join(", ");
    throw usageError(`ResourceType ${kafkaName(type)} only supports operations [${known}]`);
  });
}

function valuesOf(options: ToolOptions, flag: keyof typeof flags, ...defaults: string[]): string[] {
  return options.has(flag)
    ? [...new Set(options.all(flag).map((value) => value.trim()))]
    : defaults;
}
