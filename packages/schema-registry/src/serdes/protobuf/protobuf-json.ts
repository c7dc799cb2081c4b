import {
  toJson,
  type DescField,
  type DescMessage,
  type Message,
  type Registry,
} from "@bufbuild/protobuf";
import {
  isReflectList,
  isReflectMap,
  isReflectMessage,
  reflect,
  type ReflectMessage,
} from "@bufbuild/protobuf/reflect";
import { FeatureSet_FieldPresence } from "@bufbuild/protobuf/wkt";
import { jsonOf } from "../avro/avro-json.ts";

/**
 * Returns a message in Protobuf's JSON mapping, with the schema's field names. Unlike `toJson`,
 * it writes safe 64-bit integers as numbers, so that filters can compare them, and never fails.
 */
export function protobufJson(type: DescMessage, message: Message, registry: Registry): string {
  const ofMessage = (each: ReflectMessage): unknown => {
    try {
      if (each.desc.typeName.startsWith("google.protobuf."))
        return toJson(each.desc, each.message, { registry, useProtoFieldName: true });
    } catch {
      // An Any of an unknown type, or a Timestamp that is out of range, is shown by its fields.
    }
    const shown = each.fields.filter(
      (field) => each.isSet(field) || field.presence === FeatureSet_FieldPresence.IMPLICIT,
    );
    return Object.fromEntries(shown.map((field) => [field.name, ofField(field, each.get(field))]));
  };
  const ofField = (field: DescField, value: unknown): unknown => {
    if (isReflectMessage(value)) return ofMessage(value);
    if (isReflectList(value)) return Array.from(value, (item) => ofField(field, item));
    if (isReflectMap(value))
      return Object.fromEntries(Array.from(value, ([key, item]) => [key, ofField(field, item)]));
    return field.enum?.value[value as number]?.name ?? value;
  };
  return jsonOf(ofMessage(reflect(type, message)));
}
