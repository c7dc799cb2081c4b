// Generated from schema/header/response-header.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/**
 * The header of every response. Version 1 adds tagged fields. ApiVersions always uses 0.
 * Versions 0-1.
 */
export interface ResponseHeader {
  correlationId: number;
}

/** The input of `encodeResponseHeader`. */
export interface ResponseHeaderDraft {
  correlationId: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeResponseHeader(
  writer: Writer,
  draft: ResponseHeaderDraft,
  version: number,
): void {
  checkVersion("ResponseHeader", version, 0, 1);
  const flexible = version >= 1;
  writer.int32(draft.correlationId);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeResponseHeader(reader: Reader, version: number): ResponseHeader {
  reader.begin("ResponseHeader", version, 0, 1);
  const flexible = version >= 1;
  const correlationId = reader.int32("correlationId");
  if (flexible) reader.skipTags();
  return { correlationId };
}
