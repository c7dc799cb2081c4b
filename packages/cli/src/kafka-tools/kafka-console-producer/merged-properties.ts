import type { Properties } from "../framework/client-properties.ts";
import type { FlagName, ToolOptions } from "./flags.ts";

/** A flag, its property, and its default. A null default leaves the choice to the client. */
const flagProperties: readonly (readonly [FlagName, string, string | null])[] = [
  ["timeout", "linger.ms", "1000"],
  ["request-required-acks", "acks", "-1"],
  ["request-timeout-ms", "request.timeout.ms", "1500"],
  ["message-send-max-retries", "retries", "3"],
  ["retry-backoff-ms", "retry.backoff.ms", "100"],
  ["socket-buffer-size", "send.buffer.bytes", null],
  ["max-memory-bytes", "buffer.memory", "33554432"],
  ["batch-size", "batch.size", "16384"],
  ["max-partition-memory-bytes", "batch.size", "16384"],
  ["metadata-expiry-ms", "metadata.max.age.ms", "300000"],
  ["max-block-ms", "max.block.ms", "60000"],
];

/** Returns the properties, overridden by the flags. */
export function mergedProperties(options: ToolOptions, properties: Properties): Properties {
  const all = new Map(properties);
  // As in Kafka's tool, --compression-codec or its default always overrides the property.
  all.set("compression.type", codec(options));
  if (!all.has("client.id")) all.set("client.id", "console-producer");
  for (const [flag, key, fallback] of flagProperties) {
    const value = options.has(flag) ? numberOrKeyword(options, flag) : undefined;
    if (value !== undefined) all.set(key, value);
    else if (fallback !== null && !all.has(key)) all.set(key, fallback);
  }
  return all;
}

function codec(options: ToolOptions): string {
  if (!options.has("compression-codec")) return "none";
  return options.text("compression-codec") ?? "gzip";
}

function numberOrKeyword(options: ToolOptions, flag: FlagName): string | undefined {
  if (flag === "request-required-acks") return options.text(flag);
  return options.integer(flag, Number.MAX_SAFE_INTEGER)?.toString();
}
