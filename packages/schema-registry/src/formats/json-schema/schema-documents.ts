import { parseJson, type Json, type JsonObject } from "../exact-json.ts";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import type { SchemaSource } from "../schema-format.ts";
import { isSchema, keywords, referenceKeywords } from "./keywords.ts";

const DEFAULT_BASE = "schema://registry/";
const URI_LENGTH_MAX = 2_048;
const DEFAULT_DRAFT = 7;

/** The position of a subschema. */
export interface SchemaLocation {
  readonly base: string;
  readonly path: string;
  /** 4, 6, 7, 2019 or 2020. */
  readonly draft: number;
  /** The enclosing document, or the nearest schema with a URI of its own. */
  readonly resource: Json;
}

/** Parses a JSON Schema and resolves each `$ref` among its references. Never fetches a URL. */
export class SchemaDocuments {
  readonly root: Json;
  /** The schema that each `$ref` points to, by the schema that contains the `$ref`. */
  readonly targets = new Map<JsonObject, Json>();
  readonly locations = new Map<JsonObject, SchemaLocation>();
  /** The references that have no target, by the schema that contains them. */
  readonly unresolved = new Map<JsonObject, string>();
  /** The first error. A serde can still use a schema if the error is in an unused definition. */
  problem: string | undefined;
  readonly #byName = new Map<string, Json>();
  readonly #byUri = new Map<string, Json>();
  /** The objects under unknown keywords, which are schemas only if a `$ref` points to them. */
  readonly #annotations = new Map<JsonObject, SchemaLocation>();

  constructor({ text, references = [] }: SchemaSource) {
    this.root = parseJson(text);
    for (const { name, text } of references)
      if (!this.#byName.has(name)) this.#byName.set(name, parseJson(text));
    this.#visitDocuments();

    // Resolving can add schemas under unknown keywords, and this loop then reaches them too.
    for (const [schema, location] of this.locations) {
      const ref = referenceKeywords
        .map((name) => schema.get(name))
        .find((value) => typeof value === "string");
      if (ref === undefined) continue;
      const target = this.#resolve(ref, location) ?? this.#findInAnnotations(ref, location);
      if (target !== undefined) {
        this.targets.set(schema, target);
      } else {
        this.unresolved.set(schema, ref);
        this.#report(location, refNotFoundMessage(ref));
      }
    }
  }

  #visitDocuments(): void {
    const draft = draftOf(this.root) ?? DEFAULT_DRAFT;
    for (const [name, resource] of [...this.#byName, ["", this.root] as const]) {
      const base = documentUri(name);
      this.#byUri.set(base, resource);
      this.#visit(resource, {
        base,
        path: `${name}#`,
        draft: draftOf(resource) ?? draft,
        resource,
      });
    }
    // The name of a reference may also be relative to the `$id` of the root.
    const root = this.locations.get(this.root as JsonObject) ?? { base: DEFAULT_BASE };
    for (const [name, document] of this.#byName) {
      const uri = resolveUri(name, root);
      if (!this.#byUri.has(uri)) this.#byUri.set(uri, document);
    }
  }

