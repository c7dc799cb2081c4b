/**
 * Translates parsed documents of any drafts to one schema of draft 2020-12. The result has only
 * validation keywords, `default` and `description`, and every reference has the form `#/$defs/N`.
 * The validator therefore resolves no URI and selects no draft, and cannot disagree with the
 * registry about either.
 */
import { printJson, type Json, type JsonObject } from "../../formats/exact-json.ts";
import { constraintKeywords, keywords } from "../../formats/json-schema/keywords.ts";
import {
  refNotFoundMessage,
  type SchemaDocuments,
} from "../../formats/json-schema/schema-documents.ts";

/** Each dynamic scope copies the definitions, and the number of scopes can be exponential. */
const SCOPES_MAX = 1_000;
const VALIDATION_KEYWORDS = new Set([
  ...Object.keys(constraintKeywords),
  "allOf",
  "anyOf",
  "oneOf",
  "then",
  "else",
]);
const DRAFT_2019_KEYWORD = /^(?:unevaluated|dependent[RS]|m..Contains)/;

type PlainObject = Record<string, unknown>;

/** The outermost schema for each dynamic anchor, and the definitions that use them. */
interface Scope {
  readonly anchors: ReadonlyMap<Json, JsonObject>;
  readonly indexes: Map<Json, number>;
}

export interface BundleOptions {
  /** Overrides `required` for the properties that have a default. */
  readonly defaulted?: "optional" | "required";
}

/** A self-contained schema. */
export class SchemaBundle {
  readonly schema: object;
  /** The original schema of each definition. */
  readonly targets: readonly Json[];
  readonly #documents: SchemaDocuments;
  readonly #defaulted: BundleOptions["defaulted"];
  readonly #anchorsByResource = new Map<Json, Map<Json, JsonObject>>();
  readonly #definitions: [Json, Scope][] = [];
  #scopeCount = 0;

