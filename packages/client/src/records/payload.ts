/** Bytes, or a string that is encoded as UTF-8. */
export type Payload = string | Uint8Array;