  #visit(schema: Json, outer: SchemaLocation): void {
    if (typeof schema === "boolean") return;
    if (!(schema instanceof Map))
      return this.#report(outer, "a schema must be an object or a boolean");
    if (this.locations.has(schema)) return;
    const location = this.#indexIdentifiers(schema, outer);
    this.locations.set(schema, location);
    for (const [keyword, value] of schema) this.#visitKeyword(keyword, value, location);
  }

  #visitKeyword(keyword: string, value: Json, location: SchemaLocation): void {
    const syntax = keywords.get(keyword);
    if (syntax === undefined) {
      if (value instanceof Map) this.#annotations.set(value, location);
      return;
    }
    if (!syntax.accepts(value))
      return this.#report(location, `"${keyword}" must be ${syntax.expected}`);
    for (const [suffix, child] of syntax.children?.(value) ?? [])
      this.#visit(child, { ...location, path: `${location.path}/${keyword}${suffix}` });
  }

  /** Indexes a schema by its identifiers. After draft 4, `id` does not start a resource. */
  #indexIdentifiers(schema: JsonObject, outer: SchemaLocation): SchemaLocation {
    const uri = uriOf(schema, outer) ?? outer.base;
    if (uri !== outer.base) this.#byUri.set(uri, schema);
    const base = uri.split("#")[0]!;
    for (const anchor of [schema.get("$anchor"), schema.get("$dynamicAnchor")])
      if (typeof anchor === "string") this.#byUri.set(`${base}#${anchor}`, schema);
    const draft = draftOf(schema) ?? outer.draft;
    const isResource = base !== outer.base && schema.has(draft === 4 ? "id" : "$id");
    return { ...outer, base, ...(isResource && { resource: schema, draft }) };
  }

  #resolve(ref: string, location: SchemaLocation): Json | undefined {
    const [name = "", fragment = ""] = ref.split("#");
    const uri = name === "" ? location.base : resolveUri(name, location);
    // A URI is not always unique, so the enclosing resource and the literal name come first.
    const isLocal =
      name === "" || uri === this.locations.get(location.resource as JsonObject)?.base;
    const documents = [
      isLocal ? location.resource : undefined,
      uri === documentUri(name) ? this.#byName.get(name) : undefined,
      this.#byUri.get(uri),
      this.#byName.get(name),
      this.#byName.get(ref),
    ].filter((document) => document !== undefined);
    for (const document of documents) {
      const target = this.#find(document, fragment);
      if (target !== undefined) return target;
    }
    return /^https?:\/\/json-schema\.org\//.test(uri) && documents.length === 0 ? true : undefined;
  }

  #find(document: Json, fragment: string): Json | undefined {
    const location = this.locations.get(document as JsonObject);
    if (location === undefined) return fragment === "" ? document : undefined;
    const target = /^[^/]/.test(fragment) ? undefined : followPointer(document, fragment);
    if (!isSchema(target))
      return fragment === "/" ? document : this.#byUri.get(`${location.base}#${fragment}`);
    this.#visit(target!, { ...location, path: `#${fragment}` });
    return target;
  }

  #findInAnnotations(ref: string, from: SchemaLocation): Json | undefined {
    for (const [object, location] of this.#annotations) {
      this.#annotations.delete(object);
      if (uriOf(object, location) !== undefined || object.has("$anchor"))
        this.#visit(object, location);
      else
        for (const member of object.values())
          if (member instanceof Map) this.#annotations.set(member, location);
    }
    return this.#resolve(ref, from);
  }

  #report({ path }: SchemaLocation, problem: string): void {
    this.problem ??= `At ${quoted(path)}: ${problem}.`;
  }
}

/** Describes a `$ref` that has no target. */
export function refNotFoundMessage(ref: string): string {
  return `$ref ${quoted(ref)} was not found. Correct it, or add a schema reference with this name`;
}

/** Returns the URI of a reference name. `from` is the name of the referring document. */
export function documentUri(name: string, { from = "" } = {}): string {
  return resolveUri(name, { base: resolveUri(from, { base: DEFAULT_BASE }) });
}

function uriOf(schema: JsonObject, outer: SchemaLocation): string | undefined {
  const id = schema.get("$id") ?? schema.get("id");
  return typeof id === "string" ? resolveUri(id, outer) : undefined;
}

function draftOf(schema: Json): number | undefined {
  const uri = schema instanceof Map ? schema.get("$schema") : undefined;
  const draft =
    typeof uri === "string" ? /(?<=draft-0)[467]|2019(?=-09)|2020(?=-12)/.exec(uri) : null;
  return draft === null ? undefined : Number(draft[0]);
}

/** A relative name stays unresolved if the base, such as a URN, has no path. */
function resolveUri(name: string, { base }: { base: string }): string {
  const uri = URL.canParse(name, base) ? new URL(name, base).href : name;
  if (uri.length > URI_LENGTH_MAX)
    throw new InvalidSchemaError(`The URI ${quoted(uri)} exceeds ${URI_LENGTH_MAX} characters.`);
  return uri.replace(/#$/, "");
}

/** Evaluates a percent-encoded JSON Pointer. */
function followPointer(document: Json, pointer: string): Json | undefined {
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
