import type { ConfigEntry } from "@naru/config";

/** The keys of Confluent's serializers. `SchemaRegistryClient` validates their values. */
const REGISTRY_KEYS = [
  /^ignore\.rules$/,
  /^(?:schema\.registry|basic\.auth|bearer\.auth|request\.header)\./,
  /^(?:latest\.cache|use\.latest|use\.schema)\./,
  /^(?:auto\.register\.schemas|normalize\.schemas|max\.schemas\.per\.subject)$/,
  /^(?:avro\.fail\.on|json\.fail\.invalid|protobuf\.max|specific\.avro|specific\.protobuf)\./,
  /\.(?:name\.strategy|schema\.id\.(?:de)?serializer|compatibility\.strict)$/,
];
/** Treated as registry keys only if a registry is configured. Otherwise they are likely typos. */
const HTTP_KEYS =
  /^(?:proxy\.(?:host|port)|http\.\w+\.timeout\.ms|max\.retries|retries\.(?:max\.)?wait\.ms)$/;

/** Returns whether a key can only be a schema registry setting. */
export function isRegistryKey(key: string): boolean {
  return REGISTRY_KEYS.some((pattern) => pattern.test(key));
}

/**
 * Returns the schema registry settings of a file. Those of a client override the common ones, and
 * of two clients the first takes precedence.
 */
export function registryProperties(
  { common, clients }: { common: readonly ConfigEntry[]; clients: readonly ConfigEntry[] },
  notes: Set<string>,
): Record<string, string> {
  if (![...common, ...clients].some(({ key }) => isRegistryKey(key))) return {};
  const isSetting = ({ key }: ConfigEntry): boolean => isRegistryKey(key) || HTTP_KEYS.test(key);
  const entries = [...common, ...clients.toReversed()].filter(isSetting);
  const properties = Object.fromEntries(entries.map(({ key, value }) => [key, value.trim()]));
  for (const { key, value, source } of clients.filter(isSetting)) {
    if (properties[key] !== value.trim())
      notes.add(
        `${source}: another client's value of ${key} is used. To read this one, set the side option.`,
      );
  }
  return properties;
}
