import type { Incompatibility } from "./comparison.ts";

/** The text of a schema and of the schemas that it references. */
export interface SchemaSource {
  readonly text: string;
  /** Direct and indirect references, in dependency order. */
  readonly references?: readonly { readonly name: string; readonly text: string }[];
  /** Skips the checks that schemas from older registries may fail, such as Avro defaults. */
  readonly isStored?: boolean;
}

export interface CompatibilityOptions {
  /** JSON Schema only: assumes that writers use no undeclared properties. */
  readonly isLenient?: boolean;
}

/** A valid schema with its references resolved. */
export interface ParsedSchema {
  /** Returns the text without insignificant differences such as whitespace. */
  canonical(): string;
  /** Returns the canonical text with qualified names and with unordered parts sorted. */
  normalized(): string;
  /** Returns the normalized text of releases up to 0.5.0, which sorted fewer parts. */
  legacyNormalized(): string;
  /** Returns the text for a `format` query parameter, or undefined if it does not apply. */
  formatted(format: string): string | undefined;
  /** Returns the reasons why this schema cannot read data of a schema of the same type. */
  problemsReading(writer: this, options: CompatibilityOptions): readonly Incompatibility[];
}

/** The parser of one schema type. Throws an InvalidSchemaError. */
export interface SchemaFormat {
  parse(source: SchemaSource): ParsedSchema;
}
