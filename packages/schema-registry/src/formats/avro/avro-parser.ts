import { isStringArray, JsonNumber, parseJson, type Json, type JsonObject } from "../exact-json.ts";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import type { SchemaSource } from "../schema-format.ts";
import { checkDefaults } from "./avro-defaults.ts";
import {
  elementKeys,
  labelOf,
  namespaceOf,
  primitives,
  type AvroEnum,
  type AvroField,
  type AvroRecord,
  type AvroType,
  type Named,
  type NamedType,
} from "./avro-type.ts";

const TYPE_KEYS = "type name namespace doc aliases fields symbols items values size".split(" ");
const FIELD_KEYS = "type name doc aliases default order".split(" ");
const NAME = /^[\p{L}_][\p{L}\p{Nd}_]*$/u;
const NAME_LENGTH_MAX = 512;

interface Scope {
  readonly namespace: string;
  /** The namespace by avsc's rules, where the attribute overrides a dotted name, even if null. */
  readonly dialectNamespace?: string;
  /** The enclosing type or field, for error messages. */
  readonly location: string;
}

/**
 * What a schema is parsed for. Each purpose accepts more than the previous one.
 *
 *   new      registration
 *   stored   also invalid names and defaults, which older registries accepted
 *   serde    also the dialect of avsc, in which any type may have a name and none needs one
 *   scan     also undefined types
 */
type Purpose = "new" | "stored" | "serde" | "scan";

/** Parses a schema after its references. If several references define a type, the first applies. */
export function parseAvro({ text, references = [] }: SchemaSource, purpose: Purpose): AvroParser {
  const imported = new Map<string, NamedType>();
  for (const reference of references) {
    const { defined } = new AvroParser(
      reference.text,
      imported,
      purpose === "new" ? "stored" : purpose,
    );
    for (const [name, type] of defined) if (!imported.has(name)) imported.set(name, type);
  }
  return new AvroParser(text, imported, purpose);
}

/** Returns the types that a schema defines, and those that it needs from references. */
export function scanAvro(text: string): Pick<AvroParser, "defined" | "missing"> {
  return parseAvro({ text }, "scan");
}

/** Parses one Avro schema, following the specification and Apache Avro's Java implementation. */
export class AvroParser {
  /** The named types that the schema defines. */
  readonly defined = new Map<string, NamedType>();
  readonly imported: ReadonlyMap<string, NamedType>;
  /** The full names that a scan found no definition for, in the order of use. */
  readonly missing: string[] = [];
  readonly root: AvroType;
  readonly rootName: string | undefined;
  readonly #purpose: Purpose;
  readonly #allowsAvscDialect: boolean;
  /** Types that have a name, or a different namespace, only by avsc's rules. */
  readonly #avscNamedTypes = new Map<string, AvroType>();

  constructor(text: string, imported: ReadonlyMap<string, NamedType>, purpose: Purpose) {
    this.imported = imported;
    this.#purpose = purpose;
    this.#allowsAvscDialect = purpose === "serde" || purpose === "scan";
    const root = this.#type(parseJson(text), { namespace: "", location: "" });
    this.root = root;
    this.rootName =
      "name" in root ? root.name : [...this.#avscNamedTypes].find(([, type]) => type === root)?.[0];
    if (purpose === "new") checkDefaults(this.defined.values());
  }

  #type(json: Json | undefined, scope: Scope): AvroType {
    if (typeof json === "string") return this.#reference(json, new Map(), scope);
    if (Array.isArray(json)) return this.#union(json, scope);
    if (!(json instanceof Map))
      fail(scope, 'expected a type, such as "string" or "null" in quotes');
    const kind = requiredText(json, "type", scope);
    const type = this.#definition(kind, json, scope);
    const name = this.#allowsAvscDialect ? optionalText(json, "name") : undefined;
    const dialectName = name && qualify(name, { namespace: dialectNamespaceOf(json, scope) });
    if (dialectName && !this.defined.has(dialectName)) this.#avscNamedTypes.set(dialectName, type);
    return type;
  }

