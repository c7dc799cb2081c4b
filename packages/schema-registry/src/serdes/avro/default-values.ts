import { DEFAULT_STEPS_MAX } from "../../formats/avro/avro-defaults.ts";
import type { AvroField, AvroRecord, AvroType } from "../../formats/avro/avro-type.ts";
import { JsonNumber, type Json, type JsonObject } from "../../formats/exact-json.ts";
import { conversionOf } from "./logical-types.ts";
import { scalarOf } from "./scalar-types.ts";
import { hasSeveralRecords } from "./type-matching.ts";

/**
 * Returns a function that creates a field's default value. It throws if the default is invalid, so
 * a schema with such a default is usable for all data that has the field.
 */
export function defaultValueFactory(field: AvroField): () => unknown {
  let constant: unknown;
  return () => {
    if (constant !== undefined) return constant;
    const value = new DefaultDecoder().decode(field.type, field.default);
    if (value === undefined)
      throw new TypeError(`the default of field ${field.name} does not match its type`);
    if (typeof value !== "object" || value === null) constant = value;
    return value;
  };
}

/** Converts the JSON form of a default to a value. Returns undefined for a mismatch. */
class DefaultDecoder {
  #stepCount = 0;

  decode(type: AvroType, json: Json | undefined): unknown {
    if (++this.#stepCount > DEFAULT_STEPS_MAX)
      throw new RangeError(`a default exceeds the limit of ${DEFAULT_STEPS_MAX} steps`);
    if (json === undefined) return undefined;
    if (type.kind === "union") return this.#union(type, json);
    if (type.kind === "record") return this.#record(type, json);
    if (type.kind === "map" && json instanceof Map)
      return objectOf(Array.from(json, ([key, item]) => [key, this.decode(type.element, item)]));
    if (type.kind !== "array" || !Array.isArray(json)) return scalarValue(type, json);
    const items = json.map((item) => this.decode(type.element, item));
    return items.includes(undefined) ? undefined : items;
  }

  /** A default may match any branch, as in Avro 1.12. */
  #union(union: AvroType & { kind: "union" }, json: Json): unknown {
    const rankOf = ({ kind }: AvroType): number =>
      Number(kind === "record" && !(json instanceof Map));
    for (const branch of union.branches.toSorted((a, b) => rankOf(a) - rankOf(b))) {
      const value = this.decode(branch, json);
      if (value === undefined) continue;
      return branch.kind === "record" && hasSeveralRecords(union)
        ? { $type: branch.name, ...value }
        : value;
    }
    return undefined;
  }

  /** Schemas in older registries have defaults such as `""` and `[]` in place of `{}`. */
  #record({ fields }: AvroRecord, json: Json): unknown {
    if (json === null && fields.size > 0) return undefined;
    const object: JsonObject = json instanceof Map ? json : new Map();
    const entries: [string, unknown][] = [];
    for (const { name, type, default: fallback } of fields.values()) {
      const value = this.decode(type, object.has(name) ? object.get(name) : fallback);
      if (value === undefined) return undefined;
      entries.push([name, value]);
    }
    return Object.fromEntries(entries);
  }
}

function objectOf(entries: readonly [string, unknown][]): object | undefined {
  return entries.some(([, value]) => value === undefined) ? undefined : Object.fromEntries(entries);
}

function scalarValue(type: AvroType, json: Json): unknown {
  const parsed = parseScalar(type, json);
  if (!scalarOf(type)?.accepts(parsed)) return undefined;
  const stored = type.kind === "long" ? BigInt(parsed as number) : parsed;
  return conversionOf(type)?.read(stored as never) ?? stored;
}

function parseScalar({ kind }: AvroType, json: Json): unknown {
  if (json instanceof JsonNumber)
    return kind === "long" && /^-?\d+$/.test(json.text) ? BigInt(json.text) : Number(json.text);
  if (typeof json !== "string") return json;
  if (kind === "bytes" || kind === "fixed") return Buffer.from(json, "latin1");
  return (kind === "float" || kind === "double") && /^(?:NaN|-?Infinity)$/.test(json)
    ? Number(json)
    : json;
}
