import type { Json, JsonObject } from "../exact-json.ts";

export const primitives = [
  "null",
  "boolean",
  "int",
  "long",
  "float",
  "double",
  "bytes",
  "string",
] as const;

interface Annotated {
  /** Attributes that do not affect the binary encoding, including `logicalType`. */
  readonly properties: JsonObject;
}

export interface Named extends Annotated {
  /** The full name of a type, or the name of a field. Aliases have the same form. */
  readonly name: string;
  readonly aliases: readonly string[];
  readonly doc: string | undefined;
}

export interface AvroField extends Named {
  readonly type: AvroType;
  readonly default: Json | undefined;
  readonly order: string | undefined;
}

export interface AvroRecord extends Named {
  readonly kind: "record";
  readonly isError: boolean;
  readonly fields: Map<string, AvroField>;
}

export interface AvroEnum extends Named {
  readonly kind: "enum";
  readonly symbols: ReadonlySet<string>;
  readonly default: string | undefined;
}

export type NamedType =
  | AvroRecord
  | AvroEnum
  | (Named & { readonly kind: "fixed"; readonly size: number });

/** A parsed Avro type. Recursive types form cycles. */
export type AvroType =
  | NamedType
  | (Annotated & { readonly kind: (typeof primitives)[number] })
  | (Annotated & { readonly kind: "array" | "map"; readonly element: AvroType })
  | { readonly kind: "union"; readonly branches: readonly AvroType[] };

/** The attribute that holds the element type of each collection. */
export const elementKeys = { array: "items", map: "values" } as const;

/** For each reader type, the other writer types that it can read. */
const promotions: Partial<Record<AvroType["kind"], readonly AvroType["kind"][]>> = {
  long: ["int"],
  float: ["int", "long"],
  double: ["int", "long", "float"],
  string: ["bytes"],
  bytes: ["string"],
};

/** Returns whether schema resolution converts one primitive type to another. */
export function isPromotion({ from, to }: { from: AvroType; to: AvroType }): boolean {
  return promotions[to.kind]?.includes(from.kind) ?? false;
}

/** Returns the `logicalType` attribute, or an empty string. */
export function logicalTypeOf(type: AvroType): string {
  const name = type.kind === "union" ? undefined : type.properties.get("logicalType");
  return typeof name === "string" ? name : "";
}

/** Returns the part of a full name before its last dot. */
export function namespaceOf(fullName: string): string {
  return fullName.slice(0, Math.max(0, fullName.lastIndexOf(".")));
}

/** Returns the part of a full name after its last dot. */
export function simpleNameOf(fullName: string): string {
  return fullName.slice(fullName.lastIndexOf(".") + 1);
}

/** Returns the name that distinguishes a type within a union. */
export function labelOf(type: AvroType): string {
  return "name" in type ? type.name : type.kind;
}
