import type { Problems } from "../comparison.ts";
import type { ParsedSchema, SchemaSource } from "../schema-format.ts";
import { AvroCompatibility } from "./avro-compatibility.ts";
import { parseAvro } from "./avro-parser.ts";
import { AvroPrinter } from "./avro-printer.ts";
import type { AvroType } from "./avro-type.ts";

/** An Avro schema with the named types of its references. */
export class AvroSchema implements ParsedSchema {
  readonly #root: AvroType;
  readonly #importedNames: readonly string[];

  constructor(source: SchemaSource) {
    const { root, defined, imported } = parseAvro(source, source.isStored ? "stored" : "new");
    this.#root = root;
    this.#importedNames = [...imported.keys()].filter((name) => !defined.has(name));
  }

  canonical(): string {
    return new AvroPrinter({ known: this.#importedNames }).print(this.#root);
  }

  normalized(): string {
    const style = { known: this.#importedNames, isNormalized: true, sortsValues: true };
    return new AvroPrinter(style).print(this.#root);
  }

  legacyNormalized(): string {
    return new AvroPrinter({ known: this.#importedNames, isNormalized: true }).print(this.#root);
  }

  formatted(format: string): string | undefined {
    return format === "resolved" ? new AvroPrinter({}).print(this.#root) : undefined;
  }

  problemsReading(writer: this): Problems {
    return new AvroCompatibility().problems(this.#root, writer.#root);
  }
}
