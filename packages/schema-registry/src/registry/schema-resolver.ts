import { InvalidSchemaError, quoted } from "../formats/invalid-schema-error.ts";
import { loadFormat, type SchemaType } from "../formats/parse-schema.ts";
import type { ParsedSchema, SchemaFormat } from "../formats/schema-format.ts";
import type { RegistryState, StoredVersion } from "../store/registry-state.ts";
import type { SchemaContent } from "../store/schema-records.ts";

const REFERENCE_DEPTH_MAX = 32;
const REFERENCES_MAX = 500;
const REFERENCED_LENGTH_MAX = 4_000_000;

/** The texts by which two schemas are compared for equality. */
export type SchemaForm = "canonical" | "normalized" | "legacyNormalized" | "resolved";

/** Parses schemas together with the stored versions that they reference. */
export class SchemaResolver {
  readonly state: RegistryState;
  readonly #formats = new Map<SchemaType, SchemaFormat>();
  readonly #forms = new WeakMap<StoredVersion, Partial<Record<SchemaForm, string>>>();

  constructor(state: RegistryState) {
    this.state = state;
  }

  /** Loads the parser of a type. The other methods require it. */
  async load(type: SchemaType): Promise<void> {
    this.#formats.set(type, await loadFormat(type));
  }

  parse(content: SchemaContent, { isStored } = { isStored: true }): ParsedSchema {
    return this.#formats
      .get(content.schemaType)!
      .parse({ text: content.schema, references: this.#referencesOf(content), isStored });
  }

  /** Returns a version's text as Naru prints it. Another registry may print it differently. */
  formOf(stored: StoredVersion, form: SchemaForm): string {
    const forms = this.#forms.get(stored) ?? {};
    this.#forms.set(stored, forms);
    return (forms[form] ??= this.#print(stored, form));
  }

  #print(stored: StoredVersion, form: SchemaForm): string {
    try {
      const parsed = this.parse(stored);
      return (form === "resolved" ? parsed.formatted(form) : parsed[form]()) ?? stored.schema;
    } catch (error) {
      if (error instanceof InvalidSchemaError) return stored.schema;
      throw error;
    }
  }

  #referencesOf(root: SchemaContent): { name: string; text: string }[] {
    const found = new Map<string, { name: string; text: string }>();
    let length = 0;

    const visit = ({ references = [] }: SchemaContent, depth: number): void => {
      for (const reference of references) {
        const { name, subject, version } = reference;
        const key = JSON.stringify([name, subject, version]);
        if (found.has(key)) continue;

        const target = this.state.version(reference);
        if (target?.schemaType !== root.schemaType)
          throw new InvalidSchemaError(
            `Reference ${quoted(name)} needs version ${version} of ${quoted(subject)} with type ${root.schemaType}. Register it first.`,
          );
        length += target.schema.length;
        if (
          depth > REFERENCE_DEPTH_MAX ||
          found.size >= REFERENCES_MAX ||
          length > REFERENCED_LENGTH_MAX
        )
          throw new InvalidSchemaError(
            `The references exceed the limit of ${REFERENCE_DEPTH_MAX} levels, ${REFERENCES_MAX} schemas ` +
              `or ${REFERENCED_LENGTH_MAX} characters. Merge or remove some.`,
          );

        visit(target, depth + 1);
        found.set(key, { name, text: target.schema });
      }
    };

    visit(root, 1);
    return [...found.values()];
  }
}
