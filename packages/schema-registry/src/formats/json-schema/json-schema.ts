import type { Problems } from "../comparison.ts";
import { printJson, type Json, type JsonObject } from "../exact-json.ts";
import { InvalidSchemaError } from "../invalid-schema-error.ts";
import type { CompatibilityOptions, ParsedSchema, SchemaSource } from "../schema-format.ts";
import { JsonCompatibility } from "./json-compatibility.ts";
import { SchemaDocuments } from "./schema-documents.ts";

/** A JSON Schema of any draft from 4 to 2020-12. */
export class JsonSchema implements ParsedSchema {
  readonly #root: Json;
  readonly #targets: ReadonlyMap<JsonObject, Json>;

  constructor(source: SchemaSource) {
    const { root, targets, problem } = new SchemaDocuments(source);
    if (problem !== undefined) throw new InvalidSchemaError(problem);
    this.#root = root;
    this.#targets = targets;
  }

  canonical(): string {
    return printJson(this.#root);
  }

  normalized(): string {
    return printJson(this.#root, { sortsKeys: true });
  }

  legacyNormalized(): string {
    return this.normalized();
  }

  formatted(): undefined {
    return undefined;
  }

  problemsReading(writer: this, { isLenient = false }: CompatibilityOptions): Problems {
    const targets = new Map([...this.#targets, ...writer.#targets]);
    return new JsonCompatibility({ targets, isLenient }).problems(this.#root, writer.#root);
  }
}
