import { stringifyExact } from "@naru/client/tools";
import { decodeText } from "@naru/config";
import { invalidOption } from "../client/registry-options.ts";
import type { LocalSchema, SchemaSource, SchemaType } from "../client/schema-source.ts";
import { compiled } from "./codec.ts";
import type { SchemaInput, SchemaOptions } from "./serde-options.ts";

/** A serde's own schema, in the forms for registering and for compiling. */
export type OwnSchema = LocalSchema & SchemaSource;

/** Links a schema to its references. `namesIn` returns the names that a text may refer to. */
export function ownSchema(
  type: SchemaType,
  { schema, references = [] }: Pick<SchemaOptions, "schema" | "references">,
  namesIn: (text: string) => readonly string[],
): OwnSchema | undefined {
  if (schema === undefined) {
    if (references.length > 0) throw invalidOption("references", "references requires a schema.");
    return undefined;
  }
  const linked = new Map<string, LocalSchema["imports"][number]>();
  const link = (input: SchemaInput, parents: readonly string[]): LocalSchema => {
    const text = schemaText(input);
    const imports = [...new Set(namesIn(text))].flatMap((name) => {
      const reference = references.find((each) => each.name === name);
      if (reference === undefined || name === parents.at(-1)) return [];
      if (parents.includes(name))
        throw new Error(`its references form a cycle: ${[...parents, name].join(" -> ")}`);
      const { subject = name } = reference;
      if (!linked.has(name))
        linked.set(name, { ...link(reference.schema, [...parents, name]), name, subject });
      return [linked.get(name)!];
    });
    return { type, text, imports };
  };
  const root = compiled("the schema", () => link(schema, []));
  return { ...root, references: [...linked.values()] };
}

function schemaText(input: SchemaInput): string {
  if (ArrayBuffer.isView(input)) return schemaText(decodeText(input as Uint8Array, "the schema"));
  if (typeof input !== "string") return stringifyExact(input);
  const text = input.replace(/^\uFEFF/, "").replaceAll("\r\n", "\n");
  // The name of an Avro primitive type is a schema.
  return /^(?!true|false)[a-z]+$/.test(text) ? `"${text}"` : text;
}
