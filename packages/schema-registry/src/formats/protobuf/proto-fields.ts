import {
  FieldDescriptorProto_Type as Type,
  type DescriptorProto,
  type FieldDescriptorProto,
} from "@bufbuild/protobuf/wkt";

export const FIELD_NUMBER_MAX = 2 ** 29 - 1;
export const ENUM_NUMBER_MAX = 2 ** 31 - 1;

/** The scalar types by keyword. */
export const scalarTypes: ReadonlyMap<string, Type> = new Map(
  Object.values(Type)
    .filter((type) => typeof type === "number")
    .filter((type) => ![Type.GROUP, Type.MESSAGE, Type.ENUM].includes(type))
    .map((type) => [keywordOf(type), type]),
);

/** Scalar types that share a wire encoding. */
const wireCompatibleTypes: readonly (readonly Type[])[] = [
  [Type.INT32, Type.INT64, Type.UINT32, Type.UINT64, Type.BOOL, Type.ENUM],
  [Type.SINT32, Type.SINT64],
  [Type.STRING, Type.BYTES],
  [Type.FIXED32, Type.SFIXED32],
  [Type.FIXED64, Type.SFIXED64],
];

/** Returns the same type for all fields that share a wire encoding. */
export function encodingOf({ type }: FieldDescriptorProto): Type {
  return wireCompatibleTypes.find((types) => types.includes(type))?.[0] ?? type;
}

/** Returns the name of a type in `.proto` text, such as `int32`. */
export function keywordOf(type: Type): string {
  return Type[type].toLowerCase();
}

/** Returns the JSON name of a field without a `json_name` option. */
export function jsonNameOf(fieldName: string): string {
  return fieldName.replaceAll(/_+(.?)/g, (_, next: string) => next.toUpperCase());
}

/** Returns the name of the message that protoc generates for a map field. */
export function mapEntryNameOf(fieldName: string): string {
  return `${jsonNameOf(`_${fieldName}`)}Entry`;
}

/** Returns the name of a field's oneof, ignoring the synthetic oneof of a proto3 optional field. */
export function oneofOf(message: DescriptorProto, field: FieldDescriptorProto): string | undefined {
  return Object.hasOwn(field, "oneofIndex") && !field.proto3Optional
    ? message.oneofDecl[field.oneofIndex]?.name
    : undefined;
}
