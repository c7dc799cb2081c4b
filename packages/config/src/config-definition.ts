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

/** Keys and their definitions. Written `as const satisfies ConfigTable`, it gives option types. */
export type ConfigTable = Readonly<Record<string, ConfigDefinition>>;

/** A definition that lists the texts allowed. */
export interface OneOf<Value extends string> extends ConfigDefinition {
  readonly valid: { readonly kind: "one-of"; readonly values: readonly Value[] };
}
