import { toJson, type DescField, type DescMessage, type Registry } from "@bufbuild/protobuf";
import {
  isReflectList,
  isReflectMap,
  isReflectMessage,
  reflect,
  type ReflectMessage,
} from "@bufbuild/protobuf/reflect";
import { FeatureSet_FieldPresence, type Any } from "@bufbuild/protobuf/wkt";
import { jsonOf } from "../avro/avro-json.ts";
import type { MemoryBudget } from "./input.ts";
import { MessageReader } from "./message-reader.ts";

/** Estimated memory for converting one field to JSON, including its text. */
const FIELD_BYTES = 32;

/**
 * Decodes a message to Protobuf's JSON mapping, with the schema's field names. Unlike `toJson`,
 * it writes safe 64-bit integers as numbers, so that filters can compare them, and it shows
 * every message that can be decoded.
 */
export function protobufJson(
  type: DescMessage,
  data: Uint8Array,
  registry: Registry,
  budget: MemoryBudget,
): string {
  const bytesToJson = (desc: DescMessage, bytes: Uint8Array): unknown =>
    messageToJson(reflect(desc, MessageReader.of(desc).decode(bytes, 0, budget)));

  const messageToJson = (each: ReflectMessage): unknown => {
    try {
      if (each.desc.typeName === "google.protobuf.Any") {
        // `toJson` decodes the content without a limit, so it must fit the budget first.
        const { typeUrl, value } = each.message as Any;
        const content = registry.getMessage(typeUrl.split("/").at(-1)!);
        budget.use(value.length);
        if (content !== undefined) bytesToJson(content, value);
      }
      if (each.desc.typeName.startsWith("google.protobuf."))
        return toJson(each.desc, each.message, { registry, useProtoFieldName: true });
    } catch {
      // An Any of an unknown type, or a Timestamp that is out of range, is shown by its fields.
    }

    const visibleFields = each.fields.filter(
      (field) => each.isSet(field) || field.presence === FeatureSet_FieldPresence.IMPLICIT,
    );
    budget.use(FIELD_BYTES * visibleFields.length);
    return Object.fromEntries(
      visibleFields.map((field) => [field.name, fieldToJson(field, each.get(field))]),
    );
  };

  const fieldToJson = (field: DescField, value: unknown): unknown => {
    if (isReflectMessage(value)) return messageToJson(value);
    if (isReflectList(value)) return Array.from(value, (item) => fieldToJson(field, item));
    if (isReflectMap(value))
      return Object.fromEntries(
        Array.from(value, ([key, item]) => [key, fieldToJson(field, item)]),
      );
    return field.enum?.value[value as number]?.name ?? value;
  };

  return jsonOf(bytesToJson(type, data));
}
