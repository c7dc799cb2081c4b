import { readOptions, type ConfigOptions } from "@naru/config";
import { advise } from "@naru/runtime";
import { serdeConfigs } from "../client/registry-configs.ts";
import { invalidOption, type RegistrySettings } from "../client/registry-options.ts";

/** A schema as text, as the bytes of a file, or as an object. */
export type SchemaInput = string | Uint8Array | object;

/** A schema that another schema refers to. It is registered first. */
export interface SchemaReference {
  /** The full type name (Avro), the import path (Protobuf) or the `$ref` URL (JSON Schema). */
  readonly name: string;
  readonly schema: SchemaInput;
  /** Default: the name. */
  readonly subject?: string | undefined;
}

/** The options of a serde. They override the defaults of its client. */
export interface SchemaOptions extends ConfigOptions<typeof serdeConfigs> {
  /**
   * The schema to write with, and the reader schema. Without it, the serde writes with the
   * subject's latest version and reads each record with its writer's schema.
   */
  readonly schema?: SchemaInput | undefined;
  /** All schemas that `schema` refers to, directly or indirectly, in any order. */
  readonly references?: readonly SchemaReference[] | undefined;
  /** A fixed subject, which replaces the subject name strategy. */
  readonly subject?: string | undefined;
}

/** The settings of a client, overridden by those of a serde. */
export interface SerdeSettings extends RegistrySettings {
  readonly subject: string | undefined;
}

/** Validates the options of a serde. Throws a ConfigError. */
export function serdeSettings(defaults: RegistrySettings, options: SchemaOptions): SerdeSettings {
  const { schema: _schema, references: _references, subject, ...configOptions } = options;
  const { values, given, notes } = readOptions(serdeConfigs, configOptions, {
    place: "serde options",
  });
  for (const note of notes) advise(defaults, "NARU_CONFIGURATION", note);
  const schemaSelectors = ["autoRegisterSchemas", "useLatestVersion", "useSchemaId"] as const;
  const overrides = Object.fromEntries([...given].map((name) => [name, values[name]]));
  const settings = { ...defaults, ...overrides, subject };
  const enabledSelectors = schemaSelectors.filter((name) => Number(settings[name]) > 0);
  if (enabledSelectors.length > 1)
    throw invalidOption(
      enabledSelectors[0]!,
      `${enabledSelectors.join(" and ")} each select the schema to write with. Set only one.`,
    );
  return settings;
}
