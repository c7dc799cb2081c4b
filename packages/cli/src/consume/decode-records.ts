import type { ConsumerRecord, KafkaOptions } from "@naru/client";
import { isMarkedRetriable, messageOf } from "@naru/runtime";
import {
  findSchemaId,
  loadJsonText,
  RestClient,
  schemaHeaderName,
} from "@naru/schema-registry/tools";
import type { Io } from "../io.ts";
import { registryConnection } from "../schema-registry/registry-connection.ts";
import type { DecodedRecord } from "./json-record.ts";

const WARNING_COUNT_MAX = 10;

/**
 * Returns a function that converts keys and values with a schema to JSON. Other data is unchanged.
 * An unavailable registry fails the batch, so that a group does not commit its records.
 */
export async function recordDecoder(
  url: string | undefined,
  settings: KafkaOptions,
  io: Io,
): Promise<(records: readonly ConsumerRecord[]) => Promise<DecodedRecord[]>> {
  const serde = (await loadJsonText()).jsonTextSerde(
    new RestClient(registryConnection(url, settings)),
  );
  let warningCount = 0;

  /** Returns undefined if the part stays unchanged. */
  const decode = async (
    record: ConsumerRecord,
    part: "key" | "value",
  ): Promise<Buffer | undefined> => {
    const { topic, partition, offset, headers, [part]: bytes } = record;
    const context = { topic, headers, isKey: part === "key" };
    // Require a valid schema ID, because a small Java long looks like a prefix with schema ID 0.
    if (bytes === null || !findSchemaId(headers.get(schemaHeaderName(context)) ?? bytes))
      return undefined;

    try {
      return Buffer.from(await serde.deserialize(bytes, context));
    } catch (error) {
      if (isMarkedRetriable(error)) throw error;
      warningCount += 1;
      if (warningCount <= WARNING_COUNT_MAX)
        io.err(
          `The ${part} at offset ${offset} of ${topic}-${partition} is printed unchanged. ${messageOf(error)}`,
        );
      if (warningCount === WARNING_COUNT_MAX) io.err("Further decoding errors are not reported.");
      return undefined;
    }
  };

  return async (records) => {
    const decoded = [];
    for (const record of records) {
      const { topic, partition, offset, timestamp, timestampType, leaderEpoch, headers, raw } =
        record;
      const { serializedKeySize, serializedValueSize } = record;
      const json = { key: await decode(record, "key"), value: await decode(record, "value") };
      decoded.push({
        topic,
        partition,
        offset,
        timestamp,
        timestampType,
        leaderEpoch,
        headers,
        raw,
        serializedKeySize,
        serializedValueSize,
        key: json.key ?? record.key,
        value: json.value ?? record.value,
        decoded: (["key", "value"] as const).filter((part) => json[part] !== undefined),
      });
    }
    return decoded;
  };
}
