import type { FlagName, ToolOptions } from "./flags.ts";

/** The configurable entity types, in the order in which Kafka's tool lists them. */
export const entityTypes = [
  "topics",
  "clients",
  "users",
  "brokers",
  "ips",
  "client-metrics",
  "groups",
  "broker-loggers",
] as const;
export type EntityType = (typeof entityTypes)[number];

type ShorthandFlags = readonly (readonly [FlagName, EntityType])[];

const namedEntityFlags: ShorthandFlags = [
  ["topic", "topics"],
  ["client", "clients"],
  ["user", "users"],
  ["broker", "brokers"],
  ["broker-logger", "broker-loggers"],
  ["ip", "ips"],
  ["client-metrics", "client-metrics"],
  ["group", "groups"],
];
const defaultEntityFlags: ShorthandFlags = [
  ["client-defaults", "clients"],
  ["user-defaults", "users"],
  ["broker-defaults", "brokers"],
  ["ip-defaults", "ips"],
];

/** Returns whether a flag such as --topic gives both the type and the name. */
export function hasShortFlag(options: ToolOptions): boolean {
  return [...namedEntityFlags, ...defaultEntityFlags].some(([flag]) => options.has(flag));
}

/** Returns the entity types from the flags, without validating them. */
export function typesIn(options: ToolOptions): string[] {
  const shorthands = [...namedEntityFlags, ...defaultEntityFlags].filter(([flag]) =>
    options.has(flag),
  );
  return [...options.all("entity-type"), ...shorthands.map(([, type]) => type)];
}

/** Returns the entity names from the flags. "" is the default entity. */
export function namesIn(options: ToolOptions): string[] {
  const names = [...options.all("entity-name")];
  const entityNames = options.order.flatMap((flag) => {
    if (flag === "entity-default") return [""];
    return flag === "entity-name" ? names.splice(0, 1) : [];
  });
  return [
    ...entityNames,
    ...namedEntityFlags.flatMap(([flag]) => options.text(flag) ?? []),
    ...defaultEntityFlags.flatMap(([flag]) => (options.has(flag) ? [""] : [])),
  ];
}

/** Returns the singular of a type: `topic` for `topics`. */
export function singular(type: string): string {
  return type.slice(0, -1);
}