  #definition(kind: string, json: JsonObject, scope: Scope): AvroType {
    if (kind === "record" || kind === "error") return this.#record(json, scope);
    if (kind === "enum") return this.#enum(json, scope);
    if (kind === "fixed") return this.#fixed(json, scope);
    const properties = omitKeys(json, TYPE_KEYS);
    if (kind !== "array" && kind !== "map") return this.#reference(kind, properties, scope);
    if (!json.has(elementKeys[kind])) fail(scope, `the ${kind} needs "${elementKeys[kind]}"`);
    return { kind, element: this.#type(json.get(elementKeys[kind]), scope), properties };
  }

  #reference(name: string, properties: JsonObject, scope: Scope): AvroType {
    const bare = this.#allowsAvscDialect ? name.replace(/^\./, "") : name;
    const kind = primitives.find((primitive) => primitive === bare);
    if (kind !== undefined) return { kind, properties };
    const find = (fullName: string): NamedType | undefined =>
      this.defined.get(fullName) ?? this.imported.get(fullName);
    const fullName = qualify(name, scope);
    const found = find(fullName) ?? find(name) ?? this.#avscNamedTypes.get(fullName);
    if (this.#purpose === "scan") {
      if (!this.defined.has(fullName)) this.missing.push(fullName);
      return found ?? { kind: "null", properties };
    }
    const fix = /^(record|enum|fixed|array|map)$/.test(name)
      ? `Nest the definition, as in "type": {"type": "${name}", ...}`
      : "Define it before its first use, or add a schema reference";
    return found ?? fail(scope, `type ${quoted(name)} is not defined. ${fix}`);
  }

  #union(json: Json[], scope: Scope): AvroType {
    const branches = json.map((branch) => this.#type(branch, scope));
    if (branches.some(({ kind }) => kind === "union"))
      fail(scope, "a union cannot contain a union. Merge the two");
    const avscNamedTypes = new Set(this.#avscNamedTypes.values());
    if (this.#purpose !== "scan")
      checkUnique(branches.filter((type) => !avscNamedTypes.has(type)).map(labelOf), scope);
    return { kind: "union", branches };
  }

  #record(json: JsonObject, outer: Scope): AvroRecord {
    const isError = json.get("type") === "error";
    const record = this.#define<AvroRecord>({
      ...this.#parseName(json, outer),
      kind: "record",
      isError,
      fields: new Map(),
    });
    const scope = {
      namespace: namespaceOf(record.name),
      dialectNamespace: dialectNamespaceOf(json, outer),
      location: record.name,
    };

    const fieldsJson = json.get("fields");
    if (!Array.isArray(fieldsJson) || !fieldsJson.every((field) => field instanceof Map))
      fail(scope, '"fields" must be an array of objects');
    const fields = fieldsJson.map((field) => this.#field(field, scope));
    checkUnique(
      fields.map(({ name }) => name),
      scope,
    );

    for (const field of fields) record.fields.set(field.name, field);
    return record;
  }

  #field(json: JsonObject, record: Scope): AvroField {
    const name = requiredText(json, "name", record);
    this.#checkNames([name], record);
    const scope = { ...record, location: `${record.location}.${name}` };

    const order = json.has("order")
      ? requiredText(json, "order", scope).toLowerCase()
      : "ascending";
    if (!/^(ascending|descending|ignore)$/.test(order))
      fail(scope, '"order" must be ascending, descending or ignore');
    const type = this.#type(json.get("type"), scope);

    return {
      name,
      type,
      doc: optionalText(json, "doc"),
      default: defaultOf(json.get("default"), type),
      order: order === "ascending" ? undefined : order,
      aliases:
        this.#allowsAvscDialect && typeof json.get("aliases") === "string"
          ? []
          : [...new Set(aliasesOf(json, scope))],
      properties: omitKeys(json, FIELD_KEYS),
    };
  }

  #enum(json: JsonObject, outer: Scope): AvroEnum {
    const namedType = this.#parseName(json, outer);
    const scope = { ...outer, location: namedType.name };
    const symbols = json.get("symbols");
    if (!isStringArray(symbols)) fail(scope, '"symbols" must be an array of strings');
    this.#checkNames(symbols, scope);
    checkUnique(symbols, scope);
    const fallback = optionalText(json, "default");
    if (fallback !== undefined && !symbols.includes(fallback))
      fail(scope, '"default" must be one of the symbols');
    namedType.properties.delete("default");
    return this.#define({
      ...namedType,
      kind: "enum",
      symbols: new Set(symbols),
      default: fallback,
    });
  }

  #fixed(json: JsonObject, outer: Scope): NamedType {
    const namedType = this.#parseName(json, outer);
    const size = json.get("size");
    const syntax = this.#allowsAvscDialect ? /^\d{1,9}(?:\.0+)?$/ : /^\d{1,9}$/;
    if (!(size instanceof JsonNumber && syntax.test(size.text)))
      fail({ location: namedType.name }, '"size" must be a number of bytes');
    return this.#define({ ...namedType, kind: "fixed", size: Number(size.text) });
  }

  #parseName(json: JsonObject, scope: Scope): Named {
    if (this.#allowsAvscDialect && !json.has("name"))
      json.set("name", `(anonymous ${this.defined.size})`);
    const namespace = optionalText(json, "namespace") ?? scope.namespace;
    const name = qualify(requiredText(json, "name", scope), { namespace });
    if (name.length > NAME_LENGTH_MAX)
      fail(scope, `a type name exceeds ${NAME_LENGTH_MAX} characters`);
    this.#checkNames(name.split("."), scope);
    const aliases = aliasesOf(json, scope).map((alias) =>
      qualify(alias, { namespace: namespaceOf(name) }),
    );
    return {
      name,
      aliases: [...new Set(aliases)],
      doc: optionalText(json, "doc"),
      properties: omitKeys(json, TYPE_KEYS),
    };
  }

  #define<Type extends NamedType>(type: Type): Type {
    if (this.defined.has(type.name) || primitives.some((name) => name === type.name))
      fail(
        { location: type.name },
        "the type is already defined. Refer to it by name, or rename it",
      );
    this.defined.set(type.name, type);
    return type;
  }

  #checkNames(names: readonly string[], scope: Scope): void {
    const invalid = this.#purpose !== "new" ? undefined : names.find((name) => !NAME.test(name));
    if (invalid !== undefined)
      fail(
        scope,
        `${quoted(invalid)} is not a valid name. Use letters, digits and underscores, and do not start with a digit`,
      );
  }
}

