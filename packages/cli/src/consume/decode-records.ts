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

const WARNING_COUNT_MAX = 10;

/**
 * Returns a function that converts keys and values with a schema to JSON. Other data is unchanged.
 * An unavailable registry fails the batch, so that a group does not commit its records.
 */
export async function recordDecoder(
  url: string | undefined,
  settings: KafkaOptions,
  io: Io,
): Promise<(records: readonly ConsumerRecord[]) => Promise<ConsumerRecord[]>> {
  const serde = (await loadJsonText()).jsonTextSerde(
    new RestClient(registryConnection(url, settings)),
  );
  let warningCount = 0;

  const decode = async (record: ConsumerRecord, part: "key" | "value"): Promise<Buffer | null> => {
    const { topic, partition, offset, headers, [part]: bytes } = record;
    const context = { topic, headers, isKey: part === "key" };
    // Require a valid schema ID, because a small Java long looks like a prefix with schema ID 0.
    if (bytes === null || !findSchemaId(headers.get(schemaHeaderName(context)) ?? bytes))
      return bytes;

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
      return bytes;
    }
  };

  return async (records) => {
    const decoded = [];
    for (const record of records) {
      const { topic, partition, offset, timestamp, timestampType, leaderEpoch, headers, raw } =
        record;
      const { serializedKeySize, serializedValueSize } = record;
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
        key: await decode(record, "key"),
        value: await decode(record, "value"),
      });
    }
    return decoded;
  };
}
