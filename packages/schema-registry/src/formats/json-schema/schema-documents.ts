import type { Json, JsonObject } from "../exact-json.ts";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import { isSchema, keywords, referenceKeywords } from "./keywords.ts";

const DEFAULT_BASE = "schema://registry/";
const URI_LENGTH_MAX = 2_048;

/** Validates a JSON Schema and resolves each `$ref` among its references. Never fetches a URL. */
export class SchemaDocuments {
  /** The schema that each `$ref` points to, by the schema that contains the `$ref`. */
  readonly targets = new Map<JsonObject, Json>();
  readonly #byName: ReadonlyMap<string, Json>;
  readonly #byUri = new Map<string, Json>();
  readonly #places = new Map<Json, { base: string; path: string }>();

  constructor(root: Json, references: ReadonlyMap<string, Json>) {
    this.#byName = references;
    for (const [name, document] of [...references, ["", root] as const]) {
      const base = resolveUri(name, { base: DEFAULT_BASE });
      this.#byUri.set(base, document);
      this.#visit(document, { base, path: `${name}#` });
    }
    // Resolving can add schemas under unknown keywords, and this loop then reaches them too.
    for (const [schema, place] of this.#places) {
      const ref = referenceKeywords
        .map((name) => (schema as JsonObject).get(name))
        .find((value) => typeof value === "string");
      if (ref !== undefined) this.targets.set(schema as JsonObject, this.#resolve(ref, place));
    }
  }

  #visit(schema: Json, { base: outer, path }: { base: string; path: string }): void {
    if (typeof schema === "boolean" || this.#places.has(schema)) return;
    if (!(schema instanceof Map))
      throw new InvalidSchemaError(`At ${quoted(path)}: a schema must be an object or a boolean.`);
    const base = this.#identify(schema, outer);
    this.#places.set(schema, { base, path });
    for (const [keyword, value] of schema) {
      const syntax = keywords.get(keyword);
      if (syntax === undefined) continue;
      if (!syntax.accepts(value))
        throw new InvalidSchemaError(
          `At ${quoted(path)}: "${keyword}" must be ${syntax.expected}.`,
        );
      for (const [suffix, child] of syntax.children?.(value) ?? [])
        this.#visit(child, { base, path: `${path}/${keyword}${suffix}` });
    }
  }

  /** Indexes a schema by its identifiers, and returns its base URI. */
  #identify(schema: JsonObject, outer: string): string {
    const id = schema.get("$id") ?? schema.get("id");
    const uri = typeof id === "string" ? resolveUri(id, { base: outer }) : outer;
    if (uri !== outer) this.#byUri.set(uri, schema);
    const base = uri.split("#")[0]!;
    for (const anchor of [schema.get("$anchor"), schema.get("$dynamicAnchor")])
      if (typeof anchor === "string") this.#byUri.set(`${base}#${anchor}`, schema);
    return base;
  }

  #resolve(ref: string, { base, path }: { base: string; path: string }): Json {
    const [name = "", fragment = ""] = ref.split("#");
    const uri = name === "" ? base : resolveUri(name, { base });
    const document = this.#byUri.get(uri) ?? this.#byName.get(name) ?? this.#byName.get(ref);
    if (document === undefined && /^https?:\/\/json-schema\.org\//.test(uri)) return true;
    const target = document === undefined ? undefined : this.#find(document, fragment);
    if (target !== undefined) return target;
    throw new InvalidSchemaError(
      `At ${quoted(path)}: $ref ${quoted(ref)} was not found. Correct it, or add a schema reference with this name.`,
    );
  }

  #find(document: Json, fragment: string): Json | undefined {
    const base = this.#places.get(document)?.base ?? DEFAULT_BASE;
    const target = /^[^/]/.test(fragment) ? undefined : follow(document, fragment);
    if (!isSchema(target)) return this.#byUri.get(`${base}#${fragment}`);
    this.#visit(target!, { base, path: `#${fragment}` });
    return target;
  }
}

/** A relative name stays unresolved if the base, such as a URN, has no path. */
function resolveUri(name: string, { base }: { base: string }): string {
  const uri = URL.canParse(name, base) ? new URL(name, base).href : name;
  if (uri.length > URI_LENGTH_MAX)
    throw new InvalidSchemaError(`The URI ${quoted(uri)} exceeds ${URI_LENGTH_MAX} characters.`);
  return uri.replace(/#$/, "");
}

/** Evaluates a percent-encoded JSON Pointer. */
function follow(document: Json, pointer: string): Json | undefined {
  const decoded = pointer.replaceAll(/(%[\da-f]{2})+/gi, (hex) =>
    Buffer.from(hex.replaceAll("%", ""), "hex").toString(),
  );
  let value: Json | undefined = document;
  for (const part of decoded.split("/").slice(1)) {
    if (value instanceof Map) value = value.get(part.replaceAll("~1", "/").replaceAll("~0", "~"));
    else value = Array.isArray(value) ? value[Number(part)] : undefined;
  }
  return value;
}
