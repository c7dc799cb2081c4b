import { isIP } from "node:net";
import { lookup } from "node:dns/promises";
import { usageError } from "../framework/tool.ts";
import { entityTypes, hasShortFlag, namesIn, typesIn, type EntityType } from "./entities.ts";
import type { FlagName, ToolOptions } from "./flags.ts";

/** The action and entities that the validated flags select. */
export interface ConfigCommand {
  readonly action: "alter" | "describe";
  /** One type, or users and clients together. */
  readonly types: readonly EntityType[];
  readonly names: readonly string[];
}

/** Returns the request. Throws Kafka's message for conflicting flags. */
export async function checkFlags(options: ToolOptions): Promise<ConfigCommand> {
  if (options.has("alter") === options.has("describe")) {
    throw usageError("Command must include exactly one action: --describe, --alter");
  }
  const action = options.has("alter") ? "alter" : "describe";
  for (const flag of ["add-config", "delete-config"] as const) {
    if (action !== "describe" || !options.has(flag)) continue;
    throw usageError(`Option "[describe]" can't be used with option "[${flag}]"`);
  }
  const types = checkTypes(options);
  const names = namesIn(options);
  if (options.has("bootstrap-server") && options.has("bootstrap-controller")) {
    throw new Error("Only one of --bootstrap-server or --bootstrap-controller can be specified");
  }
  await checkNames(options, types, names);
  if (action === "describe") checkDescribe(options, types, names);
  else checkAlter(options, types, names);
  return { action, types, names };
}

function checkTypes(options: ToolOptions): readonly EntityType[] {
  const types = typesIn(options);
  const repeated = types.filter((type, index) => types.indexOf(type) !== index);
  if (repeated.length > 0) {
    throw new Error(`Duplicate entity type(s) specified: ${repeated.join(",")}`);
  }

  if (!options.has("bootstrap-server") && !options.has("bootstrap-controller")) {
    throw new Error("Either --bootstrap-server or --bootstrap-controller must be specified.");
  }

  const invalid = types.find((type) => !isEntityType(type));
  if (invalid !== undefined) {
    throw new Error(
      `Invalid entity type ${invalid}, the entity type must be one of ${entityTypes.join(", ")} ` +
        "with a --bootstrap-server or --bootstrap-controller argument",
    );
  }
  if (types.length === 0) throw new Error("At least one entity type must be specified");
  const isUserAndClient = types.includes("users") && types.includes("clients");
  if (types.length > 1 && !(types.length === 2 && isUserAndClient)) {
    throw new Error("Only 'users' and 'clients' entity types may be specified together");
  }

  const entityFlags: readonly FlagName[] = ["entity-name", "entity-type", "entity-default"];
  if (entityFlags.some((flag) => options.has(flag)) && hasShortFlag(options)) {
    throw new Error(
      "--entity-{type,name,default} should not be used in conjunction with specific entity flags",
    );
  }
  return types.filter(isEntityType);
}

function isEntityType(type: string): type is EntityType {
  return (entityTypes as readonly string[]).includes(type);
}

async function checkNames(
  options: ToolOptions,
  types: readonly EntityType[],
  names: readonly string[],
): Promise<void> {
  if (!names.some((name) => name !== "")) return;
  if (types.includes("brokers") || types.includes("broker-loggers")) {
    for (const flag of ["entity-name", "broker", "broker-logger"] as const) {
      const id = options.text(flag);
      if (id === undefined || isBrokerId(id)) continue;
      throw new Error(
        `The entity name for ${types[0]} must be a valid integer broker id, but it is: ${id}`,
      );
    }
  }

  if (!types.includes("ips")) return;
  for (const flag of ["entity-name", "ip"] as const) {
    const ip = options.text(flag);
    if (ip === undefined || (await isHost(ip))) continue;
    throw new Error(
      `The entity name for ${types[0]} must be a valid IP or resolvable host, but it is: ${ip}`,
    );
  }
}

const INT32_MAX = 2_147_483_647;

function isBrokerId(text: string): boolean {
  return /^[+-]?\d+$/.test(text) && Math.abs(Number(text)) <= INT32_MAX;
}

async function isHost(name: string): Promise<boolean> {
  if (isIP(name) !== 0) return true;
  return lookup(name).then(
    () => true,
    () => false,
  );
}

/** The entity types that have a default entity. */
const typesWithDefault: readonly EntityType[] = ["users", "clients", "brokers", "ips"];

function checkDescribe(
  options: ToolOptions,
  types: readonly EntityType[],
  names: readonly string[],
): void {
  const hasDefaults = types.some((type) => typesWithDefault.includes(type));
  if (!hasDefaults && options.has("entity-default")) {
    throw new Error(`--entity-default must not be specified with --describe of ${types.join(",")}`);
  }
  if (types.includes("broker-loggers") && names.length === 0) {
    throw new Error(`An entity name must be specified with --describe of ${types.join(",")}`);
  }
}

function checkAlter(
  options: ToolOptions,
  types: readonly EntityType[],
  names: readonly string[],
): void {
  const hasDefaults = types.some((type) => typesWithDefault.includes(type));
  if (hasDefaults && names.length === 0) {
    throw new Error(
      "An entity-name or default entity must be specified with --alter of users, clients, brokers or ips",
    );
  }
  if (!hasDefaults && !names.some((name) => name !== "")) {
    throw new Error(`An entity name must be specified with --alter of ${types.join(",")}`);
  }

  if (options.has("add-config") && options.has("add-config-file")) {
    throw new Error("Only one of --add-config or --add-config-file must be specified");
  }
  const changes: readonly FlagName[] = ["add-config", "add-config-file", "delete-config"];
  if (changes.some((flag) => options.has(flag))) return;
  throw new Error(
    "At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter",
  );
}