  constructor(documents: SchemaDocuments, { defaulted }: BundleOptions = {}) {
    this.#documents = documents;
    this.#defaulted = defaulted;
    for (const [schema, { resource }] of documents.locations) {
      const anchor = anchorOf(schema);
      if (anchor)
        this.#anchorsByResource.set(
          resource,
          new Map(this.#anchorsByResource.get(resource)).set(anchor, schema),
        );
    }
    const root = this.#createRef(documents.root, { anchors: new Map(), indexes: new Map() });
    const $defs: PlainObject = {};
    // Translating appends definitions, and this loop then reaches them too.
    for (const [index, [schema, scope]] of this.#definitions.entries())
      $defs[index] = this.#translate(schema, scope);
    this.schema = { ...root, $defs };
    this.targets = this.#definitions.map(([target]) => target);
  }

  #createRef(target: Json, scope: Scope): PlainObject {
    if (!scope.indexes.has(target))
      scope.indexes.set(target, this.#definitions.push([target, scope]) - 1);
    return { $ref: `#/$defs/${scope.indexes.get(target)}` };
  }

  #translate(schema: Json, outer: Scope): unknown {
    if (!(schema instanceof Map)) return toPlainValue(schema);

    const { draft, resource } = this.#documents.locations.get(schema)!;
    const scope = this.#enterScope(resource, outer);
    const result = annotationsOf(schema);
    for (const [keyword, value] of schema)
      if (keywordApplies(keyword, draft))
        result[keyword] = this.#translateKeyword(keyword, value, scope);

    const target = this.#targetOf(schema, scope, draft);
    if (target !== undefined) addConstraint(result, this.#createRef(target, scope));
    // `nullable` is an OpenAPI keyword.
    if (schema.get("nullable") === true && "type" in result)
      result["type"] = [result["type"], "null"].flat();
    if (this.#defaulted === "optional" && Array.isArray(result["required"]))
      result["required"] = result["required"].filter((name: string) => !hasDefault(schema, name));
    if (this.#defaulted === "required") {
      const names = Object.keys(result["properties"] ?? {});
      addConstraint(result, { required: names.filter((name) => hasDefault(schema, name)) });
    }

    return upgrade(result);
  }

  #translateKeyword(keyword: string, value: Json, scope: Scope): unknown {
    const { accepts, children } = keywords.get(keyword)!;
    if (children === undefined || !accepts(value)) return toPlainValue(value);
    if (Array.isArray(value)) return value.map((item) => this.#translate(item, scope));
    if (children(value)[0]?.[1] === value) return this.#translate(value, scope);
    return Object.fromEntries(
      Array.from(value as JsonObject, ([name, item]) => [name, this.#translate(item, scope)]),
    );
  }

  #targetOf(schema: JsonObject, { anchors }: Scope, draft: number): Json | undefined {
    if (draft < 2019 && !schema.has("$ref")) return undefined;
    const missing = this.#documents.unresolved.get(schema);
    if (missing !== undefined) throw new TypeError(refNotFoundMessage(missing));
    const target = this.#documents.targets.get(schema);
    if (schema.has("$ref") || !(target instanceof Map)) return target;
    const ref = schema.get("$dynamicRef");
    const anchor = typeof ref === "string" ? (ref.split("#")[1] ?? "") : true;
    return anchorOf(target) === anchor ? (anchors.get(anchor) ?? target) : target;
  }

  #enterScope(resource: Json, outer: Scope): Scope {
    const resourceAnchors = this.#anchorsByResource.get(resource);
    if (
      resourceAnchors === undefined ||
      [...resourceAnchors.keys()].every((anchor) => outer.anchors.has(anchor))
    )
      return outer;
    if (++this.#scopeCount > SCOPES_MAX)
      throw new RangeError(`its dynamic anchors form more than ${SCOPES_MAX} scopes`);
    return { anchors: new Map([...resourceAnchors, ...outer.anchors]), indexes: new Map() };
  }
}

function annotationsOf(schema: JsonObject): PlainObject {
  const [fallback, description] = [schema.get("default"), schema.get("description")];
  return {
    ...(fallback !== undefined && { default: toPlainValue(fallback) }),
    ...(typeof description === "string" && { description }),
  };
}

function keywordApplies(keyword: string, draft: number): boolean {
  if (keyword === "prefixItems") return draft >= 2020;
  return VALIDATION_KEYWORDS.has(keyword) && (draft >= 2019 || !DRAFT_2019_KEYWORD.test(keyword));
}

/** Rewrites the forms that draft 2020-12 or Ajv does not accept. */
function upgrade({
  additionalItems,
  dependentRequired,
  ...schema
}: PlainObject): PlainObject | false {
  // The registry also accepts schemas in `dependentRequired`, as in the older `dependencies`.
  if (dependentRequired !== undefined) addConstraint(schema, { dependencies: dependentRequired });
  if (Array.isArray(schema["items"]))
    Object.assign(schema, { prefixItems: schema["items"], items: additionalItems });
  for (const [exclusive, bound] of [
    ["exclusiveMinimum", "minimum"],
    ["exclusiveMaximum", "maximum"],
  ] as const)
    if (typeof schema[exclusive] === "boolean")
      schema[exclusive] = schema[exclusive] ? schema[bound] : undefined;
  return Array.isArray(schema["enum"]) && schema["enum"].length === 0 ? false : schema;
}

function addConstraint(schema: PlainObject, constraint: PlainObject): void {
  schema["allOf"] = [constraint, schema["allOf"] ?? []].flat();
}

function anchorOf(schema: JsonObject): Json | undefined {
  return schema.get("$dynamicAnchor") ?? schema.get("$recursiveAnchor");
}

function hasDefault(schema: JsonObject, name: string): boolean {
  const property = (schema.get("properties") as JsonObject | undefined)?.get(name);
  return property instanceof Map && property.has("default");
}

function toPlainValue(json: Json): unknown {
  return JSON.parse(printJson(json));
}
