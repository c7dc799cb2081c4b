import { isUtf8 } from "node:buffer";
import { messageOf } from "@naru/runtime";
import type { Format, DisplayValue } from "../api.ts";

/** Maximum bytes of a key or value that are decoded or searched. */
export const DECODED_BYTES_MAX = 16 * 1_048_576;
/** Just enough bytes for the hex text to exceed the display limit and be marked as truncated. */
const HEX_BYTES_MAX = 131_073;
/** Matches a control character other than a tab, line feed or carriage return. */
const BINARY = /[^\t\n\r -\uffff]/;

export type Decoded = Pick<DisplayValue, "format" | "text" | "fault">;

/**
 * Decodes bytes without a schema. If they do not match the format, falls back to `auto` and
 * includes the error.
 */
export function decodePlain(bytes: Uint8Array, format: Exclude<Format, "registry">): Decoded {
  const buffer = bufferOf(bytes);
  try {
    return decoders[format](buffer);
  } catch (error) {
    return { ...decoders.auto(buffer), fault: messageOf(error) };
  }
}

export function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Decodes UTF-8, replacing invalid bytes with U+FFFD. */
export function textOf(bytes: Uint8Array): string {
  return bufferOf(bytes).toString("utf8", 0, DECODED_BYTES_MAX);
}

const decoders: Readonly<Record<Exclude<Format, "registry">, (bytes: Buffer) => Decoded>> = {
  auto(bytes) {
    const text = isUtf8(bytes) ? textOf(bytes) : undefined;
    if (text !== undefined && !BINARY.test(text)) return { format: "text", text };
    if (bytes.length === 4 || bytes.length === 8) return decoders.integer(bytes);
    return {
      ...decoders.hex(bytes),
      fault:
        text === undefined
          ? "The data is not valid UTF-8."
          : "The data contains control characters.",
    };
  },
  text: (bytes) => ({
    format: "text",
    text: textOf(bytes),
    ...(isUtf8(bytes) ? {} : { fault: "The data is not valid UTF-8." }),
  }),
  json(bytes) {
    // Validate only, and keep the original text, because parsing rounds integers above 2^53.
    const text = textOf(bytes);
    JSON.parse(text);
    return { format: "json", text };
  },
  integer(bytes) {
    expectLength(bytes, [1, 2, 4, 8]);
    return {
      format: "integer",
      text: String(bytes.length === 8 ? bytes.readBigInt64BE() : bytes.readIntBE(0, bytes.length)),
    };
  },
  float(bytes) {
    expectLength(bytes, [4, 8]);
    return {
      format: "float",
      text: String(bytes.length === 8 ? bytes.readDoubleBE() : bytes.readFloatBE()),
    };
  },
  hex: (bytes) => ({ format: "hex", text: bytes.toString("hex", 0, HEX_BYTES_MAX) }),
};

function expectLength({ length }: Buffer, lengths: readonly number[]): void {
  if (!lengths.includes(length))
    throw new RangeError(
      `The data has ${length} bytes, expected ${lengths.join(" or ")} for a number.`,
    );
}
