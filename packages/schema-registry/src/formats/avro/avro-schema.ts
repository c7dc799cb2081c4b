import type { Problems } from "../comparison.ts";
import type { ParsedSchema, SchemaSource } from "../schema-format.ts";
import { AvroCompatibility } from "./avro-compatibility.ts";
import { AvroParser } from "./avro-parser.ts";
import { AvroPrinter } from "./avro-printer.ts";
import type { AvroType, NamedType } from "./avro-type.ts";

/** An Avro schema with the named types of its references. */
export class AvroSchema implements ParsedSchema {
  readonly #root: AvroType;
  readonly #importedNames: readonly string[];

  constructor({ text, references = [], isStored = false }: SchemaSource) {
    const imported = new Map<string, NamedType>();
    for (const reference of references) {
      const { defined } = new AvroParser(reference.text, { imported, isStored: true });
      for (const [name, type] of defined) imported.set(name, type);
    }
    const { root, defined } = new AvroParser(text, { imported, isStored });
    this.#root = root;
    this.#importedNames = [...imported.keys()].filter((name) => !defined.has(name));
  }

  canonical(): string {
    return new AvroPrinter({ known: this.#importedNames }).print(this.#root);
  }

  normalized(): string {
    return new AvroPrinter({ known: this.#importedNames, isNormalized: true }).print(this.#root);
  }

  formatted(format: string): string | undefined {
    return format === "resolved" ? new AvroPrinter({}).print(this.#root) : undefined;
  }

  problemsReading(writer: this): Problems {
    return new AvroCompatibility().problems(this.#root, writer.#root);
  }
}
