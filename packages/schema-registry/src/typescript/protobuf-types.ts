import {
  create,
  ScalarType,
  type DescEnum,
  type DescField,
  type DescMessage,
  type DescOneof,
} from "@bufbuild/protobuf";
import { scalarZeroValue } from "@bufbuild/protobuf/reflect";
import { FeatureSet_FieldPresence as Presence } from "@bufbuild/protobuf/wkt";
import { stringifyExact } from "@naru/client/tools";
import type { SchemaSource } from "../client/schema-source.ts";
import { ProtoFile } from "../serdes/protobuf/proto-file.ts";
import { isJsonObject, isUnwrapped } from "../serdes/protobuf/well-known-types.ts";
import {
  arrayType,
  objectType,
  unionType,
  type Declarations,
  type Property,
  type Side,
} from "./declarations.ts";

const UNKNOWN_FIELDS: Property = {
  name: "$unknown",
  type: "{ no: number; wireType: number; data: Uint8Array }[]",
  isOptional: true,
};

/** Declares the types of all messages of a schema. `name` stands for the first message. */
export function declareProtobuf(name: string, source: SchemaSource, module: Declarations): void {
  const { types } = ProtoFile.of(source);
  for (const side of ["output", "input"] as const) {
    const [first] = types.map((type) => messageType(type, side, module));
    if (first !== undefined) module.alias({ name, side }, first);
  }
}

function messageType(type: DescMessage, side: Side, module: Declarations): string {
  return module.declare({ key: definitionOf(type), name: nameOf(type), side }, () => {
    const empty = create(type);
    const properties = type.members.map((member) => ({
      name: member.localName,
      type: memberType(member, side, module),
      isOptional:
        side === "output"
          ? !(member.localName in empty)
          : member.kind === "oneof" || member.presence !== Presence.LEGACY_REQUIRED,
    }));
    const tag = { name: "$typeName", type: `"${type.typeName}"`, isOptional: side === "input" };
    const object = objectType([tag, ...properties, UNKNOWN_FIELDS]);
    const acceptsDate = side === "input" && type.typeName === "google.protobuf.Timestamp";
    return acceptsDate ? `Date | ${object}` : object;
  });
}

function memberType(member: DescField | DescOneof, side: Side, module: Declarations): string {
  if (member.kind === "oneof") {
    const cases = member.fields.map(
      (field) => `{ case: "${field.localName}"; value: ${valueType(field, side, module)} }`,
    );
    return unionType([...cases, "{ case: undefined; value?: undefined }"]);
  }
  const value = valueType(member, side, module);
  if (member.fieldKind === "list") return arrayType(value, side);
  return member.fieldKind === "map" ? objectType([], value) : value;
}

/** Returns the type of a singular value, a list item or a map value. */
function valueType(field: DescField, side: Side, module: Declarations): string {
  if (field.enum !== undefined) return enumType(field.enum, side, module);
  if (field.message === undefined) return scalarType(field, side);
  if (isJsonObject(field)) return objectType([], "unknown");
  if (isUnwrapped(field)) return scalarType(field.message.fields[0]!, side);
  return messageType(field.message, side, module);
}

function scalarType(field: DescField, side: Side): string {
  if (field.scalar === ScalarType.BYTES) return "Uint8Array";
  const type = typeof scalarZeroValue(field.scalar!, "longAsString" in field && field.longAsString);
  return type === "bigint" && side === "input" ? "bigint | number" : type;
}

/** A newer writer may use any number, so the declared numbers are only documented. */
function enumType(type: DescEnum, side: Side, module: Declarations): string {
  const doc = type.values.map(({ name, number }) => `${name} = ${number}`).join(", ");
  const names = side === "input" ? type.values.map(({ name }) => `"${name}"`) : [];
  return module.declare({ key: `${type.typeName} ${doc}`, name: nameOf(type), side, doc }, () =>
    unionType([...names, "number"]),
  );
}

function nameOf({ parent, name }: DescMessage | DescEnum): string {
  return parent === undefined ? name : `${nameOf(parent)}_${name}`;
}

/** Two schemas share a declaration only if they have the same version of every type in it. */
function definitionOf(root: DescMessage): string {
  const types = new Set<DescMessage | DescEnum | undefined>([root]);
  // The set grows while it is iterated.
  for (const type of types)
    if (type?.kind === "message")
      for (const field of type.fields) types.add(field.message ?? field.enum);
  return stringifyExact(
    Array.from(types, (type) => type && [type.typeName, type.file.edition, type.proto]),
  );
}
