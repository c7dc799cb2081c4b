import type { ConsumerRecord, ShareDelivery } from "@naru/client";
import type { Properties } from "../framework/client-properties.ts";
import { deserializerOf, type Deserializer } from "./deserializers.ts";
import type { MessageFormatter } from "./message-formatter.ts";

/** Formats one column of an output line. The key and value columns come last. */
type Column = (record: ConsumerRecord) => Uint8Array[];

/**
 * Kafka's DefaultMessageFormatter. Prints the requested columns joined by the key separator,
 * followed by the line separator. Bytes are written unchanged.
 */
export function defaultFormatter(properties: Properties): MessageFormatter {
  const columns = columnsOf(properties);
  const keySeparator = bytesOf(properties, "key.separator", "\t");
  const lineSeparator = bytesOf(properties, "line.separator", "\n");
  return (record) => {
    const parts = columns.flatMap((column, index) => [
      ...(index > 0 ? [keySeparator] : []),
      ...column(record),
    ]);
    if (columns.length > 0) parts.push(lineSeparator);
    return Buffer.concat(parts);
  };
}

function columnsOf(properties: Properties): Column[] {
  const nullLiteral = bytesOf(properties, "null.literal", "null");
  const rendererFor = (name: string): ((bytes: Uint8Array | null) => Uint8Array) => {
    const deserializer = propertyDeserializer(properties, `${name}.deserializer`);
    // As in Kafka, the null literal is also passed to the deserializer.
    return (bytes) => {
      const payload = bytes ?? nullLiteral;
      return deserializer === undefined ? payload : Buffer.from(deserializer(payload));
    };
  };

  const [key, value, header] = [rendererFor("key"), rendererFor("value"), rendererFor("headers")];
  const text = (getText: (record: ConsumerRecord & Partial<ShareDelivery>) => string): Column => {
    return (record) => [Buffer.from(getText(record))];
  };
  const separator = bytesOf(properties, "headers.separator", ",");
  const all: readonly (readonly [string, Column])[] = [
    ["timestamp", text(({ timestampType, timestamp }) => `${timestampType}:${timestamp}`)],
    ["partition", text(({ partition }) => `Partition:${partition}`)],
    ["offset", text(({ offset }) => `Offset:${offset}`)],
    ["delivery", text(({ deliveryCount }) => `Delivery:${deliveryCount ?? "NOT_PRESENT"}`)],
    // Kafka's console consumers do not pass the leader epoch to the formatter.
    ["epoch", text(() => "Epoch:NOT_PRESENT")],
    ["headers", headersColumn(header, separator)],
    ["key", (record) => [key(record.key)]],
    ["value", (record) => [value(record.value)]],
  ];

  return all.filter(([name]) => isEnabled(properties, name)).map(([, column]) => column);
}

function headersColumn(
  render: (bytes: Uint8Array | null) => Uint8Array,
  separator: Uint8Array,
): Column {
  return ({ headers }) => {
    if (headers.length === 0) return [Buffer.from("NO_HEADERS")];
    return headers.flatMap(([key, value], index) => [
      ...(index > 0 ? [separator] : []),
      Buffer.from(`${key}:`),
      render(value),
    ]);
  };
}

function isEnabled(properties: Properties, name: string): boolean {
  const text = properties.get(`print.${name}`);
  return text === undefined ? name === "value" : text.trim().toLowerCase() === "true";
}

function bytesOf(properties: Properties, key: string, fallback: string): Uint8Array {
  return Buffer.from(properties.get(key) ?? fallback);
}

function propertyDeserializer(properties: Properties, key: string): Deserializer | undefined {
  const className = properties.get(key);
  if (className === undefined) return undefined;
  const deserializerOrError = deserializerOf(key, className);
  if (typeof deserializerOrError === "string") throw new Error(deserializerOrError);
  return deserializerOrError;
}
