import type { ToolAdmin, ClientQuota, ClientQuotaEntity } from "@naru/client/tools";
import { hashMapOrder, javaStringHash } from "@naru/protocol";
import { formatDouble } from "@naru/config";
import type { Io } from "../../io.ts";
import { withApiName } from "./unsupported-api.ts";
import type { ChangedConfigs } from "./changed-configs.ts";
import type { EntityType } from "./entities.ts";

/** The entity of a quota: its types (users, clients, ips) and names. */
export interface QuotaEntitySelector {
  readonly types: readonly EntityType[];
  readonly names: readonly string[];
}

/** The wire name of each entity type, by its name in Kafka's tool. */
const wireEntityTypes = { users: "user", clients: "client-id", ips: "ip" } as const;
const titles = [
  ["user", "user-principal"],
  ["client-id", "client-id"],
  ["ip", "ip"],
] as const;

const clientKeys: ReadonlySet<string> = new Set([
  "producer_byte_rate",
  "consumer_byte_rate",
  "request_percentage",
  "controller_mutation_rate",
]);
const ipKeys: ReadonlySet<string> = new Set(["connection_creation_rate"]);

/** Whether a key is a quota of users and clients. */
export function isClientQuota(key: string): boolean {
  return clientKeys.has(key);
}

/** Whether a key is a quota of IP addresses. */
export function isIpQuota(key: string): boolean {
  return ipKeys.has(key);
}

/** Runs --describe for users, clients and ips. Prints a line for each entity with quotas. */
export async function describeQuotas(
  admin: ToolAdmin,
  selector: QuotaEntitySelector,
  io: Io,
): Promise<void> {
  for (const { entity, quotas } of await quotasOf(admin, selector)) {
    const entityParts = titles.flatMap(([wireType, title]) => {
      const name = entity[wireType];
      if (name === undefined) return [];
      return [name === null ? `the default ${title}` : `${title} '${name}'`];
    });
    const keys = hashMapOrder(Object.keys(quotas), javaStringHash, Object.keys(quotas).length);
    const pairs = keys.map((key) => `${key}=${formatDouble(quotas[key] ?? 0)}`);
    io.out(`Quota configs for ${entityParts.join(", ")} are ${pairs.join(", ")}`);
  }
}

/** Runs --alter for quotas. A quota that is not set cannot be deleted. */
export async function alterQuotas(
  admin: ToolAdmin,
  { types, names }: QuotaEntitySelector,
  { added, deleted }: ChangedConfigs,
): Promise<void> {
  const [existing] = await quotasOf(admin, { types, names });
  const missing = deleted.filter((key) => existing?.quotas[key] === undefined);
  if (missing.length > 0) throw new Error(`Invalid config(s): ${missing.join(",")}`);
  const quotas: Record<string, number | null> = {};
  for (const [key, value] of added) quotas[key] = quotaValue(key, value);
  for (const key of deleted) quotas[key] = null;
  const entity = Object.fromEntries(
    types.map((type, index) => [wireTypeOf(type), names[index] || null]),
  );
  await withApiName("AlterClientQuotas", admin.alterClientQuotas({ entity, quotas }));
}

async function quotasOf(
  admin: ToolAdmin,
  { types, names }: QuotaEntitySelector,
): Promise<readonly ClientQuota[]> {
  if (names.length > types.length) throw new Error("More entity names specified than entity types");
  const components = types.map((type, index) => ({
    entityType: wireTypeOf(type),
    match: names[index] === "" ? null : names[index],
  }));
  const found = await withApiName(
    "DescribeClientQuotas",
    admin.describeClientQuotas({ components, strict: true }),
  );
  // Kafka's client sizes the HashMap by the number of entries, which affects iteration order.
  return hashMapOrder(found, ({ entity }) => entityHash(entity), found.length);
}

function wireTypeOf(type: EntityType): keyof ClientQuotaEntity {
  if (type === "users" || type === "clients" || type === "ips") return wireEntityTypes[type];
  throw new Error(`Unexpected entity type: ${type}`);
}

function quotaValue(key: string, text: string): number {
  if (/^\s*[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?[fd]?\s*$/i.test(text)) return Number.parseFloat(text);
  throw new Error(`Cannot parse quota configuration value for ${key}: ${text}`);
}

/** Returns Java's hash code for an array that contains the entity's map. */
function entityHash(entity: ClientQuotaEntity): number {
  let hash = 0;
  for (const [wireType, name] of Object.entries(entity)) {
    hash += javaStringHash(wireType) ^ (name === null ? 0 : javaStringHash(name));
  }
  return (31 + hash) | 0;
}
