/** No bytes: the default of fields of bytes. */
export const EMPTY_BYTES: Uint8Array = new Uint8Array(0);
