/**
 * Types for defining configuration keys. TypeScript types, validation, error messages,
 * DescribeConfigs and the reference pages are all derived from tables of these definitions.
 */

/** The value types, with Kafka's names. */
export type ConfigType =
  | "boolean"
  | "string"
  | "int"
  | "short"
  | "long"
  | "double"
  | "list"
  | "class"
  | "password";

/** Naru's support for a key. A `not-yet` key is rejected unless it has its default value. */
export type ConfigState = "has-effect" | "does-not-apply" | "not-yet";

/** The type, default, validation and documentation of a configuration key. */
export interface ConfigDefinition {
  readonly type: ConfigType;
  /** The default as written in a properties file, or null if there is none. */
  readonly default: string | null;
  readonly importance: "high" | "medium" | "low";
  readonly state: ConfigState;
  /** What the key does in Naru, why it does not apply, or what is not supported. */
  readonly doc: string;
  /** The validation rule, checked wherever the key is set. */
  readonly valid?: ConfigRule;
  /** Values that Kafka allows but Naru does not support yet. They are always rejected. */
  readonly notYetValues?: readonly string[];
  /** The key's update mode, as in Kafka's dynamic broker configuration. */
  readonly dynamic?: "read-only" | "per-broker" | "cluster-wide";
  /** Whether the key can only be set dynamically. In a properties file, it is an unknown key. */
  readonly dynamicOnly?: true;
  /**
   * Whether the key is internal to Kafka: undocumented, and described only if requested by name.
   */
  readonly internal?: true;
}

/** Keys and their definitions. */
export type ConfigTable = Readonly<Record<string, ConfigDefinition>>;

/** A constraint on a configuration value. */
export type ConfigRule =
  /** `or` is one additional allowed value outside the range. */
  | { readonly kind: "range"; readonly min?: number; readonly max?: number; readonly or?: number }
  | { readonly kind: "one-of"; readonly values: readonly string[]; readonly ignoreCase?: true }
  | { readonly kind: "list-of"; readonly values: readonly string[]; readonly nonEmpty?: true }
  | { readonly kind: "non-empty" }
  /** `*`, or `partition:broker` pairs. */
  | { readonly kind: "replica-list" };

/** Converts a key to its name in code, such as `retention.ms` to `retentionMs`. */
export type CamelCase<Key extends string> = Key extends `${infer Head}.${infer Tail}`
  ? `${Head}${Capitalize<CamelCase<Tail>>}`
  : Key extends `${infer Head}_${infer Tail}`
    ? `${Head}${Capitalize<CamelCase<Tail>>}`
    : Key;

type NonNullValue<Definition extends ConfigDefinition> = Definition["type"] extends "boolean"
  ? boolean
  : Definition["type"] extends "int" | "short" | "long" | "double"
    ? number
    : Definition["type"] extends "list"
      ? readonly string[]
      : Definition extends {
            valid: { kind: "one-of"; values: readonly (infer Value extends string)[] };
          }
        ? Value
        : string;

/** The TypeScript type of a key's value. It includes null if the key has no default. */
export type ConfigValue<Definition extends ConfigDefinition> =
  | NonNullValue<Definition>
  | (Definition["default"] extends null ? null : never);

/** The option type of a whole table, with the keys in camel case. */
export type ConfigValues<Table extends ConfigTable> = {
  readonly [Key in keyof Table & string as CamelCase<Key>]: ConfigValue<Table[Key]>;
};
