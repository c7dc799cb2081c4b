/**
 * Confluent's wire format. A schema identifier is either a prefix of the key or value, or the value
 * of the header `__key_schema_id` or `__value_schema_id`:
 *
 *   00  ID (int32)        [message indexes]
 *   01  GUID (16 bytes)   [message indexes]
 *
 * Only Protobuf has message indexes: a count and the path to the message type, as zigzag varints.
 * The path [0] is shortened to a count of 0. There is no checksum, so other data that starts with
 * 00 or 01 looks like an identifier.
 */
import { VarintCursor } from "@naru/protocol";
import { SchemaRegistryError } from "../client/schema-registry-error.ts";
import type { SchemaId } from "../client/schema-source.ts";

const ID_END = 5;
const GUID_END = 17;
const INDEX_COUNT_MAX = 100;
const FIRST_MESSAGE = [0];

/** Returns the name of the header that identifies the schema of a key or a value. */
export function schemaHeaderName({ isKey }: { readonly isKey: boolean }): string {
  return isKey ? "__key_schema_id" : "__value_schema_id";
}

/** Returns the identifier at the start of a prefix or header, or undefined if there is none. */
export function findSchemaId(bytes: Buffer): SchemaId | undefined {
  if (bytes[0] === 0 && bytes.length >= ID_END && bytes[1]! < 0x80) return bytes.readInt32BE(1);
  if (bytes[0] !== 1 || bytes.length < GUID_END) return undefined;
  return bytes.toString("hex", 1, GUID_END).replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** Like `findSchemaId`, but throws INVALID_RECORD. */
export function readSchemaId(bytes: Buffer): SchemaId {
  const id = findSchemaId(bytes);
  if (id !== undefined) return id;
  throw new SchemaRegistryError(
    "INVALID_RECORD",
    "The data does not start with a magic byte and a schema ID. " +
      "It was not written by a schema registry serializer.",
  );
}

/** Returns the position after the ID or GUID. */
export function schemaIdEnd(bytes: Buffer): number {
  return bytes[0] === 0 ? ID_END : GUID_END;
}

/** Reads the message indexes that follow the ID or GUID. */
export function readMessageIndexes(bytes: Buffer): { indexes: readonly number[]; end: number } {
  const start = schemaIdEnd(bytes);
  if (bytes[start] === 0) return { indexes: FIRST_MESSAGE, end: start + 1 };
  const cursor = new VarintCursor(bytes, start);
  const length = cursor.varint();
  if (length < 1 || length > INDEX_COUNT_MAX)
    throw new RangeError(`expected 1 to ${INDEX_COUNT_MAX} message indexes`);
  return { indexes: Array.from({ length }, () => cursor.varint()), end: cursor.position };
}

/** Returns the bytes of a prefix or header. */
export function writeSchemaId(id: SchemaId, indexes: readonly number[] | undefined): Buffer {
  const hex =
    typeof id === "number"
      ? `00${id.toString(16).padStart(8, "0")}`
      : `01${id.replaceAll("-", "")}`;
  const bytes = [...Buffer.from(hex, "hex")];
  if (indexes === undefined) return Buffer.from(bytes);
  const path = indexes.length === 1 && indexes[0] === 0 ? [] : indexes;
  return Buffer.from([...bytes, ...[path.length, ...path].flatMap((each) => varint(2 * each))]);
}

function varint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...varint(value >>> 7)];
}
