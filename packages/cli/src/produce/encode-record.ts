import {
  recordHeaders,
  type KafkaOptions,
  type Payload,
  type ProducerRecord,
  type Serde,
} from "@naru/client";
import { messageOf } from "@naru/runtime";
import { loadJsonText, RestClient } from "@naru/schema-registry/tools";
import { registryConnection } from "../schema-registry/registry-connection.ts";
import type { ProduceOptions } from "./produce-options.ts";

/** Returns a function that serializes a line's JSON with its schema, and skips blank lines. */
export async function recordEncoder(
  { topic, schemaRegistry, keySchema, valueSchema, keySeparator }: ProduceOptions,
  settings: KafkaOptions,
): Promise<(record: ProducerRecord, lineNumber: number) => Promise<ProducerRecord | undefined>> {
  if (keySchema !== undefined && keySeparator === undefined)
    throw new Error("--key-schema requires --key-separator.");
  const rest = new RestClient(registryConnection(schemaRegistry, settings));
  const serdes = {
    key: await serdeFor(rest, keySchema),
    value: await serdeFor(rest, valueSchema ?? (keySchema === undefined ? "latest" : undefined)),
  };
  return async (record, lineNumber) => {
    if (record.key === undefined && record.value !== null && textOf(record.value).trim() === "")
      return undefined;
    const headers = [...((record.headers ?? []) as [string, Payload | null][])];
    const setHeader = (name: string, value: Payload | undefined): void =>
      void headers.push([name, value ?? null]);
    const encode = async (part: "key" | "value"): Promise<Payload | null> => {
      const [serde, json = null] = [serdes[part], record[part]];
      const context = { topic, isKey: part === "key", headers: recordHeaders([]), setHeader };
      return serde === undefined || json === null ? json : serde.serialize(textOf(json), context);
    };
    try {
      return { ...record, key: await encode("key"), value: await encode("value"), headers };
    } catch (cause) {
      throw new Error(
        `Line ${lineNumber} and the lines after it were not written. ${messageOf(cause)}`,
        { cause },
      );
    }
  };
}

async function serdeFor(
  rest: RestClient,
  flag: string | undefined,
): Promise<Serde<string> | undefined> {
  if (flag === undefined) return undefined;
  const [schema = "", message] = flag.split(/#(?=[\w.]+$)/);
  const isId = /^\d+$/.test(schema);
  return (await loadJsonText()).jsonTextSerde(rest, {
    message,
    autoRegisterSchemas: false,
    useLatestVersion: !isId,
    useSchemaId: isId ? Number(schema) : -1,
    subject: isId || schema === "latest" ? undefined : schema,
  });
}

function textOf(payload: Payload): string {
  return Buffer.from(payload).toString();
}
