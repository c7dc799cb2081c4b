import type { FlagName, Given } from "./flags.ts";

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

type Short = readonly (readonly [FlagName, EntityType])[];

const withName: Short = [
  ["topic", "topics"],
  ["client", "clients"],
  ["user", "users"],
  ["broker", "brokers"],
  ["broker-logger", "broker-loggers"],
  ["ip", "ips"],
  ["client-metrics", "client-metrics"],
  ["group", "groups"],
];
const ofDefaults: Short = [
  ["client-defaults", "clients"],
  ["user-defaults", "users"],
  ["broker-defaults", "brokers"],
  ["ip-defaults", "ips"],
];

/** Returns whether a flag such as --topic gives both the type and the name. */
export function hasShortFlag(given: Given): boolean {
  return [...withName, ...ofDefaults].some(([flag]) => given.has(flag));
}

/** Returns the entity types from the flags, without validating them. */
export function typesIn(given: Given): string[] {
  const short = [...withName, ...ofDefaults].filter(([flag]) => given.has(flag));
  return [...given.all("entity-type"), ...short.map(([, type]) => type)];
}

/** Returns the entity names from the flags. "" is the default entity. */
export function namesIn(given: Given): string[] {
  const names = [...given.all("entity-name")];
  const long = given.order.flatMap((flag) => {
    if (flag === "entity-default") return [""];
    return flag === "entity-name" ? names.splice(0, 1) : [];
  });
  return [
    ...long,
    ...withName.flatMap(([flag]) => given.text(flag) ?? []),
    ...ofDefaults.flatMap(([flag]) => (given.has(flag) ? [""] : [])),
  ];
}

/** Returns the singular of a type: `topic` for `topics`. */
export function singular(type: string): string {
  return type.slice(0, -1);
}
