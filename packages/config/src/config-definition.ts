import type { ConfigDefinition } from "@naru/runtime";

export type {
  CamelCase,
  ConfigDefinition,
  ConfigRule,
  ConfigState,
  ConfigType,
  ConfigValue,
  ConfigValues,
} from "@naru/runtime";

/**
 * Configuration keys and their definitions. Declare a table `as const satisfies ConfigTable` to
 * derive option types from it.
 */
export type ConfigTable = Readonly<Record<string, ConfigDefinition>>;

/** A definition whose value must be one of a list of strings. */
export interface OneOf<Value extends string> extends ConfigDefinition {
  readonly valid: { readonly kind: "one-of"; readonly values: readonly Value[] };
}
