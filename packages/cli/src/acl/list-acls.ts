import { hostMatches } from "@naru/broker/tools";
import type { AclBinding } from "@naru/client";
import type { Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import { kafkaName, parseOperation } from "./acl-names.ts";
import type { ListOptions } from "./acl-options.ts";
import { hostOf, patternText, principalOf, resourcesOf } from "./acl-arguments.ts";

const columns: readonly Column<AclBinding>[] = [
  { title: "PRINCIPAL", cell: ({ principal }) => principal },
  { title: "RESOURCE", cell: ({ resourceType }) => kafkaName(resourceType) },
  { title: "NAME", cell: patternText },
  { title: "PERMISSION", cell: ({ permissionType }) => kafkaName(permissionType) },
  { title: "OPERATION", cell: ({ operation }) => kafkaName(operation) },
  { title: "HOST", cell: ({ host }) => host },
];

/** Runs `acl list`. Returns 0 even if no ACL matches. */
export async function listAcls(options: ListOptions, services: Services, io: Io): Promise<number> {
  const filters = resourcesOf(options).map((resource) => ({
    ...resource,
    patternType: "match" as const,
  }));
  const found = await withKafka(services, options, (kafka) =>
    Promise.all(
      (filters.length === 0 ? [{}] : filters).map((filter) => kafka.admin().describeAcls(filter)),
    ),
  );
  const distinct = new Map(found.flat().map((acl) => [JSON.stringify(acl), acl]));
  const acls = [...distinct.values()].filter((acl) => matchesFilters(acl, options));
  if (options.json) io.out(JSON.stringify(acls));
  else if (acls.length === 0) io.err("No ACLs found. Add one with 'naru acl allow'.");
  else printAcls(acls, io);
  return 0;
}

/** Prints a table, sorted by its columns. */
export function printAcls(acls: readonly AclBinding[], io: Io): void {
  const [head = "", ...rows] = table(columns, acls);
  for (const line of [head, ...rows.toSorted()]) io.out(line);
}

function matchesFilters(acl: AclBinding, options: ListOptions): boolean {
  const { user, host, operation, produce, consume } = options;
  const operations = [...operation, ...produce.map(() => "write"), ...consume.map(() => "read")];
  return (
    (user === undefined || [principalOf(user), "User:*"].includes(acl.principal)) &&
    (host === undefined || hostMatches(acl.host, hostOf(options))) &&
    (operations.length === 0 ||
      [...operations, "all"].some(
        (name) => parseOperation(name, acl.resourceType) === acl.operation,
      ))
  );
}
