import { stringifyExact } from "@naru/client/tools";
import { decodeText } from "@naru/config";
import { invalidOption } from "../client/registry-options.ts";
import type { LocalSchema, SchemaSource, SchemaType } from "../client/schema-source.ts";
import { compileOrReject } from "./codec.ts";
import { validatorToJsonSchema } from "./json/standard-schema.ts";
import type { SchemaInput, SchemaOptions } from "./serde-options.ts";

/** A serde's own schema, in the forms for registering and for compiling. */
export type OwnSchema = LocalSchema & SchemaSource;

type Import = LocalSchema["imports"][number];
type Reference = Pick<Import, "name" | "subject" | "text">;

/** How the schemas of one format refer to each other. */
export interface LinkRules {
  readonly type: SchemaType;
  /** Returns the names of the other schemas that a text may refer to. */
  readonly namesIn: (text: string) => readonly string[];
  /** Resolves names that do not match a reference literally, such as relative paths. */
  readonly search?: {
    /** Throws if a reference is missing. */
    readonly check: (source: SchemaSource) => unknown;
    readonly find: (
      name: string,
      scope: { from: Reference; references: readonly Reference[] },
    ) => Reference | undefined;
  };
}

/** Links a schema to the references that it uses. */
export function ownSchema(
  format: LinkRules,
  { schema, references = [] }: Pick<SchemaOptions, "schema" | "references">,
): OwnSchema | undefined {
  if (schema === undefined) {
    if (references.length > 0) throw invalidOption("references", "references requires a schema.");
    return undefined;
  }

  return compileOrReject("the schema", () => {
    const textOf = (input: SchemaInput): string => schemaText(input, format.type);
    const supplied = references.map(({ name, subject = name, schema }) => ({
      name,
      subject,
      text: textOf(schema),
    }));
    return withReferences(
      new Linker(format, supplied).link({ name: "", subject: "", text: textOf(schema) }, []),
    );
  });
}

class Linker {
  readonly #format: LinkRules;
  readonly #references: readonly Reference[];
  readonly #imports = new Map<string, Import>();

  constructor(format: LinkRules, references: readonly Reference[]) {
    this.#format = format;
    this.#references = references;
  }

  link(from: Reference, parents: readonly string[]): LocalSchema {
    const { type, namesIn, search } = this.#format;
    const references = this.#references;
    const names = [...new Set(namesIn(from.text))];

    const linkWith = (find: (name: string) => Reference | undefined): LocalSchema => {
      const imports = names.flatMap((name) => {
        const reference = find(name);
        return reference === undefined || reference === from
          ? []
          : this.#import(name, reference, parents);
      });
      return { type, text: from.text, imports };
    };
    const findReference = (name: string) => references.find((each) => each.name === name);

    const linkedByExactName = linkWith(findReference);
    try {
      // References are part of a schema's identity, so none is added unless it is needed.
      if (linkedByExactName.imports.length < names.length)
        search?.check(withReferences(linkedByExactName));
      return linkedByExactName;
    } catch {
      return linkWith((name) => findReference(name) ?? search?.find(name, { from, references }));
    }
  }

  #import(name: string, reference: Reference, parents: readonly string[]): Import {
    const { subject } = reference;
    const path = [...parents, reference.name];
    if (parents.includes(reference.name))
      throw new Error(`its references form a cycle: ${path.join(" -> ")}`);
    const linked = this.#imports.get(name) ?? { ...this.link(reference, path), name, subject };
    const first = this.#imports.get(name) ?? linked;
    if (first.subject !== subject)
      throw new Error(
        `${name} refers to both ${first.subject} and ${subject}. Give each a distinct name`,
      );
    this.#imports.set(name, linked);
    return linked;
  }
}

/** Adds the list of direct and indirect references, in dependency order. */
function withReferences(root: LocalSchema): OwnSchema {
  const references = new Set<Import>();
  const visit = ({ imports }: LocalSchema): void => {
    for (const each of imports) {
      if (!references.has(each)) visit(each);
      references.add(each);
    }
  };
  visit(root);
  return { ...root, references: [...references] };
}

/** Returns the text that is registered for a schema. */
export function schemaText(input: SchemaInput, type: SchemaType): string {
  if (ArrayBuffer.isView(input))
    return schemaText(decodeText(input as Uint8Array, "the schema"), type);
  if (typeof input !== "string") return stringifyExact(validatorToJsonSchema(input, type));
  const text = input.replace(/^\uFEFF/, "").replaceAll("\r\n", "\n");
  // A bare Avro primitive type name is a valid schema, and needs quotes to be JSON.
  return /^(?!true|false)[a-z]+$/.test(text) ? `"${text}"` : text;
}
