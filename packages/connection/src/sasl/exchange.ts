import { ProtocolError } from "@naru/protocol";
import { TextDecoder, TextEncoder } from "@naru/runtime";

/** Sends one SASL message and resolves to the server's reply. Rejects if authentication fails. */
export type Exchange = (message: Uint8Array) => Promise<Uint8Array>;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function bytesOf(text: string): Uint8Array {
  return encoder.encode(text);
}

export function textOf(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/** Creates a non-retriable authentication error. */
export function loginError(message: string): ProtocolError {
  return new ProtocolError("SASL_AUTHENTICATION_FAILED", message);
}
