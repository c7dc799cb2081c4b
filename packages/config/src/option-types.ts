import type {
  CamelCase,
  ConfigDefinition,
  ConfigTable,
  ConfigValue,
  OneOf,
} from "./config-definition.ts";

/** Also accepts the number for a numeric string: `1` for `"1"`. */
type AlsoAsNumber<Value> = Value extends `${infer Number extends number}` ? Value | Number : Value;

type ConfigOption<Definition extends ConfigDefinition> = Definition["type"] extends "list"
  ? string | readonly string[]
  : Definition extends OneOf<infer Value>
    ? AlsoAsNumber<
        Definition["notYetValues"] extends readonly (infer Refused)[]
          ? Exclude<Value, Refused>
          : Value
      >
    : NonNullable<ConfigValue<Definition>>;

/**
 * The options that can be set in code: the table's effective keys in camel case, all optional. A
 * list can be a comma-separated string, as in a file.
 */
export type ConfigOptions<Table extends ConfigTable> = {
  readonly [
    Key in keyof Table & string as Table[Key]["state"] extends "has-effect" ? CamelCase<Key> : never
  ]?: ConfigOption<Table[Key]> | undefined;
};
