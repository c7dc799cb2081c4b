import type { RecordHeader } from "@naru/protocol";
import { decodeGroupRecord } from "@naru/protocol/messages/group-records";
import { decodeShareRecord } from "@naru/protocol/messages/share-records";
import { decodeTransactionRecord } from "@naru/protocol/messages/transaction-records";
import { messageOf } from "@naru/runtime";
import { findSchemaId, jsonOf, schemaHeaderName, type SchemaId } from "@naru/schema-registry/tools";
import type { Formats, ShownRecord } from "../api.ts";
import { bufferOf, DECODED_BYTES_MAX, decodePlain, type Decoded } from "./plain-formats.ts";
import type { SchemaDecoder } from "./schema-decoders.ts";

/** Limits schema lookups, since any binary data that starts with 0 looks like a schema ID. */
const MISSING_SCHEMAS_MAX = 32;

const internalTopics = new Map<
  string,
  (key: Uint8Array, value: Uint8Array | null) => { type: string; key: unknown; value: unknown }
>([
  ["__consumer_offsets", decodeGroupRecord],
  ["__share_group_state", decodeShareRecord],
  ["__transaction_state", decodeTransactionRecord],
]);

export interface RawRecord extends Omit<ShownRecord, "key" | "value"> {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  /** The first headers, which may be fewer than `headerCount`. */
  readonly headers: readonly RecordHeader[];
}

/** Decodes the keys and values of one topic to text. Errors are returned in the result. */
export class RecordDecoder {
  readonly missingSchemaIds = new Set<SchemaId>();
  readonly #request: Formats & { readonly topic: string };
  readonly #schemas: ReadonlyMap<SchemaId, SchemaDecoder> | undefined;

  constructor(
    request: Formats & { readonly topic: string },
    schemas: ReadonlyMap<SchemaId, SchemaDecoder> | undefined,
  ) {
    this.#request = request;
    this.#schemas = schemas;
  }

  decode(record: RawRecord, part: "key" | "value"): Decoded | null {
    const bytes = record[part];
    if (bytes === null) return null;
    const format = part === "key" ? this.#request.keyFormat : this.#request.valueFormat;
    try {
      if (format === "registry")
        return this.#decodeWithSchema(bufferOf(bytes), schemaHeader(record, part));
      return (
        (format === "auto" ? this.#decodeKnownFormat(record, part) : undefined) ??
        decodePlain(bytes, format)
      );
    } catch (error) {
      return { ...decodePlain(bytes, "auto"), fault: messageOf(error) };
    }
  }

  #decodeKnownFormat(record: RawRecord, part: "key" | "value"): Decoded | undefined {
    const internal =
      record.key && internalTopics.get(this.#request.topic)?.(record.key, record.value);
    if (internal)
      return {
        format: "kafka",
        text: jsonOf(
          part === "key" ? { type: internal.type, ...(internal.key as object) } : internal.value,
        ),
      };

    const bytes = bufferOf(record[part]!);
    const header = schemaHeader(record, part);
    if (header !== undefined) return this.#decodeWithSchema(bytes, header);
    // Without a registry, treat eight bytes that start with a zero as a Java long.
    if (
      bytes[0] !== 0 ||
      !findSchemaId(bytes) ||
      (bytes.length === 8 && this.#schemas === undefined)
    )
      return undefined;

    return this.#decodeWithSchema(bytes, undefined);
  }

  #decodeWithSchema(bytes: Buffer, header: Buffer | undefined): Decoded {
    const id = findSchemaId(header ?? bytes);
    if (id === undefined)
      throw new Error("The data does not start with the magic byte 0 and a schema ID.");
    if (this.#schemas === undefined)
      throw new Error(
        `The data appears to use schema ${id}. To decode it, run 'naru console --schema-registry URL'.`,
      );
    if (bytes.length > DECODED_BYTES_MAX)
      throw new Error(`The data exceeds the decoding limit of ${DECODED_BYTES_MAX} bytes.`);
    const decode = this.#schemas.get(id);
    if (decode !== undefined) return decode(bytes, header);
    if (this.missingSchemaIds.size < MISSING_SCHEMAS_MAX) this.missingSchemaIds.add(id);
    throw new Error(
      `Schema ${id} was not fetched because these records reference too many schemas.`,
    );
  }
}

function schemaHeader({ headers }: RawRecord, part: "key" | "value"): Buffer | undefined {
  const name = schemaHeaderName({ isKey: part === "key" });
  const value = headers.findLast(({ key }) => key === name)?.value;
  return value ? bufferOf(value) : undefined;
}
