import { formatDouble } from "@naru/runtime";
import { JsonNumber, printJson, type Json, type JsonObject } from "../exact-json.ts";
import { InvalidSchemaError, NESTING_MAX } from "../invalid-schema-error.ts";
import {
  elementKeys,
  namespaceOf,
  simpleNameOf,
  type AvroField,
  type AvroType,
  type NamedType,
} from "./avro-type.ts";

type Entries = readonly (readonly [string, Json | undefined])[];

/** Prints one Avro schema as Java's `Schema.toString` does, or in normalized form. */
export class AvroPrinter {
  readonly #definedNames: Set<string>;
  readonly #isNormalized: boolean;
  readonly #sortsValues: boolean;
  #depth = 0;

  /** The types in `known` are printed by name only. */
  constructor({
    known = [],
    isNormalized = false,
    sortsValues = false,
  }: {
    known?: readonly string[];
    isNormalized?: boolean;
    /** Sorts the keys within defaults and the values of properties. */
    sortsValues?: boolean;
  }) {
    this.#definedNames = new Set(known);
    this.#isNormalized = isNormalized;
    this.#sortsValues = sortsValues;
  }

  print(type: AvroType): string {
    const number = (text: string): string =>
      /[.e]/i.test(text) && Number.isFinite(Number(text)) ? formatDouble(Number(text)) : text;
    return printJson(this.#type(type, ""), { number });
  }

  #type(type: AvroType, namespace: string): Json {
    // Inlining references can nest deeper than any of the parsed texts.
    if (this.#depth > NESTING_MAX)
      throw new InvalidSchemaError(
        `With its references inlined, the schema exceeds ${NESTING_MAX} levels of nesting.`,
      );
    this.#depth += 1;
    const json =
      "name" in type ? this.#namedType(type, namespace) : this.#unnamedType(type, namespace);
    this.#depth -= 1;
    return json;
  }

  #unnamedType(type: Exclude<AvroType, NamedType>, namespace: string): Json {
    if (type.kind === "union") return type.branches.map((branch) => this.#type(branch, namespace));
    const element: Entries =
      "element" in type ? [[elementKeys[type.kind], this.#type(type.element, namespace)]] : [];
    const json = objectOf([["type", type.kind], ...element, ...this.#properties(type)]);
    return json.size === 1 ? type.kind : json;
  }

  #namedType(type: NamedType, outer: string): Json {
    if (this.#definedNames.has(type.name))
      return this.#relativeName(type.name, { namespace: outer });
    this.#definedNames.add(type.name);

    const namespace = namespaceOf(type.name);
    const kind = type.kind === "record" && type.isError ? "error" : type.kind;
    const isImplied = namespace === outer || (this.#isNormalized && namespace !== "");
    const head: Entries = this.#isNormalized
      ? [
          ["name", type.name],
          ["type", kind],
        ]
      : [
          ["type", kind],
          ["name", simpleNameOf(type.name)],
        ];

    const aliases = type.aliases.map((alias) =>
      namespace !== "" && !alias.includes(".")
        ? `.${alias}`
        : this.#relativeName(alias, { namespace }),
    );
    return objectOf([
      ...head,
      ["namespace", isImplied ? undefined : namespace],
      ["doc", type.doc],
      ...this.#content(type, namespace),
      ...this.#properties(type),
      ["aliases", this.#aliases(aliases)],
    ]);
  }

  #content(type: NamedType, namespace: string): Entries {
    if (type.kind === "fixed") return [["size", new JsonNumber(String(type.size))]];
    if (type.kind === "enum")
      return [
        ["symbols", [...type.symbols]],
        ["default", type.default],
      ];
    return [["fields", Array.from(type.fields.values(), (field) => this.#field(field, namespace))]];
  }

  #field(field: AvroField, namespace: string): Json {
    return objectOf([
      ["name", field.name],
      ["type", this.#type(field.type, namespace)],
      ["doc", field.doc],
      ["default", field.default && this.#value(field.default)],
      ["order", field.order],
      ["aliases", this.#aliases(field.aliases)],
      ...this.#properties(field),
    ]);
  }

  #relativeName(name: string, { namespace }: { namespace: string }): string {
    const simple = simpleNameOf(name);
    const isKeyword =
      /^(null|boolean|int|long|float|double|bytes|string|record|enum|array|map|union|fixed)$/.test(
        simple,
      );
    return this.#isNormalized || isKeyword || namespaceOf(name) !== namespace ? name : simple;
  }

  #aliases(aliases: readonly string[]): Json | undefined {
    if (aliases.length === 0) return undefined;
    return this.#isNormalized ? aliases.toSorted() : [...aliases];
  }

  #properties({ properties }: { properties: JsonObject }): Entries {
    return this.#isNormalized ? this.#sortedEntries(properties) : [...properties];
  }

  #sortedEntries(object: JsonObject): Entries {
    return [...object.keys()].sort().map((key) => [key, this.#value(object.get(key)!)]);
  }

  #value(value: Json): Json {
    if (!this.#sortsValues) return value;
    if (Array.isArray(value)) return value.map((item) => this.#value(item));
    return value instanceof Map ? objectOf(this.#sortedEntries(value)) : value;
  }
}

function objectOf(entries: Entries): JsonObject {
  return new Map(entries.filter((entry): entry is [string, Json] => entry[1] !== undefined));
}
