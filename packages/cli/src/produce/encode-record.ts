import type { KafkaOptions, Payload, ProducerRecord } from "@naru/client";
import { advise, messageOf } from "@naru/runtime";
import { loadJsonText, RestClient } from "@naru/schema-registry/tools";
import type { Io } from "../io.ts";
import { registryConnection } from "../schema-registry/registry-connection.ts";
import type { ProduceOptions } from "./produce-options.ts";

/** Returns a function that serializes a line's JSON with its schema, and skips blank lines. */
export async function recordEncoder(
  { strict, schemaRegistry, keySchema, valueSchema, keySeparator }: ProduceOptions,
  settings: KafkaOptions,
  io: Io,
): Promise<(record: ProducerRecord, lineNumber: number) => Promise<ProducerRecord | undefined>> {
  if (keySchema !== undefined && keySeparator === undefined)
    throw new Error("--key-schema requires --key-separator.");

  let currentLine = 0;
  const adviceContext = { logger: { warn: (line: string) => io.err(line) } };
  const onUnknownField = (name: string, part: string): void => {
    const problem = `the ${part} schema has no field ${name}`;
    if (strict) throw new TypeError(`${problem} (--strict)`);

    advise(
      adviceContext,
      "NARU_UNKNOWN_FIELD",
      `Warning: line ${currentLine}: ${problem}. The field is dropped from every line. Use --strict to reject it.`,
      { subject: problem },
    );
  };

  const registryClient = new RestClient(registryConnection(schemaRegistry, settings));
  const value = valueSchema ?? (keySchema === undefined ? "latest" : undefined);
  const encode = (await loadJsonText()).jsonRecordEncoder(registryClient, {
    schemas: { key: keySchema, value },
    isStrict: strict,
    onUnknownField,
  });

  return async (record, lineNumber) => {
    if (record.key === undefined && record.value !== null && textOf(record.value).trim() === "")
      return undefined;
    currentLine = lineNumber;
    try {
      return await encode(record);
    } catch (cause) {
      throw new Error(
        `Line ${lineNumber} and the lines after it were not written. ${messageOf(cause)}`,
        { cause },
      );
    }
  };
}

function textOf(payload: Payload): string {
  return Buffer.from(payload).toString();
}