function fail({ location }: Pick<Scope, "location">, problem: string): never {
  throw new InvalidSchemaError(
    `At ${location === "" ? "the top level" : quoted(location)}: ${problem}.`,
  );
}

function dialectNamespaceOf(json: JsonObject, scope: Scope): string {
  if (json.has("namespace")) return optionalText(json, "namespace") ?? "";
  return namespaceOf(requiredText(json, "name", scope)) || (scope.dialectNamespace ?? "");
}

function qualify(name: string, { namespace }: Pick<Scope, "namespace">): string {
  return (name.includes(".") ? name : `${namespace}.${name}`).replace(/^\./, "");
}

/** Java accepts a number in quotes as the default of a floating-point field. */
function defaultOf(value: Json | undefined, { kind }: AvroType): Json | undefined {
  const isQuotedNumber =
    typeof value === "string" && Number.isFinite(Number(value) + Number.parseFloat(value));
  return isQuotedNumber && (kind === "float" || kind === "double")
    ? new JsonNumber(Number(value).toExponential())
    : value;
}

function optionalText(json: JsonObject, key: string): string | undefined {
  const value = json.get(key);
  return typeof value === "string" ? value : undefined;
}

function requiredText(json: JsonObject, key: string, scope: Scope): string {
  return optionalText(json, key) ?? fail(scope, `expected a string for "${key}"`);
}

function aliasesOf(json: JsonObject, scope: Scope): string[] {
  const aliases = json.get("aliases") ?? [];
  return isStringArray(aliases) ? aliases : fail(scope, '"aliases" must be an array of strings');
}

function omitKeys(json: JsonObject, keys: readonly string[]): JsonObject {
  return new Map([...json].filter(([key]) => !keys.includes(key)));
}

function checkUnique(names: readonly string[], scope: Scope): void {
  const remaining = new Set(names);
  const repeated = names.find((name) => !remaining.delete(name));
  if (repeated !== undefined) fail(scope, `${quoted(repeated)} appears twice. Remove one`);
}
