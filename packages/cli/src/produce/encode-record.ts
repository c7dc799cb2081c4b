import type { KafkaOptions, Payload, ProducerRecord } from "@naru/client";
import { decodeText } from "@naru/config";
import { loadJsonText, RestClient, schemaHeaderName } from "@naru/schema-registry/tools";
import { registryConnection } from "../schema-registry/registry-connection.ts";
import { lineError } from "./json-input.ts";
import { STANDARD_INPUT } from "./lines.ts";
import { schemasOf, type ProduceOptions } from "./produce-options.ts";

export type RecordEncoder = (
  record: ProducerRecord,
  lineNumber: number,
) => Promise<ProducerRecord | undefined>;

/** Returns a function that serializes a line's JSON with its schema, and skips blank lines. */
export async function recordEncoder(
  options: ProduceOptions,
  settings: KafkaOptions,
): Promise<RecordEncoder> {
  const { schemaRegistry, keySchema, keySeparator, inputFormat } = options;
  if (keySchema !== undefined && keySeparator === undefined && inputFormat !== "json")
    throw new Error("--key-schema requires --key-separator.");

  const schemas = schemasOf(options);
  const registryClient = new RestClient(registryConnection(schemaRegistry, settings));
  const encode = (await loadJsonText()).jsonRecordEncoder(registryClient, schemas);

  return async (record, lineNumber) => {
    if (record.key === undefined && record.value !== null && textOf(record.value).trim() === "")
      return undefined;
    try {
      // The encoder would replace invalid bytes.
      for (const [part, schema] of Object.entries(schemas)) {
        const json = record[part as keyof typeof schemas];
        if (schema !== undefined && json instanceof Uint8Array)
          decodeText(json, options.file ?? STANDARD_INPUT);
      }
      return await encode(inputFormat === "json" ? withoutSchemaHeaders(record, options) : record);
    } catch (cause) {
      throw lineError(lineNumber, cause);
    }
  };
}

/** A deserializer would prefer the source's schema ID in a header to the ID of the new bytes. */
function withoutSchemaHeaders(record: ProducerRecord, options: ProduceOptions): ProducerRecord {
  const staleNames = Object.entries(schemasOf(options))
    .filter(([, schema]) => schema !== undefined)
    .map(([part]): string => schemaHeaderName({ isKey: part === "key" }));

  const headers = record.headers as readonly [string, Payload | null][];
  return { ...record, headers: headers.filter(([name]) => !staleNames.includes(name)) };
}

function textOf(payload: Payload): string {
  return Buffer.from(payload).toString();
}
