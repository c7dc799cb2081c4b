import type { Reader } from "@naru/protocol";

/**
 * The header of a request. Its first fields are the same in all versions.
 *
 *   0          2          4               8
 *   ┌──────────┬──────────┬───────────────┬───────────┬──────────────────┬──────
 *   │ api key  │ version  │ correlationId │ client id │ tagged fields    │ body
 *   └──────────┴──────────┴───────────────┴───────────┴──────────────────┴──────
 *                                          classic     flexible versions
 *                                          string      (header version 2) only
 */
export interface RequestHeaderPrefix {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
}

/** Reads the header fields that can be parsed without knowing the API or its version. */
export function readHeaderPrefix(reader: Reader): RequestHeaderPrefix {
  return {
    apiKey: reader.int16("requestApiKey"),
    apiVersion: reader.int16("requestApiVersion"),
    correlationId: reader.int32("correlationId"),
  };
}

/**
 * Reads the rest of the header. The client id is not a compact string, even in flexible versions.
 */
export function readClientId(reader: Reader, headerVersion: 1 | 2): string | null {
  reader.begin("RequestHeader", headerVersion, 1, 2);
  const clientId = reader.nullableString("clientId", false);
  if (headerVersion === 2) reader.skipTags();
  return clientId;
}
